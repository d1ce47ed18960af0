/**
 * The network of a run for the explorer, from the record of its messages. Two runs are kept (`recorded-run.ts`). One
 * stands at the play head (`cursor.ts`), and gives the loads (`loads.ts`), the fields of a node (`fields.ts`) and the
 * latest messages. The other goes to the end to find slow and failed operations (`survey.ts`). `types.ts` has the
 * orders and frames.
 *
 * Nothing here changes a run. Each list in a frame has a fixed limit, except for the map, which is sent once.
 * @module
 */
import { layoutSites } from '../../../../analysis/chart/map/layout.ts'
import { smallest } from '../../../../models/framework/values/extremes.ts'
import type { MessageRecord, RecordedMessage } from '../../../../models/framework/network/record/record.ts'
import { coordinatesOf } from '../../../../models/framework/network/sites.ts'
import { sources } from '../../../../models/framework/network/stated.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { activityOf, type Ended } from '../../../../experiments/run/messages/breakdown.ts'
import { sequenceOfMessages, sequenceOfOperation } from '../../../../experiments/run/messages/sequences.ts'
import { replicationOf, type RunSpec } from '../../../../experiments/study/design/plan.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { Cursor } from './cursor.ts'
import { fieldsOf } from './fields.ts'
import { hasSites } from './loads.ts'
import type { Work } from './recorded-run.ts'
import { Surveyor } from './survey.ts'
import type { Diagram, MessageShown, NetworkFrame, NetworkMap, NetworkOrder, View } from './types.ts'

/** Milliseconds of work for an order, and then for the survey, before the page is answered. */
const slice = { order: 250, survey: 120 }
/** The messages of a diagram without an operation, and the rows that say where the time of one went. */
const most = { latest: 14, shares: 5 }

type Answer = Pick<NetworkFrame, 'snapshot' | 'found' | 'isOutside'>

/** Answers the orders of a page. It keeps the runs from one order to the next. */
export class NetworkWatcher {
  private watched: { readonly key: string; readonly network: WatchedNetwork } | undefined

  follow(read: Study, { study, replication, view, wantsMap }: NetworkOrder): NetworkFrame {
    const key = `${replication} ${study}`
    if (this.watched?.key !== key) {
      this.watched?.network.close()
      this.watched = { key, network: new WatchedNetwork(read.model, replicationOf(read, replication)) }
    }
    const { network } = this.watched
    return { ...network.frame(view), ...(wantsMap && { map: network.map }) }
  }
}

/** Does some work for at most so many milliseconds. */
function workOn<T>(work: Work<T>, longest: number): IteratorResult<void, T> {
  const end = performance.now() + longest
  for (;;) {
    const step = work.next()
    if (step.done === true || performance.now() > end) return step
  }
}

export class WatchedNetwork {
  readonly cursor: Cursor
  private readonly surveyor: Surveyor
  private readonly spec: RunSpec
  private job: { readonly view: string; readonly work: Work<Answer> } | undefined

  constructor(model: Model, spec: RunSpec) {
    this.spec = spec
    this.cursor = new Cursor(model, spec)
    this.surveyor = new Surveyor(model, spec)
  }

  close(): void {
    this.cursor.run.close()
    this.surveyor.run.close()
  }

  get map(): NetworkMap {
    const network = this.cursor.record.network!
    const { sites } = network.settings
    const roles = network.settings.roles.map(({ name, count }) => ({ name, count }))
    if (!hasSites(network)) return { roles, sites: [], aspect: 1, links: [] }
    const coordinates = sources.flatMap((name) => coordinatesOf(String(this.spec.parameters[name])) ?? [])
    const { points, aspect } = layoutSites({ ...sites, coordinates })
    return {
      roles,
      sites: points.map(([x, y], i) => ({ name: sites.names[i]!, x, y })),
      aspect,
      links: (sites.links ?? []).map(([from, to]) => [from, to]),
    }
  }

  /** Goes on with a view for a limited time. Another view gives the last one up. */
  frame(view: View): NetworkFrame {
    const text = JSON.stringify(view)
    if (this.job?.view !== text) {
      this.job?.work.return({})
      this.job = { view: text, work: view.move === undefined ? this.snapshot(view) : this.move(view) }
    }
    const { done = false, value } = workOn(this.job.work, slice.order)
    if (done) this.job = undefined
    workOn(this.surveyor.run.until(Infinity), slice.survey)
    return { isThere: done, ...value, survey: this.surveyor.survey }
  }

  private *snapshot(view: View): Work<Answer> {
    const { cursor } = this
    const { time, host } = view
    yield* cursor.goTo(view)
    const diagram = this.diagramOf(view)
    const node = host === undefined ? undefined : cursor.record.network!.nodeAt?.(host)
    const loads = cursor.loads.shown([...diagram.sequence.hosts, ...(host === undefined ? [] : [host])])
    return { snapshot: { time, host, ...loads, fields: node && fieldsOf(node), diagram } }
  }

  /** Within an operation, a move stays among the messages of its diagram, unless a cause lies outside. */
  private *move(view: View): Work<Answer> {
    const { move, time, operation } = view
    if (operation !== undefined) {
      const { messages } = this.diagramOf(view)
      const at = messages.findIndex(({ id }) => id === view.message)
      if (move === 'next')
        return { found: at < 0 ? (messages.find(({ ended }) => ended >= time) ?? messages[0]) : messages[at + 1] }
      if (move === 'previous')
        return {
          found: at < 0 ? (messages.findLast(({ ended }) => ended <= time) ?? messages.at(-1)) : messages[at - 1],
        }
      const cause = messages[at]?.cause
      const found = messages.find(({ id }) => id === cause)
      if (found !== undefined || cause === undefined) return { found }
    }
    const found = yield* this.cursor.find(view)
    return { found: found && messageShown(this.cursor.record, found), isOutside: true }
  }

  private diagramOf(view: View): Diagram {
    const ended = view.operation === undefined ? undefined : this.surveyor.find(view.operation)
    const { record } = this.cursor
    const messages =
      ended === undefined
        ? this.cursor.latest(view, most.latest)
        : [...new Set([...ended.operation.messages, ...ended.path.flatMap(({ message }) => message ?? [])])]
    const last = messages.at(-1)?.ended ?? view.time
    const sequence =
      ended === undefined
        ? sequenceOfMessages(record, messages.toReversed(), [
            smallest([last, ...messages.map(({ sent }) => sent)]),
            last,
          ])
        : sequenceOfOperation(record, ended, Math.min(ended.operation.end, this.surveyor.run.time))
    const drawn = new Set(sequence.arrows.map(({ id }) => id))
    return {
      sequence: ended === undefined ? inOrderOfHosts(sequence) : sequence,
      messages: messages
        .filter(({ id, ended: end }) => drawn.has(id) && end < Infinity)
        .sort((a, b) => a.ended - b.ended)
        .map((message) => messageShown(record, message)),
      ...(ended && { operation: ended.operation.id, shares: sharesOf(record, ended) }),
    }
  }
}

/** So that the lanes of the latest messages keep their places from one step to the next. */
function inOrderOfHosts(sequence: Diagram['sequence']): Diagram['sequence'] {
  const hosts = sequence.hosts.toSorted((a, b) => a - b)
  const laneOf = (lane: number): number => hosts.indexOf(sequence.hosts[lane]!)
  return {
    ...sequence,
    hosts,
    lanes: hosts.map((host) => sequence.lanes[sequence.hosts.indexOf(host)]!),
    arrows: sequence.arrows.map((arrow) => ({ ...arrow, from: laneOf(arrow.from), to: laneOf(arrow.to) })),
  }
}

const messageShown = (record: MessageRecord, { operation: _, ...message }: RecordedMessage): MessageShown => ({
  ...message,
  sender: record.hostName(message.from),
  receiver: record.hostName(message.to),
})

/** They add up to the latency. */
function sharesOf(record: MessageRecord, { path }: Ended): NonNullable<Diagram['shares']> {
  const times = new Map<string, number>()
  for (const segment of path) {
    const name = activityOf(record, segment)
    times.set(name, (times.get(name) ?? 0) + segment.end - segment.start)
  }
  const all = Array.from(times, ([name, time]) => ({ name, time })).sort((a, b) => b.time - a.time)
  if (all.length <= most.shares) return all
  const rest = all.splice(most.shares - 1)
  return [...all, { name: `${rest.length} others`, time: rest.reduce((sum, { time }) => sum + time, 0) }]
}

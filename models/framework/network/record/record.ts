/**
 * The record of the messages of a run, of which `--messages`, `--trace`, `explain` and the explorer are views. The network
 * reports each message when it is sent, and when it enters the links. The record adds no event and draws no random number.
 * `steps.ts` follows causes from event to event, and `message-timing.ts` divides the time of a message.
 * `processor-queue.ts` finds the method behind which it waits.
 *
 * A model may name its messages and mark its operations: see `recorder.ts`. `network.record` is undefined while nobody watches.
 * What a host sends to itself is no message. Memory is bounded: listeners get each message once, and the record keeps
 * only the latest.
 * @module
 */
import { type Action, perform, type Simulation, type Wait, type Waitable } from '../../../../engine/index.ts'
import { getOrInsert } from '../../values/maps.ts'
import type { RoleSettings } from '../keys.ts'
import type { ModelNetwork } from '../network.ts'
import type { OnDropped } from '../transfers.ts'
import { type LinkCounts, MessageTiming } from './message-timing.ts'
import { ProcessorQueue } from './processor-queue.ts'
import {
  type Fate,
  type RecordedMessage,
  type RecordedOperation,
  type Recorder,
  type Segment,
  setRecord,
} from './recorder.ts'
import { pathTo, type Step, Steps } from './steps.ts'
import type { SendOptions } from '../sending.ts'

export type { Fate, RecordedMessage, RecordedOperation }

/** The latest messages that can be found by their id, and the most that an operation lists. */
export const mostKept = { messages: 100_000, ofOperation: 1000 }

/** The calls of one name that have timed out. Times are sums, in seconds. */
export interface TimeOuts {
  count: number
  /** The calls whose replies arrived after all, their time-outs, and the time that they would have needed. */
  late: number
  allowed: number
  needed: number
}

export interface RecordListener {
  onSent?(message: RecordedMessage): void
  /** It has arrived and been handled, or it has been dropped. */
  onMessage?(message: RecordedMessage): void
  onBegin?(operation: RecordedOperation): void
  /** The reply to a call has come after its time-out, by this critical path. */
  onLateReply?(name: string, path: readonly Segment[]): void
  /** It has ended. Its critical path covers its time without gaps. */
  onOperation?(operation: RecordedOperation, path: readonly Segment[]): void
}

/** An attempt that has timed out, and the replies that it still lacks. */
interface Missed {
  readonly name: string
  readonly host: number
  readonly since: number
  readonly until: number
  missing: number
  readonly of: TimeOuts
}

interface Naming {
  readonly name: string
  readonly isBackground?: boolean
  readonly call?: object | undefined
}

const inTransit = (timing: MessageTiming): Step => ({
  time: -Infinity,
  previous: undefined,
  message: undefined,
  operation: undefined,
  timing,
})

export class MessageRecord implements Recorder {
  /** Undefined until the model is built, and if it has none. */
  network: ModelNetwork | undefined = undefined
  onTraffic: Recorder['onTraffic'] = undefined
  /** The messages so far. */
  count = 0
  /** The operations that have not ended, the oldest first. */
  readonly open = new Set<RecordedOperation>()
  /** By name, from the time `countsFrom` on, s. */
  readonly timeOuts = new Map<string, TimeOuts>()
  countsFrom = 0
  timing: MessageTiming | undefined = undefined
  listener: RecordListener
  private readonly sim: Simulation
  private readonly steps: Steps
  private readonly recent: RecordedMessage[] = []
  private readonly counts: LinkCounts = new Map()
  private readonly kept = new WeakMap<object, { step: Step | undefined; time: number }>()
  /** The requests of the latest instant, by their calls. */
  private readonly ofCall = new Map<object, RecordedMessage[]>()
  private readonly missed = new WeakMap<object, Missed[]>()
  /** By host. */
  private readonly queues = new Map<number, ProcessorQueue>()
  /** For work at a processor whose speed can change: its method, and the method behind which it waits. */
  private readonly works = new WeakMap<object, { readonly method: string; behind?: string | undefined }>()
  private next: Naming | undefined = undefined
  private begun = 0

  /** Make it before the model is built, in a simulation with the event list `heap`. For a system, see `recordMessages`. */
  constructor(sim: Simulation, listener: RecordListener = {}) {
    this.sim = sim
    this.listener = listener
    this.steps = new Steps(sim, this)
    setRecord(sim, this)
  }

  /** Whether the listener asks for critical paths. Most of the cost of a record is theirs. */
  get needsPaths(): boolean {
    return this.listener.onOperation !== undefined || this.listener.onLateReply !== undefined
  }

  /** The start of the oldest operation that is open, s. */
  get oldestOpen(): number {
    return this.open.values().next().value?.start ?? Infinity
  }

  /** One of the latest messages. */
  message(id: number | undefined): RecordedMessage | undefined {
    const found = id === undefined ? undefined : this.recent[(id - 1) % mostKept.messages]
    return found?.id === id ? found : undefined
  }

  /** The role of a host, and its number within that. */
  roleOf(host: number): { role: RoleSettings; index: number } {
    const role = this.network!.layout.roleOf(host)
    return { role, index: host - role.first }
  }

  /** Such as `followers[2]`; the only host of a role has the name of that. */
  hostName(host: number): string {
    const { role, index } = this.roleOf(host)
    return role.count === 1 ? role.name : `${role.name}[${index}]`
  }

  /** Empty if the network has no sites. */
  siteName(host: number): string {
    const { sites } = this.network!.settings
    return (sites.latencies ?? sites.links) === undefined ? '' : this.network!.siteOf(host)
  }

  /** Such as `the uplink of leader`. */
  linkName(link: number): string {
    const { layout, settings } = this.network!
    const { from, to } = layout.topology
    const access = layout.accessOf(link)
    if (access === undefined)
      return `the link from ${settings.sites.names[from[link]!]} to ${settings.sites.names[to[link]!]}`
    return `the ${access.direction === 'upload' ? 'uplink' : 'downlink'} of ${this.hostName(access.host)}`
  }

  /** The step of the code that runs. */
  get step(): Step | undefined {
    return this.steps.current
  }

  name(name: string, isBackground = false, call?: object): void {
    this.next = { name, isBackground, call }
  }

  receiverGone(): void {
    const message = this.step?.message
    if (message?.ended === this.sim.now) message.fate = 'receiver gone'
  }

  keep(job: object): void {
    this.kept.set(job, { step: this.step, time: this.sim.now })
  }

  resume(job: object): void {
    this.steps.current = this.kept.get(job)?.step
  }

  /** Like `resume`, but what has led to the present step counts for the time since. */
  join(job: object): void {
    const { step, time } = this.kept.get(job)!
    this.steps.current = this.steps.join(this.step, step, time, this.step?.message)
  }

  begin(name: string, host: number, isPart = false): RecordedOperation {
    const outer = isPart ? this.step?.operation : undefined
    const id = ++this.begun
    const start = this.sim.now
    const operation: RecordedOperation = {
      id,
      name,
      host,
      start,
      end: Infinity,
      hasFailed: false,
      messages: [],
      sent: 0,
      timeOuts: [],
      outer,
    }
    this.open.add(operation)
    this.steps.take(operation)
    this.listener.onBegin?.(operation)
    return operation
  }

  end(hasFailed: boolean | undefined, operation = this.step?.operation): void {
    if (operation === undefined || !this.open.delete(operation)) return
    operation.end = this.sim.now
    operation.hasFailed = hasFailed === true
    if (hasFailed !== undefined)
      this.listener.onOperation?.(operation, pathTo(this.step, operation.start, operation.end, operation.host))
    this.steps.take(operation.outer)
  }

  adopt(call: object): void {
    this.keep(call)
    for (const message of this.ofCall.get(call) ?? []) this.assign(message, this.step?.operation)
  }

  work(wait: Waitable<void>, host: number, length: number, end: number, method: string): void {
    const { steps, sim } = this
    const before = steps.current
    const start = Math.max(sim.now, end - length)
    const name = length > 0 ? this.enqueue(host, method, length, end) : undefined
    const segments: Segment[] = [
      { kind: 'processor queue', host, name, start: sim.now, end: start },
      { kind: 'work', host, start, end },
    ]
    const asWait = wait as unknown as Wait<void>
    const attach = asWait.attach.bind(asWait)
    asWait.attach = (waiter) => {
      const { current } = steps
      if (end > sim.now) steps.current = steps.ahead(before, { from: host, segments: () => segments })
      attach(waiter)
      steps.current = current
    }
  }

  nameWork(job: object, method: string): void {
    this.works.set(job, { method })
  }

  queued(job: object, host: number, length: number, end: number): void {
    if (length === 0) return
    const work = this.works.get(job)
    const behind = this.enqueue(host, work?.method, length, end)
    if (work !== undefined) work.behind ??= behind
    else (this.step?.timing as MessageTiming | undefined)?.waitsBehind(host, behind)
  }

  clearQueue(host: number): void {
    this.queues.delete(host)
  }

  worked(job: object, host: number, since: number, length: number, paused: number): void {
    const end = this.sim.now
    const start = Math.max(since, end - length)
    const slowed = length / this.network!.hostAt(host).speed - length
    const queued = Math.min(start, since + paused + slowed)
    const segments: Segment[] = [
      { kind: 'fault', host, start: since, end: queued },
      { kind: 'processor queue', host, name: this.works.get(job)?.behind, start: queued, end: start },
      { kind: 'work', host, start, end },
    ]
    this.steps.take(this.step?.operation, { from: host, segments: () => segments })
  }

  timedOut(call: object, name: string, host: number, since = this.kept.get(call)!.time, missing = 1): void {
    const segment = { kind: 'time-out', host, name, start: since, end: this.sim.now } as const
    const { operation } = this.kept.get(call)?.step ?? this.step ?? {}
    this.steps.take(operation, { from: host, segments: () => [segment] })
    if (operation?.end === Infinity && operation.timeOuts.length < mostKept.ofOperation)
      operation.timeOuts.push(segment)
    if (this.sim.now < this.countsFrom) return
    const of = getOrInsert(this.timeOuts, name, () => ({ count: 0, late: 0, allowed: 0, needed: 0 }))
    of.count++
    getOrInsert(this.missed, call, () => []).push({ name, host, since, until: this.sim.now, missing, of })
  }

  answered(call: object): void {
    const request = this.message(this.step?.message?.cause)
    // The reply may be to a later attempt of the same call.
    const isAnswered = ({ name, host, until }: Missed): boolean =>
      request?.from !== host || request.name !== name || request.sent < until
    const missed = this.missed.get(call)?.find(isAnswered)
    if (missed === undefined || --missed.missing !== 0) return
    missed.of.late++
    missed.of.allowed += missed.until - missed.since
    missed.of.needed += this.sim.now - missed.since
    this.listener.onLateReply?.(missed.name, pathTo(this.step, missed.since, this.sim.now, missed.host))
  }

  attach(network: ModelNetwork): void {
    this.network = network
    if (network.faults === undefined) return
    network.faults.traffic.onDelay = (delay) => {
      // The level notes the delay of a transfer itself.
      if (this.timing?.isTransfer === false) this.timing.delay += delay
    }
  }

  send(
    from: number,
    to: number,
    bytes: number,
    onDelivered: Action,
    onDropped?: OnDropped,
    onSent?: () => void,
    options?: SendOptions,
  ): void {
    const { steps, counts, next } = this
    const network = this.network!
    this.next = undefined
    if (from === to || !onDelivered) return network.dispatch(from, to, bytes, onDelivered, onDropped, onSent, options)
    const before = steps.current
    const message = this.add(from, to, bytes, next ?? { name: nameOf(onDelivered) })
    const timing = new MessageTiming(network, message)
    const end = (fate: Fate, handle: () => void): void => {
      message.ended = this.sim.now
      message.fate = fate
      timing.end(counts)
      // A crash or a withdrawal ends messages within an event that goes on afterwards.
      const outer = steps.current
      steps.current = before
      if (fate === 'delivered') steps.take(message.operation, timing, message)
      try {
        handle()
      } finally {
        this.listener.onMessage?.(message)
        if (fate === 'host down' || fate === 'withdrawn') steps.current = outer
      }
    }
    const sent = (): void => {
      steps.current = before
      onSent!()
    }
    options?.withdrawal?.onDone(() => end('withdrawn', () => {}))
    // The event at the processor of its sender inherits this step, by which `enterLinks` knows the message.
    steps.current = inTransit(timing)
    network.dispatch(
      from,
      to,
      bytes,
      () => end('delivered', () => perform(onDelivered)),
      (reason) => end(reason, () => onDropped?.(reason)),
      onSent && sent,
      options,
    )
    steps.current = before
  }

  enterLinks(onCrossed: Action): Action {
    const { steps, counts } = this
    const timing = this.step?.timing as MessageTiming | undefined
    if (timing === undefined) return onCrossed
    if (this.needsPaths) timing.enter(counts)
    this.timing = timing
    return () => {
      timing.leave(counts)
      steps.current = inTransit(timing)
      perform(onCrossed)
    }
  }

  /** @returns the method behind which it waits */
  private enqueue(host: number, method: string | undefined, length: number, end: number): string | undefined {
    return getOrInsert(this.queues, host, () => new ProcessorQueue()).add({ method, length, end }, this.sim.now)
  }

  private add(from: number, to: number, bytes: number, next: Naming): RecordedMessage {
    const { message: last, operation } = this.step ?? {}
    const message: RecordedMessage = {
      id: ++this.count,
      cause: last?.to === from ? last.id : undefined,
      sent: this.sim.now,
      ended: Infinity,
      from,
      to,
      name: next.name,
      bytes,
      fate: 'under way',
      operation: undefined,
    }
    if (this.message(message.id - 1)?.sent !== message.sent) this.ofCall.clear()
    this.recent[(message.id - 1) % mostKept.messages] = message
    if (!next.isBackground) this.assign(message, operation)
    if (next.call !== undefined) getOrInsert(this.ofCall, next.call, () => []).push(message)
    this.listener.onSent?.(message)
    return message
  }

  private assign(message: RecordedMessage, operation: RecordedOperation | undefined): void {
    for (let one = operation; one !== undefined && one !== message.operation; one = one.outer)
      if (one.end >= message.sent && one.sent++ < mostKept.ofOperation) one.messages.push(message)
    message.operation = operation
  }
}

function nameOf(action: Action): string {
  const { name } = action as { name?: unknown }
  return typeof name === 'string' && name !== '' ? name : 'message'
}

import { callersFirst, type FlowGraph, type FlowNode, isTimeKnown, timesBehind, withFlows } from './flow.ts'
import type { Values } from './load.ts'
import { copiesOf } from './system-parts.ts'

/** Jobs that come to all copies of a part, 1/s. */
interface Coming {
  readonly rate: number
  /** Those that would come if those before it could do all that comes to them. */
  readonly wanted: number
  /** Of `wanted`, those of clients who ask again after an answer, as many as there are where nobody has to wait. */
  readonly closed: number
  /** The same, each by the share of its time that its client waits for answers then. */
  readonly awaited: number
}

const none: Coming = { rate: 0, wanted: 0, closed: 0, awaited: 0 }

/** What comes to a part, and what it can do. */
export interface Demand extends Coming {
  readonly part: string
  /** Jobs that they can do, 1/s; Infinity where that is not known. */
  readonly does: number
  /** Mean time that a job keeps a place, s. */
  readonly held: number
  /** As many as there are, or can be where another part adds them. */
  readonly copies: number
  /** Of each copy. */
  readonly places: number
}

/** A job is seldom given up that takes a third of the patience of its caller in the mean: of exponential times 5 % are longer. */
const seldomGivenUp = 3

/**
 * What comes to each part, by the traffic equations: each job that begins is followed along the calls. What a cache
 * answers, a limiter refuses or a circle of calls adds is not known beforehand, and nothing is said of what is behind. Clients who wait for
 * their answers ask as often as they can at most, where nobody else is in the way.
 * @returns a function of `paceOf`: how many times as many jobs as in the mean begin at a part
 * @source Traffic equations: Kleinrock, Queueing Systems vol. 1 (1975), section 4.8
 * @source Asymptotic bounds: Denning and Buzen, The operational analysis of queueing network models, ACM Computing Surveys 10(3), 1978
 */
export function traffic(graph: FlowGraph, p: Values): (paceOf?: (part: string) => number) => Demand[] {
  const nodes = callersFirst(graph).map((part) => graph.get(part)!)
  const timeBehind = timesBehind(graph)
  return (paceOf = () => 1) => {
    const comes = new Map<string, Coming>()
    return nodes.map((node) => {
      const { name: part, given, scaling } = node
      const { places = Infinity, work = 0, holds = true, passes = 1, isLimited, patience = Infinity } = node.flow
      const present = copiesOf(part, p)
      const copies = scaling === undefined ? present : Number(p[scaling.most])
      const behind = timeBehind.get(part)!
      const coming = sum(comes.get(part), beginning(node, graph, behind, paceOf(part)), present)
      const givesUp = isLimited === true && behind * seldomGivenUp > patience
      const held = work + (holds ? behind : 0)
      const does = held === 0 || given.only !== undefined ? Infinity : (copies * places) / held
      for (const { to, calls } of node.to) {
        const each = givesUp ? 0 : passes * calls
        comes.set(to, sum(comes.get(to), { ...coming, rate: Math.min(coming.rate, does) }, each))
      }
      return { part, ...coming, does, held, copies, places }
    })
  }
}

/** Jobs that begin at a copy of a part. @param behind how long their answers take where nobody has to wait, s */
function beginning({ name, flow }: FlowNode, graph: FlowGraph, behind: number, pace: number): Coming {
  const { begins = 0, clients } = flow
  if (clients === undefined || !isTimeKnown(name, graph)) {
    const rate = begins === 0 ? 0 : begins * pace
    return { ...none, rate, wanted: rate }
  }
  const round = clients.think / pace + behind
  const rate = clients.number / round
  return { rate, wanted: rate, closed: rate, awaited: (rate * behind) / round }
}

const sum = (before: Coming = none, more: Coming, times: number): Coming => ({
  rate: before.rate + more.rate * times,
  wanted: before.wanted + more.wanted * times,
  closed: before.closed + more.closed * times,
  awaited: before.awaited + more.awaited * times,
})

/** The same flows where work takes longer in some parts. Those that refuse or give up then keep what is slow from their callers. */
export function slowed(graph: FlowGraph, slowness: ReadonlyMap<string, number>): FlowGraph {
  if (slowness.size === 0) return graph
  return withFlows(graph, ({ name, flow }) => {
    const work = (flow.work ?? 0) * (slowness.get(name) ?? 1)
    return { ...flow, work, ...(flow.isLimited && { passes: 0 }) }
  })
}

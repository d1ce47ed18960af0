import type { FlowGraph, FlowNode } from '../../systems/capacity/flow.ts'
import type { Values } from '../../model/load.ts'
import { isStructured } from '../../systems/parts/check-calls.ts'
import { copiesOf, mostCopiesOf } from '../../systems/parts/system-parts.ts'
import type { FormulaBound } from '../answer.ts'

/** The throughput that the clients offer, or that they would reach if responses took no time, 1/s. */
function offeredBy({ name, kind, flow, given }: FlowNode, p: Values): number {
  if (given.only !== undefined) return Infinity
  if (kind.name === 'open-clients' && flow.pattern?.isPoisson === true) return flow.begins! * copiesOf(name, p)
  if (kind.name !== 'closed-clients' || flow.clients!.numbers !== undefined) return Infinity
  return (flow.clients!.number * copiesOf(name, p)) / flow.clients!.think
}

const allCopiesOf = (part: FlowNode, p: Values): number =>
  part.isPerCaller ? mostCopiesOf(part, p) : copiesOf(part.name, p)

/** The rate that a limiter lets pass at most, 1/s. */
function allowedBy(part: FlowNode, p: Values): number {
  if ((part.given.only ?? part.given.byClass) !== undefined) return Infinity
  return (part.flow.maxRate ?? Infinity) * allCopiesOf(part, p)
}

/**
 * The highest rate of successful jobs that a part allows: each must get through the stations that it always calls. The search ends at any
 * part that can answer without its calls, or with less work than its parameters say.
 */
function capacityOf(part: FlowNode, graph: FlowGraph, p: Values, known: Map<string, number>): number {
  const { name, kind, given, flow, calls } = part
  if (known.has(name)) return known.get(name)!
  // Ends the recursion if calls go in a cycle.
  known.set(name, Infinity)
  // The jobs that succeed may be those of a cheap endpoint, or those with few calls.
  if (isStructured(part) || flow.limits !== undefined) return Infinity
  const hasOwnWork = kind.name === 'station' && (given.only ?? given.byClass) === undefined && flow.places !== undefined
  const own = hasOwnWork
    ? (allCopiesOf(part, p) * flow.places!) / flow.work!
    : kind.name === 'rate-limiter'
      ? allowedBy(part, p)
      : Infinity
  // The kinds of part whose jobs succeed only if their calls do.
  const always = [
    'open-clients',
    'closed-clients',
    'station',
    'bulkhead',
    'retry',
    'circuit-breaker',
    'rate-limiter',
    'remote',
  ]
  const goesOn = always.includes(kind.name) || (kind.name === 'balancer' && calls.length === 1)
  const isScaled = part.scaling !== undefined
  let capacity = isScaled ? Infinity : own
  for (const { to, times = 1, share = 1, optional = false } of goesOn ? calls : [])
    if (!optional && share === 1) capacity = Math.min(capacity, capacityOf(graph.get(to)!, graph, p, known) / times)
  known.set(name, capacity)
  return capacity
}

/**
 * What holds whatever the parts without a formula do, in a system without faults.
 * @source Asymptotic bounds: Denning and Buzen, Computing Surveys 10(3), 1978.
 */
export function boundsOf(graph: FlowGraph, p: Values): Record<string, FormulaBound> {
  const bounds: Record<string, FormulaBound> = {}
  const capacities = new Map<string, number>()
  const atMost = (metric: string, value: number, method: string): void => {
    if (value < Infinity) bounds[metric] = { side: 'at most', value, method }
  }
  for (const part of graph.values()) {
    const { name, kind } = part
    if (kind.name === 'rate-limiter') atMost(`${name}.passed`, allowedBy(part, p), 'rate limit')
    if (!kind.name.endsWith('-clients')) continue
    const [offered, capacity] = [offeredBy(part, p), capacityOf(part, graph, p, capacities)]
    atMost(`${name}.throughput`, Math.min(offered, capacity), capacity < offered ? 'bottleneck' : 'offered load')
  }
  return bounds
}

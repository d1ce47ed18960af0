/**
 * Copies and services that are down. Their load goes to the others only where callers avoid them: otherwise their share
 * of the jobs fails, and the others have no more to do than before.
 */
import type { PartFault } from '../../contract/faults/part-faults.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import type { FlowGraph, FlowNode } from './flow.ts'
import type { Values } from '../../contract/model/load.ts'
import { poolOf } from '../calls/seen.ts'
import { copiesOf } from '../parts/system-parts.ts'

/** A fault that takes parts out of service, at times that are not drawn for each copy. */
export type Outage = Extract<PartFault, { kind: 'crash' | 'partition' }>

const isOutage = (fault: PartFault): fault is Outage => fault.kind === 'crash' || fault.kind === 'partition'

/** The copies of a part that some outages take down together; a part without copies counts as one. */
function copiesDown(outages: readonly Outage[], part: string, p: Values): number {
  const all = copiesOf(part, p)
  const named = new Set<string>()
  let picked = 0
  for (const { parts, pick } of outages) {
    const affected = parts.filter((name) => poolOf(name) === part)
    if (pick === undefined) for (const name of affected) named.add(name)
    // Of a pick among several parts it is not known which one it strikes.
    else if (affected.length === parts.length) picked += Math.min(pick, affected.includes(part) ? all : affected.length)
  }
  return named.has(part) ? all : Math.min(all, named.size + picked)
}

/** The copies of a part that go down and stay down. */
export function copiesDownForGood(part: string, p: Values): number {
  const outages = activeFaults(p).faults.filter(isOutage)
  const lasting = outages.filter((one) => (one.for ?? one.every) === undefined)
  return copiesDown(lasting, part, p)
}

/**
 * Whether a caller sends its jobs elsewhere during an outage. Without a health check it needs a failure or a time-out
 * to notice.
 */
function avoids({ name, flow }: FlowNode, outage: Outage, graph: FlowGraph): boolean {
  if ([...graph.values()].some(({ given }) => given['tells'] === name)) return true
  const isSilent = outage.kind === 'partition' || outage.silent === true
  return flow.failsOver === true && (!isSilent || flow.patience !== undefined)
}

/** The outages that move load to other copies or services. */
export function avoidedOutages(graph: FlowGraph, p: Values): Outage[] {
  const moves = (outage: Outage, node: FlowNode): boolean =>
    node.to.some(({ to }) => copiesDown([outage], to, p) > 0) && avoids(node, outage, graph)
  const outages = activeFaults(p).faults.filter(isOutage)
  return outages.filter((outage) => [...graph.values()].some((node) => moves(outage, node)))
}

/**
 * The system during some outages: parts have only the copies that are left, and balancers call only the services that
 * are.
 */
export function duringOutages(graph: FlowGraph, p: Values, outages: readonly Outage[]): [FlowGraph, Values] {
  if (outages.length === 0) return [graph, p]
  const copiesLeft: Record<string, number> = {}
  const nodes = [...graph.values()].map((node): [string, FlowNode] => {
    const avoided = outages.filter((outage) => avoids(node, outage, graph))
    const left = node.to.filter(({ to }) => {
      const copies = copiesOf(to, p) - copiesDown(avoided, to, p)
      if (copies > 0 && copies < copiesOf(to, p)) copiesLeft[`${to}.copies`] = copies
      return copies > 0
    })
    const factor = callsOf(node.to) / callsOf(left)
    if (!(factor > 1 && factor < Infinity)) return [node.name, node]
    return [
      node.name,
      { ...node, to: node.to.map((one) => ({ ...one, calls: left.includes(one) ? one.calls * factor : 0 })) },
    ]
  })
  return [new Map(nodes), { ...p, ...copiesLeft }]
}

const callsOf = (route: FlowNode['to']): number => route.reduce((sum, { calls }) => sum + calls, 0)

/**
 * Copies and services that are down. Their load goes to the others only where callers avoid them: otherwise their share
 * of the jobs fails, and the others have no more to do than before.
 */
import { pickedCount } from '../../parameters/faults/language.ts'
import type { PartFault } from '../../parameters/faults/part-faults.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import type { FlowGraph, FlowNode } from './flow.ts'
import type { Values } from '../../model/load.ts'
import { poolOf } from '../calls/seen.ts'
import { meanTime } from '../../values/durations.ts'
import { largest } from '../../values/extremes.ts'
import { copiesOf, type SystemPart } from '../parts/system-parts.ts'

/** A fault that takes parts out of service, at times that are not drawn for each copy. */
export type Outage = Extract<PartFault, { kind: 'crash' | 'partition' | 'pause' }>

const isOutage = (fault: PartFault): fault is Outage => ['crash', 'partition', 'pause'].includes(fault.kind)

/** What a fault names of a part: itself or single copies. Copies are spread over the zones in turn. */
export function struckBy(fault: PartFault, { name, zones }: SystemPart, copies: number): string[] {
  const named = fault.parts.filter((one) => poolOf(one) === name)
  if (fault.zones === undefined || named.length === 0) return named
  return Array.from({ length: copies }, (_, i) => `${name}.${i + 1}`).filter((_, i) =>
    fault.zones!.includes(zones[i % zones.length]!),
  )
}

/** The copies of a part that some outages take down together; a part without copies counts as one. */
function copiesDown(outages: readonly Outage[], node: SystemPart, all: number): number {
  const part = node.name
  const named = new Set<string>()
  let picked = 0
  for (const outage of outages) {
    const { parts, pick } = outage
    const affected = struckBy(outage, node, all)
    if (pick === undefined) for (const name of affected) named.add(name)
    // A pick among several parts may strike any of them.
    else if (parts.every((name) => poolOf(name) === part))
      picked += pickedCount(pick, affected.includes(part) ? all : affected.length)
  }
  return named.has(part) ? all : Math.min(all, named.size + picked)
}

/** The outages of a design point, without the parts in which a rollout may replace the copies that they strike. */
function outagesOf(p: Values): Outage[] {
  const { faults } = activeFaults(p)
  return faults.filter(isOutage).map((outage) => {
    const { at: from = 0, for: lasts = Infinity } = outage
    const isReplaced = (name: string): boolean =>
      faults.some(
        ({ kind, parts, at = 0 }) =>
          kind === 'rollout' &&
          parts.includes(poolOf(name)) &&
          at < from + meanTime(lasts) &&
          (at >= from || name !== poolOf(name)),
      )
    return { ...outage, parts: outage.parts.filter((name) => !isReplaced(name)) }
  })
}

/** The outages that never end. */
export const lastingOutages = (p: Values): Outage[] =>
  outagesOf(p).filter((one) => (one.for ?? one.every) === undefined)

/** The copies of a part that go down and stay down. */
export const copiesDownForGood = (part: SystemPart, p: Values): number =>
  copiesDown(lastingOutages(p), part, copiesOf(part.name, p))

/** The fewest copies of which `needed` are left during outages that take `down` of the present ones. A zone takes more of more. */
export function withSpares(needed: number, down: number, part: SystemPart, outages: readonly Outage[]): number {
  if (down === 0 || outages.every(({ zones }) => zones === undefined) || needed > 1e5) return needed + down
  const lost = copiesDown(outages, part, needed + down)
  return lost > down && lost < needed + down ? withSpares(needed, lost, part, outages) : needed + down
}

/** Time until all services have taken the copies out of rotation that an outage strikes, s. */
export const detectionTime = ({ parts }: Outage, graph: FlowGraph): number =>
  largest(parts.map((name) => graph.get(poolOf(name))?.flow.notReadyAfter ?? 0))

/** Whether a caller uses only the ready copies of a part. One that chooses among them itself does not. */
const followsReadiness = ({ kind, given }: FlowNode, { flow }: FlowNode): boolean =>
  flow.notReadyAfter !== undefined && !(kind.calls === 'choice' && typeof given.calls === 'string')

/**
 * Whether a caller sends its jobs elsewhere during an outage. Without a health check it needs a failure or a time-out
 * to notice.
 */
function avoids({ name, flow }: FlowNode, outage: Outage, graph: FlowGraph): boolean {
  if ([...graph.values()].some(({ given }) => given['tells'] === name)) return true
  const isSilent = outage.kind !== 'crash' || outage.silent === true
  return flow.failsOver === true && (!isSilent || flow.patience !== undefined)
}

/** The outages that move load to other copies or services. */
export function avoidedOutages(graph: FlowGraph, p: Values): Outage[] {
  const moves = (outage: Outage, node: FlowNode): boolean =>
    node.to.some(
      ({ to }) =>
        copiesDown([outage], graph.get(to)!, copiesOf(to, p)) > 0 &&
        (followsReadiness(node, graph.get(to)!) || avoids(node, outage, graph)),
    )
  return outagesOf(p).filter((outage) => [...graph.values()].some((node) => moves(outage, node)))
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
      const called = graph.get(to)!
      const all = copiesOf(to, p)
      const copies = all - copiesDown(followsReadiness(node, called) ? outages : avoided, called, all)
      if (copies > 0 && copies < all) copiesLeft[`${to}.copies`] = copies
      return copiesDown(avoided, called, all) < all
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

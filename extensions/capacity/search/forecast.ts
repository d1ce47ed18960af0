import type { QueueBound, RunWindow } from '../../../analysis/record.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import { type FlowGraph, type FlowNode, flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import { loadOverTime } from '../../../models/framework/systems/capacity/load-over-time.ts'
import { traffic } from '../../../models/framework/systems/capacity/traffic.ts'
import { isStructured } from '../../../models/framework/systems/parts/check-calls.ts'
import { smallest } from '../../../models/framework/values/extremes.ts'
import type { Values as Resolved } from '../../../models/framework/model/load.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { solveSystem } from '../../../models/framework/solver/solve.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { Objective, MetricValues } from './objective.ts'
import { losesNoJob } from '../../../experiments/study/design/overloads.ts'
import { settingOf } from '../../../models/parts/setting-of.ts'

/**
 * How fast the queues that an objective depends on can drain at best. Empty unless the traffic equations bound that:
 * every job must be served in full, by servers whose number and speed stay as they are.
 */
export function queueBoundsOf(
  model: Model,
  parameters: Assignment,
  objective: Objective,
  window: RunWindow & { readonly terminating?: true },
): QueueBound[] {
  if (model.system === undefined || window.horizon === Infinity || window.terminating) return []
  const resolved = resolvedPoint(model, parameters)
  const graph = flowsOf(model, resolved)
  const isBounded =
    model.laws?.ends?.(resolved) !== true &&
    activeFaults(resolved).faults.every(({ kind }) => kind === 'load') &&
    [...graph.values()].every((node) => isPlain(node, resolved)) &&
    losesNoJob(model, resolved)
  if (!isBounded) return []
  // Behind a queue, or after another call, jobs may come at any lower rate.
  const delayed = partsBehind(
    graph,
    (node) => isStation(node) || node.to.length > 1 || node.to.some(({ call }) => call.times !== undefined),
  )
  // A time-out behind a station frees its servers sooner than the equations assume.
  const timesOut = (part: string): boolean =>
    (['retry.timeout', 'retry.deadline'] as const).some((key) => Number(settingOf(resolved, part, key)) < Infinity)
  if ([...partsBehind(graph, isStation)].some(timesOut)) return []
  return traffic(
    graph,
    resolved,
  )(lowestPace(graph, resolved, window))
    .filter(({ part, capacity }) => objective.dependsOn(part) && capacity < Infinity)
    .map(({ part, rate, capacity }) => ({ part, arrivalRate: delayed.has(part) ? 0 : rate, capacity }))
}

const isStation = ({ given }: FlowNode): boolean => given.part === 'station'

/** Whether a part treats all jobs alike, turns none away, and has service times that average out. */
function isPlain(node: FlowNode, resolved: Resolved): boolean {
  const { name, given, flow } = node
  if (isStructured(node) || (given.byClass ?? given.only ?? flow.limits) !== undefined) return false
  if (isStation(node)) return settingOf(resolved, name, 'station.work')!.variance < Infinity
  if (given.part !== 'balancer') return given.part === 'open-clients' || given.part === 'retry'
  const limits = ['balancer.maxConnections', 'balancer.maxFails', 'balancer.deviations'] as const
  return limits.every((key) => settingOf(resolved, name, key) === Infinity)
}

/** The parts that some callers call, directly or not. */
function partsBehind(graph: FlowGraph, isCaller: (node: FlowNode) => boolean): Set<string> {
  const behind = new Set([...graph.values()].filter(isCaller).flatMap((node) => node.to.map(({ to }) => to)))
  // The loop also visits what it adds.
  for (const part of behind) for (const { to } of graph.get(part)!.to) behind.add(to)
  return behind
}

/** The lowest rate of a client part in the measured time, relative to its mean; 0 under patterns, or loads that recur or are random. */
function lowestPace(graph: FlowGraph, resolved: Resolved, { warmUp, horizon }: RunWindow): (part: string) => number {
  const isScheduled = (fault: PartFault): boolean =>
    fault.kind === 'load' && (fault.every ?? fault.pick) === undefined && typeof (fault.for ?? 0) === 'number'
  const isPoisson = [...graph.values()].every(({ flow }) => flow.pattern?.isPoisson ?? true)
  if (!isPoisson || !activeFaults(resolved).faults.every(isScheduled)) return () => 0
  const { stretches, paceOf } = loadOverTime(graph, resolved, horizon)
  const measured = stretches.filter(({ until }) => until > warmUp)
  return (part) => smallest(measured.map(({ from }) => paceOf(part, from, false)))
}

/** The metrics of an objective by formula; NaN for those that have none. */
export function byFormula(model: Model, parameters: Assignment, { expression }: Objective): MetricValues {
  const resolved = resolvedPoint(model, parameters)
  const always = model.always?.(resolved) ?? {}
  const solved = solveSystem(model, resolved, { percentiles: expression.names })?.values
  const values = expression.names.map(
    (name) => [name, solved?.[name]?.value ?? model.theory?.[name]?.(resolved) ?? always[name] ?? NaN] as const,
  )
  return Object.fromEntries(values)
}

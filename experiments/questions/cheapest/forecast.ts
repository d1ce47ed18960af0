import type { QueueBound, RunWindow } from '../../../analysis/record.ts'
import type { Law } from '../../../engine/index.ts'
import { censoredFraction } from '../../../models/contract/metrics/remarks.ts'
import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import { endpointsOf, type StepOf, stepsOf } from '../../../models/contract/model/description.ts'
import { offeredLoad } from '../../../models/contract/model/laws.ts'
import { isEpisode } from '../../../models/systems/capacity/time-scales.ts'
import { type FlowGraph, type FlowNode, flowsOf } from '../../../models/systems/capacity/flow.ts'
import { loadOverTime } from '../../../models/systems/capacity/load-over-time.ts'
import { traffic } from '../../../models/systems/capacity/traffic.ts'
import { isStructured } from '../../../models/systems/parts/check-calls.ts'
import { smallest } from '../../../models/contract/values/extremes.ts'
import type { Overload, Values as Resolved } from '../../../models/contract/model/load.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import type { Model } from '../../../models/definition.ts'
import { solveSystem } from '../../../models/solver/solve.ts'
import { activeFaults } from '../../../models/systems/parts/faults-of-system.ts'
import type { Assignment } from '../../study/design.ts'
import type { Objective, MetricValues } from './objective.ts'

/** More work arrives than a design can do. */
export interface PredictedOverload {
  /** Offered load over capacity, at least 1, by part; of a model under the empty name. */
  readonly loads: Readonly<Record<string, number>>
  /** Whether a queue must grow without bound. Otherwise jobs may be rejected or cancelled, or the overload ends, and only a run can tell. */
  readonly isCertain: boolean
}

/** Kinds of parts that neither drop nor divert a job unless their flow says that they are limited. */
const lossless = new Set(['open-clients', 'station', 'service', 'balancer', 'retry', 'bulkhead', 'queue'])

/**
 * The overload of a design that lasts for ever, or for all of the measured time, by the traffic equations of a system or
 * the offered load of a model.
 */
export function overloadOf(
  model: Model,
  parameters: Assignment,
  objective: Objective,
  window: () => RunWindow,
): PredictedOverload | undefined {
  const { resolved } = resolveParameters(model, parameters)
  if (model.laws?.ends?.(resolved) === true) return undefined
  if (model.system === undefined) {
    const load = offeredLoad(model.laws ?? {}, resolved) ?? 0
    return load >= 1 ? { loads: { '': load }, isCertain: true } : undefined
  }
  const all = model.overloads!(resolved).filter(
    ({ part, lasts, isClosed }) => objective.dependsOn(part) && (lasts ?? isClosed) === undefined,
  )
  const permanent = all.filter(({ from, until }) => (from ?? until) === undefined)
  const isPermanent = permanent.some(({ isHidden }) => isHidden !== true)
  const lasting = isPermanent ? permanent : all.filter((one) => leavesBacklog(one, window()))
  // A bottleneck that the objective does not depend on may shield those that it does.
  if (lasting.every(({ isHidden }) => isHidden === true)) return undefined
  const loads = Object.fromEntries(lasting.map(({ part, comes, does }) => [part, comes / does]))
  const left = activeFaults(resolved).faults.reduce((product, fault) => product * leastLeft(fault), 1)
  const remains = left === 1 || Object.values(loads).some((load) => load * left > 1)
  const isAwaited = lasting.some(({ part }) => objective.waitsFor(part))
  return { loads, isCertain: isPermanent && isAwaited && remains && losesNoJob(model, resolved) }
}

/**
 * Whether an overload covers the measured time, and is three standard deviations above one that just leaves a backlog.
 * A design with a slighter one can meet a loose objective, although one of its runs ends with a backlog.
 */
function leavesBacklog({ from = 0, until = Infinity, comes, does }: Overload, { warmUp, horizon }: RunWindow): boolean {
  const noise = 3 * Math.sqrt((comes + does) / (horizon - warmUp))
  return from <= warmUp && until >= horizon && comes - noise > (1 + censoredFraction) * does
}

/** The least share of the work that a fault leaves to be done in the long run. */
function leastLeft(fault: PartFault): number {
  if (isEpisode(fault) || fault.kind === 'delay') return 1
  if (fault.kind === 'slow' || fault.kind === 'load') return Math.min(1, fault.by)
  return fault.kind === 'fail' ? 1 - (fault.share ?? 1) : fault.kind === 'loss' ? 1 - fault.probability : 0
}

const hasTimeout = (step: StepOf): boolean =>
  typeof step !== 'string' &&
  (step.timeout !== undefined || ('to' in step ? [] : 'calls' in step ? step.calls : step.together).some(hasTimeout))

function losesNoJob(model: Model, resolved: Resolved): boolean {
  return [...flowsOf(model, resolved).values()].every(
    ({ name, given, flow }) =>
      lossless.has(given.part) &&
      flow.isLimited !== true &&
      // After a time-out a job leaves out its other calls.
      (flow.client?.timeout ?? Infinity) === Infinity &&
      ![given, ...Object.values(endpointsOf(given))].flatMap(stepsOf).some(hasTimeout) &&
      (given.part === 'retry' || given.part === 'queue' || flow.patience === undefined) &&
      (flow.passes ?? 1) > 0 &&
      (resolved[`${name}.cancels`] ?? 'nothing') === 'nothing',
  )
}

/**
 * How fast the queues that an objective depends on can drain at best. Empty unless the traffic equations bound that:
 * every job must be served in full, by servers whose number and speed stay as they are.
 */
export function queueBoundsOf(
  model: Model,
  parameters: Assignment,
  objective: Objective,
  window: RunWindow,
): QueueBound[] {
  if (model.system === undefined || window.horizon === Infinity) return []
  const { resolved } = resolveParameters(model, parameters)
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
    ['timeout', 'deadline'].some((key) => Number(resolved[`${part}.${key}`]) < Infinity)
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
  if (isStation(node)) return (resolved[`${name}.work`] as Law).variance < Infinity
  if (given.part !== 'balancer') return given.part === 'open-clients' || given.part === 'retry'
  return ['maxConnections', 'maxFails', 'deviations'].every((key) => resolved[`${name}.${key}`] === Infinity)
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
  const { resolved } = resolveParameters(model, parameters)
  const always = model.always?.(resolved) ?? {}
  const solved = solveSystem(model, resolved, { percentiles: expression.names })?.values
  const values = expression.names.map(
    (name) => [name, solved?.[name]?.value ?? model.theory?.[name]?.(resolved) ?? always[name] ?? NaN] as const,
  )
  return Object.fromEntries(values)
}

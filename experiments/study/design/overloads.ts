/** The overloads that are known of a design point before any run, and the times that they let grow without bound. */
import type { MetricDescription, RunWindow } from '../../../analysis/record.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import { censoredFraction } from '../../../models/framework/metrics/remarks.ts'
import { hasCode, isPlainStep, stepsOf, type System } from '../../../models/framework/model/description.ts'
import { callsOf, connectedTo } from '../../../models/framework/model/flat-calls.ts'
import { offeredLoad } from '../../../models/framework/model/laws.ts'
import type { Overload, Values as Resolved } from '../../../models/framework/model/load.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { canDrop, hasHosts } from '../../../models/framework/network/stated.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import { givesUp, hasTimedStep, isEpisode } from '../../../models/framework/systems/capacity/time-scales.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import type { Assignment } from '../factors/design.ts'
import { isTime } from '../../../analysis/metric-kind.ts'
import { describedAt } from '../../../models/framework/systems/parts/part-fields.ts'
import { ownValues } from '../../../models/framework/systems/parts/system-parts.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'
import { servesEveryJob } from '../../../models/framework/systems/parts/part.ts'

/** More work arrives than a design can do. */
export interface PredictedOverload {
  /** Offered load over capacity, at least 1, by part; of a model under the empty name. */
  readonly loads: Readonly<Record<string, number>>
  /** Whether a queue must grow without bound. Otherwise jobs may be rejected or cancelled, or the overload ends, and only a run can tell. */
  readonly isCertain: boolean
}

/**
 * The overload of a design that lasts for ever, or for all of the measured time, by the traffic equations of a system or
 * the offered load of a model.
 */
export function overloadOf(
  model: Model,
  parameters: Assignment,
  objective: Readonly<Record<'dependsOn' | 'waitsFor', (part: string) => boolean>>,
  window: () => RunWindow,
): PredictedOverload | undefined {
  const resolved = resolvedPoint(model, parameters)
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
  return {
    loads,
    isCertain:
      isPermanent &&
      isAwaited &&
      remains &&
      losesNoJob(model, resolved, connectedTo(Object.keys(loads), model.system.parts)),
  }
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

/** Whether every job is served in full, however long it waits. */
export function losesNoJob(model: Model, resolved: Resolved, among?: ReadonlySet<string>): boolean {
  if (model.network !== undefined && hasHosts(model.network, resolved) && canDrop(resolved)) return false
  return [...flowsOf(model, resolved).values()]
    .filter(({ name }) => among?.has(name) !== false)
    .every(
      (part) =>
        servesEveryJob(part.kind, ownValues(part, resolved)) &&
        part.flow.isLimited !== true &&
        // After a time-out a job leaves out its other calls.
        (part.flow.client?.timeout ?? Infinity) === Infinity &&
        !hasTimedStep(part.given) &&
        (part.flow.passes ?? 1) > 0,
    )
}

/** Whether one of some parts may give up on a slow call. The user's code always may. */
export function mayTimeOut(model: Model, resolved: Resolved, among: ReadonlySet<string>): boolean {
  return (
    hasCode(model.system) || [...flowsOf(model, resolved).values()].some((one) => among.has(one.name) && givesUp(one))
  )
}

/** The parts for which the requests of some parts wait, each with the largest share of them that takes one path to it. */
export function awaitedBy(sources: Iterable<string>, parts: System['parts']): Map<string, number> {
  const shares = new Map<string, number>()
  const open = [...sources].map((name) => ({ name, share: 1 }))
  // The loop also visits what it adds.
  for (const { name, share } of open) {
    if (share <= (shares.get(name) ?? -1)) continue
    shares.set(name, share)
    const calls = Object.hasOwn(parts, name) ? callsOf(parts[name]!) : []
    const each = parts[name]?.part === 'balancer' ? share / calls.length : share
    for (const call of calls)
      if (call.async !== true && parts[call.to]?.part !== 'queue')
        open.push({ name: call.to, share: each * Math.min(1, call.share ?? 1) })
  }
  return shares
}

/**
 * The times among some metrics that a certain overload lets grow without bound.
 * @param rises whether one does in the runs, or by its closed form. That has to show it where the calls do not: of a class, or behind endpoints.
 */
export function unboundedTimes(
  model: Model,
  parameters: Assignment,
  metrics: readonly MetricDescription[],
  rises: (metric: MetricDescription) => boolean,
): MetricDescription[] {
  const window = (): RunWindow => ({ warmUp: 0, horizon: Infinity })
  const found = overloadOf(model, parameters, { dependsOn: () => true, waitsFor: () => true }, window)
  if (found === undefined) return []
  const times = metrics.filter((metric) => isTime(metric) && metric.derived === undefined)
  if (model.system === undefined) return times.filter((metric) => metric.quantile === undefined && rises(metric))
  const parts = Object.fromEntries(
    Object.entries(model.system.parts).map(([name, part]) => [name, describedAt(name, part, parameters)]),
  )
  // Under another discipline, some of the requests get ahead of the backlog.
  const isInOrder = Object.keys(parts).every((part) =>
    ['fifo', 'processor-sharing'].includes(String(parameters[keyOf(part, 'station.discipline')] ?? 'fifo')),
  )
  const isPlain =
    isInOrder &&
    Object.values(parts).every(
      (part) => part['endpoints'] === undefined && part['class'] === undefined && stepsOf(part).every(isPlainStep),
    )
  return times.filter((metric) => {
    const { name, quantile = 1, success } = metric
    if (quantile < 1 && !isInOrder) return false
    const shares = awaitedBy(name.split('.', 1), parts)
    const waitsFor = (part: string): boolean => (shares.get(part) ?? 0) > 1 - quantile
    if (!Object.keys(found.loads).some(waitsFor) || !((isPlain && success !== undefined) || rises(metric))) return false
    return overloadOf(model, parameters, { dependsOn: waitsFor, waitsFor }, window)?.isCertain === true
  })
}

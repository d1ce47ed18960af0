import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import { endpointsOf, type StepOf, stepsOf } from '../../../models/contract/model/description.ts'
import { offeredLoad } from '../../../models/contract/model/laws.ts'
import { isEpisode } from '../../../models/systems/capacity/time-scales.ts'
import { flowsOf } from '../../../models/systems/capacity/flow.ts'
import type { Values as Resolved } from '../../../models/contract/model/load.ts'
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
  /** Whether a queue must grow without bound. Otherwise jobs may be rejected or cancelled, and only a run can tell. */
  readonly isCertain: boolean
}

/** Kinds of parts that neither drop nor divert a job unless their flow says that they are limited. */
const lossless = new Set(['open-clients', 'station', 'service', 'balancer', 'retry', 'bulkhead', 'queue'])

/** The lasting overload of a design, by the traffic equations of a system or the offered load of a model. */
export function overloadOf(model: Model, parameters: Assignment, objective: Objective): PredictedOverload | undefined {
  const { resolved } = resolveParameters(model, parameters)
  if (model.laws?.ends?.(resolved) === true) return undefined
  if (model.system === undefined) {
    const load = offeredLoad(model.laws ?? {}, resolved) ?? 0
    return load >= 1 ? { loads: { '': load }, isCertain: true } : undefined
  }
  const lasting = model.overloads!(resolved).filter(
    ({ part, from, until, lasts, isClosed }) =>
      objective.dependsOn(part) && (from ?? until ?? lasts ?? isClosed) === undefined,
  )
  // A bottleneck that the objective does not depend on may shield those that it does.
  if (lasting.every(({ isHidden }) => isHidden === true)) return undefined
  const loads = Object.fromEntries(lasting.map(({ part, comes, does }) => [part, comes / does]))
  const left = activeFaults(resolved).faults.reduce((product, fault) => product * leastLeft(fault), 1)
  const remains = left === 1 || Object.values(loads).some((load) => load * left > 1)
  return { loads, isCertain: remains && losesNoJob(model, resolved) }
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

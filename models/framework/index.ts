/**
 * The entry point `meanwhile/models`: what a user's model imports, and a `simulate` with default run lengths.
 * models/README.md says what each folder of the framework holds.
 * @module
 */
import { checkOptions, type OptionNames } from '../../engine/index.ts'
import { defaultWindows } from './model/plan.ts'
import type { Metrics } from './metrics/metric.ts'
import type { Model } from './model/declaration.ts'
import type { Parameters, PlainValue } from './parameters/parameter.ts'
import { idleSettings, valuesOfSetting } from './model/idle.ts'
import { ParameterError, refuseReplaced, resolvedPoint } from './model/resolve.ts'
import { inBaseUnits, type WrittenRunLength } from './run-length/run-length.ts'
import { windowOfReplication } from './run-length/sufficient-window.ts'
import type { Run, RunResult } from './model/simulate.ts'
import { simulateAndCheck } from './model/checking-run.ts'
import type { ValueFor, WithAdded } from './model/parameter-types.ts'
import { PassedPolicies } from './model/with-policies.ts'
import { withFieldsOf } from './model/fields.ts'
import { show } from './values/value-problem.ts'

export * from './model/definition.ts'
export { pairs, percent, rows } from './model/claims/claim.ts'
export { type AccountOptions, RequestAccount, requestMetrics } from './metrics/account.ts'
export { declareSeries, type Period, wholeRun } from './metrics/declared-series.ts'
export type { Remark } from './metrics/remarks.ts'
export type { RequestDetails } from './metrics/request-log.ts'
export type { ChangingPopulation } from './parameters/arrivals/population.ts'
export { byClass, type ClassValues } from './parameters/by-class.ts'
export { classMix, type ClassShare } from './parameters/class-mix.ts'
export {
  hasVarying,
  loadsIn,
  orChangingBandwidth,
  orDistribution,
  orPattern,
  orPopulation,
  orRandomCount,
  varying,
} from './parameters/widened.ts'
export { onRunEnd, type RunEnd } from './metrics/run-end.ts'
export { openLoopHosts } from './network/keys.ts'
export { hasNetwork } from './network/stated.ts'
export { faults, faultsProblem } from './parameters/faults/parameter.ts'
export { type Nodes, spectatorOf, type Workers } from './model/spectator.ts'
export type { LookupPath, ModelObserver, RingLookup, SequenceDiagram, StateMatrix } from './model/spectator.ts'
export { RunFailed, type RunResult } from './model/simulate.ts'
export type { Idle } from './parameters/dependencies.ts'
export { defineModelOfRelease2 } from './model/removed-keys.ts'
/** @internal For copies of the main models. */
export { networkKeys } from './network/keys.ts'
/** @internal For copies of RPC. */
export { ClientConnection, peerOn, type Stream } from './network/tcp/client-connection.ts'

/** Values by the name of their parameter; undefined stands for the default. */
type RunValues<P> = { readonly [K in keyof P]?: ValueFor<P[K], PlainValue> | undefined }

/** Options of one run; what is left out comes from the model. */
export interface RunOptions<P extends Parameters = Parameters>
  extends
    Partial<Omit<Run, 'parameters' | 'warmUp' | 'horizon'>>,
    Partial<Pick<WrittenRunLength, 'warmUp' | 'horizon'>> {
  /** The parameters that differ from the defaults; text with units is accepted, such as `10ms`, and so is a policy. */
  readonly parameters?: WithAdded<RunValues<P>, P, PlainValue | undefined>
}

const runOptions: OptionNames<RunOptions> = {
  parameters: true,
  seed: true,
  replication: true,
  twinOf: true,
  warmUp: true,
  horizon: true,
  eventList: true,
  fingerprint: true,
  intervals: true,
}

/** The results of one run, typed by the metrics of its model. */
export interface ResponsesOf<M extends Metrics> extends RunResult {
  readonly responses: { readonly [K in keyof M & string]: number | null } & Record<string, number | null>
}

/**
 * Makes one run of a model, in this thread: a pure function of both. Works in a browser. Without `warmUp` and `horizon` it is as long as
 * one of `meanwhile run`, which covers the logs, faults and slow time scales of these parameters; `horizon: model.run.horizon` gives the declared length.
 * @example
 * simulate(model, { parameters: { servers: 3 }, seed: 'a' }).responses.meanWait
 * @throws {SimulationError} for an unknown option
 * @throws {ParameterError} when the parameters do not suit the model, or one of them has no effect
 * @throws {RunFailed} when the model throws or its responses are not those it declares
 */
export function simulate<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  run: RunOptions<P> = {},
): ResponsesOf<M> {
  if (typeof model?.build !== 'function')
    throw new TypeError(
      `simulate takes a model object, not ${show(model)}. Import the model, or pass its name to replicate of 'meanwhile/experiments'.`,
    )
  checkOptions('simulate', run, runOptions)
  const { seed = '1' } = model.run
  const policies = new PassedPolicies()
  const given = Object.fromEntries(
    Object.entries(policies.named({ ...run.parameters })).filter(([, value]) => value !== undefined),
  ) as Record<string, PlainValue>
  const whole = withFieldsOf(policies.addTo(model as unknown as Model, given), [given])
  refuseReplaced(whole, given, given)
  const parameters = valuesOfSetting(whole, given)
  const isStated = (name: string): boolean => name in given
  const idle = idleSettings(whole, [parameters], isStated)
  const mistake =
    whole.lacks?.(resolvedPoint(whole, parameters), isStated)[0] ??
    idle.find(({ name, isDefault, trait }) => (isStated(name) && !isDefault) || trait !== undefined)
  if (mistake !== undefined) throw new ParameterError(mistake.text)
  const { replication = 0 } = run
  const stated = inBaseUnits({ seed, ...run, parameters, replication })
  const [chosen] = defaultWindows(whole, [parameters], stated)
  const { turn: _, ...window } = { ...chosen, ...windowOfReplication(chosen!, replication) }
  return simulateAndCheck(whole, { ...stated, ...window }) as ResponsesOf<M>
}

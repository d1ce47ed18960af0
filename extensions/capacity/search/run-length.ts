/** How long the runs of one setting of a search have to be, and the longer windows that its default runs may get. */
import type { RunRecord, RunWindow } from '../../../analysis/record.ts'
import { inWholeGrains } from '../../../models/framework/model/plan.ts'
import { steadyRateOf } from '../../../models/framework/model/steady-window.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import type { SlowTime } from '../../../models/framework/run-length/slow-times.ts'
import { type Need, needOfRun, sufficientWindow } from '../../../models/framework/run-length/sufficient-window.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { longerWindow, mostEvents } from '../../../experiments/run/precision/until-settled.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { Objective } from './objective.ts'

/** Events to which a default run is lengthened at most to save replications. */
const largerRun = 5e4
/** Replications that lengthened runs should need. */
const targetReplications = 20

export class RunLength {
  /** How often the runs were lengthened because they drift. */
  #steps = 0
  readonly #model: Model
  readonly #parameters: Assignment
  readonly #objective: Objective
  readonly #isFixed: boolean
  readonly #isTerminating: boolean

  /**
   * @param isFixed whether the runs keep their length, whatever they show
   * @param isTerminating whether they cover a scenario, and so need not settle
   */
  constructor(model: Model, parameters: Assignment, objective: Objective, isFixed: boolean, isTerminating = false) {
    this.#model = model
    this.#parameters = parameters
    this.#objective = objective
    this.#isFixed = isFixed || isTerminating
    this.#isTerminating = isTerminating
  }

  /** By the declared time scales that concern the objective; undefined if nothing is slow. */
  get need(): Need | undefined {
    if (this.#isTerminating) return undefined
    const { laws = {} } = this.#model
    const resolved = resolvedPoint(this.#model, this.#parameters)
    const concerning =
      (times: readonly SlowTime[] = []) =>
      (): SlowTime[] =>
        times.filter(({ part }) => part === undefined || this.#objective.dependsOnLoadOf(part))
    const slow = concerning(laws.slow?.(resolved))
    const jobTimes = concerning(laws.jobTimes?.(resolved))
    return needOfRun({ ...laws, slow, jobTimes }, resolved)
  }

  /** The same, but undefined if no length is enough. */
  get attainableNeed(): Need | undefined {
    const { need } = this
    return need?.settle === Infinity ? undefined : need
  }

  /** Whether the setting has a fault that comes and goes, or a load that does not repeat. Another window would miss that. */
  get followsScript(): boolean {
    const { steadyRate } = this.#model.laws ?? {}
    return (
      steadyRate !== undefined && steadyRateOf(this.#model, resolvedPoint(this.#model, this.#parameters)) === undefined
    )
  }

  /** A window in which a default run settles, as far as that can be afforded; undefined if the present one is all there is. */
  settled(window: RunWindow, runs: readonly RunRecord[]): RunWindow | undefined {
    if (this.#isFixed || this.followsScript) return undefined
    const need = this.attainableNeed
    const longer = need && sufficientWindow(need, (window.horizon * mostEvents) / Math.max(1, runs[0]!.events))
    if (longer !== undefined && longer.horizon >= 2 * window.horizon)
      return inWholeGrains(this.#model, this.#parameters, longer)
    const next = longerWindow(this.#model, runs, window, this.#steps)
    if (next !== undefined) this.#steps++
    return next
  }

  /**
   * A longer window for a default run of few jobs in a steady state. Many such runs would cost more than a few long ones, and their
   * interval would be narrower than the bias that a share or a mean has in so small a sample.
   * @param needed replications at the present length
   */
  larger({ warmUp, horizon }: RunWindow, { stop, events }: RunRecord, needed: number): RunWindow | undefined {
    if (this.#model.system === undefined || this.#isFixed || this.followsScript || stop !== 'horizon') return undefined
    const most = Math.min(needed / targetReplications, largerRun / Math.max(1, events))
    // Powers of two, so that similar settings have the same window.
    const times = 1 << Math.floor(Math.log2(Math.max(1, most)))
    return times < 4 ? undefined : { warmUp, horizon: warmUp + times * (horizon - warmUp) }
  }
}

import type { RunRecord, RunWindow } from '../../analysis/record.ts'
import { average } from '../../analysis/statistics/moments.ts'
import { parseSketch, quantileReplicates } from '../../analysis/statistics/sketch.ts'
import { math } from '../../engine/index.ts'
import { metricNamed } from '../../models/contract/percentiles.ts'
import { type PlanSettings, planSettings, specOf } from '../design/plan.ts'
import { pointId } from '../design/run-id.ts'
import { type Executor, recordsOf } from '../executor/executor.ts'
import { measuringPercentiles } from '../study/planned.ts'
import type { Matrix, Vector } from './matrix.ts'
import type { Subject } from './subject.ts'
import type { Load, Target } from './targets.ts'
import { type Unknown, valuesAt } from './unknowns.ts'

export interface Problem {
  readonly subject: Subject
  readonly loads: readonly Load[]
  readonly unknowns: readonly Unknown[]
}

/** What the simulation gives at one load, for each of its targets. */
export interface Simulated {
  /** NaN where a run failed, or none observed the metric. */
  readonly values: Vector
  /** The logarithm of simulated over measured. */
  readonly residuals: Vector
  /** For each target, the relative deviation of each replication from the value. */
  readonly replicates: Matrix
  readonly error: string | undefined
}

export interface Effort {
  /** Per load, all replications together. */
  readonly requests: number
  readonly replications: number
}

/** The residual of a missing value: worse than any real one, so that the search moves away. */
export const missing = 12

/** Parts that reach their steady state as soon as the queues do. */
const quickParts = /^(open-clients|closed-clients|station|balancer|retry|bulkhead|remote|fan-out|hedge|fallback)$/

/** The length of each run at a load. Parts with a memory, such as caches, get the study's warm-up. */
export function windowAt({ study, isClosed }: Subject, load: Load, requests: number): RunWindow {
  const cycle = isClosed ? load.level / load.rate : load.latency
  const length = Math.max(requests / load.rate, 10 * cycle)
  const parts = Object.values(study.model.system?.parts ?? {})
  const isQuick = parts.length > 0 && parts.every(({ part }) => quickParts.test(part))
  const warmUp = Math.max(length / 5, 5 * cycle, isQuick ? 0 : study.description.warmUp)
  return { warmUp: Number(warmUp.toPrecision(3)), horizon: Number((warmUp + length).toPrecision(3)) }
}

/** Simulates the measured loads at points of the search, all with the same random numbers, and each only once. */
export class Simulator {
  runs = 0
  readonly problem: Problem
  readonly effort: Effort
  private readonly executor: Pick<Executor, 'execute'>
  private readonly settings: readonly PlanSettings[]
  private readonly known = new Map<string, Simulated>()

  constructor(problem: Problem, effort: Effort, executor: Pick<Executor, 'execute'>) {
    const { subject, loads } = problem
    this.problem = problem
    this.effort = effort
    this.executor = executor
    const names = loads.flatMap(({ targets }) => targets.map(({ metric }) => metric))
    const { windows: _windows, ...settings } = planSettings(measuringPercentiles(subject.study, names))
    const requests = effort.requests / effort.replications
    this.settings = loads.map((load) => ({ ...settings, ...windowAt(subject, load, requests) }))
  }

  /** @returns for each point, what each load gives */
  async all(points: readonly Vector[]): Promise<Simulated[][]> {
    const { loads } = this.problem
    const flat = await this.each(points.flatMap((point) => loads.map((_, load) => ({ point, load }))))
    return points.map((_, i) => flat.slice(i * loads.length, (i + 1) * loads.length))
  }

  /** Simulates single loads, by their index, in one batch of runs. */
  async each(wanted: readonly { point: Vector; load: number }[]): Promise<Simulated[]> {
    const { subject, loads, unknowns } = this.problem
    const { replications } = this.effort
    const start = subject.study.points[0]!
    const keys = wanted.map(({ point, load }) => `${load} ${point.join()}`)
    const fresh = [...new Map(keys.map((key, i) => [key, wanted[i]!]))].filter(([key]) => !this.known.has(key))
    const specs = fresh.flatMap(([, { point, load }]) => {
      const settings = this.settings[load]!
      const parameters = { ...start, ...valuesAt(unknowns, point, start), [subject.load]: loads[load]!.level }
      const at = { id: pointId(parameters, settings.added), parameters }
      // Each load has its own replications, so that the errors of the loads are independent.
      return Array.from({ length: replications }, (_, i) => specOf(settings, at, load * replications + i))
    })
    const records = specs.length === 0 ? [] : await recordsOf(this.executor, specs)
    this.runs += records.length
    for (const [i, [key, { load }]] of fresh.entries())
      this.known.set(key, this.summarise(loads[load]!, records.slice(i * replications, (i + 1) * replications)))
    return keys.map((key) => this.known.get(key)!)
  }

  private summarise({ targets }: Load, runs: readonly RunRecord[]): Simulated {
    const error = runs.find(({ stop }) => stop === 'error')?.error
    const each = targets.map(({ metric }) => this.replicatesOf(metric, runs))
    const values = each.map((all) => {
      const seen = all.filter(Number.isFinite)
      return error !== undefined || seen.length === 0 ? NaN : average(seen)
    })
    const relative = (value: number, t: number): number => (value - values[t]!) / (values[t]! + offsetOf(targets[t]!))
    return {
      values,
      residuals: targets.map((target, t) => residual(target, values[t]!)),
      replicates: each.map((all, t) => all.map((value) => relative(value, t) || 0)),
      error,
    }
  }

  /** Of a percentile, pseudo-values whose mean is that of all runs together: those of short runs are too low on average. */
  private replicatesOf(metric: string, runs: readonly RunRecord[]): Vector {
    const { quantile, of = metric } = metricNamed(this.problem.subject.study.model.metrics, metric)!
    const own = runs.map(({ responses }) => responses[metric] ?? NaN)
    if (quantile === undefined || runs.length === 1 || !own.every(Number.isFinite)) return own
    const sketches = runs.flatMap((run) => run.sketches?.[of] ?? []).map(parseSketch)
    const pooled = sketches.length === runs.length ? quantileReplicates(sketches, quantile) : 'too few'
    return typeof pooled === 'string' ? own : pooled
  }
}

/** Added to a value before its logarithm is taken, because a fraction can be 0. */
export const offsetOf = ({ unit, value }: Target): number => (unit === '1' ? 0.02 : 1e-4 * value)

function residual(target: Target, value: number): number {
  const offset = offsetOf(target)
  const found = math.ln((value + offset) / (target.value + offset))
  return Number.isFinite(found) ? found : missing
}

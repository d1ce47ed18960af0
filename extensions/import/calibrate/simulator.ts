import type { RunRecord, RunWindow } from '../../../analysis/record.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { parseSketch, quantileReplicates } from '../../../analysis/statistics/sketch.ts'
import { math } from '../../../engine/index.ts'
import { metricNamed } from '../../../models/framework/metrics/percentiles.ts'
import { planSettings, type RunSpec, specOf } from '../../../experiments/study/design/plan.ts'
import { pointId } from '../../../experiments/study/design/run-id.ts'
import { valuesAt } from '../../../experiments/study/setting.ts'
import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { runCode } from '../../../experiments/run/store/code-hash.ts'
import { idRuleOf } from '../../../experiments/run/store/id-rule.ts'
import { Journal, otherResults } from '../../../experiments/run/store/journal.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { runStudy, type StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { lookForOtherCode } from '../../../experiments/run/sweep/runs-of-other-code.ts'
import type { Matrix, Vector } from '../../../analysis/statistics/matrix.ts'
import type { Subject } from './subject.ts'
import type { Load, Target } from './targets.ts'
import { type Unknown, valuesOfPoint } from './unknowns.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** What a calibration fits. A point of its search has one value for each of `unknowns`, in that order. */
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
  /** About how many were simulated, in all replications. */
  readonly requests: number
}

export interface Effort {
  /** Per load, all replications together. */
  readonly requests: number
  readonly replications: number
}

/** The runs at one load. */
export interface RunLength extends RunWindow {
  readonly replications: number
}

/** The residual of a missing value: worse than any real one, so that the search moves away. */
export const missingResidual = 12

/** Parts that reach their steady state as soon as the queues do. */
const quickParts =
  /^(open-clients|closed-clients|station|service|balancer|retry|bulkhead|remote|fan-out|hedge|fallback)$/

/**
 * The length of each run at a load. Parts with a memory, such as caches, get the study's warm-up. Faults happen at certain times, so
 * with them it is the study's run length.
 */
export function windowAt({ study, isClosed, window, hasFaults }: Subject, load: Load, requests: number): RunWindow {
  if (hasFaults && window !== undefined) return window
  const cycle = isClosed ? load.level / load.rate : load.latency
  const length = Math.max(requests / load.rate, 10 * cycle)
  const parts = Object.values(study.model.system?.parts ?? {})
  const isQuick = parts.length > 0 && parts.every(({ part }) => quickParts.test(part))
  const warmUp = Math.max(length / 5, 5 * cycle, isQuick ? 0 : study.description.warmUp)
  return { warmUp: toDigits(warmUp, 3), horizon: toDigits(warmUp + length, 3) }
}

export const requestsIn = ({ rate }: Load, { warmUp, horizon, replications }: RunLength): number =>
  rate * (horizon - warmUp) * replications

/**
 * Every parameter at a point of the search and a load, with what the study derives from them.
 * @throws when the study or the model does not allow these values
 */
export function settingAt(
  { subject: { study, load }, unknowns }: Problem,
  point: Vector,
  level: number,
): ParameterValues {
  return valuesAt(study, { ...valuesOfPoint(unknowns, point, study.points[0]!), [load]: level })
}

/**
 * @param load its index
 * @throws as `settingAt`
 */
export function specsAt(
  problem: Problem,
  point: Vector,
  load: number,
  { replications, ...window }: RunLength,
): RunSpec[] {
  const { windows: _windows, ...settings } = planSettings(problem.subject.study)
  const parameters = settingAt(problem, point, problem.loads[load]!.level)
  const at = { id: pointId(parameters, settings.added), parameters }
  // Each load has its own replications, so that the errors of the loads are independent.
  return Array.from({ length: replications }, (_, i) => specOf({ ...settings, ...window }, at, load * replications + i))
}

/** Simulates the measured loads at points of the search, all with the same random numbers, and each only once. */
export class Simulator {
  readonly problem: Problem
  readonly effort: Effort
  readonly runs: Runs
  private readonly known = new Map<string, Simulated>()

  constructor(problem: Problem, effort: Effort, runs: Runs) {
    this.problem = problem
    this.effort = effort
    this.runs = runs
  }

  /** @returns for each point, what each load gives */
  async all(points: readonly Vector[]): Promise<Simulated[][]> {
    const { loads } = this.problem
    const flat = await this.each(points.flatMap((point) => loads.map((_, load) => ({ point, load }))))
    return points.map((_, i) => flat.slice(i * loads.length, (i + 1) * loads.length))
  }

  /** Simulates single loads, by their index, in one batch of runs. */
  async each(wanted: readonly { point: Vector; load: number }[]): Promise<Simulated[]> {
    const keys = wanted.map(({ point, load }) => `${load} ${point.join()}`)
    const fresh = [...new Map(keys.map((key, i) => [key, wanted[i]!]))].filter(([key]) => !this.known.has(key))
    const batches = fresh.flatMap(([key, { point, load }]) => {
      try {
        return { key, load, specs: specsAt(this.problem, point, load, this.lengthAt(load)) }
      } catch (refusal) {
        // The search moves away from values that cannot be run, as from those at which runs fail.
        this.known.set(key, this.summarise(load, [], (refusal as Error).message))
        return []
      }
    })
    const records = await this.runs.recordsOf(batches.flatMap(({ specs }) => specs))
    const { replications } = this.effort
    for (const [i, { key, load }] of batches.entries()) {
      const runs = records.slice(i * replications, (i + 1) * replications)
      this.known.set(key, this.summarise(load, runs, runs.find(({ stop }) => stop === 'error')?.error))
    }
    return keys.map((key) => this.known.get(key)!)
  }

  private lengthAt(load: number): RunLength {
    const { subject, loads } = this.problem
    const { requests, replications } = this.effort
    return { ...windowAt(subject, loads[load]!, requests / replications), replications }
  }

  private summarise(load: number, runs: readonly RunRecord[], error: string | undefined): Simulated {
    const { targets } = this.problem.loads[load]!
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
      requests: requestsIn(this.problem.loads[load]!, this.lengthAt(load)),
    }
  }

  /**
   * The value of a metric in each run. The percentiles of short runs are too low on average, so where possible they are
   * replaced by jackknife pseudo-values, whose mean is the percentile of all runs pooled.
   */
  private replicatesOf(metric: string, runs: readonly RunRecord[]): Vector {
    const {
      quantile,
      pooledWith = metric,
      of = pooledWith,
    } = metricNamed(this.problem.subject.study.model.metrics, metric)!
    const values = runs.map(({ responses }) => responses[metric] ?? NaN)
    if (quantile === undefined || runs.length <= 1 || !values.every(Number.isFinite)) return values
    const sketches = runs.flatMap((run) => run.sketches?.[of] ?? []).map(parseSketch)
    const pooled = sketches.length === runs.length ? quantileReplicates(sketches, quantile) : 'too few'
    return typeof pooled === 'string' ? values : pooled
  }
}

/** Added to a value before its logarithm is taken, because a fraction can be 0. */
export const offsetOf = ({ unit, value }: Target): number => (unit === '1' ? 0.02 : 1e-4 * value)

function residual(target: Target, value: number): number {
  const offset = offsetOf(target)
  const found = math.ln((value + offset) / (target.value + offset))
  return Number.isFinite(found) ? found : missingResidual
}

export interface RunOptions {
  readonly executor: Pick<Executor, 'execute'>
  /** Where the runs are saved, so that the same calibration resumes. Default: they are not saved. */
  readonly folder?: string | undefined
  /** Aborted when the user wants to stop. */
  readonly signal?: AbortSignal | undefined
  /** Receives messages for the user. */
  readonly notice?: (text: string) => void
}

/** Makes the runs of a calibration. The search is a function of their records, so it takes the same path through saved ones. */
export class Runs {
  /** Ids of the runs so far. */
  readonly ids = new Set<string>()
  /** How many of them an earlier command had saved. */
  reused = 0
  private readonly study: Study
  private readonly journal: Journal | undefined
  private readonly options: StudyOptions

  /** @param needed the metrics that were measured: a saved run without one of them is made again */
  constructor(study: Study, needed: readonly string[], options: RunOptions) {
    const { executor, signal } = options
    const journal = journalOf(study, options)
    const metrics = study.description.metrics.filter(({ name }) => needed.includes(name))
    const look = journal && lookForOtherCode(journal, { executor, metrics })
    this.study = study
    this.journal = journal
    this.options = { executor, signal, ...(journal && look && { store: journal, look }) }
  }

  /**
   * @returns a record for each spec, in the same order
   * @throws the reason of the signal, once it is aborted
   */
  async recordsOf(specs: readonly RunSpec[]): Promise<readonly RunRecord[]> {
    let records: readonly RunRecord[] = []
    // The sampler asks for all specs at its first call, and keeps their records at the second.
    const more = (done: readonly RunRecord[]): readonly RunSpec[] => ((records = done).length === 0 ? specs : [])
    for (const { id } of specs) {
      if (!this.ids.has(id) && this.journal?.has(id) === true) this.reused++
      this.ids.add(id)
    }
    await runStudy(this.study, { ...this.options, sampler: { more } })
    this.options.signal?.throwIfAborted()
    return records
  }

  close(): void {
    this.journal?.close()
  }
}

/**
 * Opens the journal in which the runs are saved; undefined without a folder. If the folder is locked or cannot be
 * written, the user gets a notice, and the calibration goes on without saving.
 */
function journalOf(study: Study, { folder, notice }: RunOptions): Journal | undefined {
  if (folder === undefined) return undefined
  const identity = { study: study.name, model: study.description.model }
  try {
    // The folder only caches the runs of a search, so those of another study or model are deleted, not refused.
    const fresh = otherResults(folder, identity) !== undefined
    return Journal.open(folder, identity, { fresh, ids: idRuleOf(study), code: runCode(planSettings(study)) })
  } catch (problem) {
    notice?.(`The runs are not saved: ${(problem as Error).message}`)
    return undefined
  }
}

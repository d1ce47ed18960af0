import { estimateMetric } from '../../analysis/estimate.ts'
import type { MetricDescription, RunRecord } from '../../analysis/record.ts'
import { average } from '../../analysis/statistics/moments.ts'
import { type DesignPoint, planSettings, type PlanSettings, type RunSpec, specOf } from '../design/plan.ts'
import { pointId } from '../design/run-id.ts'
import { isUnsettled } from '../limit/find-limit.ts'
import { partsBehind, possible } from '../plan/objective.ts'
import type { Figure } from '../plan/plan-answer.ts'
import { pointsWithLongerWindows } from '../study/default-windows.ts'
import { byFormula, type Overload, overloadOf } from './forecast.ts'
import type { Values } from './objective.ts'
import { anything } from './ranges.ts'
import { type CheapestQuestion, fewestForAnswer } from './question.ts'
import type { Design, Space } from './space.ts'

/** A computation that asks for runs, and receives their records in the same order. */
export type Steps<T = void> = Generator<readonly RunSpec[], T, readonly RunRecord[]>

/**
 * `open`: not decided yet; `overloaded`: it has no steady state; `refused`: the model or the study does not allow it; `error`: a run failed;
 * `undecided`: the allowed replications were not enough, or no run has a value of a metric.
 */
export type Verdict = 'open' | 'meets' | 'misses' | 'overloaded' | 'refused' | 'error' | 'undecided'

/** Replications at the first looks; each later look has 30 % more. */
const firstLooks = [3, 4, 6, 8, fewestForAnswer]

/** The share of a look, counted from 0, in the probability of error of a design. The shares add up to 1. */
const shareOfLook = (look: number): number => 5 / ((look + 5) * (look + 6))

/**
 * One design, its runs, and the sequential test of whether it meets the objective. The verdict depends on its own runs only. By
 * Bonferroni's inequality all intervals, of every metric at every look at every design, hold together with the stated probability,
 * whichever designs the search picks and although they share their random numbers.
 */
export class Trial {
  readonly design: Design
  readonly cost: number
  /** Undefined if it is refused. */
  readonly point: DesignPoint | undefined
  readonly overload: Overload | undefined
  /** In the order of their replications. */
  readonly runs: RunRecord[] = []
  verdict: Verdict = 'open'
  /** Why it is refused, overloaded or undecided, or the error of its run. */
  reason: string | undefined
  /** Replications at the latest look, and the estimates then. */
  looked: { readonly count: number; readonly values: Values } | undefined
  #looks = 0
  #settings: PlanSettings | undefined
  readonly #question: CheapestQuestion
  readonly #error: number

  constructor(question: CheapestQuestion, space: Space, design: Design) {
    const { study, objective, confidence, spaces } = question
    this.#question = question
    this.#error = ((1 - confidence) * space.shareOf(design)) / spaces.length / objective.metrics.length
    this.design = design
    this.cost = space.costOf(design)
    const parameters = space.parametersOf(design)
    if (typeof parameters === 'string') {
      this.#decide('refused', parameters)
      return
    }
    this.point = { id: pointId(parameters, study.description.added), parameters }
    this.overload = overloadOf(study.model, parameters, objective)
    if (this.overload?.isCertain === true) this.verdict = 'overloaded'
  }

  /** Whether it is shown not to meet the objective. */
  get fails(): boolean {
    return this.verdict === 'misses' || this.verdict === 'overloaded'
  }

  /** Whether it has runs, or can get some. */
  get canRun(): boolean {
    return this.verdict !== 'refused' && this.verdict !== 'error' && this.overload?.isCertain !== true
  }

  /** Makes sure that it has at least so many runs. */
  *run(count: number): Steps {
    const made = this.runs.length
    if (made >= count || !this.canRun) return
    const settings = (this.#settings ??= settingsAt(this.#question, this.point!))
    const records = yield Array.from({ length: count - made }, (_, i) => specOf(settings, this.point!, made + i))
    for (const record of records) this.runs.push(record)
    if (made === 0 && this.overload !== undefined && this.#backlog(records[0]!) !== undefined)
      this.verdict = 'overloaded'
    const failed = records.find((record) => record.stop === 'error')
    // A run that was ended early with partial results has filled the memory with waiting jobs.
    if (failed !== undefined && this.verdict !== 'overloaded')
      this.#decide(failed.soFar === undefined ? 'error' : 'overloaded', failed.error)
  }

  /** Takes the next look, with more runs. */
  *advance(): Steps {
    const { objective, atMost } = this.#question
    // Where the analysis expects an overload, one run can confirm it.
    if (this.overload !== undefined) yield* this.run(1)
    const count = Math.min(atMost, firstLooks[this.#looks] ?? Math.round(1.3 * this.looked!.count))
    if (!this.fails) yield* this.run(count)
    if (this.fails || !this.canRun) return
    const runs = this.runs.slice(0, count)
    const confidence = 1 - Math.max(1e-15, this.#error * shareOfLook(this.#looks++))
    const figures = objective.metrics.map((metric) => figureOf(metric, runs, confidence))
    const values = Object.fromEntries(figures.map(({ metric, estimate }) => [metric, estimate]))
    this.looked = { count, values }
    const backlogs = runs.flatMap((run) => this.#backlog(run) ?? [])
    const isMostlyUnsettled = 2 * backlogs.length > count
    if (backlogs.length === count || (isMostlyUnsettled && count >= fewestForAnswer))
      return this.#decide('overloaded', backlogs[0])
    const isMissing = (name: string): boolean => count >= fewestForAnswer && Number.isNaN(meanOf(name, runs))
    const intervals = Object.fromEntries(
      figures.map((figure) => [figure.metric, Number.isNaN(figure.low) ? anything : figure]),
    )
    const holds = objective.holds(values, intervals)
    const missing = objective.expression.names.find(isMissing)
    if (holds === false) this.#decide('misses')
    else if (holds === true && !isMostlyUnsettled && !this.#missesEvents(figures)) this.#decide('meets')
    else if (missing !== undefined) this.#decide('undecided', `no run has a value of ${missing}`)
    else this.#decide(count < atMost ? 'open' : 'undecided')
  }

  /** Plain means over some of its runs; undefined if most of these end with a backlog. */
  means(from: number, to: number): Values | undefined {
    const runs = this.runs.slice(from, to)
    if (2 * runs.filter((run) => this.#backlog(run) !== undefined).length > runs.length) return undefined
    return Object.fromEntries(this.#question.objective.expression.names.map((name) => [name, meanOf(name, runs)]))
  }

  /** The estimates from all its runs, with ordinary confidence intervals. */
  figures(): Figure[] {
    const { objective, confidence } = this.#question
    const finished = this.runs.filter(({ stop }) => stop !== 'error')
    return objective.metrics.map((metric) => figureOf(metric, finished, confidence))
  }

  #decide(verdict: Verdict, reason?: string): void {
    this.verdict = verdict
    this.reason = reason
  }

  /** Whether a metric is the same in all runs although its formula says that the objective is missed: what it counts may be too rare to be seen yet. */
  #missesEvents(figures: readonly Figure[]): boolean {
    const constant = figures.filter(({ low, high }) => low === high).map(({ metric }) => metric)
    if (constant.length === 0) return false
    const { study, objective } = this.#question
    const expected = byFormula(study.model, this.point!.parameters, objective)
    const { values } = this.looked!
    const known = constant.flatMap((name) =>
      Math.abs(expected[name]! - values[name]!) > 1e-9 * Math.abs(values[name]!)
        ? [[name, expected[name]!] as const]
        : [],
    )
    return objective.excessOf({ ...values, ...Object.fromEntries(known) }) > 0
  }

  /** What a run says of a queue that does not settle, among the parts that the objective depends on. */
  #backlog(run: RunRecord): string | undefined {
    if (run.soFar !== undefined) return run.error
    const { study, objective } = this.#question
    const concerned = partsBehind(study.model, objective.expression)
    return run.remarks?.find((remark) => isUnsettled(run, remark) && concerned?.has(remark.subject) !== false)?.text
  }
}

/** Whether a design meets the objective, and has the runs to be an answer. */
export const isConfirmed = ({ verdict, looked }: Trial): boolean =>
  verdict === 'meets' && looked!.count >= fewestForAnswer

/** The settings of a sweep at this point, so that runs are shared with it; but replications must be independent. */
function settingsAt({ study }: CheapestQuestion, { parameters }: DesignPoint): PlanSettings {
  const { pairs: _, ...settings } = planSettings(study)
  const [window] = Object.values(pointsWithLongerWindows(study.content, study.model, [parameters]) ?? {})
  return { ...settings, ...window }
}

const valuesOf = (name: string, runs: readonly RunRecord[]): number[] =>
  runs.map(({ responses }) => responses[name] ?? NaN).filter((value) => !Number.isNaN(value))

function meanOf(name: string, runs: readonly RunRecord[]): number {
  const values = valuesOf(name, runs)
  return values.find((value) => !Number.isFinite(value)) ?? (values.length === 0 ? NaN : average(values))
}

function figureOf(metric: MetricDescription, runs: readonly RunRecord[], confidence: number): Figure {
  const { name, unit } = metric
  const { estimate, low, high, infinite } = estimateMetric(metric, runs, confidence)
  const mean = meanOf(name, runs)
  if (infinite > 0) return { metric: name, unit, estimate: mean, low: mean, high: mean }
  return {
    metric: name,
    unit,
    estimate: Number.isNaN(estimate) ? mean : estimate,
    ...possible({ low, high }, valuesOf(name, runs), unit),
  }
}

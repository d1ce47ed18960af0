import { meanInterval } from '../../analysis/statistics/mean-interval.ts'
import type { RunRecord, RunRemark } from '../../analysis/record.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import { timesPattern } from '../../models/contract/arrival-pattern.ts'
import type { Expression } from '../design/expression.ts'
import { planSettings, type RunSpec, specOf } from '../design/plan.ts'
import { pointId } from '../design/run-id.ts'
import type { Executor } from '../executor/executor.ts'
import { measuringPercentiles } from '../study/planned.ts'
import type { SingleRunStudy } from '../study/single-run.ts'
import { changesNothing, otherLimits } from './other-limits.ts'
import { search } from './search.ts'

/** What is asked: how far a parameter can go while an objective holds. */
export interface LimitQuestion {
  /** Name of the parameter: a real, an integer, or a pattern of arrivals, of which a factor is searched. */
  readonly vary: string
  /** A condition on the metrics of a run. */
  readonly until: Expression
  /** Whether the objective holds above the limit and not below it, as for a number of servers. */
  readonly smallest: boolean
  /** How closely each replication is searched, relative to the limit. */
  readonly precision: number
}

/** Where the objective ends to hold: a value of the parameter, or a factor of its pattern of arrivals. */
export interface Limit {
  /** Mean over the replications, each of which has a limit of its own. */
  readonly mean: number
  readonly halfWidth: number
  /** Of each replication; undefined where the objective holds, or fails, wherever it was looked. */
  readonly each: readonly (number | undefined)[]
  readonly runs: number
  /** Present if the parameter had no effect on a failing objective: the known bottlenecks, one sentence each. */
  readonly limitedBy?: readonly string[]
}

/** One run of a search. */
export interface Trial {
  /** Of the parameter, or the factor of its pattern of arrivals. */
  readonly value: number
  readonly holds: boolean
  readonly record: RunRecord
}

/** How a search is followed and bounded. A limit that is found does not depend on it. */
export interface LimitOptions {
  readonly signal?: AbortSignal | undefined
  /** Called with the runs of each round of the search. */
  readonly onRound?: (trials: readonly Trial[]) => void
  /** Whether to double, or halve, no further than this run. Default: never. */
  readonly isLast?: (trial: Trial) => boolean
}

/**
 * Finds the largest (or smallest) parameter value that meets an objective, by bisection in each replication with common
 * random numbers; the replications' limits are independent and give an interval. A run without a steady state, or with
 * many unfinished waits, meets no objective.
 * @throws when the objective cannot be computed, or the signal has stopped the search
 */
export async function findLimit(
  study: SingleRunStudy,
  question: LimitQuestion,
  executor: Executor,
  { signal, onRound, isLast }: LimitOptions = {},
): Promise<Limit> {
  const parameter = study.model.parameters[question.vary]!
  const given = study.values[question.vary]!
  const valueAt = (factor: number): PlainValue => (typeof given === 'string' ? timesPattern(factor, given) : factor)
  const settings = planSettings(measuringPercentiles(study, question.until.names))
  const searches = Array.from({ length: settings.replications }, () =>
    search(parameter, typeof given === 'string' ? 1 : Number(given), question, valueAt),
  )
  // By replication: the value that is tried or how the search has ended, and the latest run.
  const steps = searches.map((one) => one.next())
  const last: RunRecord[] = []
  let read = 0
  const more = (records: readonly RunRecord[]): RunSpec[] => {
    const trials = records.slice(read).map((record) => ({
      value: steps[record.replication]!.value as number,
      holds: holds(record, question.until),
      record,
    }))
    if (trials.length > 0) onRound?.(trials)
    for (const trial of trials) {
      const { record } = trial
      const { replication } = record
      const before = last[replication]
      last[replication] = record
      const isInVain = before !== undefined && changesNothing(study.model, question.until.names, before, record)
      steps[replication] = searches[replication]!.next({
        holds: trial.holds,
        isInVain,
        isLast: isLast?.(trial) ?? false,
      })
    }
    read = records.length
    return steps.flatMap((step, replication) => {
      if (step.done === true) return []
      const parameters = { ...study.values, [question.vary]: valueAt(step.value) }
      return specOf(settings, { id: pointId(parameters, settings.added), parameters }, replication)
    })
  }
  // A page has this module before its first picture, which needs neither estimates nor formulas.
  const { runStudy } = await import('../sweep/run-study.ts')
  const { total: runs } = await runStudy(study, { executor, signal, sampler: { more } })
  signal?.throwIfAborted()
  const each = steps.map(({ value }) => (typeof value === 'number' ? value : undefined))
  const found = each.filter((limit) => limit !== undefined)
  const { mean, halfWidth } = meanInterval(found.length < each.length ? [] : found, study.description.confidence)
  const inVain = last[steps.findIndex(({ value }) => value === 'no effect')]
  const limitedBy = inVain && { limitedBy: otherLimits(study, inVain) }
  return { mean, halfWidth, each, runs, ...limitedBy }
}

/** A part with a lower utilisation and a shorter mean queue keeps up, though some jobs happen to wait for it when the run ends. */
const keepsUp = { utilisation: 0.5, queueLength: 10 }

/** Whether a remark on a run says that it has no steady state. */
export function isUnsettled({ responses }: RunRecord, { kind, subject }: RunRemark): boolean {
  if (kind !== 'censored') return kind === 'unstable'
  return !Object.entries(keepsUp).every(([metric, most]) => (responses[`${subject}.${metric}`] ?? Infinity) < most)
}

/** Whether a run meets the objective; a metric without observations meets nothing, and a run that was ended since too many waited. */
export function holds(record: RunRecord, objective: Expression): boolean {
  if (record.soFar !== undefined) return false
  if (record.stop === 'error') throw new Error(record.error)
  if (record.remarks?.some((remark) => isUnsettled(record, remark)) === true) return false
  const scope: Record<string, PlainValue> = {}
  for (const name of objective.names) {
    const value = record.responses[name]
    if (value === null || value === undefined || Number.isNaN(value)) return false
    scope[name] = value
  }
  return objective.evaluate(scope) === true
}

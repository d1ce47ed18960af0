/**
 * Times that had not ended when a run did. Their estimate is a lower bound, with the flag `MORE-THAN`.
 * A model says so with the remark `unrecovered`. A time that only some runs have counts too: the others may be the
 * slow ones, unless the model has stopped them.
 */
import { usedBy } from './levels.ts'
import { type Flag, type Flagged, flagWith, hasFlag, numberIn } from './flags.ts'
import { isTime } from './metric-kind.ts'
import type { MetricDescription, RunRecord } from './record.ts'
import { toDigits } from '../models/framework/values/numbers.ts'

type FlaggedRow = Flagged & { readonly metric: string }

export const isUnrecovered = ({ remarks = [] }: RunRecord, metric: string): boolean =>
  remarks.some(({ kind, subject }) => kind === 'unrecovered' && subject === metric)

/** Whether a time is of the jobs of a level, class or part, or of the requests that succeed. A run may simply have none. */
const isOfSomeJobs = (metric: MetricDescription): boolean =>
  metric.name.includes('.') ||
  metric.derived?.ofMeans !== undefined ||
  (metric.optional ?? metric.by ?? metric.class ?? metric.success ?? metric.failure ?? metric.ratio) !== undefined

/** The runs of a design point in which a metric, or a time that it is derived from, may not have ended. */
export function unendedRuns(
  metric: MetricDescription,
  metrics: readonly MetricDescription[],
  runs: readonly RunRecord[],
): RunRecord[] {
  const { name, of = name, derived } = metric
  if (derived !== undefined) {
    const used = usedBy(metric, metrics)
    return [...new Set(used.flatMap((source) => unendedRuns(source, metrics, runs)))]
  }
  const hasValue = ({ responses }: RunRecord): boolean => !Number.isNaN(responses[name] ?? NaN)
  const isExpected = isTime(metric) && !isOfSomeJobs(metric) && runs.some(hasValue)
  return runs.filter(
    (run) => isUnrecovered(run, of) || (isExpected && run.stop !== 'stopped' && run.stop !== 'error' && !hasValue(run)),
  )
}

/** The same question of stored results: `runs.csv` has no remarks, and an older summary lacks the flag. */
export function isUnended(
  name: string,
  metrics: readonly MetricDescription[],
  runs: readonly RunRecord[],
  rows: readonly FlaggedRow[] = [],
): boolean {
  const metric = metrics.find((described) => described.name === name)
  if (metric === undefined) return false
  const used = metric.derived?.uses ?? [name]
  return (
    rows.some((row) => used.includes(row.metric) && hasFlag(row.flags, 'MORE-THAN')) ||
    unendedRuns(metric, metrics, runs).length > 0
  )
}

/** In how many runs of a row the time had not ended. `CENSORED` counts those in which the model says so. */
export const unendedCount = ({ flags }: Pick<Flagged, 'flags'>): number =>
  hasFlag(flags, 'MORE-THAN') ? Math.max(numberIn(flags, 'CENSORED') ?? 0, numberIn(flags, 'MISSING') ?? 0) : 0

/** Whether a metric rises with the times behind it. Of a study's own, that is known of sums and products. */
export const keepsBound = ({ derived }: Partial<MetricDescription> = {}): boolean =>
  derived === undefined || /^[\w.\s+*]+$/.test(derived.expression)

export const boundFlag = (estimate: number): Flag => flagWith('MORE-THAN', toDigits(estimate, 4))

/** A row for a table, in which a `CENSORED` time reads `more than 87 ± 13 s` too. */
export function withCensoredBound<R extends FlaggedRow>(row: R, metrics: readonly MetricDescription[]): R {
  if (!hasFlag(row.flags, 'CENSORED')) return row
  const metric = metrics.find(({ name }) => name === row.metric)
  return isTime(metric ?? row) && keepsBound(metric) ? { ...row, flags: [...row.flags, boundFlag(row.estimate)] } : row
}

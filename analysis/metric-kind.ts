/** What the declaration of a metric implies. A user's model, and older results, may lack its kind and direction. */
import type { FlagName } from './flag-table.ts'
import { type Flag, flagWith } from './flags.ts'
import type { MetricDescription, RunRecord } from './record.ts'
import { average } from './statistics/moments.ts'
import { toDigits } from '../models/framework/values/numbers.ts'

type Declared = { readonly [K in keyof MetricDescription]?: MetricDescription[K] | undefined }

export type Best = 'smallest' | 'largest'

/** Whether it is declared to be a fraction of a whole. */
export const isShare = ({ kind, proportion }: Declared): boolean =>
  kind === undefined ? proportion === true : kind !== 'number'

/** The same, or it declares no kind and could be a share with these values. It then gets the caution that shares need. */
export function mayBeShare({ unit, kind }: Declared, values: readonly number[] = []): boolean {
  return unit === '1' && kind !== 'number' && values.every((value) => value >= -1e-9 && value <= 1 + 1e-9)
}

/** Whether all are declared to be shares; undefined if that depends on one that declares nothing. */
export function areShares(metrics: readonly Declared[]): boolean | undefined {
  if (metrics.some(({ kind }) => kind === 'number')) return false
  return metrics.every(isShare) ? true : undefined
}

/** Whether it grows with a backlog, as a time or a slowdown does. */
export const isTime = ({ unit, normalisedTime }: Declared): boolean => unit === 's' || normalisedTime === true

/** Whether it is the rate of the requests that succeed, of a model or of a part. */
export const isThroughput = ({ name = '', unit, derived, withinSlo }: Declared): boolean =>
  unit === '1/s' && (derived ?? withinSlo) === undefined && /(^|\.)(throughput|goodput)$/.test(name)

/** Which values are better. A study's own metric has no direction by its unit: `100ms - meanWait` is a time too. */
export function directionOf({ best, unit, derived }: Declared): Best | undefined {
  if (best !== undefined) return best === 'none' ? undefined : best
  return unit === 's' && derived === undefined ? 'smallest' : undefined
}

/** Whether a percentile counts failed requests as the slowest, in the runs of one design point. */
export const countsFailures = ({ mayCountFailures }: Declared, [run]: readonly RunRecord[]): boolean =>
  mayCountFailures === true && run?.parameters['failures'] === 'as-slowest'

/** The runs in which such a percentile falls among the failures. */
export const runsAmongFailures = (metric: MetricDescription, runs: readonly RunRecord[]): RunRecord[] =>
  metric.mayCountFailures ? runs.filter(({ responses }) => responses[metric.name] === Infinity) : []

/** The mean share of the requests of some runs that a latency leaves out, because they failed or hang; 0 for other metrics. */
export function unansweredIn(metric: Declared, runs: readonly RunRecord[]): number {
  const { success, failure } = metric
  const name = countsFailures(metric, runs) ? undefined : (success ?? failure)
  const values = name === undefined ? [] : runs.map(({ responses }) => responses[name] ?? NaN).filter(Number.isFinite)
  return values.length === 0 ? 0 : average(values.map((value) => (success === undefined ? value : 1 - value)))
}

/** The share of failures beyond which a latency no longer stands for all requests: the tail of a percentile, or 1 % for a mean. */
export const toleratedFailures = ({ quantile = 0.99 }: Declared): number => 1 - quantile

/**
 * The flag for a share of failed requests, if it matters to a latency. It does from 1 % on, or from half the tail of a
 * percentile: that makes a p99 the p98.5 of all requests.
 */
export function shareFlag(name: FlagName, share: number, metric: Declared): Flag[] {
  const least = metric.quantile === undefined ? 0.01 : Math.min(0.01, toleratedFailures(metric) / 2)
  return share > least ? [flagWith(name, toDigits(share, 3))] : []
}

import { type FlagName, flagsWith } from '../../flag-table.ts'
import { hasFlag, isTooLow, mayBeBiased, numberIn, withoutFlags } from '../../flags.ts'
import type { Best } from '../../metric-kind.ts'
import { boundOfRareShare } from '../../state.ts'
import { proportionInterval } from '../../statistics/proportion.ts'
import { studentQuantile } from '../../statistics/student-t.ts'
import type { SummaryRow } from '../../summary.ts'
import { type ChartRow, isUnbounded } from '../chart-data.ts'
import type { Pairing } from '../paired-runs.ts'
import type { StudyDescription } from '../../record.ts'

/** Estimates of one metric, of which at most one is the best. */
export interface Contest {
  readonly best: Best
  readonly rows: readonly ChartRow[]
  /** The design points that cannot win. */
  readonly barred: ReadonlySet<string>
}

/** The bound that takes the place of the interval of a share with few events or none. */
const boundOf = (row: SummaryRow): number | undefined =>
  boundOfRareShare(row) ?? numberIn(row.flags, 'AT-LEAST') ?? numberIn(row.flags, 'AT-MOST')

/** Whether the test allows for all flags of a row: they concern only the width of its interval, or its bound. */
function isTestable(row: ChartRow): boolean {
  const boundFlags: FlagName[] =
    boundOf(row.ratio?.of ?? row) === undefined ? [] : ['AT-LEAST', 'AT-MOST', 'FEW-EVENTS']
  return withoutFlags(row.flags, ...flagsWith('isTestable'), ...boundFlags).length === 0
}

/**
 * The estimates that are significantly better than each other one of their contest. All two-sided tests together have the
 * error 1 - confidence, by Bonferroni's inequality. Ratios are compared by their numerators, if they have one baseline.
 */
export function significantlyBest(
  contests: readonly Contest[],
  { confidence, pairs }: StudyDescription,
  pairing: Pairing,
): Set<ChartRow> {
  const open = contests.filter(
    ({ rows }) => rows.length > 1 && new Set(rows.map(({ ratio }) => ratio?.base)).size === 1,
  )
  const error = (1 - confidence) / open.reduce((sum, { rows }) => sum + rows.length - 1, 0)
  const beats = (a: SummaryRow, b: SummaryRow, best: Best): boolean => {
    if (isUnbounded(b)) return best === 'smallest' && b.unit === 's'
    // A rival in doubt may be better than it looks, unless its bias is known to flatter it.
    const isFlagged = mayBeBiased(b.flags) || hasFlag(b.flags, 'FAILED', 'MISSING')
    const isInDoubt = isFlagged && !(best === 'smallest' && isTooLow(b))
    const [lower, upper] = best === 'smallest' ? [a, b] : [b, a]
    const gap = upper.estimate - lower.estimate
    if (isInDoubt || !(gap > 1e-9 * Math.abs(upper.estimate))) return false
    const paired = boundOf(a) === undefined ? pairing(a, b) : undefined
    if (paired !== undefined) return paired.p < error
    const up = reach(lower, 'high', error, pairs !== undefined)
    const down = reach(upper, 'low', error, pairs !== undefined)
    return gap * gap > up * up + down * down
  }
  const wins = (row: ChartRow, { best, rows, barred }: Contest): boolean =>
    Number.isFinite(row.estimate) &&
    !barred.has(row.point) &&
    isTestable(row) &&
    rows.every((other) => other === row || beats(row.ratio?.of ?? row, other.ratio?.of ?? other, best))
  return new Set(open.flatMap((contest) => contest.rows.find((row) => wins(row, contest)) ?? []))
}

/** How far one end of an interval would be from its estimate at the confidence 1 - error; NaN without an interval. */
function reach(row: SummaryRow, end: 'low' | 'high', error: number, isInPairs: boolean): number {
  const { estimate, method, replications, confidence } = row
  const bound = boundOf(row)
  // With no event in n trials, the bound is about -ln(error) / n from the edge.
  if (bound !== undefined) return (Math.abs(bound - estimate) * Math.log(error / 2)) / Math.log(1 - confidence)
  if (method === 'wilson')
    return Math.abs(proportionInterval(Math.round(estimate * replications), replications, 1 - error)[end] - estimate)
  // The interval of a percentile may be clipped at 0, and then its upper half has the true width.
  const distance = Math.abs((row[end] === 0 ? row.high : row[end]) - estimate)
  if (!(distance > 0)) return distance
  const degrees = (isInPairs ? replications / 2 : replications) - 1
  return (distance * studentQuantile(1 - error / 2, degrees)) / studentQuantile((1 + confidence) / 2, degrees)
}

import { holm } from '../statistics/holm.ts'
import { studentQuantile, studentTail } from '../statistics/student-t.ts'
import type { SummaryRow } from '../summary.ts'
import { falseAlarms } from './compare-metric.ts'
import { areSameFlags } from '../flags.ts'

/** An estimate that differs between two summaries of a study. */
export interface ChangedEstimate {
  readonly before: SummaryRow
  readonly after: SummaryRow
  /** After less before, in the unit of the metric, with its interval; the ends are equal where there is no chance in it. */
  readonly difference: number
  readonly low: number
  readonly high: number
  /** Whether chance alone does not explain it. */
  readonly changed: boolean
}

/** What became of the estimates of a study. */
export interface EstimatesComparison {
  /** `identical`: to the last bit; `equivalent`: no difference that chance does not explain; `changed`: one at least. */
  readonly verdict: 'identical' | 'equivalent' | 'changed'
  /** The estimates that differ, the smallest p-value first. */
  readonly differences: readonly ChangedEstimate[]
  /** Rows that are only on one side. */
  readonly unmatched: number
}

interface Tested extends ChangedEstimate {
  readonly p: number
}

/**
 * Compares two summaries of a study where the rows of single runs are not there. Their estimates are taken as independent:
 * with common seeds the intervals are wider than they need be, so that a change is never claimed too early.
 */
export function compareEstimates(before: readonly SummaryRow[], after: readonly SummaryRow[]): EstimatesComparison {
  const earlier = new Map(before.map((row) => [keyOf(row), row]))
  const pairs = after.flatMap((row) => {
    const other = earlier.get(keyOf(row))
    return other === undefined ? [] : [[other, row] as const]
  })
  const unmatched = before.length + after.length - 2 * pairs.length
  const tested = pairs.filter(([one, other]) => !isSame(one, other)).map(([one, other]) => test(one, other))
  const adjusted = holm(tested.map(({ p }) => p))
  const differences = tested
    .map(({ p, ...rest }, index) => ({ p, ...rest, changed: adjusted[index]! < falseAlarms }))
    .sort((a, b) => a.p - b.p)
  const changed = unmatched > 0 || differences.some((one) => one.changed)
  const verdict = changed ? 'changed' : differences.length > 0 ? 'equivalent' : 'identical'
  return { verdict, differences, unmatched }
}

const keyOf = ({ point, metric, method }: SummaryRow): string => `${point} ${metric} ${method === 'theory'}`

const numbers = ['estimate', 'low', 'high', 'replications'] as const

function isSame(a: SummaryRow, b: SummaryRow): boolean {
  return numbers.every((name) => Object.is(a[name], b[name])) && areSameFlags(a.flags, b.flags)
}

/** Welch's t-test of two estimates. `changed` is a placeholder until Holm's adjustment is known. */
function test(before: SummaryRow, after: SummaryRow): Tested {
  const difference = after.estimate - before.estimate
  const errors = [before, after].map(standardError)
  const variance = errors.reduce((sum, error) => sum + error * error, 0)
  // Without a standard error there is no test: any difference counts as significant.
  if (!(variance > 0)) {
    const p = difference === 0 || (Number.isNaN(before.estimate) && Number.isNaN(after.estimate)) ? 1 : 0
    return { before, after, difference, low: difference, high: difference, changed: false, p }
  }
  const error = Math.sqrt(variance)
  // Welch and Satterthwaite.
  const degrees =
    (variance * variance) /
    [before, after].reduce((sum, { replications }, i) => sum + errors[i]! ** 4 / Math.max(1, replications - 1), 0)
  const halfWidth = error * studentQuantile(1 - falseAlarms / 2, degrees)
  const p = Number.isNaN(difference) ? 0 : 2 * studentTail(Math.abs(difference) / error, degrees)
  return { before, after, difference, low: difference - halfWidth, high: difference + halfWidth, changed: false, p }
}

/** Standard error of an estimate with a t interval; 0 if it has no such interval. */
function standardError({ low, high, confidence, replications }: SummaryRow): number {
  if (!(high > low) || !(replications >= 2)) return 0
  return (high - low) / 2 / studentQuantile((1 + confidence) / 2, replications - 1)
}

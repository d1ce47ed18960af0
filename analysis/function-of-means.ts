/** Estimates a study's own metric that divides by several metrics: its arithmetic is applied to the means of its terms. */
import type { Arithmetic, MetricDescription, RunRecord } from './record.ts'
import { type Jackknife, jackknife } from './statistics/jackknife.ts'

/** The response that holds a term of such a metric. No metric can have such a name. */
export const termName = (metric: string, term: number): string => `term ${term} of ${metric}`

const termCount = (part: Arithmetic): number => (typeof part === 'number' ? 1 : termCount(part[1]) + termCount(part[2]))

function valueOf(part: Arithmetic, terms: readonly number[]): number {
  if (typeof part === 'number') return terms[part]!
  const [sign] = part
  const left = valueOf(part[1], terms)
  const right = valueOf(part[2], terms)
  return sign === '+' ? left + right : sign === '-' ? left - right : sign === '*' ? left * right : left / right
}

/** The jackknife over the runs that have all terms; undefined for any other metric. */
export function functionOfMeans(
  { name, derived }: MetricDescription,
  runs: readonly RunRecord[],
): Jackknife | undefined {
  const arithmetic = derived?.ofMeans
  if (arithmetic === undefined) return undefined
  const names = Array.from({ length: termCount(arithmetic) }, (_, term) => termName(name, term))
  const whole = runs.filter(({ responses }) => names.every((term) => Number.isFinite(responses[term])))
  const terms = names.map((term) => whole.map(({ responses }) => responses[term]!))
  return jackknife(terms, (means) => valueOf(arithmetic, means))
}

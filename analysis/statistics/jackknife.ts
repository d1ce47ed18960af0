import { moments } from './moments.ts'

/** A function of the means over all replications, and one value for each replication that carries its variance. */
export interface Jackknife {
  readonly estimate: number
  /** Tukey's pseudo-values, shifted so that their mean is the estimate. A t interval of them is the jackknife interval. */
  readonly replicates: number[]
}

/**
 * The jackknife of a smooth function of means. The mean of the function's values in single runs would keep its bias,
 * however many runs there are.
 * @param terms for each argument of the function, one finite number from each replication
 * @source Efron and Tibshirani, An Introduction to the Bootstrap (1993), ch. 11
 */
export function jackknife(terms: readonly (readonly number[])[], compute: (means: number[]) => number): Jackknife {
  const count = terms[0]!.length
  const means = terms.map((values) => moments(values).mean)
  const estimate = compute(means)
  if (count < 2) return { estimate, replicates: terms[0]!.map(() => estimate) }
  const totals = terms.map((values) => values.reduce((sum, value) => sum + value, 0))
  const without = terms[0]!.map((_, run) =>
    compute(terms.map((values, i) => (totals[i]! - values[run]!) / (count - 1))),
  )
  const centre = moments(without).mean
  return { estimate, replicates: without.map((value) => estimate + (count - 1) * (centre - value)) }
}

import { largest, smallest } from '../../contract/values/extremes.ts'

/** How the degrees of nodes are spread. */
export interface DegreeSpread {
  readonly mean: number
  /** Standard deviation over the nodes. */
  readonly sd: number
  readonly min: number
  readonly max: number
  /** Fraction of the nodes with a degree from `low` to `high`, both included. */
  between(low: number, high: number): number
}

/**
 * Spread of the degrees of the nodes that are allowed.
 * @param degree by node, integers >= 0
 * @param allowed 1 for nodes that count, at least one
 */
export function degreeSpread(degree: Int32Array, allowed: Uint8Array): DegreeSpread {
  const degrees = degree.filter((_, node) => allowed[node] === 1)
  const meanOf = (value: (d: number) => number): number =>
    degrees.reduce((sum, d) => sum + value(d), 0) / degrees.length
  const mean = meanOf((d) => d)
  return {
    mean,
    sd: Math.sqrt(Math.max(0, meanOf((d) => d * d) - mean * mean)),
    min: smallest(degrees),
    max: Math.max(0, largest(degrees)),
    between: (low, high) => meanOf((d) => (d >= low && d <= high ? 1 : 0)),
  }
}

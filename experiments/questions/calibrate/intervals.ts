import { largest, smallest } from '../../../analysis/extremes.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { incompleteGamma } from '../../../analysis/statistics/special-functions.ts'
import { math } from '../../../engine/index.ts'
import type { Fit } from './least-squares.ts'
import { type Matrix, sum, type Vector } from './matrix.ts'
import type { Component } from './noise.ts'
import { furthestMultiple } from './search.ts'
import { type Unknown, within } from './unknowns.ts'

/** The value that was found for an unknown, in its base unit, and its 95 % interval. */
export interface Estimate {
  readonly name: string
  readonly unit: string
  readonly start: number
  readonly value: number
  /** Null where the measurements set no limit. */
  readonly low: number | null
  readonly high: number | null
}

/** A limit further than this factor from the value is none: the linear model does not reach that far. */
const furthestFactor = 5
/** A value of an integer is plausible with this share of the probability of the best. */
const plausible = 0.05

/** The probability of each value of an integer. */
function sharesOf(components: readonly Component[], i: number): Map<number, number> {
  const groups = groupBy(components, ({ fit }) => fit.point[i]!)
  return new Map([...groups].map(([value, group]) => [value, sum(group.map(({ share }) => share))]))
}

export function plausibleValues(components: readonly Component[], i: number): number[] {
  const shares = sharesOf(components, i)
  return [...shares.keys()].filter((value) => shares.get(value)! >= plausible * largest(shares.values()))
}

/** Whether the plausible values of an integer reach about as far as the search goes. */
export const isUnbounded = (values: Vector): boolean => largest(values) >= (furthestMultiple / 2) * smallest(values)

/** The estimates at a point, and the correlations of their logarithms. */
export function estimatesOf(
  unknowns: readonly Unknown[],
  point: Vector,
  fits: readonly Fit[],
  components: readonly Component[],
): { estimates: Estimate[]; correlations: Matrix } {
  const normals = components.map(({ fit, step, share }) => ({
    share,
    means: fit.point.map((value, i) => math.ln(value) + step.by[i]!),
    covariance: step.information
      .inverse()
      .map((row, i) => row.map((entry) => (unknowns[i]!.kind === 'integer' ? 0 : entry))),
  }))
  const estimates = unknowns.map((unknown, i): Estimate => {
    const { name, unit, start, kind } = unknown
    const value = point[i]!
    if (kind === 'integer') {
      const tried = fits.map((fit) => fit.point[i]!)
      return {
        name,
        unit,
        start,
        value,
        ...integerInterval([value, ...plausibleValues(components, i)], tried),
      }
    }
    const below = (x: number): number =>
      sum(
        normals.map(({ share, means, covariance }) => share * normal((x - means[i]!) / Math.sqrt(covariance[i]![i]!))),
      )
    const [low, high] = [0.025, 0.975].map((p) => math.exp(quantile(below, p, math.ln(value)))) as [number, number]
    return {
      name,
      unit,
      start,
      value,
      low: low < value / furthestFactor ? null : within(unknown, Math.min(low, value)),
      high: high > value * furthestFactor ? null : within(unknown, Math.max(high, value)),
    }
  })
  const centre = unknowns.map((_, i) => sum(normals.map(({ share, means }) => share * means[i]!)))
  const between = (i: number, j: number): number =>
    sum(
      normals.map(
        ({ share, means, covariance }) =>
          share * (covariance[i]![j]! + (means[i]! - centre[i]!) * (means[j]! - centre[j]!)),
      ),
    )
  const deviations = unknowns.map((_, i) => Math.sqrt(between(i, i)))
  const correlations = deviations.map((a, i) => deviations.map((b, j) => (a * b > 1e-12 ? between(i, j) / (a * b) : 0)))
  return { estimates, correlations }
}

/** Reaches to the nearest values that were tried and rejected. */
function integerInterval(values: Vector, tried: Vector): Pick<Estimate, 'low' | 'high'> {
  const [least, most] = [smallest(values), largest(values)]
  const [under, over] = [tried.filter((one) => one < least), tried.filter((one) => one > most)]
  const isOpen = over.length === 0 && isUnbounded(values)
  return {
    low: under.length === 0 ? least : largest(under) + 1,
    high: isOpen ? null : over.length === 0 ? most : smallest(over) - 1,
  }
}

const normal = (z: number): number =>
  Math.abs(z) > 8 ? Number(z > 0) : (1 + Math.sign(z) * incompleteGamma(0.5, (z * z) / 2)) / 2

function quantile(below: (x: number) => number, p: number, near: number): number {
  let [low, high] = [near - 4, near + 4]
  while (high - low > 1e-5) {
    const middle = (low + high) / 2
    if (below(middle) < p) low = middle
    else high = middle
  }
  return low
}

/**
 * The 95 % intervals of a calibration, and advice on the unknowns that the measurements do not determine. The posterior
 * is a mixture: each component fixes the integer unknowns and the size of the noise, and is normal in the logarithms of
 * the other unknowns.
 * @module
 */
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { incompleteGamma } from '../../../analysis/statistics/special-functions.ts'
import { math } from '../../../engine/index.ts'
import { list } from '../../../analysis/words.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Fit } from './least-squares.ts'
import { type Matrix, sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import type { Component } from './noise.ts'
import { furthestMultiple } from './search.ts'
import { type Unknown, clamp } from './unknowns.ts'
import type { Problem } from './simulator.ts'
import type { Subject } from './subject.ts'
import { showsCapacity } from './targets.ts'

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
  const groups = Map.groupBy(components, ({ fit }) => fit.point[i]!)
  return new Map([...groups].map(([value, group]) => [value, sum(group.map(({ share }) => share))]))
}

/** The values of the integer unknown `i` whose probability is at least `plausible` times that of the likeliest. */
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
        normals.map(
          ({ share, means, covariance }) => share * normalCdf((x - means[i]!) / Math.sqrt(covariance[i]![i]!)),
        ),
      )
    const [low, high] = [0.025, 0.975].map((p) => math.exp(quantile(below, p, math.ln(value)))) as [number, number]
    // An interval whose centre is this far from the value comes from a search that has not converged.
    if (Math.abs(math.ln(Math.sqrt(low * high) / value)) > Math.LN2)
      return { name, unit, start, value, low: null, high: null }
    return {
      name,
      unit,
      start,
      value,
      low: low < value / furthestFactor ? null : clamp(unknown, Math.min(low, value)),
      high: high > value * furthestFactor ? null : clamp(unknown, Math.max(high, value)),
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
  const least = smallest(values)
  const most = largest(values)
  const under = tried.filter((one) => one < least)
  const over = tried.filter((one) => one > most)
  const isOpen = over.length === 0 && isUnbounded(values)
  return {
    low: under.length === 0 ? least : largest(under) + 1,
    high: isOpen ? null : over.length === 0 ? most : smallest(over) - 1,
  }
}

const normalCdf = (z: number): number =>
  Math.abs(z) > 8 ? Number(z > 0) : (1 + Math.sign(z) * incompleteGamma(0.5, (z * z) / 2)) / 2

/** Inverts the distribution function `below` by bisection, within 4 of `near`: on logarithms, a factor of 55. */
function quantile(below: (x: number) => number, p: number, near: number): number {
  let low = near - 4
  let high = near + 4
  while (high - low > 1e-5) {
    const middle = (low + high) / 2
    if (below(middle) < p) low = middle
    else high = middle
  }
  return low
}

/** Unknowns that the measurements do not determine; several where one makes up for another. */
export interface Undetermined {
  readonly unknowns: readonly string[]
  readonly text: string
}

/** An interval is wide if its ends differ by more than this factor. */
const wideFactor = 1.5
const confoundedCorrelation = 0.8

export const loadText = ({ isClosed }: Pick<Subject, 'isClosed'>, level: number): string =>
  isClosed ? `${level} ${level === 1 ? 'client' : 'clients'}` : roundedQuantity(level, '1/s')

/** The unknowns with a wide or open interval, grouped where they are strongly correlated, and what to measure. */
export function undeterminedOf(problem: Problem, estimates: readonly Estimate[], correlations: Matrix): Undetermined[] {
  const vague = estimates.flatMap(({ low, high }, i) =>
    low === null || high === null || high > wideFactor * low ? i : [],
  )
  let groups: number[][] = []
  for (const i of vague) {
    const joined = groups.filter((group) => group.some((j) => Math.abs(correlations[i]![j]!) > confoundedCorrelation))
    groups = [...groups.filter((group) => !joined.includes(group)), [...joined.flat(), i]]
  }
  return groups.map((group) => {
    const unknowns = group.map((i) => estimates[i]!.name)
    const { value, high, low } = estimates[group[0]!]!
    const what =
      group.length > 1
        ? `cannot tell ${list(unknowns)} apart: a change in one makes up for a change in another`
        : problem.unknowns[group[0]!]!.kind === 'integer' && high === null
          ? `only show that ${unknowns[0]} is at least ${low}; from about ${value} on it makes no difference`
          : `say little about ${unknowns[0]}`
    return { unknowns, text: `The measurements ${what}. ${remedy(problem, group)}` }
  })
}

/** What else to measure. */
function remedy({ subject, loads, unknowns }: Problem, group: readonly number[]): string {
  const measured = new Set(loads.flatMap(({ targets }) => targets.map(({ metric }) => metric)))
  const { metrics } = subject.study.model
  const utilisation = group
    .map((i) => unknowns[i]!)
    .map(({ parameter, kind }) => (kind === 'cv' ? '' : parameter.replace(/\..*|^[^.]*$/, '.utilisation')))
    .findLast((name) => Object.hasOwn(metrics, name) && !measured.has(name))
  const ways = [
    !showsCapacity(loads) &&
      `a load well above ${loadText(subject, loads.at(-1)!.level)}, at which latency has at least doubled`,
    ![...measured].some((name) => /p\d/.test(name)) && 'percentiles of the latency',
    utilisation !== undefined && `${utilisation}, as a further column of a CSV file`,
  ].filter((way) => way !== false)
  const what = ways.length === 0 ? 'more loads, or for longer' : ways.join('; or ')
  return `Measure ${what}. If you know ${group.length > 1 ? 'one of them' : 'it'}, set it instead.`
}

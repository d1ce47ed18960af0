import type { MeasuredPoint } from '../csv/measured.ts'
import { groupBy } from '../group-by.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import type { ChartSpec } from './chart-spec.ts'
import { continuousFactor, levelAt } from './measured-places.ts'

/** A simulated value, in the base unit of its metric; NaN where there is none. */
export interface Simulated extends Pick<MeasuredPoint, 'factors' | 'time'> {
  readonly metric: string
  readonly estimate: number
}

/** How far the simulation is from one measured value. */
export interface Difference {
  readonly metric: string
  /** Simulated over measured, minus 1; NaN where the simulation has no value, infinite where only the measured one is 0. */
  readonly relative: number
  readonly isInterpolated: boolean
}

/** How far the simulation is from some measurements. */
export interface Distance {
  readonly differences: readonly Difference[]
  /** Of the factors that the measurements do not give: the levels at which the simulation is closest to them. */
  readonly closest: Readonly<Record<string, PlainValue>>
}

/** Compares measured points with the simulated values at the same settings, interpolating along the curves as they are drawn. */
export function distanceOf(
  study: StudyDescription,
  chart: ChartSpec,
  points: readonly MeasuredPoint[],
  simulated: readonly Simulated[],
): Distance {
  const along = study.factors.find(({ name }) => name === continuousFactor(study, chart))
  const leader = along?.follows ?? along?.name
  const others = study.factors.filter(({ name, follows }) => (follows ?? name) !== leader).map(({ name }) => name)
  const key = (metric: string, factors: Simulated['factors']): string =>
    JSON.stringify([metric, ...others.map((name) => String(factors[name]))])
  const position = ({ time, factors }: Pick<Simulated, 'time' | 'factors'>): number =>
    time ?? (along === undefined ? 0 : Number(factors[along.name]))
  const inOrder = simulated.toSorted((a, b) => position(a) - position(b))
  const curves = groupBy(inOrder, ({ metric, factors }) => key(metric, factors))

  const differences = (guess: Distance['closest']): Difference[] =>
    points.flatMap((point) =>
      Object.entries(point.metrics).map(([metric, { value }]) => {
        const curve = curves.get(key(metric, { ...guess, ...point.factors })) ?? []
        const knots = curve.map((row): Knot => [position(row), row.estimate])
        const [estimate, isInterpolated] = valueAt(chart, knots, position(point), along?.unit ?? '')
        return { metric, relative: estimate === value ? 0 : estimate / value - 1, isInterpolated }
      }),
    )
  const unknown = others.filter((name) => points.some(({ factors }) => !Object.hasOwn(factors, name)))
  const settings = groupBy(simulated, ({ factors }) => JSON.stringify(unknown.map((name) => factors[name])))
  const guesses = [...settings.values()].map(([row]): Distance => {
    const guess = Object.fromEntries(unknown.map((name) => [name, row!.factors[name]!]))
    return { differences: differences(guess), closest: settings.size > 1 ? guess : {} }
  })
  const error = (guess: Distance): number => meanDifference(guess.differences)
  const best = guesses.filter((guess) => !Number.isNaN(error(guess))).toSorted((a, b) => error(a) - error(b))[0]
  return best ?? { differences: guesses[0]?.differences ?? differences({}), closest: {} }
}

/** The mean size of those differences that are known; NaN when none is. */
export function meanDifference(differences: readonly Difference[]): number {
  const sizes = differences.map(({ relative }) => Math.abs(relative)).filter(Number.isFinite)
  return sizes.reduce((sum, size) => sum + size, 0) / sizes.length
}

type Knot = readonly [x: number, y: number]

/** The height of a curve, whose knots are in ascending order; NaN beyond its ends, unless a rate is as good as at one of them. */
function valueAt(
  chart: ChartSpec,
  knots: readonly Knot[],
  x: number,
  unit: string,
): [y: number, isInterpolated: boolean] {
  const next = knots.findIndex(([at]) => at >= x)
  const [left, right] = [knots[next - 1], knots[next]]
  const isInside = left !== undefined && right !== undefined && Number.isFinite(left[1] + right[1])
  const level = levelAt({ unit: isInside ? '' : unit, levels: knots.map(([at]) => at) }, x)
  if (level !== undefined || !isInside) return [knots.find(([at]) => at === level)?.[1] ?? NaN, false]
  const scaled = (isLog: boolean, value: number): number => (isLog ? Math.log(value) : value)
  const [isLogX, isLogY] = [chart.xScale === 'log' && left[0] > 0, chart.yScale === 'log' && left[1] * right[1] > 0]
  const share = (scaled(isLogX, x) - scaled(isLogX, left[0])) / (scaled(isLogX, right[0]) - scaled(isLogX, left[0]))
  const y = scaled(isLogY, left[1]) + share * (scaled(isLogY, right[1]) - scaled(isLogY, left[1]))
  return [isLogY ? Math.exp(y) : y, true]
}

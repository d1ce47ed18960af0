import { type Law, math, parseLaw } from '../../../engine/index.ts'
import type { Parameter, ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { didYouMean, namesLike } from '../../../models/framework/values/suggest.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { Vector } from '../../../analysis/statistics/matrix.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** A positive number that is searched for. */
export interface Unknown {
  /** As it was asked for: `web.work`, `web.work.cv`. */
  readonly name: string
  readonly parameter: string
  /** `mean` and `cv` (coefficient of variation) are those of a distribution. */
  readonly kind: 'real' | 'integer' | 'mean' | 'cv'
  readonly unit: string
  readonly start: number
  /** The range of the search. */
  readonly low: number
  readonly high: number
}

const mostUnknowns = 12
/** The search stays within this factor of the starting value. */
const searchFactor = 1000
/** The search for a coefficient of variation starts at least here, even if the given distribution varies less. */
const leastStartingCv = 0.3

/** A value as it is simulated and written. */
export const rounded = ({ kind }: Pick<Unknown, 'kind'>, value: number): number =>
  kind === 'integer' ? Math.round(value) : toDigits(value, 4)

/** @throws for a name that is no number or distribution of the model, or that has no value to start from */
export function readUnknowns(names: readonly string[], model: Model, values: ParameterValues): Unknown[] {
  const distinct = [...new Set(names)]
  if (distinct.length > mostUnknowns)
    throw new Error(`--unknown has ${distinct.length} names: expected at most ${mostUnknowns}. Set the others.`)
  return distinct.map((name) => readUnknown(name, model, values))
}

function readUnknown(name: string, { parameters }: Model, values: ParameterValues): Unknown {
  const isShape = !Object.hasOwn(parameters, name) && name.endsWith('.cv')
  const parameter = isShape ? name.slice(0, -'.cv'.length) : name
  const refuse = (problem: string): Error => new Error(`--unknown ${name}: ${problem}`)
  const all = Object.keys(parameters).filter((one) => ['real', 'integer', 'law'].includes(parameters[one]!.kind))
  if (!all.includes(parameter))
    throw refuse(`expected a number or a distribution.${didYouMean(name, all)} There are: ${namesLike(name, all)}.`)
  const declared = parameters[parameter]!
  const value = values[parameter]!
  const noStart = (): Error =>
    refuse(`it is ${declared.format(value)}. Give a value above 0 to start from with --set ${parameter}=...`)
  const { unit } = declared
  if (declared.kind !== 'law') {
    if (isShape) throw refuse(`${parameter} is a number, and only a distribution has a coefficient of variation.`)
    if (typeof value !== 'number' || value <= 0) throw noStart()
    const kind = declared.kind as 'real' | 'integer'
    const [low, high] = [1 / searchFactor, searchFactor].map((factor) =>
      nearestAccepted(declared, kind, value, value * factor),
    )
    return { name, parameter, kind, unit, start: value, low: low!, high: high! }
  }
  if (String(value).includes('@'))
    throw refuse(`its values come from a file. Start from a formula: --set '${parameter}=lognormal(10ms, 1)'`)
  const law = parseLaw(String(value), Number)
  if (!(law.mean > 0 && law.mean < Infinity)) throw noStart()
  if (scaled(law, 2) === scaled(law, 1)) throw refuse(`a ${law.name} distribution has no scale to change.`)
  if (!isShape)
    return {
      name,
      parameter,
      kind: 'mean',
      unit,
      start: law.mean,
      low: law.mean / searchFactor,
      high: law.mean * searchFactor,
    }
  const low = law.name === 'hyperexponential' ? 1 : 0.02
  const high = 10
  const start = Math.min(high, Math.max(low, leastStartingCv, Math.sqrt(law.variance) / law.mean))
  return { name, parameter, kind: 'cv', unit: '1', start, low, high }
}

/** The value nearest to `wanted` that a parameter accepts, by bisection from one that it does. */
function nearestAccepted(parameter: Parameter, kind: Unknown['kind'], accepted: number, wanted: number): number {
  let good = accepted
  let bad = wanted
  for (let i = 0; i < 40; i++) {
    const middle = Math.sqrt(good * bad)
    if (accepts(parameter, rounded({ kind }, middle))) good = middle
    else bad = middle
  }
  return rounded({ kind }, good)
}

function accepts(parameter: Parameter, value: number): boolean {
  try {
    return value > 0 && parameter.parse(value) === value
  } catch {
    return false
  }
}

/** A point of the search, moved by factors given as logarithms; it stays within the ranges. */
export function moved(unknowns: readonly Unknown[], point: Vector, by: Vector): number[] {
  return unknowns.map((unknown, i) => clamp(unknown, point[i]! * math.exp(by[i]!)))
}

export const clamp = (unknown: Unknown, value: number): number =>
  rounded(unknown, Math.min(unknown.high, Math.max(unknown.low, value)))

/** The parameters that a point of the search sets, with their canonical values. */
export function valuesOfPoint(unknowns: readonly Unknown[], point: Vector, start: ParameterValues): ParameterValues {
  const of = (parameter: string, kind: Unknown['kind']): number | undefined =>
    point[unknowns.findIndex((one) => one.parameter === parameter && one.kind === kind)]
  return Object.fromEntries(
    unknowns.map(({ parameter, kind }, i) => {
      if (kind === 'real' || kind === 'integer') return [parameter, point[i]!]
      const law = parseLaw(String(start[parameter]), Number)
      const [mean = law.mean, cv] = [of(parameter, 'mean'), of(parameter, 'cv')]
      return [parameter, cv === undefined ? scaled(law, mean / law.mean) : shaped(law, mean, cv)]
    }),
  )
}

const short = (value: number): number => toDigits(value, 5)

/**
 * The text of a distribution whose values are multiplied by a factor. `parseLaw` calls the function only for arguments
 * that have a unit, so shape parameters stay as they are.
 */
const scaled = (law: Law, factor: number): string =>
  parseLaw(law.toString(), (text) => short(Number(text) * factor)).toString()

/**
 * The text of a distribution with this mean and coefficient of variation. Lognormal and hyperexponential take these two
 * as arguments, and keep their family. Any other family becomes gamma, which includes exponential and Erlang.
 */
function shaped({ name }: Law, mean: number, cv: number): string {
  const keeps = name === 'lognormal' || name === 'hyperexponential'
  const text = keeps ? `${name}(${mean}, ${cv})` : `gamma(${short(1 / (cv * cv))}, ${short(mean * cv * cv)})`
  return parseLaw(text, Number).toString()
}

import type { Parameter, PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { parsed } from '../words/values.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** The value at a position of a slider, from 0 to 1. */
type SliderRange = (place: number) => number

/** How many times more and less than the default a slider offers. */
const reach = 10

/** The accepted value nearest to `limit`, from one that is accepted. */
function accepted(parameter: Parameter, from: number, limit: number): number {
  const accepts = (value: number): boolean => typeof parsed(parameter, value) === 'number'
  if (accepts(limit)) return limit
  let good = from
  let bad = limit
  for (let i = 0; i < 40; i++) {
    const middle = parameter.kind === 'integer' ? Math.round((good + bad) / 2) : (good + bad) / 2
    if (accepts(middle)) good = middle
    else bad = middle
  }
  return good
}

/**
 * The range of a slider: shares from 0 to 1, other numbers from a tenth of the default to ten times as much, on a logarithmic scale, as far as
 * the parameter accepts them. Undefined where the default is no number to begin with.
 */
function sliderRange(parameter: Parameter): SliderRange | undefined {
  const { default: usual, kind, unit } = parameter
  if ((kind !== 'real' && kind !== 'integer') || typeof usual !== 'number' || !Number.isFinite(usual)) return undefined
  const round = (value: number): number => (kind === 'integer' ? Math.round(value) : toDigits(value, value < 1 ? 2 : 3))
  if (usual <= 0 || (unit === '1' && usual < 1)) {
    const low = accepted(parameter, usual, 0)
    const high = accepted(parameter, usual, usual > 0 || unit === '1' ? 1 : reach)
    if (!(high > low)) return undefined
    return (place) => round(low + place * (high - low))
  }
  const low = accepted(parameter, usual, kind === 'integer' ? Math.max(1, Math.round(usual / reach)) : usual / reach)
  const high = accepted(parameter, usual, usual * reach)
  if (!(high > low && low > 0)) return undefined
  const width = Math.log(high / low)
  return (place) => round(low * Math.exp(place * width))
}

/** About so many steps take a slider from end to end. */
const steps = 60
/** Levels that span more than this ratio get a logarithmic slider. */
const widest = 20

/**
 * The values at which a slider stops, in ascending order; none where the parameter is no number.
 * @param levels those that the study varies it over: the slider covers them
 * @param opening its value when the page opens
 */
export function stopsOf(parameter: Parameter, levels: readonly PlainValue[], opening: PlainValue): number[] {
  const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value)
  if (!isNumber(opening)) return []
  const named = distinct([opening, ...levels.filter(isNumber)])
  const between = named.length > 1 ? across(named[0]!, named.at(-1)!) : around({ ...parameter, default: opening })
  const whole = parameter.kind === 'integer' ? between.map(Math.round) : between
  return distinct([...named, ...whole.filter((value) => parsed(parameter, value) === value)])
}

/** Where a value stands among the stops, from 0 to 1. */
export function placeAmong(stops: readonly number[], value: number): number {
  const next = stops.findIndex((stop) => stop >= value)
  if (next <= 0) return next === 0 ? 0 : 1
  return (next - (stops[next]! - value) / (stops[next]! - stops[next - 1]!)) / (stops.length - 1)
}

const distinct = (values: readonly number[]): number[] => [...new Set(values)].toSorted((a, b) => a - b)
const places = Array.from({ length: steps + 1 }, (_, i) => i / steps)

function around(parameter: Parameter): number[] {
  const range = sliderRange(parameter)
  return range === undefined ? [] : places.map((place) => toDigits(range(place), 2))
}

function across(low: number, high: number): number[] {
  if (low > 0 && high / low > widest)
    return places.slice(1, -1).map((place) => toDigits(low * (high / low) ** place, 2))
  const power = 10 ** Math.floor(Math.log10((high - low) / steps))
  const step = [1, 2, 5, 10].find((times) => (high - low) / (times * power) <= 1.5 * steps)! * power
  const first = Math.ceil(low / step)
  return Array.from({ length: Math.floor(high / step) - first + 1 }, (_, i) => toDigits((first + i) * step, 12))
}

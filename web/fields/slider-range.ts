import type { Parameter } from '../../models/contract/parameters/parameter.ts'
import { parsed } from '../words/values.ts'

/** What a slider goes over; places are from 0 to 1. */
export interface SliderRange {
  /** Whether the same way along it makes a value so many times larger, not larger by so much. */
  readonly isLog: boolean
  valueAt(place: number): number
  placeOf(value: number): number
}

/** How many times more and less than the default a slider offers. */
const reach = 10

/** The accepted value nearest to `limit`, from one that is accepted. */
function accepted(parameter: Parameter, from: number, limit: number): number {
  const accepts = (value: number): boolean => typeof parsed(parameter, value) === 'number'
  if (accepts(limit)) return limit
  let [good, bad] = [from, limit]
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
export function sliderRange(parameter: Parameter): SliderRange | undefined {
  const { default: usual, kind, unit } = parameter
  if ((kind !== 'real' && kind !== 'integer') || typeof usual !== 'number' || !Number.isFinite(usual)) return undefined
  const round = (value: number): number =>
    kind === 'integer' ? Math.round(value) : Number(value.toPrecision(value < 1 ? 2 : 3))
  if (usual <= 0 || (unit === '1' && usual < 1)) {
    const low = accepted(parameter, usual, 0)
    const high = accepted(parameter, usual, usual > 0 || unit === '1' ? 1 : reach)
    if (!(high > low)) return undefined
    return {
      isLog: false,
      valueAt: (place) => round(low + place * (high - low)),
      placeOf: (value) => (value - low) / (high - low),
    }
  }
  const low = accepted(parameter, usual, kind === 'integer' ? Math.max(1, Math.round(usual / reach)) : usual / reach)
  const high = accepted(parameter, usual, usual * reach)
  if (!(high > low && low > 0)) return undefined
  const width = Math.log(high / low)
  return {
    isLog: true,
    valueAt: (place) => round(low * Math.exp(place * width)),
    placeOf: (value) => Math.log(value / low) / width,
  }
}

import { shownUnit } from '../../analysis/chart/units.ts'
import type { Parameter } from '../../models/contract/parameter.ts'
import { sliderRange } from '../subject/slider-range.ts'

/** Numbers that people choose, up to ten. */
const round = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10]

/** The nearest number that people would choose: 5 for 5.04, 24 for itself. */
function nearestRound(value: number): number {
  if (Number(value.toPrecision(2)) === value) return value
  const power = Math.floor(Math.log10(value))
  const digits = value / 10 ** power
  const nearest = round.reduce((best, one) => (Math.abs(one - digits) < Math.abs(best - digits) ? one : best))
  return Number(`${nearest}e${power}`)
}

/**
 * Levels of a parameter to begin with, as text: all of a choice; of shares from a fifth to four fifths, of other numbers from half the
 * default to twice as much, round in the unit in which charts show them.
 * @param count how many, an odd number so that the default is among them
 */
export function usualLevels(parameter: Parameter, count: number): string {
  if (parameter.kind === 'boolean') return 'false, true'
  if (parameter.choices.length > 0) return parameter.choices.join(', ')
  const range = sliderRange(parameter)
  if (range === undefined) return parameter.format(parameter.default)
  const usual = Number(parameter.default)
  const [from, to] = range.isLog ? [range.placeOf(usual / 2), range.placeOf(usual * 2)] : [0.2, 0.8]
  const levels = Array.from({ length: count }, (_, i) =>
    range.valueAt(Math.min(1, Math.max(0, from + (i / (count - 1)) * (to - from)))),
  )
  const { factor } = shownUnit(parameter.unit, levels)
  const chosen = levels.map((level) => {
    if (!range.isLog || level === usual) return level
    const rounded = Number((nearestRound(level * factor) / factor).toPrecision(12))
    return parameter.kind === 'integer' ? Math.round(rounded) : rounded
  })
  return [...new Set(chosen)].map((level) => parameter.format(level)).join(', ')
}

import { powerText } from '../../../../analysis/chart/scales.ts'
import { shownUnit } from '../../../../analysis/chart/units.ts'
import { behind, figure } from './amounts.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** A number of a table or an axis: very small and very large ones as powers of ten, a dash for none. */
export function numberText(value: number, digits = 6): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? '–' : figure(value)
  const size = Math.abs(value)
  return size >= 1e7 || size < 1e-4 ? powerText(toDigits(value, digits)) : figure(value, digits)
}

/** The same with the unit in which it is short. */
export function withUnit(value: number, unit: string): string {
  const shown = shownUnit(unit, [value])
  return numberText(value * shown.factor, 4) + behind(shown.unit)
}

/**
 * Whether an interval is wider than floating-point rounding error.
 * @param half its half width
 */
export const isWide = (value: number, half: number): boolean => half > 1e-7 * Math.abs(value)

/**
 * A number rounded to two digits of an interval.
 * @param half its half width
 */
export function toInterval(value: number, half: number): string {
  const decimals = Math.max(0, 1 - Math.floor(Math.log10(half)))
  if (decimals > 7) return numberText(value, 3)
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals }
  return value.toLocaleString('en-GB', digits).replace('-', '−')
}

/** `93.3 ± 1.5`, or `about 93.3` without an interval. */
export const withInterval = (value: number, half: number): string =>
  isWide(value, half) ? `${toInterval(value, half)}\u00A0±\u00A0${toInterval(half, half)}` : `about ${figure(value)}`

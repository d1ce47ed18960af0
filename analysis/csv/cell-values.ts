/** The values that cells spell. It needs no parser of CSV, which the explorer would load with it. */
import type { PlainValue } from '../record.ts'

/** NaN for an empty cell; nothing for a cell that is no number. */
export function numberOf(cell: string): number | undefined {
  if (cell === '') return NaN
  const value = Number(cell)
  return Number.isNaN(value) || cell.trim() !== cell ? undefined : value
}

/**
 * Numbers as other programs rewrite them: `12.0` (pandas), `1E+12` (spreadsheets). No leading zeros, and at most 15
 * digits before the point, so that an integer stays exact.
 */
const inOtherDigits = /^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?(?:e[+-]?\d{1,2})?$/i

/** A cell that reads as a number, `true` or `false` becomes one; any other is text. */
export function plainValue(cell: string): PlainValue {
  // Spreadsheets and pandas write them with capitals.
  if (/^(true|false)$/i.test(cell)) return cell.toLowerCase() === 'true'
  const value = numberOf(cell)
  // Text such as "007" or "0x10" stays text.
  return value !== undefined && (String(value) === cell || inOtherDigits.test(cell)) ? value : cell
}

/** The number that a constant distribution such as `deterministic(0.001)` stands for; any other value as it is. */
export function asNumber<T>(value: T): T | number {
  const [, digits] = /^deterministic\(([-+.\de]+)\)$/.exec(String(value)) ?? []
  return digits === undefined ? value : Number(digits)
}

/** Whether the levels of a factor are constant distributions. An empty level is that of a variant without the factor. */
export const areConstants = (levels: readonly PlainValue[] = []): boolean =>
  levels.some((level) => level !== '') && levels.every((level) => level === '' || asNumber(level) !== level)

/** Gives the cell for a level of a factor. A column of constants has their numbers. */
export const cellsOf = (levels?: readonly PlainValue[]): ((level?: PlainValue) => PlainValue | null) =>
  areConstants(levels) ? (level) => asNumber(level ?? null) : (level) => level ?? null

/** As `plainValue`, but a name such as `2.10` stays text, since the number would be written otherwise. */
export const exactValue = (text: string): PlainValue => (String(plainValue(text)) === text ? plainValue(text) : text)

/** How numbers are rounded and written in messages. With a unit, see `quantity.ts`; in tables, `analysis/format.ts`. */

/** A number rounded to so many significant digits. With 12 or more, that drops only the error of floating point. */
export const toDigits = (value: number, digits: number): number => Number(value.toPrecision(digits))

/** A fraction as a percentage with at most `digits` significant digits: `33.8 %`. */
export const percent = (share: number, digits = 3): string => `${toDigits(100 * share, digits)} %`

/** The same as a study file has it, without the space: `33.8%`. The default drops only the error of floating point. */
export const percentText = (share: number, digits = 12): string => percent(share, digits).replace(' ', '')

/** A fraction as a whole percentage: `34 %`. */
export const roundedPercent = (share: number): string => `${Math.round(100 * share)} %`

/** A percentage with a fixed number of decimals, for the column of a table. */
export const fixedPercent = (share: number, decimals = 1): string => `${(100 * share).toFixed(decimals)} %`

/** A text as the number or the truth value that it spells exactly, if any, so that a study file needs no quotes. */
export function plainValue(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true'
  return Number.isFinite(Number(text)) && String(Number(text)) === text ? Number(text) : text
}

import { formatQuantity } from '../../../../models/contract/values/quantity.ts'
import { year } from './amounts.ts'

/** A value of a level as the user would write it: `30`, `250ms`. */
export const shownLevel = (value: number, unit = ''): string =>
  formatQuantity(Number.isInteger(value) ? value + 0 : Number(value.toPrecision(5)), unit)

/** Writes the levels of the splitting algorithms, to which a falling level is given negated. */
export const shownStage =
  (falls: boolean, unit: string | undefined) =>
  (level: number): string =>
    shownLevel(falls ? -level : level, unit)

/** Three significant digits: `0.0312`, `9.31e-10`, `4.2e12`. */
export function shownNumber(value: number): string {
  const rounded = Number(value.toPrecision(3))
  const isPlain = rounded === 0 || (rounded >= 0.001 && rounded < 1e6)
  return isPlain ? String(rounded) : rounded.toExponential().replace('+', '')
}

const spans: readonly (readonly [seconds: number, name: string])[] = [
  [year, 'year'],
  [86_400, 'day'],
  [3600, 'h'],
  [60, 'min'],
  [1, 's'],
  [0.001, 'ms'],
]

/** A duration in the largest unit that suits it: `270 years`, `3.5 h`. */
export function shownDuration(seconds: number): string {
  const [size, name] = spans.find(([least]) => seconds >= least) ?? spans.at(-1)!
  const count = shownNumber(seconds / size)
  return `${count} ${name}${size >= 86_400 && count !== '1' ? 's' : ''}`
}

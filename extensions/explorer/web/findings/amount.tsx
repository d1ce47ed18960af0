import type { ShownUnit } from '../../../../analysis/chart/units.ts'
import { digitsOf, errorText } from '../../../../experiments/study/design/formula-words.ts'
import type { Formulas } from '../../../../models/framework/solver/answer.ts'
import { behind } from '../words/amounts.ts'
import { isWide, numberText, withInterval } from '../words/estimates.ts'

interface AmountProps {
  readonly value: number
  /** Half of its interval, where it has one. */
  readonly half?: number
  readonly shown: ShownUnit
  /** More or less than another, not an amount of its own. */
  readonly isChange?: boolean
}

/** Longer units than this are words, which may stand on a line of their own. */
const longest = 4

/** `197 ± 29 ms`: as many decimals as the interval has to tell. */
export function Amount({ value, half = 0, shown: { factor, unit }, isChange = false }: AmountProps) {
  const size = value * factor
  const width = half * factor
  const number = isWide(size, width) ? withInterval(size, width) : numberText(size, 4)
  const text = `${isChange && size > 0 ? '+' : ''}${number}`
  const unitText = behind(unit)
  return (
    <>
      <span class="amount">{unitText.length > longest ? text : text + unitText}</span>
      {unitText.length > longest && unitText}
    </>
  )
}

/** Whether a metric has a value or a bound by formula. */
export const hasAnswer = (formulas: Formulas | undefined, metric: string): boolean =>
  (formulas?.values[metric] ?? formulas?.bounds[metric]) !== undefined

interface FormulaProps {
  readonly formulas: Formulas | undefined
  readonly metric: string
  readonly shown: ShownUnit
}

/** A metric by formula: its value, then in small print `exact` or its expected error; or its bound. */
export function Formula({ formulas, metric, shown: { factor, unit } }: FormulaProps) {
  const found = formulas?.values[metric]
  const bound = formulas?.bounds[metric]
  const written = (value: number, digits: number): string => numberText(value * factor, digits)
  if (found === undefined)
    return (
      bound && (
        <span class="amount" title={bound.method}>
          {bound.side} {written(bound.value, 3) + behind(unit)}
        </span>
      )
    )
  const error = errorText(found, (end) => written(end, 2))
    .replaceAll(' %', '\u00A0%')
    .replace(/^-/, '−')
  return (
    <>
      <span class="amount" title={found.method}>
        {written(found.value, digitsOf(found)) + behind(unit)}
      </span>{' '}
      <small>{/\d/.test(error) ? `approx. ${error}` : error}</small>
    </>
  )
}

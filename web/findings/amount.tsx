import type { ShownUnit } from '../../analysis/chart/units.ts'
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
  const [size, width] = [value * factor, half * factor]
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

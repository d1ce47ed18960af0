import type { ShownUnit } from '../../analysis/chart/units.ts'
import { behind, short } from '../numbers.ts'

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

/** Half widths below this share of a value say nothing but that the machine rounds. */
const rounding = 1e-9

/** `197 ± 29 ms`: as many decimals as the interval has to tell. */
export function Amount({ value, half = 0, shown: { factor, unit }, isChange = false }: AmountProps) {
  const [size, width] = [value * factor, half * factor]
  const isWide = width > rounding * Math.abs(size)
  const decimals = isWide ? Math.min(12, Math.max(0, 1 - Math.floor(Math.log10(width)))) : 0
  const number = isWide ? `${size.toFixed(decimals)} ± ${width.toFixed(decimals)}` : short(size)
  const text = `${isChange && size > 0 ? '+' : ''}${number.replace(/^-/, '−')}`
  const unitText = behind(unit)
  return (
    <>
      <span class="amount">{unitText.length > longest ? text : text + unitText}</span>
      {unitText.length > longest && unitText}
    </>
  )
}

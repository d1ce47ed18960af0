import { largest, smallest } from '../../models/framework/values/extremes.ts'
import { toDigits } from '../../models/framework/values/numbers.ts'

/** The range of an axis, with its ticks where they are not left to the chart library. */
export interface AxisRange {
  readonly low: number
  readonly high: number
  readonly ticks?: readonly number[]
}

/** Values with at most this relative difference count as one: ticks have 12 digits, and could not tell them apart. */
const rounding = 1e-10

/**
 * Range of a linear value axis. It starts at 0, unless that would squeeze the values into less than half of it.
 * @param fromZero Whether it starts at 0 in any case, as bars need.
 */
export function linearRange(values: readonly number[], fromZero: boolean): AxisRange {
  const { low, high } = extent(values)
  if (low > high) return { low: 0, high: 1 }
  const start = low >= 0 && (fromZero || low < high / 2) ? 0 : low
  const end = high <= 0 && fromZero ? 0 : high
  // One value alone: in the middle, with room on both sides.
  const room = Math.abs(start) / 2
  if (end - start <= rounding * Math.abs(start))
    return start === 0 ? { low: 0, high: 1 } : { low: start - room, high: start + room }
  return { low: start, high: end }
}

/** A linear range from and to a multiple of the distance of its ticks, with the ticks. */
export function niceRange(range: AxisRange, tickCount: number): AxisRange {
  let { low, high } = range
  // A wider range may ask for wider steps, which may widen it again.
  for (let attempt = 0; attempt < 5; attempt++) {
    const { step, power } = niceStep((high - low) / tickCount)
    const multiple = (round: typeof Math.floor, value: number): number => round(toDigits(value / power / step, 12))
    const first = multiple(Math.floor, low)
    const last = multiple(Math.ceil, high)
    const at = (index: number): number => toDigits(index * step * power, 12)
    if (attempt > 0 && at(first) === low && at(last) === high) {
      return { low, high, ticks: Array.from({ length: last - first + 1 }, (_, index) => at(first + index)) }
    }
    low = at(first)
    high = at(last)
  }
  return { low, high }
}

/** The 1, 2 or 5 times a power of ten that is nearest to a distance of ticks, where the chart library would change. */
export function niceStep(raw: number): { step: number; power: number } {
  const power = Number(`1e${Math.floor(Math.log10(raw))}`)
  const steps = [10, 5, 2, 1]
  const step = steps.find((candidate, i) => raw / power >= Math.sqrt(candidate * (steps[i + 1] ?? 0))) ?? 1
  return { step, power }
}

/** Where a value lies on an axis, as a share of its length: 0 at the low end, 1 at the high end. */
export function place(range: AxisRange, isLog: boolean, value: number): number {
  const { low, high } = range
  return isLog ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low)
}

/** Range of a numeric x axis: the values, with a little room so that no marker sits on the frame. */
export function xRange(values: readonly number[], log: boolean): AxisRange {
  const { low, high } = extent(values)
  if (low > high) return log ? { low: 1, high: 10 } : { low: 0, high: 1 }
  if (log) {
    const room = low === high ? 2 : Math.exp(0.04 * Math.log(high / low))
    return { low: low / room, high: high * room, ticks: logTicks(low / room, high * room) }
  }
  const room = low === high ? Math.abs(low) / 2 || 1 : 0.04 * (high - low)
  return { low: low >= 0 ? Math.max(0, low - room) : low - room, high: high + room }
}

/**
 * Range of a log value axis: from and to 1, 2 or 5 times a power of ten. Values <= 0 do not count.
 * @param most Ticks that there is room for.
 */
export function logRange(values: readonly number[], most = 7): AxisRange {
  const { low, high } = extent(values.filter((value) => value > 0))
  if (low > high) return { low: 1, high: 10, ticks: [1, 10] }
  const start = step(low, Math.floor)
  const end = Math.max(step(high, Math.ceil), step(start * 1.5, Math.ceil))
  return { low: start, high: end, ticks: logTicks(start, end, most) }
}

function extent(values: readonly number[]): { low: number; high: number } {
  const finite = values.filter(Number.isFinite)
  return { low: smallest(finite), high: largest(finite) }
}

/** The nearest 1, 2 or 5 times a power of ten, in the direction of the rounding. */
export function step(value: number, round: typeof Math.floor): number {
  const exponent = Math.floor(Math.log10(value) + 1e-9)
  const steps = [1, 2, 5, 10].map((digit) => Number(`${digit}e${exponent}`))
  const near = 1e-9 * value
  if (round(0.5) === 1) return steps.find((candidate) => candidate >= value - near) ?? value
  return steps.findLast((candidate) => candidate <= value + near) ?? value
}

/** Some multiples of each power of ten, as far as they lie in a range. */
export function inDecades(low: number, high: number, digits: readonly number[], stride = 1): number[] {
  const first = Math.floor(Math.log10(low) - 1e-9)
  const last = Math.ceil(Math.log10(high) + 1e-9)
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
    .filter((exponent) => exponent % stride === 0)
    .flatMap((exponent) => digits.map((digit) => Number(`${digit}e${exponent}`)))
    .filter((tick) => tick >= low * (1 - 1e-9) && tick <= high * (1 + 1e-9))
}

export const everyDigit = [1, 2, 3, 4, 5, 6, 7, 8, 9]

/** A reader needs three labels to see that an axis is logarithmic. */
export const fewestLogTicks = 3

/**
 * Ticks at 1, 2 and 5 where there is room for all of them, else at powers of ten, or at every second or third power. Where
 * that gives too few, the next finer choice does.
 */
export function logTicks(low: number, high: number, most = 7): readonly number[] {
  const fine = inDecades(low, high, [1, 2, 5])
  const stride = Math.max(1, Math.ceil(Math.log10(high / low) / most))
  const powers = Array.from({ length: stride }, (_, i) => inDecades(low, high, [1], stride - i))
  const even = [4, 8].map((count) =>
    niceRange({ low, high }, count).ticks?.filter((tick) => tick >= low && tick <= high),
  )
  const choices = [...(fine.length > most ? [...powers, inDecades(low, high, [1, 3])] : []), fine, ...even]
  return choices.find((ticks) => ticks !== undefined && ticks.length >= fewestLogTicks) ?? fine
}

/** A prefix of the SI. */
export interface Prefix {
  readonly size: number
  readonly sign: string
}

const prefixes: readonly Prefix[] = Array.from('EPTGM', (sign, i) => ({ sign, size: Number(`1e${18 - 3 * i}`) }))

/**
 * The one prefix of all ticks of a linear axis; none below a million.
 * @param others The other linear axes of its panel. It takes their prefix if it reaches a tenth of that.
 */
export function prefixOf(range: AxisRange, others: readonly AxisRange[]): Prefix | undefined {
  const reach = ({ low, high }: AxisRange): number => Math.max(Math.abs(low), Math.abs(high))
  const furthest = largest([range, ...others].map(reach))
  return prefixes.find(({ size }) => furthest >= size && reach(range) >= size / 10)
}

/** A d3 number format in which the ticks of a range are short: 0.05, 12000, 1e-7. */
export function tickFormat(range: AxisRange): string {
  const largest = Math.max(Math.abs(range.low), Math.abs(range.high))
  const smallest = range.low > 0 ? range.low : largest
  if (largest < 1e-3 || smallest < 1e-5) return '~e'
  // Without commas between thousands: those are missing in the levels that stand beside them.
  return '~f'
}

/**
 * Labels whose numbers reach a million, with the prefixes of the SI: 500k, 1M, 1.5M. They stay as they are if that is not
 * shorter, as for 1048576, and so does any label that is no number.
 */
export function prefixedTexts(texts: readonly string[]): readonly string[] {
  const sizeOf = (text: string): number => (/^-?[\d.]+$/.test(text) ? Math.abs(Number(text)) : 0)
  const short = texts.map((text) => {
    const power = [12, 9, 6, 3].find((one) => sizeOf(text) >= Number(`1e${one}`))
    return power === undefined ? text : `${Number(`${text}e-${power}`)}${'kMGT'[power / 3 - 1]}`
  })
  return texts.some((text) => sizeOf(text) >= 1e6) && short.join('').length < texts.join('').length ? short : texts
}

/**
 * Texts of ticks that are too small or too many apart to be written out: 10⁻⁵, 2×10⁻⁴. Nothing where they are not.
 * @param isLog Whether the axis is logarithmic, and so has no other way to shorten large numbers.
 */
export function powerTexts(ticks: readonly number[], isLog: boolean): ReadonlyMap<number, string> | undefined {
  const sizes = ticks.map(Math.abs).filter((size) => size > 0)
  const isSmall = isLog ? smallest(sizes) < 1e-4 : largest(sizes) < 1e-3
  if (sizes.length === 0 || !(isSmall || (isLog && largest(sizes) >= 1e6))) return undefined
  const texts = new Map(ticks.map((tick) => [tick, powerText(tick)]))
  return [...texts.values()].every((text) => text.length <= longestPower) ? texts : undefined
}

/** Letters of the longest power of ten that is shorter than the number itself: −2.5×10⁻¹². */
const longestPower = 10

/** A number as a multiple of a power of ten: 2.5×10⁻¹². */
export function powerText(value: number): string {
  const [digits = '', exponent = '0'] = toDigits(value, 6).toExponential().split('e')
  const power = `10${Array.from(String(Number(exponent)), (sign) => superscripts[sign] ?? '').join('')}`
  if (value === 0) return '0'
  return digits === '1' ? power : `${digits.replace('-', '\u2212')}×${power}`
}

const superscripts: Readonly<Record<string, string>> = Object.fromEntries(
  Array.from('-0123456789', (sign, index) => [sign, '⁻⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(index)]),
)

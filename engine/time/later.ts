/** Relative: 32 roundings at most, of half a unit in the last place each. */
const SLACK = 16 * Number.EPSILON
/** Doubles hold every whole number of nanoseconds below this, which is 104 days. */
const MOST_NANOSECONDS = Number.MAX_SAFE_INTEGER

/**
 * The time `delay` seconds after `now`. In binary, 0.1 + 0.1 + 0.1 is not 0.3; so if both arguments are the nearest
 * doubles to whole nanoseconds, so is the result. Random times fail that quick test and are simply added.
 * @example
 * console.log(later(0.1, 0.2), 0.1 + 0.2) // 0.3 0.30000000000000004
 */
export function later(now: number, delay: number): number {
  const nanoseconds = delay * 1e9
  // Added and taken away again, 1.5 x 2^52 rounds a number below 2^51 to a whole one, in less time than `Math.round`.
  const rest = nanoseconds - (nanoseconds + 6_755_399_441_055_744 - 6_755_399_441_055_744)
  // Two roundings, of the delay and of the product, are off by 2.2e-16 of it at most.
  if (Math.abs(rest) > nanoseconds * 3e-16) return now + delay
  // Without the plus, V8 would box the other result too, unless it inlines this call.
  return +decimalSum(now, delay)
}

function decimalSum(now: number, delay: number): number {
  const sum = now + delay
  const from = Math.round(now * 1e9)
  if (from / 1e9 !== now) return sum
  const span = Math.round(delay * 1e9)
  const decimal = (from + span) / 1e9
  return decimal !== sum && span / 1e9 === delay && Math.abs(from + span) < MOST_NANOSECONDS ? decimal : sum
}

/** So many times a span: 3 x 0.1 s is 0.3 s. */
export function times(count: number, span: number): number {
  const nanoseconds = Math.round(span * 1e9)
  const isWhole = nanoseconds / 1e9 === span && count * nanoseconds < MOST_NANOSECONDS
  return isWhole ? (count * nanoseconds) / 1e9 : count * span
}

/**
 * The end of a time-out that begins now. A round delay from a random time gets a little slack, so that an answer due
 * exactly at the end is in time despite rounding errors.
 */
export function afterTimeOut(now: number, delay: number): number {
  const end = later(now, delay)
  return isDecimal(delay) && !isDecimal(now) ? end + Math.abs(end) * SLACK : end
}

/** The end of a span that begins now, less a little slack: at its exact end it has expired despite rounding errors. */
export function afterSpan(now: number, span: number): number {
  const end = later(now, span)
  return end === Infinity ? end : end - Math.abs(end) * SLACK
}

/** Whether it is as near to a whole number of nanoseconds as doubles come. */
function isDecimal(seconds: number): boolean {
  return Math.round(seconds * 1e9) / 1e9 === seconds
}

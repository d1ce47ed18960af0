import { reject, syntaxError, wrongCount } from './command.ts'

/** A signed integer of 64 bits. */
export function long(text: string | undefined, problem = 'value is not an integer or out of range'): bigint {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text ?? syntaxError())) reject(problem)
  const value = BigInt(text!)
  return BigInt.asIntN(64, value) === value ? value : reject(problem)
}

export const integer = (text: string | undefined, problem?: string): number => Number(long(text, problem))

/**
 * An integer >= `least`.
 * @param problem the text of the error reply for anything else
 */
export function atLeast(least: number, text: string | undefined, problem: string): number {
  const value = integer(text, problem)
  return value >= least ? value : reject(problem)
}

/** How many elements a command is to take. */
export const howMany = (text: string): number => atLeast(0, text, 'value is out of range, must be positive')

export function float(text: string | undefined, problem = 'value is not a valid float'): number {
  if (/^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text ?? syntaxError())) return Number(text)
  if (!/^[+-]?inf(inity)?$/i.test(text!)) reject(problem)
  return text!.startsWith('-') ? -Infinity : Infinity
}

/** The time-out of a blocking command, s. */
export function timeout(text: string): number {
  const seconds = float(text, 'timeout is not a float or out of range')
  if (seconds < 0) reject('timeout is negative')
  return seconds < Infinity ? seconds : reject('timeout is out of range')
}

/** One of some keywords, in lower case. */
export function keyword<const T extends string>(text: string | undefined, ...allowed: T[]): T {
  const word = text?.toLowerCase() as T
  return allowed.includes(word) ? word : syntaxError()
}

/**
 * Options in any order, each with the words that follow it.
 * @param takes how many words follow, by the name of the option in lower case
 */
export function options<T extends string>(
  words: readonly string[],
  takes: Readonly<Record<T, number>>,
): Partial<Record<T, string[]>> {
  const given: Partial<Record<T, string[]>> = {}
  for (let i = 0; i < words.length;) {
    const name = words[i++]!.toLowerCase() as T
    if (!Object.hasOwn(takes, name) || i + takes[name] > words.length) syntaxError()
    given[name] = words.slice(i, (i += takes[name]))
  }
  return given
}

/** @param name of the command */
export function inPairs(words: readonly string[], name: string): [string, string][] {
  if (words.length % 2 !== 0) wrongCount(name)
  return Array.from({ length: words.length / 2 }, (_, i) => [words[2 * i]!, words[2 * i + 1]!])
}

/** From indices that are inclusive, and count from the end if negative, to those of `slice`. */
export function span(first: number, last: number, length: number): [start: number, end: number] {
  const start = Math.min(length, Math.max(0, first < 0 ? length + first : first))
  return [start, Math.max(start, Math.min(length, (last < 0 ? length + last : last) + 1))]
}

/** A pattern with `*`, `?`, `[a-z]`, `[^a]` and `\`. */
export function glob(pattern: string): RegExp {
  const code = (letter: string): string => `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`
  const range = (_: string, from: string, to = from): string => [code(from), code(to)].toSorted().join('-')
  const translate = (token: string, not?: string, inside?: string): string => {
    if (inside !== undefined) return `[${not}${inside.replaceAll(/\\?(.)(?:-(.))?/gs, range)}]`
    return token[0] === '*' ? '.*' : token === '?' ? '.' : code(token.at(-1)!)
  }
  return new RegExp(`^${pattern.replaceAll(/\*+|\[(\^?)((?:\\.|[^\]])*)\]?|\\?./gs, translate)}$`, 's')
}

/** The sum of INCRBY and HINCRBY. */
export function longSum(value: bigint, step: bigint): bigint {
  const sum = value + step
  return BigInt.asIntN(64, sum) === sum ? sum : reject('increment or decrement would overflow')
}

/** The sum of INCRBYFLOAT and HINCRBYFLOAT. Redis adds with more bits than it prints, so that 0.1 + 0.2 is 0.3. */
export function floatSum(value: number, step: number): string {
  if (!Number.isFinite(value + step)) reject('increment would produce NaN or Infinity')
  const decimals = (term: number): number => {
    const [digits, exponent] = term.toExponential().split('e')
    return (digits!.split('.')[1]?.length ?? 0) - Number(exponent)
  }
  const text = (value + step).toFixed(Math.min(17, Math.max(0, decimals(value), decimals(step))))
  return /\.\d*$/.test(text) ? text.replace(/\.?0*$/, '') : text
}

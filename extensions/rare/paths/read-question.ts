import { readAmount, readDuration } from '../levels/amounts.ts'
import { type Formula, readFormula } from '../levels/formula.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'

/**
 * A rare-event question as the user gives it; values may have units. Its probability is that of one path, a simulated
 * trajectory. By default that is an excursion: the level leaves `from` and returns. See docs/systems/rare-events.md.
 */
export interface GivenQuestion {
  /** What is to reach the target: a name such as `web.inside`, or an expression. */
  readonly level: string
  /** The target: a number such as `30` or `2s`, or an expression of parameters. */
  readonly to: string | number
  /** The value at which an excursion begins and ends; default: the value at rest, or the one that is left most often. */
  readonly from?: string | number | undefined
  /** Asks for the probability within this time, such as `1y`. */
  readonly within?: string | number | undefined
  /** Asks for the probability before this condition becomes true. */
  readonly before?: string | undefined
  /** Simulated time before a path begins. */
  readonly warmUp?: string | number | undefined
}

/** The same in base units. */
export interface ParsedQuestion {
  readonly level: Formula
  readonly target: number
  readonly from: number | undefined
  readonly within: number | undefined
  readonly before: Formula | undefined
  readonly warmUp: number | undefined
}

/** The highest target of a level that counts jobs, servers or copies. A pilot would take very long to give up a higher one. */
const mostJobs = 10_000_000

/** @throws when a name or a value cannot be used, or two options contradict each other */
export function parseQuestion(vocabulary: Vocabulary, words: GivenQuestion): ParsedQuestion {
  const level = readFormula('--level', words.level, 'number', vocabulary)
  const given = <T, R>(value: T | undefined, read: (value: T) => R): R | undefined =>
    value === undefined ? undefined : read(value)
  const read = {
    level,
    target: readAmount('--to', words.to, level, vocabulary),
    from: given(words.from, (from) => readAmount('--from', from, level, vocabulary)),
    within: given(words.within, (within) => readDuration('--period', within)),
    before: given(words.before, (before) => readFormula('--before', before, 'boolean', vocabulary)),
    warmUp: given(words.warmUp, (warmUp) => readDuration('--warm-up', warmUp)),
  }
  const isCount = level.quantities.every(
    ({ unit, isPopulation }) => isPopulation === true || unit === 'jobs' || unit === 'copies',
  )
  if (level.isSum && isCount && Math.abs(read.target) > mostJobs)
    throw new Error(`--to ${words.to}: expected at most ${mostJobs}, since the level counts jobs, servers or copies.`)
  if (read.within === 0) throw new Error(`--period ${words.within}: expected a duration above 0.`)
  if (read.from === read.target) throw new Error(`--from and --to are both ${read.target}: expected different values.`)
  if (read.from !== undefined && read.before !== undefined)
    throw new Error('--from and --before each say where a path ends: give one of them.')
  return read
}

/** The study's settings for the runs at a design point. */
export interface RunDefaults {
  readonly seed: string
  readonly confidence: number
  readonly warmUp: number
  readonly horizon: number
}

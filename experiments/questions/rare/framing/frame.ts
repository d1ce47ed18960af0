import type { Quantity } from '../levels/quantity.ts'
import type { Framing } from '../levels/question-of.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { followFaults } from './faults.ts'
import { checkReachable, whyNoExcursions } from './refusals.ts'
import { steadyState, type SteadyState } from './steady-state.ts'
import { survey } from './survey.ts'
import { whyUnsteady } from './time-scales.ts'
import { readWords, type ReadWords, type Usual, type Words } from './words.ts'

/** A question with all its defaults chosen. Plain data. */
export interface Framed {
  readonly framing: Framing
  /** What the level is. */
  readonly subject: Pick<Quantity, 'doc' | 'unit'>
  /** Present if paths are excursions of the steady state. */
  readonly excursions?: SteadyState['excursions']
  /** Present if the probability within this time, s, is to follow from the rate of excursions that reach the target. */
  readonly period?: number
  /** Present with `period` if the level has counters, which then count from the start of each excursion. */
  readonly hasCounts?: true
  /** Why the question is about one run, if the user has not said so. */
  readonly unsteady?: string
  /** Of the plain runs that chose the defaults. */
  readonly events: number
}

/** In a period with so many independent excursions, the time that one takes to reach the target is negligible. */
const manyExcursions = 1000
/** Events to wait for the first value of a level. */
const patience = 1_000_000

/**
 * Decides where the paths of a question begin and end, with the help of a plain run.
 * @throws when the question cannot be asked of this model
 */
export function frame(vocabulary: Vocabulary, words: Words, usual: Usual): Framed {
  const read = readWords(vocabulary, words)
  const framed = choosePaths(vocabulary, words, read, usual)
  return followFaults(vocabulary, read, framed, usual.seed)
}

function choosePaths(vocabulary: Vocabulary, words: Words, read: ReadWords, usual: Usual): Framed {
  const { level, from, within, before, warmUp } = read
  const { doc = level.text, unit } = level.only ?? {}
  const subject = { doc, ...(unit && { unit }) }
  checkReachable(read, vocabulary)
  const unsteady = from === undefined ? whyUnsteady(vocabulary) : undefined
  const isOpen = within === undefined && before === undefined
  const needsExcursions = from !== undefined || (isOpen && unsteady === undefined)
  const hasNone = whyNoExcursions(level, vocabulary)
  if (needsExcursions && hasNone !== undefined) throw new Error(hasNone)
  const mayUseRate = before === undefined && warmUp !== 0 && (unsteady ?? hasNone) === undefined
  const steady = needsExcursions || mayUseRate ? steadyState(vocabulary, read, usual) : undefined
  if (steady !== undefined && 'excursions' in steady) {
    const { missedPeak, ...found } = steady
    const { excursions } = found
    const hasCounts = level.quantities.some(({ kind }) => kind === 'count')
    const shortest = (manyExcursions * (1 + excursions.memory)) / excursions.perSecond
    if (missedPeak !== undefined && (within ?? Infinity) >= shortest) throw new Error(missedPeak)
    if (within === undefined) return { ...found, subject }
    if (within >= shortest) return { ...found, subject, period: within, ...(hasCounts && { hasCounts }) }
    if (from !== undefined)
      throw new Error(
        `--from is for excursions, and --period ${words.within} is too short to count them: leave one out.`,
      )
  } else if (steady !== undefined && needsExcursions) throw new Error(steady.problem)
  const { framing, events } = fromStart(vocabulary, read, usual)
  return { framing, subject, ...(isOpen && { unsteady: unsteady! }), events: events + (steady?.events ?? 0) }
}

/** Paths that begin at a fixed time. Without another end they last as long as a run. */
function fromStart(
  vocabulary: Vocabulary,
  { level, target, within, before, warmUp = 0 }: ReadWords,
  { seed, horizon }: Usual,
): Pick<Framed, 'framing' | 'events'> {
  const isEnough = (events: number, { length }: readonly number[]): boolean => length > 0 || events > patience
  const { values, events } = survey(vocabulary, { seed, warmUp, bind: level.bind, isEnough })
  const [start = -Infinity] = values
  if (start === target && warmUp === 0)
    throw new Error(`${level.text} is ${target} at the start already: give another --to, or a --warm-up.`)
  const duration = within ?? (before === undefined ? horizon - warmUp : Infinity)
  if (duration <= 0) throw new Error(`A run ends at t=${horizon} s, within the warm-up: add --period.`)
  const ends = { ...(duration < Infinity && { within: duration }), ...(before && { before: before.text }) }
  return {
    framing: { level: level.text, target, falls: target < start || (target === 0 && start === 0), warmUp, ...ends },
    events,
  }
}

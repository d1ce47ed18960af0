/**
 * Chooses where the paths of a rare-event question begin and end: its framing. A path is either one excursion of the
 * level in the steady state, or begins at a fixed time and ends after a duration or at a condition. The level is the
 * value that must reach the target; an excursion lasts from when it leaves its base value until it is back.
 *
 * `read-question.ts` parses the options. `survey.ts` records the level in a plain run, from which `steady-state.ts`
 * takes the base value, the warm-up and the rate of excursions. `faults.ts` checks that enough paths meet each fault.
 *
 * Splitting cannot find a cause that no path meets, so a question is refused if too few paths would meet a fault or the
 * peak of the load. Nothing here splits a path.
 * @module
 */
import type { Quantity } from '../levels/quantity.ts'
import type { Framing } from '../levels/question-of.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { type Formula, meanings } from '../levels/formula.ts'
import { shownDuration, shownLevel } from '../levels/amounts.ts'
import { followFaults } from './faults.ts'
import { steadyState, type SteadyState, whyUnsteady } from './steady-state.ts'
import { survey } from './survey.ts'
import { parseQuestion, type ParsedQuestion, type RunDefaults, type GivenQuestion } from './read-question.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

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
  /** Number of events in the plain runs that chose the defaults. */
  readonly events: number
}

/** In a period with so many independent excursions, the time that one takes to reach the target is negligible. */
const manyExcursions = 1000
/** Events to wait for the first value of a level. */
const maxEventsToWait = 1_000_000

/**
 * Decides where the paths of a question begin and end, with the help of a plain run.
 * @throws when the question cannot be asked of this model
 */
export function frame(vocabulary: Vocabulary, words: GivenQuestion, usual: RunDefaults): Framed {
  const read = parseQuestion(vocabulary, words)
  const framed = choosePaths(vocabulary, words, read, usual)
  return followFaults(vocabulary, read, framed, usual.seed)
}

function choosePaths(vocabulary: Vocabulary, words: GivenQuestion, read: ParsedQuestion, usual: RunDefaults): Framed {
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
  { level, target, within, before, warmUp = 0 }: ParsedQuestion,
  { seed, horizon }: RunDefaults,
): Pick<Framed, 'framing' | 'events'> {
  const isEnough = (events: number, { length }: readonly number[]): boolean => length > 0 || events > maxEventsToWait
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

/** @throws when a capacity keeps the level from its target: a pilot would take long to give up */
function checkReachable({ level: { only }, target }: ParsedQuestion, vocabulary: Vocabulary): void {
  if (only === undefined) return
  const { name, limit, unit, kind } = only
  if (target < 0 && (kind === 'count' || unit === 'jobs' || unit === 'copies'))
    throw new Error(`${name} cannot reach ${target}: it is never below 0.`)
  if (limit === undefined || target <= limit.value) return
  const overflow = unit === 'jobs' ? overflowAdvice(name, vocabulary) : undefined
  throw new Error(`${name} cannot reach ${target}: ${limit.reason}.${overflow === undefined ? '' : ` ${overflow}`}`)
}

/**
 * How to ask for a rejected job.
 * @param name of any quantity of the part or resource
 */
function overflowAdvice(name: string, { quantities, values }: Vocabulary): string | undefined {
  const owner = name.slice(0, name.lastIndexOf('.'))
  const named = (word: string) => quantities.find((one) => one.name === `${owner}.${word}`)
  const inside = named('maxInside') ?? named('inside')
  const rejected = named('rejected')
  if (inside?.limit === undefined || rejected === undefined) return undefined
  const { value } = inside.limit
  const to = values[keyOf(owner, 'station.room')] === value ? `'${owner}.room + 1'` : value + 1
  return `For an overflow, ask for --level '${inside.name} + ${rejected.name}' --to ${to}.`
}

/** Why a level never returns to where it was, in sentences; undefined if it may. */
function whyNoExcursions({ text, quantities }: Formula, vocabulary: Vocabulary): string | undefined {
  const metric = quantities.find(({ kind }) => kind === 'metric')
  if (metric !== undefined) {
    const stem = metric.name.replace(/(?<=^|\.)(?:mean|p\d+)(?=[A-Z])/, '')
    const current = meanings(stem, vocabulary.quantities).find(({ kind }) => kind !== 'metric' && kind !== 'count')
    const other = current === undefined ? ': see --list' : `, such as ${current.name}`
    return `${metric.name} is a metric, a statistic over time, so it has no excursions. Ask for the probability within a --period, or take a current value as the level${other}.`
  }
  if (quantities.some(({ kind }) => kind !== 'count')) return undefined
  const advice =
    (text.endsWith('.rejected') ? overflowAdvice(text, vocabulary) : undefined) ??
    'Ask for the probability within a --period or --before a condition, or add the current value that leads up to it: see --list.'
  return `${text} only counts up, so it has no excursions. ${advice}`
}

/**
 * The question that a probability answers, in full.
 * @param names words in place of the values, for a question that stands for several
 */
export function sentenceOf(
  { framing, subject, period, hasCounts, unsteady }: Framed,
  names: { readonly from?: string; readonly to?: string } = {},
): string {
  const { level, target, falls, warmUp, within, before, excursion } = framing
  const shown = (value: number): string => shownLevel(value, subject.unit)
  const reach = `${falls ? 'fall to' : 'reach'} ${names.to ?? shown(target)}`
  const meaning = subject.doc === level ? '' : ` ${level} is ${subject.doc}.`
  const counts = hasCounts
    ? ' Its counters begin at 0 with each excursion; with --warm-up 0 they count over the whole time.'
    : ''
  if (period !== undefined)
    return `In the steady state, how likely is ${level} to ${reach} at least once within ${shownDuration(period)}?${meaning}${counts}`
  if (excursion !== undefined) {
    const from = names.from ?? shown(excursion.from)
    const when = excursion.skipped === 0 ? 'The first time that' : 'Each time that'
    return `${when} ${level} ${falls ? 'falls below' : 'rises above'} ${from}, how likely is it to ${reach} before it is back at ${from}?${meaning}`
  }
  const start = warmUp === 0 ? 'From the start of a run' : `After a warm-up of ${shownDuration(warmUp)}`
  const ends = [
    ...(within === undefined ? [] : [`within ${shownDuration(within)}`]),
    ...(before === undefined ? [] : [`before "${before}" becomes true`]),
  ]
  const reason = unsteady === undefined ? '' : ` The question is about one run, because ${unsteady}.`
  return `${start}, how likely is ${level} to ${reach} ${ends.join(' and ') || 'before the run ends'}?${meaning}${reason}`
}

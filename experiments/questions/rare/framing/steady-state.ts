import { type Framing, withoutCounts } from '../levels/question-of.ts'
import type { Built } from '../levels/quantity.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { cyclesOf } from './cycles.ts'
import { baseOf, excursionsFrom, memoryOf, type Rate, rateOf, tailOf, typicalValues } from './excursions.ts'
import { type Course, survey } from './survey.ts'
import { fillTime, settlingTimes } from './time-scales.ts'
import type { ReadWords, Usual } from './words.ts'

/** The excursions of a level in the steady state, as a plain run shows them. */
export interface SteadyState {
  readonly framing: Framing
  readonly excursions: Rate & {
    readonly count: number
    /** Over how many excursions the system remembers its state. */
    readonly memory: number
    /** See `tailOf`; levels are negated if they fall. Empty if the level includes counts, which the plain run leaves out. */
    readonly tail: readonly (readonly [level: number, count: number])[]
  }
  readonly events: number
  /** Present if excursions would miss the peak of the load: why, and what to ask instead. */
  readonly missedPeak?: string
}

/** A survey ends after so many changes of the level, or events; it goes on to `mostEvents` while it has seen few changes. */
const size = { changes: 50_000, events: 500_000, fewChanges: 2000, mostEvents: 3_000_000 }
const fewestExcursions = 50
const fewestSkipped = 4

const isEnough = (events: number, { length }: readonly number[]): boolean =>
  length >= size.changes || events >= (length >= size.fewChanges ? size.events : size.mostEvents)

/** Frames a question as one about excursions, or says in sentences why the level has none. */
export function steadyState(
  vocabulary: Vocabulary,
  words: ReadWords,
  usual: Usual,
): SteadyState | { readonly problem: string; readonly events: number } {
  const { level, target } = words
  const { ofSurvey, ofPath } = settlingTimes(vocabulary, usual.warmUp)
  const warmUp = words.warmUp ?? Math.max(ofPath, Number((2 * fillTime(vocabulary, usual.seed)).toPrecision(2)))
  const options = { seed: usual.seed, bind: (built: Built) => withoutCounts(level, built) }
  const [rest = 0] = survey(vocabulary, { ...options, warmUp: 0, isEnough: () => true }).values
  const course = survey(vocabulary, { ...options, warmUp: Math.max(warmUp, ofSurvey), isEnough })
  const { events, values } = course
  const median = values.length === 0 ? rest : typicalValues(values)[10]!
  const sign = target < (words.from ?? (target === rest ? median : rest)) ? -1 : 1
  const rising = sign === 1 ? course : { ...course, values: values.map((value) => -value) }
  const base = words.from === undefined ? baseOf(rising, sign * rest, sign * target) : sign * words.from
  const excursions = excursionsFrom(base, rising)
  const from = sign * base + 0
  const problem = problemOf(course, excursions.starts, words, { from, median, sign })
  if (problem !== undefined) return { problem, events }
  const memory = memoryOf(excursions)
  const tail = level.quantities.some(({ kind }) => kind === 'count') ? [] : tailOf(excursions)
  const cycles = words.warmUp === 0 ? undefined : cyclesOf(vocabulary, excursions.starts)
  const skipped = cycles === undefined ? 0 : Math.max(fewestSkipped, 2 * memory, cycles.excursions)
  return {
    ...(cycles?.missedPeak !== undefined && { missedPeak: cycles.missedPeak }),
    framing: { level: level.text, target, falls: sign < 0, warmUp, excursion: { from, skipped } },
    excursions: { ...rateOf(excursions, course, usual.confidence), count: excursions.starts.length, memory, tail },
    events,
  }
}

const short = (value: number): number => Number(value.toPrecision(4))

function problemOf(
  { times, values, end, events, hasEnded }: Course,
  starts: readonly number[],
  { level: { text }, target, from: given }: ReadWords,
  { from, median, sign }: { readonly from: number; readonly median: number; readonly sign: number },
): string | undefined {
  const instead = 'Ask for the probability within a --period.'
  const run = `a plain run of ${short(end)} s (${events} events)`
  if (hasEnded) return `The model ends at t=${short(end)} s, so it has no steady state. ${instead}`
  const wider = /^[\w.]+\.waiting$/.test(text) ? text.replace(/waiting$/, 'inside') : undefined
  const finer = `Splitting needs a level that moves often on its way to the target${wider === undefined ? ': see --list' : `, such as ${wider}, which counts the jobs in service too`}.`
  if (values.length <= 1) return `${text} stays at ${short(median)} in ${run}. ${finer}`
  const isLate = starts.at(-1)! > (times[0]! + end) / 2
  const hasGrown = sign * (values.at(-1)! - median) > Math.abs(median - values[0]!) / 2
  if (!isLate && hasGrown && given === undefined && values.length >= size.fewChanges)
    return `${text} drifts to ${short(values.at(-1)!)} in ${run} and does not return: is the system overloaded? ${instead}`
  if (starts.length >= fewestExcursions) return undefined
  if (given === undefined && sign * (median - target) >= 0)
    return `${text} is usually near ${short(median)}, so reaching ${target} is not rare. For a ${sign > 0 ? 'fall' : 'rise'} to ${target}, add --from ${short(median)}.`
  const advice =
    given === undefined
      ? wider === undefined
        ? `Lower the traffic that does not affect it. ${finer}`
        : finer
      : `Choose a --from that it crosses often, such as ${short(median)}.`
  return `${text} leaves ${short(from)} and returns ${starts.length} times in ${run}; expected at least ${fewestExcursions}. ${advice}`
}

import { math } from '../../../engine/index.ts'
import type { PlainValue } from '../../../models/framework/model/definition.ts'
import { type Framed, sentenceOf } from '../paths/frame.ts'
import type { Framing } from '../levels/question-of.ts'
import { shownNumber, shownStage } from '../levels/amounts.ts'
import type { RareEstimate } from '../splitting/estimate.ts'

/** An estimate and its confidence interval, whose ends are absent where there is none. */
export interface RareValue {
  readonly estimate: number
  readonly low?: number
  readonly high?: number
}

/**
 * The answer to a rare-event question at one design point. Plain data. The level is the value that must reach the
 * target, and a path is one simulated trajectory. An excursion is a path from when the level leaves its base value
 * until it is back.
 */
export interface RareAnswer {
  /** The level of each factor of the study. */
  readonly factors: Readonly<Record<string, PlainValue>>
  /** What `probability` answers, in sentences. */
  readonly question?: string
  /** Where paths begin and end, with the defaults that were chosen. */
  readonly framing?: Framing
  /** The base unit of the level, if it is known. */
  readonly unit?: string
  /** Why there is no estimate; absent if there is one. */
  readonly problem?: string
  readonly probability?: RareValue
  /** The probability that one excursion reaches the target. This and the next three are present if paths are excursions of the steady state. */
  readonly perExcursion?: RareValue
  /** Excursions per second. */
  readonly excursionRate?: number
  /** Episodes per second: excursions that reach the target, however often each does. */
  readonly rate?: RareValue
  /** The mean time between episodes, s: the inverse of `rate`. */
  readonly meanTimeBetween?: RareValue
  /** Each level with the probability that a path reaches it: from the level before, and from its start. */
  readonly levels: readonly {
    readonly level: number
    readonly conditional: number
    readonly probability: number
    /** Whether the step to it used importance sampling. */
    readonly isBiased: boolean
  }[]
  readonly replications: number
  /** All that were simulated, replays included. */
  readonly events: number
  /** Events that plain runs would need for the same precision. */
  readonly plainEvents?: number
  readonly warnings: readonly string[]
}

/** Above this probability of a path, plain runs do as well. */
const notRareAbove = 0.1
const notRare =
  'The event is not rare: more than one path in ten reaches the target. Plain runs, as by meanwhile sweep, see it too.'

/** What is known of a question before it has an estimate. */
export function openAnswer(framed: Framed | undefined): Omit<RareAnswer, 'factors'> {
  const nothing = { levels: [], replications: 0, events: framed?.events ?? 0, warnings: [] }
  if (framed === undefined) return nothing
  const { unit } = framed.subject
  return { question: sentenceOf(framed), framing: framed.framing, ...(unit && { unit }), ...nothing }
}

/** Puts an estimate in the terms of its question. */
export function answerOf(framed: Framed, found: RareEstimate): Omit<RareAnswer, 'factors'> {
  const { probability: estimate, interval, stages, relativeError } = found
  const { framing, excursions, period } = framed
  const probability = { estimate, ...(interval && { low: interval[0], high: interval[1] }) }
  // One long plain run would need no warm-up for each excursion.
  const plainEvents =
    excursions === undefined || !relativeError
      ? found.plainEvents
      : ((framed.events / excursions.count) * (1 - estimate)) / (estimate * relativeError * relativeError)
  const answer = {
    ...openAnswer(framed),
    probability,
    levels: stages.map((stage, k) => ({
      level: (framing.falls ? -stage.level : stage.level) + 0,
      conditional: stage.probability === 0 ? 0 : stage.probability / (stages[k - 1]?.probability ?? 1),
      probability: stage.probability,
      isBiased: stage.biases !== undefined,
    })),
    replications: found.repetitions,
    events: framed.events + found.events,
    ...(plainEvents !== undefined && { plainEvents }),
    warnings: [...found.warnings, ...(estimate > notRareAbove ? [notRare] : []), ...doubtsOf(framed, found)],
  }
  // Only excursions of the steady state have a rate; with `skipped` 0, the path is the first excursion of a run.
  if (excursions === undefined || framing.excursion!.skipped === 0 || estimate === 0) return answer
  const rate = rateOf(probability, excursions)
  const { low, high } = rate
  return {
    ...answer,
    ...(period !== undefined && { probability: mapValue(rate, (each) => -math.expm1(-each * period)) }),
    perExcursion: probability,
    excursionRate: excursions.perSecond,
    rate,
    meanTimeBetween: { estimate: 1 / rate.estimate, ...(low !== undefined && { low: 1 / high!, high: 1 / low }) },
  }
}

const mapValue = ({ estimate, low, high }: RareValue, by: (value: number) => number): RareValue => ({
  estimate: by(estimate),
  ...(low !== undefined && { low: by(low), high: by(high!) }),
})

/** The two factors come from independent runs, so the half-widths of their logarithms add in squares. */
function rateOf(
  probability: RareValue,
  { perSecond, relativeHalfWidth }: NonNullable<Framed['excursions']>,
): RareValue {
  const estimate = probability.estimate * perSecond
  if (probability.low === undefined) return { estimate }
  const factor = (limit: number): number => {
    const own = math.ln(limit / probability.estimate)
    return math.exp(Math.sqrt(own * own + relativeHalfWidth * relativeHalfWidth))
  }
  return { estimate, low: estimate / factor(probability.low), high: estimate * factor(probability.high!) }
}

/** Warnings from the plain run that counted the excursions: it contradicts the estimate, or shows clusters. */
function doubtsOf({ framing, subject, excursions, period }: Framed, { stages, relativeError }: RareEstimate): string[] {
  if (excursions === undefined || framing.excursion!.skipped === 0 || relativeError === undefined) return []
  const { tail, count, memory } = excursions
  const doubts: string[] = []
  const stage = stages.findLast(({ level }) => level <= (tail[0]?.[0] ?? -Infinity))
  if (stage !== undefined) {
    const [, seen] = tail.findLast(([level]) => level >= stage.level)!
    // Four standard errors, and the resolution of the tail.
    const tolerance = 4 * Math.sqrt((1 + memory) / seen + relativeError * relativeError) + 0.1
    const level = shownStage(framing.falls, subject.unit)(stage.level)
    if (Math.abs(math.ln((stage.probability * count) / seen)) > tolerance)
      doubts.push(
        `Splitting finds that ${shownNumber(stage.probability)} of the excursions reach ${level}, a long plain run ${shownNumber(seen / count)}: the paths do not begin in the steady state. Give a longer --warm-up.`,
      )
  }
  if (period !== undefined && memory > 1)
    doubts.push(
      'High excursions come in clusters, so the probability within a time may be lower than this: it is computed as if they were independent.',
    )
  return doubts
}

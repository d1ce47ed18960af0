/**
 * The level of a rare-event question (the importance function), from the user's expression to what splitting reads.
 * `vocabulary.ts` builds the model once and lists its quantities (`quantity.ts`): those of parts (`of-parts.ts`), of
 * monitors (`of-monitors.ts`), and the metrics. `formula.ts` compiles an expression over them, and `amounts.ts` reads
 * and formats values. This file joins a formula and a framing into a `RareQuestion`.
 *
 * Splitting knows only levels that rise, so a level that has to fall is negated here.
 * @module
 */
import type { Simulation } from '../../../engine/index.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import type { Gauge, RareQuestion } from '../splitting/question.ts'
import { readAmount, readDuration, shownStage } from './amounts.ts'
import { type Formula, readFormula } from './formula.ts'
import type { Built } from './quantity.ts'
import { type Vocabulary, vocabularyOf, watchParts } from './vocabulary.ts'

/** Where the paths (simulated trajectories) of a question begin and end, with nothing left to a default. Plain data. */
export interface Framing {
  /** The expression whose value is the level. */
  readonly level: string
  readonly target: number
  /** Whether the level has to fall to its target. */
  readonly falls: boolean
  /** Simulated time before a path begins, s. */
  readonly warmUp: number
  /** The duration of a path, s. */
  readonly within?: number
  /** A path ends when this condition becomes true. */
  readonly before?: string
  /** Present if a path is one excursion: it begins when the level leaves `from` towards the target, and ends when it is back. */
  readonly excursion?: {
    readonly from: number
    /**
     * A path first skips a random number of excursions after the warm-up: from this many to twice as many. 0 if the
     * question is about the first excursion of a run, and not about the steady state.
     */
    readonly skipped: number
  }
}

/** The question for the splitting algorithms, whose levels always rise. */
export function framedQuestion(vocabulary: Vocabulary, framing: Framing): RareQuestion {
  const { model, values } = vocabulary
  const { target, falls, warmUp, within = Infinity, excursion } = framing
  const level = readFormula('--level', framing.level, 'number', vocabulary)
  const before =
    framing.before === undefined ? undefined : readFormula('--before', framing.before, 'boolean', vocabulary)
  const sign = falls ? -1 : 1
  const watched = new WeakMap<Simulation, ReturnType<typeof watchParts>>()
  return {
    model,
    parameters: values,
    warmUp,
    horizon: warmUp + within,
    target: sign * target,
    shown: shownStage(falls, level.only?.unit),
    begins: (sim) => void watched.set(sim, watchParts(model, sim)),
    observe(sim, read) {
      const built = watched.get(sim)!(read)
      if (excursion !== undefined) return excursionGauge(built, level, sign, excursion)
      const value = level.bind(built)
      const holds = before?.bind(built)
      return { level: falls ? () => -value() : value, ...(holds && { stops: () => holds() === 1 }) }
    },
  }
}

/** A level with its counts taken as 0: what rises and falls in it. */
export function withoutCounts(level: Formula, built: Built): () => number {
  return level.bind(built, (quantity) => (quantity.kind === 'count' ? () => 0 : quantity.bind(built)))
}

/**
 * Follows one excursion, and has no level until that begins. The first one after a fixed time would tend to follow a long calm (the
 * inspection paradox), so a random number of them pass first.
 */
function excursionGauge(
  built: Built,
  formula: Formula,
  sign: number,
  { from, skipped }: NonNullable<Framing['excursion']>,
): Gauge {
  const state = withoutCounts(formula, built)
  const restarts: (() => void)[] = []
  const withCounts = formula.quantities.some(({ kind }) => kind === 'count')
    ? formula.bind(built, (quantity) => {
        const read = quantity.bind(built)
        let earlier = 0
        if (quantity.kind === 'count') restarts.push(() => (earlier = read()))
        return () => read() - earlier
      })
    : undefined
  let toBegin = 1 + skipped + Math.floor(skipped * built.sim.stream('excursions to skip').uniform01())
  // One that is under way at the start does not count.
  let isAway = true
  return {
    level() {
      const value = sign * state()
      const wasAway = isAway
      isAway = value > sign * from
      if (toBegin > 0) {
        if (isAway && !wasAway) toBegin--
        if (!isAway) for (const restart of restarts) restart()
        if (toBegin > 0) return NaN
      }
      return withCounts === undefined ? value : sign * withCounts()
    },
    stops: () => toBegin === 0 && !isAway,
  }
}

/** A question whose paths begin at a fixed time. */
export interface PlainQuestion {
  readonly parameters: Readonly<Record<string, PlainValue>>
  readonly level: string
  readonly to: string | number
  /** Default: the level rises. */
  readonly falls?: boolean
  readonly before?: string | undefined
  readonly within?: string | number | undefined
  /** Default: 0. */
  readonly warmUp?: string | number | undefined
}

/**
 * Turns words into a question, without a survey of the model.
 * @throws when a name or a value cannot be used
 */
export function questionOf(model: Model, words: PlainQuestion): RareQuestion {
  const { parameters, level, to, falls = false, before, within, warmUp = 0 } = words
  const vocabulary = vocabularyOf(model, parameters)
  return framedQuestion(vocabulary, {
    level,
    target: readAmount('--to', to, readFormula('--level', level, 'number', vocabulary), vocabulary),
    falls,
    warmUp: readDuration('--warm-up', warmUp),
    ...(before !== undefined && { before }),
    ...(within !== undefined && { within: readDuration('--period', within) }),
  })
}

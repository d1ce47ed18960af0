import type { Simulation } from '../../../engine/index.ts'
import type { Model } from '../../../models/framework/model/declaration.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** What is read of one simulation, at its start and after each instant. It must not change the simulation. */
export interface Gauge {
  /** How close the state is to the rare event (the importance function); NaN while there is no value. */
  level(): number
  /** The stop condition. A path ends when it is true after it has been false. */
  stops?(): boolean
}

/**
 * A question for multilevel splitting: how likely is it that the level (see `Gauge`) reaches the target before the
 * path, one simulated trajectory, ends? Paths that reach an intermediate level are cloned, by replaying them.
 */
export interface RareQuestion {
  readonly model: Model
  /** The parameters that differ from the defaults of the model. */
  readonly parameters: Readonly<Record<string, PlainValue>>
  /** Time from which the level counts, s. Every replay repeats the warm-up. */
  readonly warmUp: number
  /** Time at which a path ends at the latest, counted from 0, s; Infinity for none. */
  readonly horizon: number
  /** The rare event is `level() >= target`. */
  readonly target: number
  /** A level as messages write it. Default: `shownLevel`. */
  readonly shown?: ((level: number) => string) | undefined
  /** Receives each simulation before the model is built into it. */
  begins?(sim: Simulation): void
  /**
   * Makes the gauge of a simulation, once the model is built.
   * @param read what `build` has returned
   */
  observe(sim: Simulation, read: ReturnType<Model['build']>): Gauge
}

/** A level with up to four digits. */
export const shownLevel = (level: number): string => String(Number.isInteger(level) ? level : toDigits(level, 4))

/** How a probability is estimated. */
export interface SplittingSettings {
  /** `fixed-effort` starts a fixed number of paths at each of some levels; `adaptive` splits at every value of the level. */
  readonly method: 'fixed-effort' | 'adaptive'
  /** Paths in one repetition. With fixed effort this many start at each level, and more where few reach the next. */
  readonly effort: number
  /** Ascending levels below the target, for fixed effort. Default: a pilot finds them. */
  readonly levels?: readonly number[] | undefined
  /** Whether fixed effort may use importance sampling for a step between two levels that is rare in itself. Default true. */
  readonly biasing?: boolean | undefined
  readonly seed: string
  /** Most events in one path. */
  readonly maxEvents: number
}

/** The settings of `meanwhile rare`, of claims and of `npm run bench -- rare`, unless others are given. */
export const splittingDefaults = {
  method: 'fixed-effort',
  effort: 100,
  seed: '1',
  maxEvents: 10_000_000,
  repetitions: 10,
  confidence: 0.95,
} as const

/** From one level to the next. */
export interface Stage {
  /** The level at which it ends; that of the last stage is the target. */
  readonly level: number
  /** Paths that start in it, with fixed effort. */
  readonly paths: number
  /** Present if it uses importance sampling. */
  readonly biases?: readonly Bias[]
}

/** A way to push one hidden variate (drawn, but without effect so far) of a clone into a tail of its distribution. */
export interface Bias {
  /** The variates of which one is chosen: stream, sampler and order of magnitude. */
  readonly family: string
  readonly tail: 'low' | 'high'
  /** Multiplies the odds of its quantile, counted from the tail; above 0 and up to 1. */
  readonly odds: number
  /** Share of the clones that are drawn this way. */
  readonly share: number
}

/** What the pilot has found, as plain data: all that a repetition needs beside the question. */
export interface SplittingPlan {
  readonly settings: SplittingSettings
  readonly stages: readonly Stage[]
  /** The groups of draws that are not redrawn at a split, because the past depends on them: see `draws.ts`. */
  readonly barred: readonly string[]
  /** Mean number of events in a path that is not split. */
  readonly eventsPerRun: number
  /** Events of the pilot. */
  readonly events: number
}

/** One independent, unbiased estimate, as plain data. */
export interface Repetition {
  /** Probability of reaching the level of each stage. The last is the estimate; it is 0 if all paths ended before. */
  readonly reached: readonly number[]
  /** Variance of the logarithm of the estimate, if all states at a level had the same chance to reach the next. */
  readonly idealVariance: number
  /** Share of the clones whose redrawn variates changed the past, and had to be given up. */
  readonly rejected: number
  /** Events, those of replays included. */
  readonly events: number
  /** Simulations that were built. */
  readonly simulations: number
}

/** A question that splitting cannot answer; the message says why, and what to do. */
export class SplittingError extends Error {
  override readonly name = 'SplittingError'
}

/** Most paths in one stage of a repetition. */
export const MOST_PATHS = 1_000_000

/** @throws SplittingError that names the first setting that is unsound */
export function checkSettings({ target, warmUp, horizon }: RareQuestion, settings: SplittingSettings): void {
  const { method, effort, levels, seed, maxEvents } = settings
  demand(Number.isFinite(target), 'target', target, 'a finite number')
  demand(warmUp >= 0 && warmUp < Infinity, 'warm-up', warmUp, 'a finite number of seconds >= 0')
  demand(horizon > warmUp, 'time limit', horizon, `more than ${warmUp} s`)
  demand(method === 'fixed-effort' || method === 'adaptive', 'method', method, 'fixed-effort or adaptive')
  demand(Number.isInteger(effort) && effort >= 2 && effort <= MOST_PATHS, 'effort', effort, `2 to ${MOST_PATHS} paths`)
  demand(typeof seed === 'string' && seed !== '', 'seed', `"${seed}"`, 'a text that is not empty')
  demand(maxEvents >= 1, 'limit of events', maxEvents, 'a number >= 1')
  if (levels === undefined) return
  const rises = levels.every(
    (level, i) => Number.isFinite(level) && level <= target && (i === 0 || level > levels[i - 1]!),
  )
  demand(rises, 'list of levels', levels.join(', '), `rising numbers up to the target, ${target}`)
}

function demand(holds: boolean, name: string, given: unknown, expected: string): void {
  if (!holds) throw new SplittingError(`The ${name} is ${String(given)}: expected ${expected}.`)
}

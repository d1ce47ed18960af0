import { Barred, barring } from './barring.ts'
import { checkSettings, MOST_PATHS } from './check-settings.ts'
import {
  type Look,
  type RareQuestion,
  shownLevel,
  SplittingError,
  type SplittingPlan,
  type SplittingSettings,
  type Stage,
} from './question.ts'
import { Splitter } from './splitter.ts'
import type { Weighted } from './stage.ts'
import { steepStage } from './steep-stage.ts'
import { type Trial, Trials } from './trials.ts'

/** The share of paths that should reach the next level. The variance for a given cost is least near 0.2, and flat around it. */
const SHARE = 0.2
/** Paths that must reach a level in the pilot. */
const SUCCESSES = 8
/** A stage is steep if no more of its first paths rise. */
const FEW = 2
/** Importance sampling is used where it divides the variance by this much. */
const LEAST_GAIN = 3
/** The pilot gives up a level after this many paths or events for each success, and one more. */
const MOST_TRIALS = 20_000
const MOST_EVENTS = 5_000_000
const LEAST_PROBABILITY = 1e-100

/**
 * Prepares the repetitions: finds the levels unless they are given, the paths and biases that each stage needs, and the variates that
 * cannot be redrawn. Its paths are no part of the estimate, which is therefore unbiased whatever it finds.
 * @throws SplittingError when the settings are unsound, a replay differs, a path does not end, or no path gets beyond some level
 * @throws RunFailed when the model throws
 */
export function pilot(question: RareQuestion, settings: SplittingSettings, look?: Look): SplittingPlan {
  checkSettings(question, settings)
  let barred: string[] = []
  let events = 0
  for (;;) {
    const splitter = new Splitter(question, { settings, barred }, 'pilot', { look: look && ((n) => look(events + n)) })
    splitter.onProposal = barring(splitter)
    try {
      const { stages, eventsPerRun } = new Climb(splitter, question, settings)
      return { settings, stages, barred, eventsPerRun, events: events + splitter.events }
    } catch (error) {
      if (!(error instanceof Barred)) throw error
      // Barring changes the signatures of states, so the pilot starts over.
      barred = [...barred, ...error.groups].sort()
      events += splitter.events
    } finally {
      splitter.close()
    }
  }
}

/** The pilot's way from the start to the target. */
class Climb {
  readonly stages: Stage[] = []
  eventsPerRun = NaN
  private readonly splitter: Splitter
  private readonly target: number
  private readonly shown: (level: number) => string
  private readonly settings: SplittingSettings
  /** The last level, some states at it, and the probability of reaching it. */
  private level = -Infinity
  private entered: readonly Weighted[] = []
  private probability = 1

  constructor(splitter: Splitter, { target, shown = shownLevel }: RareQuestion, settings: SplittingSettings) {
    this.splitter = splitter
    this.target = target
    this.shown = shown
    this.settings = settings
    while (this.level < target) this.next()
  }

  private next(): void {
    const { splitter, target, level: last } = this
    const { levels, biasing = true, method } = this.settings
    const given = levels && (levels.find((level) => level > last) ?? target)
    const isFirst = this.stages.length === 0
    const trials = new Trials(splitter, this.entered, isFirst ? target : (given ?? target), given)
    const before = splitter.events
    while (trials.count < SUCCESSES / SHARE) trials.add()
    if (isFirst) this.eventsPerRun = (splitter.events - before) / trials.count
    if (trials.risen.length <= FEW && biasing && method === 'fixed-effort' && this.riseSteeply(trials, given)) return
    const { risen } = trials
    const spent = (): number => Math.max(trials.count / MOST_TRIALS, (splitter.events - before) / MOST_EVENTS)
    while (risen.length < SUCCESSES && spent() < 1 + risen.length) trials.add()
    if (risen.length === 0) throw new SplittingError(stuck(trials, this.probability, target, given, this.shown))
    const level = given ?? trials.levelOf(SHARE)
    const successes = risen.filter(({ highest }) => highest >= level)
    const share = successes.length / trials.count
    this.add({ level, paths: this.pathsFor(Math.max(1, SHARE / share)) }, share, this.statesAt(level, successes))
  }

  /** Adds a stage with importance sampling, if that pays. */
  private riseSteeply({ floor, atFloor }: Trials, given: number | undefined): boolean {
    // The steep part begins at the level that all paths reach, where the variates that matter have been drawn.
    const beginsHigher = given === undefined && floor > this.level
    const from = beginsHigher ? this.statesAt(floor, atFloor.slice(0, SUCCESSES)) : this.entered
    const steep = steepStage(this.splitter, from, beginsHigher ? floor : this.level, given)
    if (steep === undefined || LEAST_GAIN * steep.variance * steep.share > 1) return false
    if (beginsHigher) this.add({ level: floor, paths: this.pathsFor(SHARE) }, 1, from)
    const { level, biases, share, variance, successes } = steep
    // Each such stage covers several orders of magnitude, so there are few, and each can have a larger error.
    const paths = this.pathsFor(Math.max(0.5, (SHARE * variance) / 3))
    this.add({ level: Math.min(level, this.target), paths, biases }, share, successes)
    return true
  }

  private statesAt(level: number, trials: readonly Trial[]): Weighted[] {
    return trials.map(({ from }) => ({ state: this.splitter.advance(from, level), weight: 1 }))
  }

  private pathsFor(efforts: number): number {
    return Math.min(Math.ceil(this.settings.effort * efforts), MOST_PATHS)
  }

  private add(stage: Stage, share: number, entered: readonly Weighted[]): void {
    for (const { state } of this.entered) this.splitter.release(state)
    this.stages.push(stage)
    this.level = stage.level
    this.entered = entered
    this.probability *= share
    if (this.probability >= LEAST_PROBABILITY || this.level >= this.target) return
    throw new SplittingError(
      `The probability of reaching level ${this.shown(this.level)} is already below ${LEAST_PROBABILITY}, and the target is ${this.shown(this.target)}. Choose a nearer target.`,
    )
  }
}

function stuck(
  { count, floor }: Trials,
  probability: number,
  target: number,
  given: number | undefined,
  shown: (level: number) => string,
): string {
  if (floor === -Infinity && given === undefined)
    return `The level had no value in any of ${count} paths. Choose one that has a value while the model runs.`
  const found = given === undefined ? `got beyond level ${shown(floor)}` : `reached level ${shown(given)}`
  const advice = given === undefined ? 'choose a level that changes in smaller steps' : 'give more levels, or none'
  // The rule of three: no success in n trials bounds the probability by 3 / n at 95 %.
  const bound = Math.min(1, (3 * probability) / count).toExponential(0)
  return `None of ${count} paths ${found}, so the probability of reaching ${shown(target)} is below about ${bound}, and may be 0. If the model can get there, ${advice}.`
}

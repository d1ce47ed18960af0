/**
 * The pilot of multilevel splitting: trial paths (simulated trajectories) that plan the stages, each from one level to
 * the next. The floor is the highest level that all trial paths of a stage reach.
 *
 * A clone of a path redraws its hidden variates: those that were drawn but have had no effect yet. A proposal is one
 * set of new values. A group of variates whose new values often change the past is barred: it is never redrawn.
 * @module
 */
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import {
  type Bias,
  checkSettings,
  MOST_PATHS,
  type RareQuestion,
  shownLevel,
  SplittingError,
  type SplittingPlan,
  type SplittingSettings,
  type Stage,
} from './question.ts'
import { Splitter, type State } from './splitter.ts'
import { biasedSuccesses, entries, relativeVariance, type Weighted, weightOf } from './stage.ts'
import { groupOf } from './draws.ts'
import type { Redraw } from './redraw.ts'
import { fitBiases } from './biasing.ts'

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
export function pilot(question: RareQuestion, settings: SplittingSettings): SplittingPlan {
  checkSettings(question, settings)
  let barred: string[] = []
  let events = 0
  for (;;) {
    const splitter = new Splitter(question, { settings, barred }, 'pilot')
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
  /** Mean number of events in a path that is not split. */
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

/** A group is barred when it has changed the past this often, and in this share of its proposals. */
const LEAST_FAULTS = 3
const MOST_FAULTY = 0.1

/** Ends a pilot that has found groups of variates which seem hidden and are not. */
class Barred extends Error {
  readonly groups: readonly string[]

  constructor(groups: readonly string[]) {
    super(`Redrawing changes the past: ${groups.join('; ')}`)
    this.groups = groups
  }
}

/**
 * Watches the proposals of a pilot. Where one has changed the past, which wastes a replay, it tries each group of variates alone.
 * @returns a listener that throws `Barred`
 */
function barring(splitter: Splitter): Splitter['onProposal'] {
  const counts = new Map<string, { proposals: number; faults: number }>()
  return (state, isAccepted) => {
    if (!isAccepted) splitter.revive(state)
    const groups = new Map<string, Redraw[]>()
    for (const redraw of splitter.redrawsOf(state))
      getOrInsert(groups, groupOf(redraw.hidden.draw.site.name, redraw.hidden.phase), () => []).push(redraw)
    const found: string[] = []
    for (const [name, redraws] of groups) {
      const count = getOrInsert(counts, name, () => ({ proposals: 0, faults: 0 }))
      count.proposals++
      if (isAccepted || splitter.tolerates(state, redraws)) continue
      if (++count.faults >= LEAST_FAULTS && count.faults > MOST_FAULTY * count.proposals) found.push(name)
    }
    if (found.length > 0) throw new Barred(found)
  }
}

/** A path from a level to its end. */
interface Trial {
  readonly from: State
  readonly highest: number
}

/** Paths at the floor that are remembered. */
const MOST_AT_FLOOR = 40

/** The pilot's paths from one level, and how high they get. */
class Trials {
  count = 0
  /** The level that all have reached. */
  floor = Infinity
  /** The trials that reached the given level or, if no level is given, rose above the floor or reached the target. */
  readonly risen: Trial[] = []
  /** Some of the others, if no level is given. */
  atFloor: Trial[] = []
  private readonly splitter: Splitter
  private readonly entered: readonly Weighted[]
  private readonly end: number
  private readonly given: number | undefined

  /**
   * @param entered none for paths from the start
   * @param end the level at which they stop
   */
  constructor(splitter: Splitter, entered: readonly Weighted[], end: number, given: number | undefined) {
    this.splitter = splitter
    this.entered = entered
    this.end = end
    this.given = given
  }

  /** Runs one more path, from the next of the `entered` states in turn, and notes how high it gets. */
  add(): void {
    const { splitter, entered, given, risen } = this
    const from = entered.length === 0 ? splitter.start() : splitter.clone(entered[this.count % entered.length]!.state)
    const last = splitter.advance(from, this.end)
    // Finds a model that does not repeat itself, also where no clone is made.
    if (this.count++ === 0) splitter.revive(last)
    splitter.release(last)
    const trial = { from, highest: last.level }
    if (last.level < this.floor) {
      for (const one of this.atFloor) risen.push(one)
      this.floor = last.level
      this.atFloor = []
    }
    if (last.level >= (given ?? this.end) || (given === undefined && last.level > this.floor)) risen.push(trial)
    else if (given === undefined && this.atFloor.length < MOST_AT_FLOOR) this.atFloor.push(trial)
  }

  /** The highest level that a share of the paths reached, or else the lowest above the floor. */
  levelOf(share: number): number {
    const highest = this.risen.map((trial) => trial.highest).sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))
    return Math.min(this.end, highest[Math.min(Math.ceil(share * this.count), highest.length) - 1]!)
  }
}

/** A stage with importance sampling, as the pilot has tried it. */
interface SteepStage {
  readonly level: number
  readonly biases: readonly Bias[]
  /** Probability of reaching the level from the floor. */
  readonly share: number
  /** Variance of the weight of one path over the square of its mean. */
  readonly variance: number
  readonly successes: readonly Weighted[]
}

/** Paths in one round, and paths that are followed to find the returns to the floor. */
const ROUND = 40
const SCOUTS = 8
/** Rounds with blind biases, until this many paths have succeeded: enough that some are near the odds that matter. */
const MOST_BLIND_ROUNDS = 50
const FIRST_SUCCESSES = 12
/** Rounds with fitted biases, until these have settled and the probability is known with this relative variance. */
const MOST_FITTED_ROUNDS = 8
const PRECISE = 0.1
/** If fewer of the biased paths succeed, no single variate causes the step, and their weights mislead. */
const LEAST_SUCCESSFUL = 0.05

/**
 * Looks for hidden variates that take paths above the floor when they lie far in a tail.
 * @param given the next level; default: the lowest that is found above the floor
 * @returns undefined if there seem to be none
 */
function steepStage(
  splitter: Splitter,
  entered: readonly Weighted[],
  floor: number,
  given: number | undefined,
): SteepStage | undefined {
  const span = [floor, given ?? floor + Math.max(Math.abs(floor) * Number.EPSILON, Number.MIN_VALUE)] as const
  const below = entered.filter(({ state }) => state.level < span[1] && !state.isOver)
  const from = entries(splitter, below, SCOUTS, span)
  if (from.every(({ state }) => splitter.redrawsOf(state).length === 0)) return undefined
  const all: Required<Weighted>[] = []
  const round = (biases: readonly Bias[]): Required<Weighted>[] => {
    const successes = biasedSuccesses(splitter, from, ROUND, span, biases)
    for (const success of successes) all.push(success)
    return successes
  }
  const fit = (): Bias[] => fitBiases(all.map(({ biased }) => biased))
  for (let i = 0; i < MOST_BLIND_ROUNDS && all.length < FIRST_SUCCESSES; i++) round([])
  if (all.length < 2) return undefined
  let biases = fit()
  let successes: Weighted[] = []
  let rounds = 0
  for (let i = 0; i < MOST_FITTED_ROUNDS; i++) {
    // Rounds with biases that were still far off say little of the variance.
    if (rounds === 0) successes = []
    for (const success of round(biases)) successes.push(success)
    rounds++
    const before = biases
    biases = fit()
    if (i + 1 < MOST_FITTED_ROUNDS && !isSettled(before, biases)) rounds = 0
    else if (successes.length >= 2 && relativeVariance(successes, rounds * ROUND) <= PRECISE) break
  }
  for (const { state } of all) splitter.release(state)
  if (successes.length < LEAST_SUCCESSFUL * rounds * ROUND) return undefined
  return {
    level: given ?? successes.reduce((lowest, { state }) => Math.min(lowest, state.level), Infinity),
    biases,
    share: weightOf(successes) / rounds / weightOf(entered),
    variance: relativeVariance(successes, rounds * ROUND) * rounds * ROUND,
    successes,
  }
}

/** Whether the main biases have changed by less than a factor of 2. */
function isSettled(before: readonly Bias[], after: readonly Bias[]): boolean {
  const isNear = (a: Bias, b: Bias): boolean =>
    a.family === b.family && a.tail === b.tail && a.odds < 2 * b.odds && b.odds < 2 * a.odds
  return after.every((bias) => bias.share < 0.2 || before.some((earlier) => isNear(earlier, bias)))
}

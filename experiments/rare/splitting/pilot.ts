import { Barring } from './barring.ts'
import { checkSettings, MOST_PATHS } from './check-settings.ts'
import {
  type Look,
  type RareQuestion,
  SplittingError,
  type SplittingPlan,
  type SplittingSettings,
  type Stage,
} from './question.ts'
import { Splitter, type State } from './splitter.ts'

/** The share of paths that should reach the next level. The variance for a given cost is least near 0.2, and flat around it. */
const SHARE = 0.2
/** Paths that must reach a level in the pilot. */
const SUCCESSES = 8
/** The pilot gives up a level after this many paths or events. */
const MOST_TRIALS = 200_000
const MOST_EVENTS = 100_000_000
const MOST_STAGES = 400

/** A path from a level to its end. */
interface Trial {
  readonly from: State
  readonly highest: number
}

/**
 * Prepares the repetitions: finds the levels unless they are given, the paths that each stage needs, and the variates that cannot be
 * redrawn. Its paths are no part of the estimate, which is therefore unbiased whatever it finds.
 * @throws SplittingError when the settings are unsound, a replay differs, a path does not end, or no path gets beyond some level
 * @throws RunFailed when the model throws
 */
export function pilot(question: RareQuestion, settings: SplittingSettings, look?: Look): SplittingPlan {
  checkSettings(question, settings)
  let barred: string[] = []
  let events = 0
  for (;;) {
    const splitter = new Splitter(question, { settings, barred }, 'pilot', { look: look && ((n) => look(events + n)) })
    const barring = new Barring(splitter)
    try {
      const found = climb(splitter, barring, question.target, settings)
      events += splitter.events
      if (found !== undefined) return { settings, barred, ...found, events }
    } finally {
      splitter.close()
    }
    // Barring changes the signatures of states, so the pilot starts over.
    barred = [...barred, ...barring.found].sort()
  }
}

/** @returns undefined as soon as a group has to be barred */
function climb(
  splitter: Splitter,
  barring: Barring,
  target: number,
  { levels, effort }: SplittingSettings,
): Pick<SplittingPlan, 'stages' | 'eventsPerRun'> | undefined {
  const stages: Stage[] = []
  let entered: State[] = []
  let [probability, eventsPerRun] = [1, 0]
  for (let last = -Infinity; last < target; last = stages.at(-1)!.level) {
    const given = levels && (levels.find((level) => level > last) ?? target)
    const before = splitter.events
    const trials = runTrials(splitter, barring, entered, stages.length === 0 ? target : (given ?? target), given)
    if (trials === undefined) return undefined
    if (stages.length === 0) eventsPerRun = (splitter.events - before) / trials.count
    const { risen, count, floor } = trials
    if (risen.length === 0) throw new SplittingError(stuck(trials, probability, target, given))
    const level = given ?? nextLevel(risen, count, target)
    const successes = risen.filter(({ highest }) => highest >= level)
    const share = successes.length / count
    probability *= share
    stages.push({ level, paths: Math.min(Math.ceil(effort * Math.max(1, SHARE / share)), MOST_PATHS) })
    if (stages.length > MOST_STAGES || probability < 1e-250)
      throw new SplittingError(tooFar(floor, probability, target))
    for (const state of entered) splitter.release(state)
    entered = successes.map(({ from }) => splitter.advance(from, Infinity, level))
  }
  return { stages, eventsPerRun }
}

interface Trials {
  readonly count: number
  /** Those that reached the given level; without one, those that rose above the floor or reached the target. */
  readonly risen: readonly Trial[]
  /** The level that all reached. */
  readonly floor: number
}

/** Runs paths from the entered states, or from the start, until enough have risen. @param cap the level at which they stop */
function runTrials(
  splitter: Splitter,
  barring: Barring,
  entered: readonly State[],
  cap: number,
  given: number | undefined,
): Trials | undefined {
  const lastEvent = splitter.events + MOST_EVENTS
  let [count, floor] = [0, Infinity]
  const risen: Trial[] = []
  /** Some of those at the floor, in case a later path ends below it. */
  let atFloor: Trial[] = []
  while (
    (count < SUCCESSES / SHARE || risen.length < SUCCESSES) &&
    count < MOST_TRIALS &&
    splitter.events < lastEvent
  ) {
    const from = entered.length === 0 ? splitter.start() : splitter.clone(entered[count % entered.length]!)
    if (barring.found.size > 0) return undefined
    const end = splitter.advance(from, Infinity, cap)
    if (count++ === 0) splitter.check(end)
    splitter.release(from)
    splitter.release(end)
    const trial = { from, highest: end.level }
    if (end.level < floor) {
      for (const one of atFloor) risen.push(one)
      ;[floor, atFloor] = [end.level, []]
    }
    if (end.level >= (given ?? cap) || (given === undefined && end.level > floor)) risen.push(trial)
    else if (given === undefined && atFloor.length < SUCCESSES / SHARE) atFloor.push(trial)
  }
  return { count, risen, floor }
}

/** The highest level that the wanted share of the paths reached, or else the lowest above the floor. */
function nextLevel(risen: readonly Trial[], count: number, target: number): number {
  const highest = risen.map((trial) => trial.highest).sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))
  return Math.min(target, highest[Math.min(Math.ceil(SHARE * count), highest.length) - 1]!)
}

const rough = (x: number): string => (x >= 0.01 ? String(Number(x.toPrecision(1))) : x.toExponential(0))

function stuck({ count, floor }: Trials, probability: number, target: number, given: number | undefined): string {
  if (floor === -Infinity && given === undefined)
    return `The level had no value in any of ${count} paths. Choose one that has a value while the model runs.`
  const found = given === undefined ? `rose above level ${floor}` : `reached level ${given}`
  const advice = given === undefined ? 'choose a level that rises in smaller steps' : 'give more levels, or none'
  // The rule of three: no success in n trials bounds the probability by 3 / n at 95 %.
  return `None of ${count} paths ${found}, so the probability of reaching ${target} is below about ${rough((3 * probability) / count)}, and may be 0. If the model can get there, ${advice}.`
}

function tooFar(floor: number, probability: number, target: number): string {
  return `The probability of reaching level ${floor} is already about ${rough(probability)}, and the target is ${target}. Choose a lower target.`
}

import { largest } from '../values/extremes.ts'
import { type OpenQueue, relaxationTime } from './open-queue.ts'

/** A slow time scale of a model, and the run length that it requires, in simulated seconds. */
export interface SlowTime {
  /** What it is, with an article: `a time to live`. */
  readonly what: string
  /** Its relaxation time. */
  readonly lasts: number
  /** Warm-up needed for the initial state to fade. */
  readonly settle: number
  /** Measurement time needed after the warm-up. */
  readonly measure: number
  /** Present where the system is nearly the same again after this time: see `Window`. */
  readonly turn?: number
}

/**
 * What is forgotten exponentially: e^-3 leaves 5 % of the start, which is 0.25 % of the mean over 20 time constants.
 * @param every mean time between two independent events of it in the whole system, where that is another one, s
 */
export function fading(what: string, lasts: number, every = lasts): SlowTime {
  return { what, lasts, settle: 3 * lasts, measure: 20 * every }
}

/**
 * Failures and repairs of `of` components. The time that n repairs of exponential length take has the skewness 2.1 / sqrt(n), 0.5 for 20 in a
 * run: Student's interval tolerates more than that.
 * @param up mean time until one fails, s; Infinity: never
 * @param down mean time of its repair, s
 */
export function failures(what: string, { up, down, of = 1 }: { up: number; down: number; of?: number }): SlowTime {
  return fading(what, up === Infinity ? 0 : 1 / (1 / up + 1 / down), (up + down) / of)
}

/** The time scale of a queue that may be limited in ways not known here; none if it is overloaded. */
export function queueing(what: string, queue: OpenQueue): readonly SlowTime[] {
  const relaxation = relaxationTime([queue])
  return relaxation === undefined ? [] : [fading(what, relaxation, (2 * relaxation) / (queue.copies ?? 1))]
}

/** What is gone after a fixed time at the latest, of which there are always many: the run has to begin so late. */
export function goneAfter(what: string, time: number): SlowTime {
  return { what, lasts: time, settle: time, measure: 0 }
}

/**
 * What is kept for a fixed time and then fetched again. All that is in demand is fetched when a run begins, and again after each such time,
 * nearly at once, for ever. The replications are therefore measured at different parts of that time, and for a half more than whole ones,
 * so that they show how much hangs on it.
 */
export function keptFor(what: string, time: number): SlowTime {
  return { what, lasts: time, settle: 1.5 * time, measure: 2.5 * time, turn: time }
}

/**
 * Clients who wait for an answer before they ask again: nobody is typical before all have been round, and where one station is busy all the time
 * that takes as long as its work for all of them.
 * @param network work of each station for a round, and the pause of a client, s
 */
export function rounds(network: { population: number; think: number; demands: readonly number[] }): SlowTime {
  const { population, think, demands } = network
  const alone = demands.reduce((sum, demand) => sum + demand, think)
  return fading('the cycle time of the clients', Math.max(alone, population * largest([0, ...demands])))
}

/**
 * An LRU cache holds the keys requested within its characteristic time: until then it is still filling.
 * @param time for which a key stays that nobody asks for again, s
 */
export function filling(time: number): SlowTime {
  return { what: 'the time needed to fill the caches', lasts: time, settle: 1.5 * time, measure: 5 * time }
}

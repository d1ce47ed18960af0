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
  /** Present if the system is nearly periodic: its period. Each replication is then measured at another phase. */
  readonly turn?: number
  /** Present if it is the time that a queue takes to settle, which the paths of `meanwhile rare` need not wait for. */
  readonly isQueue?: true
}

/** Marks a time scale as that of a queue. */
export const ofQueue = (time: SlowTime): SlowTime => ({ ...time, isQueue: true })

/**
 * A transient that decays exponentially. Three time constants leave 5 % of it, which is 0.25 % of the mean over 20.
 * @param every mean time between two independent events in the whole system, if it differs from `lasts`, s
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
  return relaxation === undefined ? [] : [ofQueue(fading(what, relaxation, (2 * relaxation) / (queue.copies ?? 1)))]
}

/** A transient that is over after a fixed time. It needs that much warm-up, and no measurement time. */
export function goneAfter(what: string, time: number): SlowTime {
  return { what, lasts: time, settle: time, measure: 0 }
}

/**
 * Entries that expire after a fixed time and are fetched again. All popular ones are fetched at the start, so they keep
 * expiring together. Each replication is therefore measured at another phase of that period, and for 2.5 periods, so
 * that the spread of the replications shows the effect of the phase.
 */
export function keptFor(what: string, time: number): SlowTime {
  return { what, lasts: time, settle: 1.5 * time, measure: 2.5 * time, turn: time }
}

/**
 * Closed-loop clients. The time scale is one cycle of all clients: the cycle time without queueing or, if longer, the
 * work of the bottleneck for all of them.
 * @param network service demand of each station per cycle, and the think time, s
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

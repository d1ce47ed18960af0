import { requireCount } from '../errors.ts'
import { checkOptions, type OptionNames } from '../options.ts'
import type { Simulation } from '../simulation.ts'
import type { LocalClock } from './local-clock.ts'
import type { ProcessBody } from './waitable.ts'

/** Options of a time request from one machine to another. */
export interface ClockExchange {
  /** Returns the one-way delay of a request, seconds. */
  readonly request: () => number
  /** Returns the one-way delay of a reply, seconds. */
  readonly answer: () => number
  /** Known lower bound on the one-way delay, seconds. Default 0. */
  readonly leastDelay?: number
  /** Processing time at the server, seconds. Default 0. */
  readonly processing?: number
  /**
   * Whether the reply also carries the arrival time of the request, as in NTP. Default true; false: a single timestamp,
   * as in Cristian's algorithm, and `processing` counts as network delay.
   */
  readonly saysArrival?: boolean
  /** Number of successive exchanges, an integer >= 1; the one with the shortest round trip is used. Default 1. */
  readonly samples?: number
}

const known: OptionNames<ClockExchange> = {
  request: true,
  answer: true,
  leastDelay: true,
  processing: true,
  saysArrival: true,
  samples: true,
}

/** The result of a clock comparison. */
export interface ClockReading {
  /** Estimated lead of the other clock, seconds: `own.adjust(offset)` synchronises with it. */
  readonly offset: number
  readonly roundTrip: number
  /** Maximum error of the offset, ignoring drift during the round trip, seconds. */
  readonly bound: number
}

/**
 * Estimates the offset of another machine's clock, assuming symmetric delays.
 * @source Cristian, Probabilistic clock synchronization, Distributed Computing 3, 1989; Mills, Internet time synchronization, IEEE Trans. Communications 39(10), 1991
 *
 * @example
 * const way = () => stream.exponential(0.01)
 * const { offset } = yield* compareClocks(sim, own, server, { request: way, answer: way, samples: 8 })
 * own.adjust(offset)
 */
export function* compareClocks(
  sim: Simulation,
  own: LocalClock,
  other: LocalClock,
  exchange: ClockExchange,
): ProcessBody<ClockReading> {
  const { samples = 1 } = checkOptions('compareClocks', exchange, known)
  requireCount('compareClocks', 'samples', samples)
  let best = yield* askOnce(sim, own, other, exchange)
  for (let i = 1; i < samples; i++) {
    const reading = yield* askOnce(sim, own, other, exchange)
    if (reading.roundTrip < best.roundTrip) best = reading
  }
  return best
}

function* askOnce(
  sim: Simulation,
  own: LocalClock,
  other: LocalClock,
  { request, answer, leastDelay = 0, processing = 0, saysArrival = true }: ClockExchange,
): ProcessBody<ClockReading> {
  const sent = own.now
  yield* sim.delay(request())
  const received = other.now
  if (processing > 0) yield* sim.delay(processing)
  const answered = other.now
  yield* sim.delay(answer())
  const { now } = own
  const roundTrip = now - sent - (saysArrival ? answered - received : 0)
  return { offset: answered + roundTrip / 2 - now, roundTrip, bound: roundTrip / 2 - leastDelay }
}

import { requireCount } from '../errors.ts'
import { checkOptions, type OptionNames } from '../options.ts'
import type { Simulation } from '../simulation.ts'
import type { LocalClock } from './local-clock.ts'
import type { ProcessBody } from './waitable.ts'

/** How a machine asks another for its time. */
export interface ClockExchange {
  /** Gives the time that a request is on its way, seconds. */
  readonly request: () => number
  /** Gives the time that an answer is, seconds. */
  readonly answer: () => number
  /** Least time of either that the machine knows of, seconds. Default 0. */
  readonly leastDelay?: number
  /** Time from a request to its answer at who is asked, seconds. Default 0. */
  readonly processing?: number
  /**
   * Whether the answer says when the request came too, as that of NTP does. Default true; false: it has one time, as with Cristian, and
   * `processing` counts as a part of the way.
   */
  readonly saysArrival?: boolean
  /** Exchanges, one after the other, of which that with the shortest round trip counts: an integer >= 1. Default 1. */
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

/** What an exchange tells who has asked. */
export interface ClockReading {
  /** How far the other clock seems to be ahead, seconds: `own.adjust(offset)` follows it. */
  readonly offset: number
  readonly roundTrip: number
  /** How far the offset may be off at most, drift within the round trip aside, seconds. */
  readonly bound: number
}

/**
 * A machine asks another for its time, and takes both ways for equally long.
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

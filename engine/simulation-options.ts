import { requireNumber, SimulationError } from './errors.ts'
import type { Ingredient } from './monitor/fingerprint.ts'
import { checkOptions, type OptionNames } from './options.ts'
import type { Trace } from './monitor/trace.ts'
import type { EventListKind } from './time/scheduler.ts'

/** Options of a simulation. */
export interface SimulationOptions {
  /** Random seed, any string. Each stream is derived from the seed and its own name. */
  seed: string
  /** Clock at the start, seconds; default 0. */
  startTime?: number
  /** Which future event list; they order events identically. Default `ladder`, the fast one. */
  eventList?: EventListKind
  /** Receives every event. Default: no trace, and no overhead. */
  trace?: Trace
  /**
   * Use antithetic variates in all streams or the named ones, for variance reduction (see `StreamOptions`). Default
   * false.
   */
  antithetic?: boolean | readonly string[]
  /**
   * Seed for a random order among events of one instant and class, in place of the order of insertion: a model whose
   * results change with it depends on an order it does not declare. Uses the heap event list. Default: none.
   */
  shuffleTies?: string
  /**
   * Hash the trajectory (see `fingerprint`): `true` for time and order of events, which costs a few nanoseconds an
   * event, or the ingredients by name. Default false.
   */
  fingerprint?: boolean | readonly Ingredient[]
}

/** Their names. */
const simulationOptions: OptionNames<SimulationOptions> = {
  seed: true,
  startTime: true,
  eventList: true,
  trace: true,
  antithetic: true,
  shuffleTies: true,
  fingerprint: true,
}

/** Seconds up to which a double holds every nanosecond. */
const LATEST_START = 9_007_199

/** @throws SimulationError for missing or unknown options, and a start time that is out of range */
export function checkSimulationOptions(options: SimulationOptions): void {
  if (options === undefined) {
    throw new SimulationError(
      "new Simulation(): expected a seed (any string), as in new Simulation({ seed: 'first' }).",
    )
  }
  const { startTime = 0 } = checkOptions('Simulation', options, simulationOptions)
  requireNumber(true, 'Simulation', 'startTime', startTime, 'a number of seconds')
  if (!(Math.abs(startTime) <= LATEST_START)) {
    throw new SimulationError(
      `startTime = ${startTime}: expected at most ${LATEST_START} s (104 days) from 0, beyond which the clock loses nanosecond resolution. Start at 0, and add the date when you print times.`,
    )
  }
}

/** Why a run ended: the clock reached `until`, no events were pending, or `stop` was called. */
export type StopReason = 'horizon' | 'empty' | 'stopped'

/** Options of `run`. */
export interface RunOptions {
  /** Run events due exactly at `until` as well; default false, so that consecutive runs share no instant. */
  inclusive?: boolean
}

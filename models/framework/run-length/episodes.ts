import type { ArrivalPattern } from '../parameters/arrivals/arrival-kinds.ts'
import type { ChangingPopulation } from '../parameters/arrivals/population.ts'

/** @internal A stretch of time in which a fault acts or a load changes, s. */
export interface Episode {
  readonly from: number
  /** Infinity for a change that lasts. */
  readonly to: number
  /** Set if it comes and goes for ever, and so has a steady state. */
  readonly recurs?: boolean
  /** Present if it recurs by the clock. */
  readonly period?: number
  /** Set if the load is given only for this time, as a log is. */
  readonly isWhole?: true
  /** Beside `isWhole`: set if no request arrives afterwards. */
  readonly stops?: true
  /** The factors on the arrival rate and on the capacity meanwhile; default 1. */
  readonly load?: number
  readonly speed?: number
}

/** When an episode ends, or else when it begins, s. */
export const lastChange = ({ from, to }: Episode): number => (to < Infinity ? to : from)

/** @internal The loads and the faults of the parts of a system. */
export interface Script {
  readonly loads: readonly (ArrivalPattern | ChangingPopulation)[]
  readonly faults: readonly Episode[]
  /** The number of parts at which jobs start. */
  readonly sources: number
  /** The number of those that stop after a fixed amount of work. */
  readonly finiteSources: number
  /** Whether a part adapts from its initial state, as a cache or an autoscaler does. */
  readonly warmsUp: boolean
  /** The highest offered load of a part at the mean arrival rates; 0 if it is unknown. */
  load(): number
  /** The mean rate of the jobs that a part gets, 1/s; 0 if it is unknown. */
  rateAt(part: string): number
}

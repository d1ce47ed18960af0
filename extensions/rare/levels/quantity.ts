import type { Simulation } from '../../../engine/index.ts'
import type { Copies } from '../../../models/framework/systems/calls/copies.ts'
import type { PartInstance } from '../../../models/framework/systems/parts/part.ts'
import type { Given } from '../../../models/framework/model/responses.ts'

/** A simulation with a model built into it. */
export interface Built {
  readonly sim: Simulation
  /** Empty unless the model is a system. */
  readonly parts: readonly (PartInstance | Copies)[]
  /** Reads the metrics of the model. */
  readonly read: () => Given
}

/**
 * A value that the expressions of a rare-event question can name, such as `web.waiting`. It is read between two events
 * of a run. A path is one simulated trajectory of that question.
 */
export interface Quantity {
  readonly name: string
  /** What it is, as a noun phrase: `the number of jobs waiting at web`. */
  readonly doc: string
  /**
   * `state`: rises and falls, such as a queue length. `observation`: the latest value recorded, such as a latency.
   * `count`: only rises. `metric`: its value so far. The last two count from the start of a path.
   */
  readonly kind: 'state' | 'observation' | 'count' | 'metric'
  /** A base unit such as `s`; absent if unknown. */
  readonly unit?: string
  /** Whether it is a number of jobs, servers or copies although it has no `unit`. */
  readonly isPopulation?: boolean
  /** The most that it can be, and why; absent if unknown. */
  readonly limit?: { readonly value: number; readonly reason: string }
  /** Whether lists leave it out, because it is of one copy or has a better name. */
  readonly isHidden?: boolean
  /** @returns what reads it in this simulation; NaN while it has no value */
  bind(built: Built): () => number
}

/** The limit of a quantity, if it is finite. */
export const limit = (value: number, reason: string): Pick<Quantity, 'limit'> =>
  value < Infinity ? { limit: { value, reason } } : {}

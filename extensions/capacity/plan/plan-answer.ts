import type { Overload } from '../../../models/framework/model/load.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { Figure } from '../search/sequential-test.ts'

/** Values of size parameters (servers, connections, copies, CPU limits in cores), by name. */
export type Sizes = Readonly<Record<string, number>>

/** A part and the load at which it saturates. */
export interface PartLimit extends Pick<Overload, 'hot'> {
  readonly part: string
  /** For a service: the parameter of the CPU, threads or pool that fills first. */
  readonly limit?: string
  /** Multiple of the usual load at which the part saturates, if no other part is the bottleneck. */
  readonly fullAt: number
  /** Arrival rate under the usual load, and capacity, in jobs per second. */
  readonly comes: number
  readonly does: number
  /** Mean time a job holds a server, s, and number of servers over all copies. */
  readonly held: number
  readonly places: number
}

/** The measurement window of a run, s. */
export interface Window {
  readonly warmUp: number
  readonly horizon: number
}

/** The result of simulating one set of sizes. */
export interface SizesAnswer {
  /** The sizes that differ from the current ones, by parameter. */
  readonly sizes: Sizes
  /** Additional cost: by price, or as added capacity. */
  readonly cost: number
  /** Whether they are shown to meet the objective. */
  readonly holds: boolean
  /** The same, which tells `fails` from `undecided`. */
  readonly verdict: 'holds' | 'fails' | 'undecided'
  /** Estimates with confidence intervals, by metric. */
  readonly metrics: Readonly<Record<string, Omit<Figure, 'metric'>>>
  /** When the metrics were measured, s. */
  readonly measured: Window
}

/** A plan as plain data. */
export interface PlanAnswer {
  /**
   * `enough`: the first of `enough` meets the objective, and nothing cheaper does; `none`: no size does; `undecided`: the runs, or the
   * measurements behind a calibrated study, do not show either, and `doubts` says why.
   */
  readonly verdict: 'enough' | 'none' | 'undecided'
  /** What limits the answer, and what would decide it. */
  readonly doubts: readonly string[]
  /** The objective. */
  readonly until: string
  /** The load as a multiple of the usual one, with its start and end, s, and what it changes in each client part. */
  readonly load: {
    readonly by: number
    readonly from: number
    readonly until: number
    readonly scaled: readonly string[]
  }
  /** The parts in the order in which a growing load saturates them, according to the traffic equations. */
  readonly limits: readonly PartLimit[]
  /** Bottlenecks that keep the current system from meeting the objective. */
  readonly full: readonly string[]
  readonly now: SizesAnswer
  /** Sizes that meet the objective, the cheapest first; empty where none do. */
  readonly enough: readonly SizesAnswer[]
  /** The most expensive sizes tried that miss the objective. */
  readonly tooFew?: SizesAnswer
  /** The result with enough capacity to avoid all queueing; present if the current system misses the objective. */
  readonly ample?: SizesAnswer
  /** Load multiples for the cheapest sizes: the highest sustained, and the lowest that failed (`none` if none did). */
  readonly margin?: { readonly holdsAt: number; readonly failsAt: number | 'none' }
  /** Recovery time of the current system after the load, s, for each retry configuration. */
  readonly retries: readonly {
    readonly set: Readonly<Record<string, PlainValue>>
    readonly recovers: number | 'never'
    /** Whether that time is extrapolated from the backlog, not observed in the run. If not, `never` means not within the run. */
    readonly isWorkedOut: boolean
  }[]
  readonly runs: number
}

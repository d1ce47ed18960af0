import type { RandomStream } from '../../../engine/index.ts'

/** One-way message delay, s: a Pareto body mixed with an exponential tail. */
interface Fit {
  /** Fraction of messages drawn from the Pareto body. */
  readonly body: number
  /** Smallest time, s. */
  readonly least: number
  readonly shape: number
  /** Mean time of the tail, s. */
  readonly tail: number
}

/** How long the messages between a coordinator and a replica take. */
export interface Delays {
  /** Until a replica has a write. */
  readonly write: Fit
  /** Delay of read requests, and of all responses. */
  readonly others: Fit
  /** Extra one-way delay to a replica in another data centre, s; undefined: a single data centre. */
  readonly far?: number
}

const ms = 1e-3
const network: Fit = { body: 0.9122, least: 0.235 * ms, shape: 10, tail: ms / 1.66 }
const disk: Fit = { body: 0.38, least: 1.05 * ms, shape: 1.51, tail: ms / 0.183 }

/**
 * Delays measured in production stores.
 * @source Bailis et al., Probabilistically bounded staleness for practical partial quorums, PVLDB 5(8), 2012: table 3, and section 5.5 for
 * `wan`, which is `lnkd-disk` with 75 ms between data centres.
 */
export const measured = {
  'lnkd-ssd': { write: network, others: network },
  'lnkd-disk': { write: disk, others: network },
  ymmr: {
    write: { body: 0.939, least: 3 * ms, shape: 3.35, tail: ms / 0.0028 },
    others: { body: 0.982, least: 1.5 * ms, shape: 3.8, tail: ms / 0.0217 },
  },
  wan: { write: disk, others: network, far: 75 * ms },
} satisfies Record<string, Delays>

export function draw({ body, least, shape, tail }: Fit, stream: RandomStream): number {
  return stream.uniform01() < body ? stream.pareto(shape, least) : stream.exponential(tail)
}

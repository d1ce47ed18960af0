/**
 * How long a run must be for its confidence interval to be trusted. A model declares its slow time scales (`Pace`):
 * unbounded queues, whose relaxation time is in `open-queue.ts`, and others such as repairs or times to live
 * (`slow-times.ts`). Each needs a warm-up and a measurement time, and the longest of each applies (`Need`). From these
 * follow the default window and the warning about a short run. `run-length.ts` has the length that a model declares.
 * All of this comes from the parameters; no output of a run is examined. An overloaded queue has no steady state, and
 * so no sufficient length.
 *
 * The other thresholds behind run lengths and flags are in these files:
 * - `model/steady-window.ts`, `model/plan.ts`: how far a default run is extended for its time scales and its scenario.
 * - `model/follow.ts`: when the open work of a scenario is given up.
 * - `systems/capacity/time-scales.ts`, and the files named `pace.ts`: the time scales of systems and main models.
 * - `metrics/account.ts`: when open requests make an estimate `CENSORED`.
 * - `model/trials.ts`: the independent trials behind the bound for an event that never occurred.
 * - `model/laws.ts`: the tolerance of the operational laws.
 * - `analysis/settling.ts`: the tests of finished runs for drift and autocorrelation.
 * - `analysis/few-events.ts`, `analysis/state.ts`: the flag `FEW-EVENTS`, and the states that follow from flags.
 * - `analysis/statistics/growth.ts`: the flag `UNSTABLE` after pilot runs.
 * - `experiments/run/precision/`: which metrics an unsettled part or backlog affects (`unsettled.ts`,
 *   `behind-backlogs.ts`), collapses (`collapse.ts`), and longer runs (`until-settled.ts`, `until-measured.ts`).
 * @module
 */
import { largest } from '../values/extremes.ts'
import { toDigits } from '../values/numbers.ts'
import { type OpenQueue, relaxationTime } from './open-queue.ts'
import type { SlowTime } from './slow-times.ts'

/** When a run is measured, in simulated seconds counted from 0. */
export interface Window {
  /** Warm-up, excluded from the statistics. */
  readonly warmUp: number
  /** End time of the clock. */
  readonly horizon: number
  /** A period of the system, if each replication is measured at another phase of it: see `windowOfReplication`. */
  readonly turn?: number
}

/** The slow time scales of a model. Default runs are long enough for them; shorter runs get a warning. */
export interface Pace<P> {
  /** The unbounded queues of the model; empty if all are bounded. */
  queues?(p: P): readonly OpenQueue[]
  /** Other slow time scales, such as failures and times to live. */
  slow?(p: P): readonly SlowTime[]
  /** Times that a run must also cover, although they may set no relaxation time: service times, think times and the like. */
  jobTimes?(p: P): readonly SlowTime[]
  /** Jobs that start per second in the steady state, which sets the cost of a run; undefined if the model follows a script. */
  steadyRate?(p: P): number | undefined
  /**
   * The shortest wait after which a request is given up or repeated, s: Infinity if none ever is, and 0, the default, if a
   * backlog changes the arrivals or the capacity. A run that is short only for queues that settle within this time
   * still measures its `throughput`. With Infinity, a growing backlog is not expected to bring the throughput down.
   */
  patience?(p: P): number
}

/** How long a run has to be for its intervals to be trusted, in simulated seconds. */
export interface Need {
  /** Warm-up needed for the initial state to fade. */
  readonly settle: number
  /** Measurement time needed after the warm-up. */
  readonly measure: number
  /** The slow time scale that determines `measure`; undefined if a queue does. */
  readonly slow?: SlowTime
  /** The slow time scale that determines `settle`; undefined if a queue does. */
  readonly lastToSettle?: SlowTime | undefined
  /** See `Window`. */
  readonly turn?: number
}

/**
 * What an open queue needs, in relaxation times. One that was empty has 99 % of its mean length after two. In heavy traffic the mean of n of
 * them has the relative standard deviation 1 / sqrt(n) and the skewness 7.5 / sqrt(n); with 40, Student's interval over 10 runs
 * holds the true mean in some 94 % of cases.
 * @source Abate and Whitt, Advances in Applied Probability 19 (1987): reflected Brownian motion that starts at 0.
 */
const ofQueue = { settle: 2, measure: 40 }
/** Share of a window that may be measured before the system has settled. */
const maxUnsettledShare = 0.02

/** What a model needs at some parameters; undefined where nothing is slow, and where a queue is overloaded and never settles. */
export function needOf<P>({ queues, slow }: Pace<P>, p: P): Need | undefined {
  const open = queues?.(p) ?? []
  if (open.length > 0 && relaxationTime(open) === undefined) return undefined
  const others = (slow?.(p) ?? []).filter(({ settle, measure }) => settle < Infinity && measure < Infinity)
  const needs: Need[] = [
    ...open.map((queue) => needOfQueue(relaxationTime([queue])!, queue.copies)),
    ...others.map((one) => ({ settle: one.settle, measure: one.measure, slow: one })),
  ]
  if (needs.length === 0) return undefined
  const longest = needs.reduce((a, b) => (b.measure > a.measure ? b : a))
  const turn = largest(others.map((one) => one.turn ?? 0))
  const { settle, slow: lastToSettle } = needs.reduce((a, b) => (b.settle > a.settle ? b : a))
  return { ...longest, settle, lastToSettle, ...(turn > 0 && { turn }) }
}

/** What a run needs: the same, and the times of its jobs. */
export function needOfRun<P>(pace: Pace<P>, p: P): Need | undefined {
  return needOf({ ...pace, slow: () => [...(pace.slow?.(p) ?? []), ...(pace.jobTimes?.(p) ?? [])] }, p)
}

/** Whether a run is short only for queues whose callers wait. Its throughput is then too low only by their growth. */
export function isShortOnlyForQueues<P>(pace: Pace<P>, p: P, window: Window): boolean {
  const times = [...(pace.slow?.(p) ?? []), ...(pace.jobTimes?.(p) ?? [])]
  const ofQueues = needOf({ ...pace, slow: () => times.filter(({ isQueue }) => isQueue) }, p)
  const isOutwaited = ofQueues !== undefined && ofQueues.settle < (pace.patience?.(p) ?? 0)
  return isOutwaited && times.every((time) => time.isQueue === true || !isShort(time, window))
}

function needOfQueue(relaxation: number, copies = 1): Need {
  return { settle: ofQueue.settle * relaxation, measure: (ofQueue.measure * relaxation) / copies }
}

/** Whether a run is too short for its interval to be trusted. */
export function isShort({ settle, measure }: Need, { warmUp, horizon }: Window): boolean {
  const measured = horizon - warmUp
  return measured < measure || settle - warmUp > maxUnsettledShare * measured
}

/**
 * The start biases a run once it takes more than this share of the measured time to fade. It fades in three time constants, and takes
 * about half of one from a mean, so the bias is then 4 %.
 */
const maxTransientShare = 0.25

/** Whether a run is so short that its start biases it, which no number of replications makes up for. */
export function isBiased({ settle }: Need, { warmUp, horizon }: Window): boolean {
  return settle - warmUp > maxTransientShare * (horizon - warmUp)
}

/** Replications that measure for as long as ten runs of sufficient length; 0 if the runs have that length. */
export function replicationsFor({ measure }: Need, { warmUp, horizon }: Window): number {
  return measure <= horizon - warmUp ? 0 : Math.ceil((10 * measure) / (horizon - warmUp))
}

/**
 * The shortest window that is long enough, in round numbers; one that ends at `most` where that is sooner. The warm-up of a queue is then cut
 * in proportion; that for anything else stays as long as it has to be, up to half of the run.
 */
export function sufficientWindow({ settle, measure, slow, turn }: Need, most = Infinity): Window {
  const turning = turn === undefined ? {} : { turn }
  const warmUp = rounded(settle, 1)
  const horizon = warmUp + rounded(measure, 1)
  if (horizon <= most) return { warmUp, horizon, ...turning }
  const inProportion =
    measure === Infinity ? ofQueue.settle / (ofQueue.settle + ofQueue.measure) : settle / (settle + measure)
  const start = most * (slow === undefined ? Math.min(0.5, inProportion) : 0.5)
  return { warmUp: Math.min(warmUp, rounded(start, -1)), horizon: rounded(most, -1), ...turning }
}

/** The same for a message, without the rounding error of the sum. Default runs keep that error, as part of their ids. */
export function advisedWindow(need: Need): Window {
  const { warmUp, horizon } = sufficientWindow(need)
  return { warmUp, horizon: horizon < Infinity ? toDigits(horizon, 12) : horizon }
}

/** A positive number in two digits: the next one up or down. */
export function rounded(value: number, direction: 1 | -1): number {
  if (!Number.isFinite(value) || value === 0) return value
  const near = value.toExponential(1)
  if ((Number(near) - value) * direction >= 0) return Number(near)
  const [digits, exponent] = near.split('e')
  return Number(`${Math.round(Number(digits) * 10) + direction}e${Number(exponent) - 1}`)
}

/** When a replication is measured. What reads results computes the same: `windowOf` in analysis/record.ts, which knows no models. */
export function windowOfReplication({ warmUp, horizon, turn = 0 }: Window, replication: number): Window {
  // Multiples of the golden ratio spread any number of replications evenly over the period.
  const later = Math.round(turn * ((replication * 0.618033988749895) % 1))
  return { warmUp: warmUp + later, horizon: horizon + later }
}

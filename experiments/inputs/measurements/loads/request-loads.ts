/**
 * Reduces a log of single requests to loads: a rate or a number of users, with throughput, success and latencies.
 *
 * `load-groups.ts` splits time into periods of nearly constant load, and groups them. This file computes the metrics of
 * each group, with standard errors from batches. `repeated-loads.ts` averages repetitions of one load. Latencies are
 * those of successful requests, as in a simulation.
 * @module
 */
import { average, moments } from '../../../../analysis/statistics/moments.ts'
import { sortedQuantile } from '../../../../analysis/statistics/sample-quantile.ts'
import { timeBetween } from '../../../../models/contract/arrivals/arrival-times.ts'
import type { RequestLog } from '../logs/request-log.ts'
import {
  type MeasuredLoad,
  type MeasuredRequests,
  type MeasuredValue,
  MeasurementError,
  type Measurements,
} from '../measured-load.ts'
import {
  batchesOf,
  lengthOf,
  levelOf,
  loadGroups,
  type Period,
  periodsOfRate,
  periodsOfUsers,
  placeOf,
} from './load-groups.ts'

const percentiles = [50, 90, 95, 99]
/** A load with fewer requests is left out; where there is no other, a third of them will do. */
const fewestRequests = 30
/** Share by which two plateaus of one rate may differ. */
const rateTolerance = 0.04

/** Requests, with the ascending times at which the successful ones ended. */
interface Observed extends MeasuredRequests {
  readonly ends: Float64Array
}

/** The loads in a log of single requests. Latencies are those of successful requests, as clients report them. */
export function loadsOfLog({ path, format, requests: all, isClosed, notes }: RequestLog): Measurements {
  const start = all[0]!.time
  const hasLatencies = all.some(({ latency }) => latency >= 0)
  const column = (valueOf: (request: (typeof all)[number]) => number): Float64Array =>
    new Float64Array(all.map(valueOf))
  const requests: MeasuredRequests = {
    arrivals: column(({ time }) => timeBetween(start, time)),
    ...(hasLatencies && { latencies: column(({ latency }) => latency) }),
    succeeded: new Uint8Array(all.map(({ succeeded }) => Number(succeeded))),
  }
  const { arrivals, latencies, succeeded } = requests
  const ends = arrivals.map((time, i) => time + (latencies?.[i] || 0)).filter((_, i) => succeeded[i] === 1)
  const observed = { ...requests, ends: ends.sort() }
  const byUsers = isClosed
    ? loadsIn(
        path,
        observed,
        periodsOfUsers(
          arrivals,
          column(({ users }) => users),
        ),
        'clients',
      )
    : undefined
  // Several numbers of users are used as they are. A single one may hide a rate that a timer sets: see `isPaced`.
  const byRate =
    byUsers !== undefined && byUsers.loads.length > 1
      ? byUsers
      : loadsIn(path, observed, periodsOfRate(arrivals), 'rate')
  const { loads, note } =
    byUsers === undefined || byUsers.loads.length === 0 || isPaced(byRate.loads) ? byRate : byUsers
  if (loads.length === 0)
    throw new MeasurementError(
      path,
      `too few requests (${all.length}), or too short a time, to show a load; record for longer`,
    )
  const missing = `${path} has no request times, so only arrivals are known: log $request_time (nginx) or %D (Apache).`
  const isRounded = loads.some(({ metrics }) => metrics.p50Latency?.value === 0)
  const rounded = `${path}: most request times are logged as 0, so its latencies are too coarse to compare with.`
  return {
    format,
    loads,
    requests,
    notes: [...notes, note, ...(hasLatencies ? [] : [missing]), ...(isRounded ? [rounded] : [])],
  }
}

/** A fixed number of users sends more only where responses come sooner. Otherwise a timer sets the rate. */
function isPaced(loads: readonly MeasuredLoad[]): boolean {
  const [low, high] = [loads[0], loads.at(-1)]
  const latencyOf = ({ metrics }: MeasuredLoad): number => metrics.meanLatency?.value ?? NaN
  return loads.length > 1 && high!.rate! > 1.5 * low!.rate! && latencyOf(high!) > 0.8 * latencyOf(low!)
}

function loadsIn(
  path: string,
  observed: Observed,
  periods: readonly Period[],
  kind: 'rate' | 'clients',
): { loads: MeasuredLoad[]; note: string } {
  const { groups, isStepped } = loadGroups(periods, kind === 'rate' ? rateTolerance : 0)
  const all = groups.map((group) => {
    const [duration, requests] = [lengthOf(group), countIn(observed.arrivals, group)]
    const batches = batchesOf(group, batchCount).map((batch) => metricsIn(observed, batch, requests))
    return {
      [kind]: kind === 'rate' ? requests / duration : Math.round(levelOf(group)),
      duration,
      requests,
      metrics: withStandardErrors(metricsIn(observed, group, requests), batches),
      place: placeOf(path, group),
    }
  })
  const enough = all.filter(({ requests }) => requests >= fewestRequests)
  const loads = enough.length > 0 ? enough : all.filter(({ requests }) => requests >= fewestRequests / 3)
  const used = loads.reduce((sum, { requests }) => sum + requests, 0)
  const what = kind === 'rate' ? 'arrival rate (open loop)' : 'number of users (closed loop)'
  const how = isStepped ? `the settled part of each time with a steady ${what}` : `times with a similar ${what}`
  return { loads, note: `${path}: loads are taken from ${how}, with ${used} of ${observed.arrivals.length} requests.` }
}

/** @param total requests of the whole load, which decides what percentiles it has */
function metricsIn(
  { arrivals, latencies, succeeded, ends }: Observed,
  periods: readonly Period[],
  total: number,
): Record<string, number> {
  const times: number[] = []
  let good = 0
  for (const { from, to } of periods) {
    for (let i = firstFrom(arrivals, from); arrivals[i]! < to; i++) {
      good += succeeded[i]!
      if (succeeded[i] === 1 && latencies !== undefined && latencies[i]! >= 0) times.push(latencies[i]!)
    }
  }
  const sorted = new Float64Array(times).sort()
  const known = percentiles.filter((percent) => total * (100 - percent) >= 100)
  return {
    throughput: countIn(ends, periods) / lengthOf(periods),
    success: good / countIn(arrivals, periods),
    meanLatency: average(sorted),
    ...Object.fromEntries(known.map((percent) => [`p${percent}Latency`, sortedQuantile(sorted, percent / 100)])),
  }
}

function countIn(times: Float64Array, periods: readonly Period[]): number {
  return periods.reduce((sum, { from, to }) => sum + firstFrom(times, to) - firstFrom(times, from), 0)
}

/** The index of the first of ascending times that is not before a time. */
function firstFrom(times: Float64Array, time: number): number {
  let [low, high] = [0, times.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (times[middle]! < time) low = middle + 1
    else high = middle
  }
  return low
}

/** Few enough for the batches of a short test to be nearly independent. */
export const batchCount = 10

/**
 * The metrics of all observations, each with the standard error that its values in the batches show. Those that are NaN are left out.
 * @source Asmussen and Glynn, Stochastic Simulation (2007), section III.5a: sectioning.
 */
export function withStandardErrors(
  whole: Readonly<Record<string, number>>,
  batches: readonly Readonly<Record<string, number>>[],
): Record<string, MeasuredValue> {
  const known = Object.entries(whole).filter(([, value]) => Number.isFinite(value))
  return Object.fromEntries(
    known.map(([name, value]) => {
      const { count, mean, variance } = moments(batches.map((batch) => batch[name]!).filter(Number.isFinite))
      // High percentiles of small batches are too low; the distance from the whole counts as error.
      const spread = variance + ((mean - value) * (mean - value) * count) / (count - 1)
      return [name, count < 3 ? { value } : { value, standardError: Math.sqrt(spread / count) }]
    }),
  )
}

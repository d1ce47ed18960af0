import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { RandomStream } from '../../../engine/index.ts'
import type { Timed } from './load-generator.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { average } from '../../../analysis/statistics/moments.ts'

/** A value with its 95 % confidence interval. */
export type Estimate = readonly [value: number, low: number, high: number]

export const latencies = ['mean', 'p50', 'p90', 'p99', 'p99.9'] as const
export type Latency = (typeof latencies)[number]

/** What a service did at one load. */
export interface Summary {
  /** Requests that were due per second, as counted. */
  readonly rate: number
  /** Seconds. */
  readonly duration: number
  readonly failed: number
  /** Successful responses per second. */
  readonly throughput: number
  /** Latency of successful requests, in ms. */
  readonly latency: Readonly<Record<Latency, Estimate>>
  /** Mean lateness of the load generator, in ms. It is part of the latency. */
  readonly lag: number
}

const blockCount = 20
const resamples = 400

export const rounded = (value: number): number => toDigits(value, 4)

/**
 * Summarises the requests of one load. Consecutive latencies are correlated, so the intervals resample blocks of them.
 * @source Carlstein, The use of subseries values for estimating the variance of a general statistic from a stationary
 * sequence, The Annals of Statistics 14 (1986).
 */
export function summarise(all: readonly Timed[], duration: number): Summary {
  const due = all.filter(({ arrival }) => arrival >= 0)
  const values = due.filter(({ succeeded }) => succeeded).map(({ latency }) => 1000 * latency)
  const edge = (i: number): number => Math.round((i * values.length) / blockCount)
  const blocks = Array.from({ length: blockCount }, (_, i) => values.slice(edge(i), edge(i + 1)))
  const stream = new RandomStream('measured', 'bootstrap')
  const resampled = Array.from({ length: resamples }, () =>
    statistics(blocks.flatMap(() => blocks[stream.integer(0, blockCount - 1)]!)),
  )
  const estimates = statistics(values).map((value, i) => {
    const others = resampled.map((one) => one[i]!)
    return [latencies[i], [value, sampleQuantile(others, 0.025), sampleQuantile(others, 0.975)].map(rounded)]
  })
  const ends = all.filter(({ succeeded }) => succeeded).map(({ arrival, latency }) => arrival + latency)
  return {
    rate: rounded(due.length / duration),
    duration: rounded(duration),
    failed: due.length - values.length,
    throughput: rounded(ends.filter((end) => end >= 0 && end < duration).length / duration),
    latency: Object.fromEntries(estimates),
    lag: rounded(1000 * average(due.map(({ lag }) => lag))),
  }
}

/** In the order of `latencies`. */
function statistics(values: readonly number[]): number[] {
  const sorted = Float64Array.from(values).sort()
  return latencies.map((name) =>
    name === 'mean' ? average(values) : sampleQuantile(sorted, Number(name.slice(1)) / 100),
  )
}

/** A table of loads, as `calibrate` and charts read it. */
export function loadTable(summaries: readonly Summary[]): string {
  const shown = ['mean', 'p50', 'p90', 'p99'] as const
  const header = ['rate (1/s)', 'duration (s)', 'throughput (1/s)', ...shown.map((name) => `${name} (ms)`)]
  const rows = summaries.map(({ rate, duration, throughput, latency }) => [
    rate,
    duration,
    throughput,
    ...shown.map((name) => latency[name][0]),
  ])
  return [header, ...rows].map((row) => `${row.join(',')}\n`).join('')
}

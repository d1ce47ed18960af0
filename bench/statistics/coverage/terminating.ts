/** Intervals of terminating runs, against true values that owe nothing to the simulator's models. */
import { hasFlag } from '../../../analysis/flags.ts'
import { meanInterval } from '../../../analysis/statistics/mean-interval.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { math, Simulation } from '../../../engine/index.ts'
import { runSpec } from '../../../experiments/run/executor/run-spec.ts'
import { findingsOf } from '../../../experiments/run/sweep/findings.ts'
import { planOf } from '../../../experiments/study/design/plan.ts'
import { parseStudy } from '../../../experiments/study/files/load-study.ts'
import type { CoverageCase } from './cases.ts'
import type { Interval } from './coverage.ts'

interface Transient {
  readonly data: string
  readonly subject: string
  readonly window: string
  /** The true value of each metric. */
  readonly truths: Readonly<Record<string, number>>
  /** The coverage of Student's interval over ten exact samples of a skewed metric. */
  readonly references?: Readonly<Record<string, number>>
}

/**
 * The expected mean latency and throughput of one window of an M/M/1 queue that starts empty, by Lindley's recursion.
 * Their standard errors are a seventieth of those of an estimate from ten runs.
 */
function byLindley(
  arrivalRate: number,
  serviceRate: number,
  warmUp: number,
  horizon: number,
): Pick<Transient, 'truths' | 'references'> {
  const stream = new Simulation({ seed: 'lindley' }).stream('all')
  const windows = Array.from({ length: 50_000 }, () => {
    const latencies: number[] = []
    let departure = 0
    let departures = 0
    for (let at = stream.exponential(1 / arrivalRate); at < horizon; at += stream.exponential(1 / arrivalRate)) {
      departure = Math.max(departure, at) + stream.exponential(1 / serviceRate)
      if (departure >= warmUp && departure < horizon) departures++
      if (at >= warmUp) latencies.push(departure - at)
    }
    return { latency: average(latencies), throughput: departures / (horizon - warmUp) }
  })
  const means = windows.map(({ latency }) => latency)
  const truths = { meanLatency: average(means), throughput: average(windows.map(({ throughput }) => throughput)) }
  const covered = Array.from({ length: means.length / 10 }, (_, i) => {
    const { mean, halfWidth } = meanInterval(means.slice(10 * i, 10 * i + 10), 0.95)
    return Number(Math.abs(mean - truths.meanLatency) <= halfWidth)
  })
  return { truths, references: { meanLatency: average(covered) } }
}

const pool = (rate: number): string =>
  `model: threads/thread-pool\nfix: { load: open, arrivalRate: ${rate}, threads: 1, blocking: 0, contextSwitch: 0, cpu: exponential(100ms) }`

const transients = (): Transient[] => [
  {
    data: 'M/M/∞ from empty, for three service times',
    subject: `system:
  clients: { part: open-clients, rate: 10/s, calls: web }
  web: { part: station, servers: unlimited, work: exponential(5s) }`,
    window: 'horizon: 15s',
    // The mean number in service at t is 50 (1 - exp(-t / 5)), and all other arrivals have left.
    truths: {
      'clients.meanLatency': 5,
      'clients.p90Latency': 5 * math.ln(10),
      'clients.throughput': 10 - (50 / 15) * (1 - math.exp(-3)),
    },
  },
  { data: 'M/M/1 from empty, load 0.9', subject: pool(9), window: 'horizon: 10s', ...byLindley(9, 10, 0, 10) },
  {
    data: 'M/M/1, load 2, after a warm-up',
    subject: pool(20),
    window: 'warmUp: 2s, horizon: 7s',
    ...byLindley(20, 10, 2, 7),
  },
]

/** One case for each metric of each queue. An estimate with a flag of bias counts as refused. */
export async function* terminatingCases(repetitions: number): AsyncGenerator<CoverageCase> {
  for (const { data, subject, window, truths, references = {} } of transients()) {
    const intervals = new Map(Object.keys(truths).map((metric): [string, Interval[]] => [metric, []]))
    for (let i = 0; i < repetitions; i++) {
      const run = `{ terminating: true, ${window}, replications: 10, seed: terminating/${i} }`
      const text = `${subject}\nmeasure: [${Object.keys(truths).join(', ')}]\nrun: ${run}\n`
      const study = await parseStudy({ name: 'terminating', file: 'terminating.yaml' }, text)
      const runs = planOf(study).specs.map((spec) => runSpec(study.model, spec))
      for (const { metric, low, high, flags } of findingsOf(study, runs).summary)
        intervals.get(metric)!.push(hasFlag(flags, 'CENSORED', 'SHORT') ? { low: NaN, high: NaN } : { low, high })
    }
    for (const [metric, truth] of Object.entries(truths)) {
      const reference = references[metric] ?? 0.95
      const acceptedRange = [reference - 0.03, reference + 0.03] as const
      yield {
        method: 'terminating',
        data: `${data}: ${metric}`,
        nominal: 0.95,
        truth,
        reference,
        acceptedRange,
        intervals: intervals.get(metric)!,
      }
    }
  }
}

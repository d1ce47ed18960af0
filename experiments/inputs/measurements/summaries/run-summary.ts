/**
 * Readers for the summaries that load testers print: `wrk.ts`, `json-summaries.ts` and `locust.ts`. Each returns
 * undefined for other formats. This file turns the summary of one run into a `MeasuredLoad`.
 * @module
 */
import { isPercentile } from '../../../../models/contract/metrics/percentiles.ts'
import { type MeasuredLoad, MeasurementError } from '../measured-load.ts'

/** What a load tester reports at the end of a run. */
export interface RunSummary {
  readonly place: string
  readonly load: { readonly rate: number } | { readonly clients: number }
  /** s */
  readonly duration: number
  /** Finished requests, including those that failed. */
  readonly requests: number
  readonly failed: number
  /** s; NaN where it is not reported. */
  readonly mean: number
  readonly percentiles: readonly (readonly [percent: number, seconds: number])[]
}

/** Percentiles that a run has too few requests for are left out. @throws MeasurementError for a run without requests */
export function loadOfRun({ place, load, duration, requests, failed, mean, percentiles }: RunSummary): MeasuredLoad {
  if (!(requests > 0 && duration > 0 && failed >= 0))
    throw new MeasurementError(place, 'this run reports no finished requests; remove it or repeat the test')
  const known = percentiles
    .filter(([percent]) => percent >= 50 && isPercentile(String(percent)) && requests * (100 - percent) >= 100)
    .toSorted(([a], [b]) => a - b)
  const latencies = [
    ['meanLatency', mean] as const,
    ...known.map(([percent, value]) => [`p${percent}Latency`, value] as const),
  ]
  const succeeded = Math.max(0, requests - failed)
  const values = [
    ['throughput', succeeded / duration] as const,
    ['success', succeeded / requests] as const,
    ...latencies.filter(([, value]) => value > 0 && succeeded > 0),
  ]
  return {
    ...load,
    duration,
    requests,
    metrics: Object.fromEntries(values.map(([name, value]) => [name, { value }])),
    place,
  }
}

/** Simulated latencies are those of successful requests, whereas summaries count failed ones too. */
export function notesOfFailures(loads: readonly MeasuredLoad[]): string[] {
  const failing = loads.find(({ metrics }) => metrics.success!.value < 0.95)
  return failing
    ? [`${failing.place}: over 5 % of the requests failed, and the reported latencies may include them.`]
    : []
}

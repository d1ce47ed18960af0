import { average } from '../../../analysis/statistics/moments.ts'
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import type { MeasuredRequests, MeasuredValue } from '../../inputs/measurements/measured-load.ts'
import { type Observation, observationOf } from './observation.ts'
import { metricFor, type OverlayTarget } from './overlay-target.ts'

/** A window counts if the file lasts until this fraction of it; else its throughput would be too low. */
const leastCovered = 0.95

interface Window {
  finished: number
  succeeded: number
  /** Of those that succeeded, s. */
  readonly latencies: number[]
}

/**
 * Single requests in the windows of the study's time series, from the first arrival on. As in the simulation, a request counts in the
 * window in which it ends, and latencies are those of the successful ones.
 */
export function requestWindows(target: OverlayTarget, requests: MeasuredRequests): Observation[] {
  const { description, windows: count } = target
  if (count === undefined) return []
  const length = description.horizon / count
  const windows = Array.from({ length: count }, (): Window => ({ finished: 0, succeeded: 0, latencies: [] }))
  let last = 0
  requests.arrivals.forEach((arrival, i) => {
    const latency = requests.latencies?.[i] ?? NaN
    const end = arrival + (latency || 0)
    last = Math.max(last, end)
    const window = windows[Math.floor(end / length)]
    if (window === undefined) return
    window.finished++
    if (requests.succeeded[i] !== 1) return
    window.succeeded++
    if (!Number.isNaN(latency)) window.latencies.push(latency)
  })
  const percentiles = description.metrics.flatMap(({ name, quantile }) => {
    const percentile = /p[\d.]+(?=[A-Z]\w*$)/.exec(name)?.[0]
    const own = `${percentile}Latency`
    return quantile !== undefined && metricFor(target, own) === name ? [[own, quantile] as const] : []
  })
  return windows
    .filter((_, i) => (i + leastCovered) * length <= last)
    .map(({ finished, succeeded, latencies }, i) => {
      const metrics: Record<string, MeasuredValue> = {
        throughput: { value: succeeded / length },
        success: { value: succeeded / finished },
        meanLatency: { value: average(latencies) },
      }
      for (const [name, quantile] of percentiles) metrics[name] = { value: sampleQuantile(latencies, quantile) }
      const time = (description.horizon * (i + 1)) / count - length / 2
      return { ...observationOf(target, { metrics }), time }
    })
}

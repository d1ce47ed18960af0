/** Lengthens default runs whose metrics still drift. Sweeps and searches take the same steps, and so share their runs. */
import { directionOf, mayBeShare } from '../../../analysis/metric-kind.ts'
import type { RunRecord, RunWindow } from '../../../analysis/record.ts'
import { type Drift, driftOf } from '../../../analysis/settling.ts'
import type { Metrics } from '../../../models/contract/metrics/metric.ts'

/** The first replications decide on the length, so that further ones keep it. */
export const decidingReplications = 10
/** Events to which a default run is lengthened at most. */
export const mostEvents = 2e6
const mostSteps = 3

/** The metrics that have not settled in the runs of one design point. */
export function driftsIn(metrics: Metrics, runs: readonly RunRecord[]): [metric: string, drift: Drift][] {
  return Object.entries(metrics).flatMap(([name, metric]): [string, Drift][] => {
    const drift = driftOf(name, runs, mayBeShare(metric))
    return drift === undefined ? [] : [[name, drift]]
  })
}

/**
 * The next window for runs that have not settled: all of the present one becomes the warm-up. Undefined if they have
 * settled, never will, or are as long as can be afforded.
 * @param steps how often they have been lengthened
 */
export function longerWindow(
  metrics: Metrics,
  runs: readonly RunRecord[],
  window: RunWindow,
  steps: number,
): RunWindow | undefined {
  if (steps >= mostSteps || window.warmUp === 0 || runs.some(({ stop }) => stop !== 'horizon')) return undefined
  const drifts = driftsIn(metrics, runs)
  if (drifts.length === 0) return undefined
  const { isSteady = false, events } = runs[0]!
  const mayImprove = drifts.some(
    ([name, drift]) =>
      drift !== 'UNKNOWN' && (directionOf(metrics[name]!) ?? 'none') !== (drift === 'RISING' ? 'smallest' : 'largest'),
  )
  // The model may have scripted an early peak or outage, which a longer warm-up would hide.
  if (!isSteady && mayImprove) return undefined
  const isBacklogged = runs.every(({ remarks = [] }) =>
    remarks.some(({ kind }) => kind === 'unstable' || kind === 'censored'),
  )
  if (isBacklogged && !drifts.some(([name, drift]) => drift === 'FALLING' && metrics[name]!.unit === 's'))
    return undefined
  const times = 4 * events <= mostEvents ? 4 : steps === 0 ? 2 : undefined
  return times && { ...window, warmUp: window.horizon, horizon: times * window.horizon }
}

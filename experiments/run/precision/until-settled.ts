/** Lengthens default runs whose metrics still drift. Sweeps and searches take the same steps, and so share their runs. */
import { directionOf, mayBeShare } from '../../../analysis/metric-kind.ts'
import type { MetricDescription, RunRecord, RunWindow } from '../../../analysis/record.ts'
import { unsettledBacklogs } from '../../../analysis/settling.ts'
import { inWholeGrains } from '../../../models/framework/model/plan.ts'
import { steadyRateOf } from '../../../models/framework/model/steady-window.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { collapsedParts } from './collapse.ts'
import { driftsIn, metricsIn, stillAdapting } from './unsettled.ts'

/** The first replications decide on the length, so that further ones keep it. */
export const decidingReplications = 10
/** Events to which a default run is lengthened at most. */
export const mostEvents = 2e6
/** Each step makes a run four times as long, so three steps cost up to 64 times the default run. */
const mostSteps = 3

/**
 * The next window for runs that have not settled: all of the present one becomes the warm-up. Undefined if they have
 * settled, never will, or are as long as can be afforded.
 * @param steps how often they have been lengthened
 */
export function longerWindow(
  model: Model,
  runs: readonly RunRecord[],
  window: RunWindow,
  steps: number,
): RunWindow | undefined {
  if (steps >= mostSteps || window.warmUp === 0 || runs.some(({ stop }) => stop !== 'horizon')) return undefined
  if (collapsedParts(model, runs).size > 0) return undefined
  const metrics = Object.fromEntries(metricsIn(model, runs).map((metric) => [metric.name, metric]))
  const drifts = driftsIn(model, runs)
  const { isSteady = false, events = 0 } = runs[0] ?? {}
  const isScaling = isSteady && stillAdapting(model, runs).size > 0
  const isFilling = unsettledBacklogs(runs).some(([, drift]) => drift !== 'FALLING')
  if (drifts.length === 0 && !isFilling && !isScaling) return undefined
  const mayImprove = drifts.some(
    ([name, drift]) =>
      drift !== 'UNKNOWN' && (directionOf(metrics[name]!) ?? 'none') !== (drift === 'RISING' ? 'smallest' : 'largest'),
  )
  // The model may have scripted an early peak or outage, which a longer warm-up would hide.
  if (!isSteady && mayImprove) return undefined
  if (!hasFreeLength(model, runs)) return undefined
  const isBacklogged = runs.every(({ remarks = [] }) =>
    remarks.some(({ kind }) => kind === 'unstable' || kind === 'censored'),
  )
  const recovers = drifts.some(([name, drift]) => drift === 'FALLING' && metrics[name]!.unit !== '1')
  if (isBacklogged && !recovers && !isScaling) return undefined
  // A run that is too costly for even one full step is doubled, so that it still gets a longer warm-up.
  const times = 4 * events <= mostEvents ? 4 : steps === 0 ? 2 : undefined
  if (times === undefined) return undefined
  return inWholeGrains(model, runs[0]!.parameters, {
    ...window,
    warmUp: window.horizon,
    horizon: times * window.horizon,
  })
}

/** Whether the metrics mean the same in longer runs. A total or a maximum would grow with them. */
export function hasFreeLength(model: Model, runs: readonly RunRecord[]): boolean {
  const isMean = (metric: MetricDescription): boolean =>
    metric.unit === '1/s' ||
    runs.every(({ courses, responses }) => {
      const value = responses[metric.name]
      return !value || courses?.[metric.name] || mayBeShare(metric, [value])
    })
  // The runs of a system, or of a model that is made for a steady state, have no fixed length anyway.
  const rate = model.run.warmUp ? steadyRateOf(model, resolvedPoint(model, runs[0]!.parameters)) : undefined
  return (model.system ?? rate) !== undefined || metricsIn(model, runs).every(isMean)
}

import { largest } from '../../../../models/framework/values/extremes.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import { metricLabel, metricText } from '../words.ts'
import { timeText } from '../words/amounts.ts'
import './bars.css'
import { observed, type Run } from './run.ts'
import type { Shown } from './use-runs.ts'

/** The mean of a metric's intervals from some time on; null where none has a value. */
function meanFrom({ series, step }: Run, metric: string, time: number): number | null {
  const values = observed(series[metric]?.slice(Math.floor(time / step)) ?? [])
  return values.length === 0 ? null : average(values)
}

/** `Mean from 60 s on`. */
export const meanText = (warmUp: number, horizon: number): string =>
  warmUp === 0 ? 'Mean of this run' : `Mean of this run from ${timeText(warmUp, horizon)} on`

/**
 * Bars for the means of some metrics in one run, after its warm-up. Metrics of the same unit share a scale. Dashed bars
 * show the baseline, the setting that this one is compared with.
 */
export function Bars({ shown, metrics }: { readonly shown: Shown; readonly metrics: readonly string[] }) {
  const { setting, runs, before } = shown
  const { model, horizon } = runs[0]!
  const { warmUp } = setting.study.description
  const bars = metrics
    .filter((metric) => metric in model.metrics)
    .map((metric) => ({
      metric,
      unit: model.metrics[metric]!.unit,
      value: meanFrom(runs[0]!, metric, warmUp),
      earlier: before && meanFrom(before.run, metric, warmUp),
    }))
  const topOf = (unit: string): number =>
    largest(bars.flatMap((bar) => (bar.unit === unit ? [bar.value ?? 0, bar.earlier ?? 0] : []))) || 1
  return (
    <div class="stage-bars">
      <p class="head">
        {meanText(warmUp, horizon)} {before && <span class="aside">Dashed: {before.label}</span>}
      </p>
      <dl>
        {bars.map(({ metric, unit, value, earlier }) => (
          <div key={metric}>
            <dt>{metricLabel(model, metric)}</dt>
            <dd>
              <span class="track">
                <i style={{ width: `${(100 * (value ?? 0)) / topOf(unit)}%` }} />
                {typeof earlier === 'number' && (
                  <i class="before" style={{ width: `${(100 * earlier) / topOf(unit)}%` }} />
                )}
              </span>
              <strong>{metricText(model, metric, value)}</strong>
              {earlier !== undefined && <span class="then">was {metricText(model, metric, earlier)}</span>}
            </dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

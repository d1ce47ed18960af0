import { type ChartData, nothingDrawn, type PlacedPoint, segmented } from '../../analysis/chart/chart-data.ts'
import { renderSvg } from '../../analysis/chart/render.ts'
import type { Prediction } from './predict.ts'
import type { Estimate } from './summary.ts'

const series = ['mean', 'p99'] as const
const [seen, heldOut] = ['measured, used to calibrate', 'measured, held out']

function point(share: number, name: string, [y, low, high]: Estimate): PlacedPoint {
  const hasInterval = low > 0 && Number.isFinite(high)
  return { x: 100 * share, y, low: hasInterval ? low : y, high: hasInterval ? high : y, hasInterval, series: name }
}

/** Draws measured latencies over simulated curves, with a panel for each service. */
export function latencyChart(predictions: readonly Prediction[]): Promise<string> {
  const caption = 'Lines are simulated and marks are measured, both with 95 % confidence intervals.'
  const data: ChartData = {
    panels: predictions.map(({ name, recorded, loads }, group) => ({
      ...nothingDrawn,
      title: name,
      yTitle: 'Latency (ms)',
      unit: 'ms',
      group,
      points: series.flatMap((metric) =>
        segmented(loads.map(({ latency }, i) => point(recorded.loads[i]!.share, metric, latency[metric]))),
      ),
      measured: series.flatMap((metric) =>
        recorded.loads.map(({ share, latency, calibrates }) => ({
          ...point(share, metric, latency[metric]),
          segment: 0,
          alone: true,
          label: calibrates ? seen : heldOut,
        })),
      ),
    })),
    series,
    seriesTitle: '',
    xTitle: 'Load (% of the measured capacity)',
    measured: { labels: [seen, heldOut], caption },
    rows: [],
    warnings: [],
  }
  const chart = {
    id: 'latency',
    kind: 'line',
    x: 'load',
    y: 'latency',
    yScale: 'log',
    size: 'acm-wide',
    theme: 'light',
  } as const
  return renderSvg(chart, data, 'Measured and simulated latency of four services', caption)
}

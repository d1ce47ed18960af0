/* Compares simulated latencies with those of the traces that were set aside. */
import { type ChartPoint, nothingDrawn } from '../../../analysis/chart/chart-data.ts'
import { sortedQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { quantileOfRun, type Sketch } from '../../../analysis/statistics/sketch.ts'
import type { Imported } from '../../../experiments/study/imported.ts'
import { type Call, latencyOf } from './call-trees.ts'
import { sampleOf } from './endpoints.ts'

/** A percentile in seconds, and the relative error of the simulation. */
export interface PercentileError {
  readonly recorded: number
  readonly simulated: number
  readonly error: number
  /** `undecided`: beyond the tolerance, but the traces are so few that it may be chance. */
  readonly fit: Imported['fit']
}

export interface Comparison {
  /** Clients, or an endpoint. */
  readonly name: string
  /** Its share of the requests of the users; 0 for an endpoint that they do not call. */
  readonly share: number
  /** The number of its calls that were set aside. */
  readonly calls: number
  readonly p50: PercentileError
  readonly p99: PercentileError
  /** Both distributions at each of `drawn`. */
  readonly curves: Readonly<Record<'recorded' | 'simulated', readonly number[]>>
}

export const tolerances = { p50: 0.1, p99: 0.2 }

const drawn = [...Array.from({ length: 49 }, (_, i) => (i + 1) / 50), 0.99, 0.995]

/**
 * @param requests that were set aside: the calls of one are not independent
 * @returns nothing if either side has no call
 */
export function compare(
  name: string,
  share: number,
  all: readonly Call[],
  sketch: Sketch,
  requests = Infinity,
): Comparison[] {
  const calls = all.filter(({ isSetAside }) => isSetAside)
  if (calls.length === 0 || sketch.count === 0) return []
  const sorted = Float64Array.from(sampleOf(calls, 20_000), latencyOf).sort()
  const errorAt = (p: number, tolerance: number): PercentileError => {
    const recorded = sortedQuantile(sorted, p)
    const simulated = quantileOfRun(sketch, p, NaN)
    const error = simulated === recorded ? 0 : simulated / recorded - 1
    // A test of two proportions at three deviations, after the arcsine transformation. The model is from as many traces again.
    const below = (sorted.filter((time) => time <= simulated).length + 3 / 8) / (sorted.length + 3 / 4)
    const deviation = Math.sqrt(2 / Math.min(sorted.length, requests) + 1 / sketch.count) / 2
    const isChance = Math.abs(Math.asin(Math.sqrt(below)) - Math.asin(Math.sqrt(p))) <= 3 * deviation
    return {
      recorded,
      simulated,
      error,
      fit: Math.abs(error) <= tolerance ? 'fits' : isChance ? 'undecided' : 'does not fit',
    }
  }
  const curves = {
    recorded: drawn.map((p) => sortedQuantile(sorted, p)),
    simulated: drawn.map((p) => quantileOfRun(sketch, p, NaN)),
  }
  return [
    { name, share, calls: calls.length, p50: errorAt(0.5, tolerances.p50), p99: errorAt(0.99, tolerances.p99), curves },
  ]
}

/** It fits if all requests together do, with 200 set aside, and no endpoint with a tenth of them is shown not to. */
export function overallFit(comparisons: readonly Comparison[]): Imported['fit'] {
  const [all] = comparisons
  if (comparisons.some(({ share, p50, p99 }) => share >= 0.1 && [p50.fit, p99.fit].includes('does not fit')))
    return 'does not fit'
  return all?.name === 'users' && all.calls >= 200 && all.p50.fit === 'fits' && all.p99.fit === 'fits'
    ? 'fits'
    : 'undecided'
}

/** The recorded and the simulated distribution of the first twelve, as SVG. */
export async function errorChart(comparisons: readonly Comparison[]): Promise<string> {
  const { renderSvg } = await import('../../../analysis/chart/render.ts')
  const series = ['recorded', 'simulated'] as const
  const panels = comparisons.slice(0, 12).map(({ name, curves }, group) => {
    const points = series.flatMap((one) =>
      curves[one].map((time, i): ChartPoint => ({
        x: 100 * drawn[i]!,
        y: 1000 * time,
        low: 1000 * time,
        high: 1000 * time,
        hasInterval: false,
        series: one,
        segment: 0,
        alone: false,
      })),
    )
    return { ...nothingDrawn, title: name, yTitle: 'Latency (ms)', unit: 'ms', group, points }
  })
  return renderSvg(
    {
      id: 'errors',
      kind: 'line',
      x: 'percentile',
      y: 'latency',
      band: 'none',
      columns: Math.min(3, panels.length),
      width: '24cm',
    },
    { panels, series, seriesTitle: '', xTitle: 'Percentile', rows: [], warnings: [] },
    'Simulated latency against traces that were set aside',
    'The percentiles of the latency of each endpoint.',
  )
}

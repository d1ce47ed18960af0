import { average } from '../../analysis/statistics/moments.ts'
import { type StudyObject, sweep } from '../../experiments/api/index.ts'
import type { Setting } from '../../models/claim.ts'
import {
  type MeasuredMetric,
  measuredMetrics,
  type MeasuredPoint,
  settingOf,
  windowOf,
} from '../../models/parts/llm-server/measured.ts'
import type { Fitted } from '../../models/parts/llm-server/presets.ts'

/** A measured point with what the simulation gives there, s. */
export interface Prediction extends MeasuredPoint {
  readonly simulated: Readonly<Record<MeasuredMetric, number>>
}

/** Simulates about 6000 requests of a measured point, in runs as long as its stage. @param changes to its parameters */
export async function predict(point: MeasuredPoint, changes: Setting = {}): Promise<Prediction> {
  const results = await sweep({
    model: 'parts/llm-server',
    fix: { ...settingOf(point), ...changes },
    measure: measuredMetrics.map((name) => `llm.${name}`),
    run: { ...windowOf(point), replications: Math.max(2, Math.round(10 / point.rate)) },
  } as StudyObject)
  const values = measuredMetrics.map((name) => [name, results.estimate(`llm.${name}`).estimate])
  return { ...point, simulated: Object.fromEntries(values) }
}

export async function predictAll(
  points: readonly MeasuredPoint[],
  changesOf: (point: MeasuredPoint) => Setting = () => ({}),
): Promise<Prediction[]> {
  const all: Prediction[] = []
  for (const point of points) all.push(await predict(point, changesOf(point)))
  return all
}

/** The parameters that hold the fitted constants. */
export function withConstants({ stepTime, overhead, cv }: Fitted): Setting {
  return { 'llm.stepTime': stepTime, 'llm.overhead': `lognormal(${overhead}, ${cv})` }
}

export const errorOf = ({ simulated, measured }: Prediction, metric: MeasuredMetric): number =>
  simulated[metric] / measured[metric] - 1

/** The mean absolute relative error over all metrics of some points. */
export function meanError(predictions: readonly Prediction[]): number {
  return average(predictions.flatMap((one) => measuredMetrics.map((metric) => Math.abs(errorOf(one, metric)))))
}

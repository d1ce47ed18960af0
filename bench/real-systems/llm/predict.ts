import { average } from '../../../analysis/statistics/moments.ts'
import { type StudyObject, sweep } from '../../../experiments/api/index.ts'
import type { Setting } from '../../../models/framework/model/claims/claim.ts'
import {
  type MeasuredMetric,
  measuredMetrics,
  type MeasuredPoint,
  settingOf,
  windowOf,
} from '../../../models/parts/llm-server/measured.ts'
import type { Fitted } from '../../../models/parts/llm-server/presets.ts'
import { math } from '../../../engine/index.ts'
import { Cholesky, dot, type Vector } from '../../../analysis/statistics/matrix.ts'
import { type DataSheet, derive, ruleOfThumb } from '../../../models/parts/llm-server/data-sheet.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** A load at which a real LLM server was measured, with the simulated values of the same metrics, s. */
export interface Prediction extends MeasuredPoint {
  readonly simulated: Readonly<Record<MeasuredMetric, number>>
}

/**
 * Simulates about 6000 requests of a measured point, in runs as long as its stage.
 * @param changes to its parameters
 */
export async function predict(point: MeasuredPoint, changes: Setting = {}): Promise<Prediction> {
  const results = await sweep({
    model: 'parts/llm-server',
    fix: { ...settingOf(point), ...changes },
    measure: measuredMetrics.map((name) => `llm.${name}`),
    // A stage lasts 600 s, so 10 / rate runs make 6000 requests.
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

/** Signed relative error: 0.1 means that the simulated value is 10 % above the measured one. */
export const errorOf = ({ simulated, measured }: Prediction, metric: MeasuredMetric): number =>
  simulated[metric] / measured[metric] - 1

/** The mean absolute relative error over all metrics of some points. */
export function meanError(predictions: readonly Prediction[]): number {
  return average(predictions.flatMap((one) => measuredMetrics.map((metric) => Math.abs(errorOf(one, metric)))))
}

/** The 99th percentiles are left out: those of a cold stage are set by its first few requests. */
const fittedMetrics = ['meanFirstToken', 'p90FirstToken', 'meanPerToken', 'meanLatency'] as const

/** For each constant, the logarithm of the factor over which its slope is taken: wide against the 1 % steps of a percentile. */
const widths = [0.1, 0.4, 0.7]
/** Keeps a constant near its start if the points say little about it. */
const damping = 0.001

/** The rule of thumb for a server without measurements, which is also where the fit starts. */
export function guessed(sheet: DataSheet): Fitted {
  return { stepTime: derive(sheet).stepTime, overhead: ruleOfThumb.overhead, cv: ruleOfThumb.cv }
}

/**
 * Minimises the squared logarithms of simulated over measured values, by Gauss-Newton steps with the slopes of the start.
 * `meanwhile calibrate` cannot serve here: it needs one workload for all loads, in its steady state.
 */
export async function fit(points: readonly MeasuredPoint[], start: Fitted): Promise<Fitted> {
  // The unknowns are the logarithms of the constants over their starting values, so that these stay positive.
  const constants = ([step, mean, cv]: Vector): Fitted => ({
    stepTime: toDigits(start.stepTime * math.exp(step!), 3),
    overhead: toDigits(start.overhead * math.exp(mean!), 2),
    cv: toDigits(start.cv * math.exp(cv!), 2),
  })
  const residualsAt = async (at: Vector): Promise<Vector> =>
    (await predictAll(points, () => withConstants(constants(at)))).flatMap(({ simulated, measured }) =>
      fittedMetrics.map((name) => math.ln(simulated[name] / measured[name])),
    )
  let at: Vector = widths.map(() => 0)
  const first = await residualsAt(at)
  const slopes: Vector[] = []
  for (const [i, width] of widths.entries())
    slopes.push((await residualsAt(at.with(i, width))).map((residual, k) => (residual - first[k]!) / width))
  const normal = new Cholesky(widths.length, (i, j) => dot(slopes[i]!, slopes[j]!) + (i === j ? damping : 0))
  for (let round = 0; round < 4; round++) {
    const residuals = round === 0 ? first : await residualsAt(at)
    const by = normal.solve(slopes.map((slope, i) => -dot(slope, residuals) - damping * at[i]!))
    at = at.map((value, i) => value + by[i]!)
  }
  return constants(at)
}

import { withPercentiles } from '../../analysis/percentiles.ts'
import { moments } from '../../analysis/statistics/moments.ts'
import { percentilesAmong } from '../../models/contract/metrics/percentiles.ts'
import type { Model } from '../../models/definition.ts'
import type { Formulas } from '../../models/solver/answer.ts'
import { type Run, simulate } from '../../models/simulate.ts'
import type { Pair } from './agreement.ts'

/** A design point of a system, and the length of its runs. */
export interface Setting extends Pick<Pair, 'system' | 'point'>, Pick<Run, 'parameters' | 'warmUp' | 'horizon'> {
  readonly model: Model
}

const replications = 8

/** Simulates a setting, and pairs each value by formula with the mean of the replications. */
export function simulatedPairs({ system, point, model, ...run }: Setting, { values }: Formulas): Pair[] {
  const further = percentilesAmong(model.metrics, Object.keys(values))
  const runs = Array.from({ length: replications }, (_, replication) =>
    withPercentiles(simulate(model, { ...run, seed: 'formulas', replication, fingerprint: [] }), further),
  )
  return Object.entries(values).flatMap(([metric, formula]) => {
    const sample = runs.map(({ responses }) => responses[metric] ?? NaN)
    const { mean: estimate, variance } = moments(sample)
    const standardError = Math.sqrt(variance / replications)
    return Number.isNaN(estimate) ? [] : { system, point, metric, formula, estimate, standardError, replications }
  })
}

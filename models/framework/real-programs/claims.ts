import { type Claim, type MetricTolerance } from '../model/claims/claim.ts'
import { largest } from '../values/extremes.ts'
import { admitsWrongValue } from '../model/claims/verdict.ts'
import { measured } from './measured.ts'
import { type ProgramName, realPrograms } from './settings.ts'

/** The relative half-width that the interval of the model must reach, unless a limit is wider. */
const precision = 0.1

/**
 * What a real program did in each setting, as claims of its model. A difference counts only beyond the limit of the
 * metric, or the interval of the measurement if that is wider.
 * @param isClaimed chooses among the values; default: all
 */
export function claimsOfProgram(name: ProgramName, isClaimed = (_setting: string, _metric: string) => true): Claim[] {
  const { product, common, limits, run, settings } = realPrograms[name]
  const { version, values } = measured[name]
  // All levels of a metric, such as `latency[site1]`, have its limit.
  const limitOf = (metric: string): number | undefined => limits[metric.split('[')[0]!]
  const claimed = settings.filter((setting) => setting.model === undefined && !setting.showsLimit)
  return claimed.flatMap(({ name: setting, parameters }) => {
    const judged = Object.entries(values[setting]!).filter(
      ([metric]) => limitOf(metric) !== undefined && isClaimed(setting, metric),
    )
    if (judged.length === 0) return []
    const tolerances = judged.map(([metric, [mean, halfWidth]]): [string, MetricTolerance] => {
      const relative = Math.max(limitOf(metric)!, halfWidth / mean)
      const ownTolerance = { relative, reason: 'a measurement of a real program' }
      const isRough = admitsWrongValue({ expected: mean, isShare: metric === 'success', ownTolerance })
      return [metric, isRough ? { ...ownTolerance, loose: true } : ownTolerance]
    })
    return {
      claim: `The model agrees with ${product}: ${setting}.`,
      source: `${run.replications} runs of ${version} by npm run bench -- real; see docs/accuracy.md`,
      parameters: { ...common, ...parameters },
      run: { ...run, replications: 3 * run.replications },
      expected: Object.fromEntries(judged.map(([metric, [mean]]) => [metric, mean])),
      precision: largest([precision, ...tolerances.map(([metric]) => limitOf(metric)!)]),
      tolerances: Object.fromEntries(tolerances),
    }
  })
}

/** Whether control variates would help a sweep. */
import { chartMetrics } from '../../../analysis/chart/check-chart.ts'
import { type Estimate, estimateMetric } from '../../../analysis/estimate.ts'
import type { MetricDescription } from '../../../analysis/record.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { chosenControls } from '../../study/run-settings/controls.ts'
import { formulasAt, spread } from '../../study/design/formulas.ts'
import { hasFormulas } from '../../study/design/has-formulas.ts'
import { pointsOf } from '../../study/design/plan.ts'
import type { PlannedStudy } from '../../study/planned.ts'
import type { Findings } from './findings.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/**
 * Thresholds for recommending control variates. With ten runs, a useless control shows this gain in 2 % of the studies;
 * with more runs, in fewer.
 */
const least = { gain: 1.5, runs: 10 }

/** Relative half-width below which nobody misses more runs. */
const narrow = 0.02

/**
 * A sentence that recommends `control: auto`, if the runs of a system show that it narrows the interval of a mean that is drawn, or of
 * a mean latency, which has no exact formula.
 */
export function controlHint(study: PlannedStudy, { description, runs }: Findings): string | undefined {
  const { control, pairs, real, metrics, charts, replicationRule, confidence } = description
  if (!hasFormulas(study.model) || (control ?? pairs ?? real ?? description.terminating) !== undefined) return undefined
  const ofPoint = Map.groupBy(
    runs.filter(({ stop }) => stop !== 'error'),
    ({ point }) => point,
  )
  const points = spread(pointsOf(study), 20).filter(({ id }) => (ofPoint.get(id)?.length ?? 0) >= least.runs)
  if (points.length === 0) return undefined
  const names = chosenControls(study, study.points, study.rules.replications)
  const solved = points.map(({ id, parameters }) => {
    const { values } = formulasAt(study, parameters)!
    const controls = names.flatMap((name) => (values[name]?.isControl ? { name, expected: values[name].value } : []))
    return { id, values, controls }
  })
  const gainOf = (metric: MetricDescription): number => {
    const gains = solved.flatMap(({ id, values, controls }) => {
      const plain = estimateMetric(metric, ofPoint.get(id)!, confidence)
      const isWanted = replicationRule !== undefined || width(plain) > 2 * narrow * Math.abs(plain.estimate)
      if (!isWanted || values[metric.name]?.isExact === true) return []
      const ratio = width(plain) / width(estimateMetric(metric, ofPoint.get(id)!, confidence, { controls }))
      return Number.isFinite(ratio) ? [ratio * ratio] : []
    })
    return gains.length === 0 ? 1 : median(gains)
  }
  const wanted = [...charts.flatMap(chartMetrics), ...Object.keys(replicationRule?.until ?? {})]
  const best = metrics
    .filter(({ name }) => (wanted.length > 0 ? wanted.includes(name) : name.endsWith('.meanLatency')))
    .map((metric) => ({ name: metric.name, gain: gainOf(metric) }))
    .find(({ gain }) => gain >= least.gain)
  if (best === undefined) return undefined
  return `With "control: auto" under "run", these runs estimate ${best.name} as precisely as ${toDigits(best.gain, 2)} times as many.`
}

const width = ({ low, high }: Estimate): number => high - low

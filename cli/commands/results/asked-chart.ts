/** The chart of `chart --x --y --by --kind`, which no study declares. */
import { stringify } from 'yaml'
import { studyByKey } from '../../../analysis/chart/by-key.ts'
import type { ChartKind } from '../../../analysis/chart/chart-spec.ts'
import { chartProblem } from '../../../analysis/chart/chart-problem.ts'
import { chartColumns } from '../../../analysis/chart/check-chart.ts'
import { observedName } from '../../../analysis/chart/text.ts'
import { declaredName, keysOf, membersOf } from '../../../analysis/levels.ts'
import type { Results } from '../../../analysis/manifest.ts'
import type { ChartSpec, StudyDescription } from '../../../analysis/record.ts'
import { completedChart } from '../../../experiments/study/charts/automatic.ts'
import { withObservations } from '../../../experiments/study/charts/chart-values.ts'
import { withIds } from '../../../experiments/study/schema/defaults.ts'
import type { StudyContent } from '../../../experiments/study/schema/schema.ts'
import { choices } from '../../../experiments/study/text/place.ts'
import { howToMeasure } from '../../../models/framework/metrics/percentile-hints.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { mainMetricsOf } from '../../../experiments/study/main-metrics.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'

export interface ChartKeys {
  readonly x?: string | undefined
  readonly y?: readonly string[] | undefined
  readonly by?: readonly string[] | undefined
  readonly kind?: ChartKind | undefined
}

/**
 * The chart that the options ask for, and the line that declares it in a study.
 * @throws if it cannot be drawn from these results
 */
export function askedChart({ manifest: { study } }: Results, keys: ChartKeys): { chart: ChartSpec; line: string } {
  checkNames(study, keys)
  const isDistribution = chartColumns(keys.kind ?? 'line').x === 'metric'
  if (isDistribution && keys.x !== undefined && keys.y !== undefined)
    throw new Error(`--kind ${keys.kind} shows the distribution of one metric: give --x or --y, but not both.`)
  const main = isDistribution ? study.metrics.filter(({ quantile }) => quantile).map(({ name }) => name) : []
  const y = keys.y ?? [...main, ...mainMetricsOf(study)].filter((name) => name !== keys.x).slice(0, 1)
  const declared = [...study.charts, ...(study.figures ?? [])]
  const charts = [...declared, { id: '', ...completedChart(study, { ...keys, y }) }]
  const written = withIds({ charts } as StudyContent).charts!.at(-1) as ChartSpec
  if (written.x === '' && written.kind !== 'map')
    throw new Error('The study varies nothing. Draw a distribution with --kind cdf, or sweep with --vary.')
  const chart = caught(ValueProblem, () => withObservations(written, study))
  if (chart instanceof ValueProblem)
    throw new Error(`${written.x}: ${chart.message.replace('"of: runs"', '--kind ecdf')}.`)
  if (chart.kind === 'heatmap' && (chart.y === undefined || chart.z === undefined))
    throw new Error('--kind heatmap needs two factors and a metric, such as --x threads --by cores --y throughput.')
  const problem = chartProblem(studyByKey(study, chart), chart)
  if (problem !== undefined) throw new Error(problem)
  return { chart, line: `  - ${stringify(written, { collectionStyle: 'flow', lineWidth: 0 }).trim()}` }
}

/** @throws for a name that the results do not have, with the nearest one */
function checkNames(study: StudyDescription, { x, y = [], by = [], kind = 'line' }: ChartKeys): void {
  const members = membersOf(study)
  const factors = [...study.factors, ...keysOf(members)].map(({ name }) => name)
  const metrics = [...study.metrics.map(({ name }) => declaredName(name)), ...members.map(({ family }) => family)]
  const observed = study.metrics.filter(({ quantile }) => quantile).map(({ name }) => observedName(declaredName(name)))
  const columns = chartColumns(kind)
  const shown = [...metrics, ...(columns.x === 'metric' ? observed : [])]
  const check = (option: string, name: string, what: string, known: readonly string[]): void => {
    if (known.includes(name)) return
    const isParameter = !factors.includes(name) && study.parameters.some((one) => one.name === name)
    const mayBeMetric =
      option !== '--by' && (howToMeasure(study.metrics, name) !== '' || didYouMean(name, known) === '')
    const advice = isParameter
      ? ' It is a parameter that was not varied.'
      : mayBeMetric
        ? ` If the model has it, sweep with --metric ${name}.`
        : ''
    throw new Error(
      `${option} ${name}: the results have no such ${what}.${advice}${choices(name, [...new Set(known)], 'They have:')}`,
    )
  }
  if (x !== undefined && columns.x !== 'time') check('--x', x, 'factor or metric', [...factors, ...shown])
  for (const name of y) check('--y', name, 'metric', [...(kind === 'heatmap' ? factors : []), ...shown])
  for (const name of by) check('--by', name, 'factor', factors)
}

import { chartMetrics } from '../../../analysis/chart/check-chart.ts'
import { boundIn } from '../../../analysis/few-events.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { answerText } from '../../../experiments/design/formula-words.ts'
import { formulasAt } from '../../../experiments/design/formulas.ts'
import { pointsOf } from '../../../experiments/design/plan.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { roundedQuantity } from '../../../models/contract/quantity.ts'
import { right, table } from '../../terminal/table.ts'

/** More than these are for the charts and summary.csv. */
const most = { points: 12, metrics: 4 }

/** The estimates of a study with few design points, a row for each of them, with the formulas of a system; undefined where there are too many. */
export function estimatesTable(study: Study, summary: readonly SummaryRow[]): string | undefined {
  const { description, model } = study
  const drawn = new Set(description.charts.flatMap((chart) => chartMetrics(chart)))
  const names = description.metrics.map(({ name }) => name)
  const wanted = names.length <= most.metrics ? names : names.filter((name) => drawn.has(name))
  const points = groupBy(
    summary.filter(({ method }) => method !== 'theory'),
    ({ point }) => point,
  )
  if (points.size === 0 || points.size > most.points || wanted.length === 0 || wanted.length > most.metrics)
    return undefined
  const { factors } = description
  const solved = new Map(pointsOf(study).map(({ id, parameters }) => [id, formulasAt(study, parameters)]))
  const byFormula = (point: string, name: string): string =>
    answerText(solved.get(point), name, description.metrics[names.indexOf(name)]!.unit)
  const known = wanted.filter((name) =>
    [...points.keys()].some((point) => solved.get(point)?.values[name] !== undefined),
  )
  const rows = [...points].map(([point, ofPoint]) => [
    ...factors.map(({ name }) => model.parameters[name]!.format(ofPoint[0]!.factors[name]!)),
    ...wanted.flatMap((name) => [
      estimate(ofPoint.find(({ metric }) => metric === name)),
      ...(known.includes(name) ? [byFormula(point, name)] : []),
    ]),
  ])
  const columns = wanted.flatMap((name) => [right(name), ...(known.includes(name) ? ['by formula'] : [])])
  return table([...factors.map(({ name }) => name), ...columns], rows)
}

function estimate(row: SummaryRow | undefined): string {
  if (row === undefined || Number.isNaN(row.estimate)) return '-'
  const written = (value: number, digits: number): string => roundedQuantity(value, row.unit, digits)
  const bound = boundIn(row.flags)
  if (bound !== undefined) return `${written(row.estimate, 4)} (${bound})`
  const halfWidth = (row.high - row.low) / 2
  return written(row.estimate, 4) + (halfWidth >= 0 ? ` ± ${written(halfWidth, 2)}` : '')
}

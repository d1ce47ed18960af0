import { chartProblem } from '../../../analysis/chart/chart-problem.ts'
import { readChart } from '../../../analysis/chart/read-chart.ts'
import { renderSvg } from '../../../analysis/chart/render.ts'
import type { ChartSpec, StudyDescription } from '../../../analysis/record.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { shownLevel, year } from '../levels/amounts.ts'
import type { RareAnswer, RareValue } from './answer.ts'
import { percent } from '../../../models/framework/values/numbers.ts'

/** A chart of the answers of a study. */
export interface RareChart {
  readonly id: string
  readonly title: string
  readonly caption: string
  readonly svg: string
}

/** What a chart has on its y axis. */
interface YAxis {
  readonly id: string
  readonly label: string
  readonly of: (answer: RareAnswer) => RareValue | undefined
  readonly factor: number
}

/**
 * Draws the probability and the mean time between episodes against the factors, on a log scale: the first factor gives the x axis, the
 * second the curves, the third the panels. An episode is one occurrence of the rare event: the level (the observed
 * value) leaves its base and reaches the target before it is back.
 * @returns no chart without factors, or with more than a chart can show
 */
export async function drawAnswers(study: StudyDescription, answers: readonly RareAnswer[]): Promise<RareChart[]> {
  const framings = answers.flatMap(({ framing }) => framing ?? [])
  const [x, by, facet] = study.factors.filter(({ levels, follows }) => levels.length > 1 && follows === undefined)
  if (x === undefined || framings.length === 0) return []
  const { level, target } = framings[0]!
  const goal = framings.every((one) => one.target === target) ? shownLevel(target, answers[0]!.unit) : 'its target'
  const charts: RareChart[] = []
  for (const shown of axesOf(answers)) {
    const metric = { name: 'rare event', unit: '', doc: shown.label }
    const description = { ...study, metrics: [metric] }
    const isNumeric = x.levels.every((one) => typeof one === 'number')
    const spec: ChartSpec = {
      id: shown.id,
      kind: isNumeric && (study.design ?? 'full') === 'full' ? 'line' : 'scatter',
      x: x.name,
      y: metric.name,
      ...(by && { by: by.name }),
      ...(facet && { facet: facet.name }),
      yScale: 'log',
      yLabel: shown.label,
    }
    const rows = answers.map((answer, i) => rowOf(description, answer, String(i), shown))
    if (!rows.some(({ estimate }) => estimate > 0) || chartProblem(description, spec) !== undefined) continue
    const title = `${shown.label}: ${level} reaches ${goal}`
    const lacking = rows.filter(({ estimate }) => !(estimate > 0)).length
    const caption = [
      `${title}. Estimates by multilevel splitting, with ${percent(study.confidence, 6)} confidence intervals.`,
      ...(lacking === 0 ? [] : [`${lacking} of ${rows.length} design points have no estimate.`]),
      `Model ${study.model}; seed ${study.seed}.`,
    ].join(' ')
    const svg = await renderSvg(spec, readChart(description, spec, rows), title, caption)
    charts.push({ id: shown.id, title, caption, svg })
  }
  return charts
}

function axesOf(answers: readonly RareAnswer[]): YAxis[] {
  const isPerExcursion = answers.some(({ perExcursion, probability }) => perExcursion && perExcursion === probability)
  const label = isPerExcursion ? 'Probability per excursion' : 'Probability'
  const longest = answers.reduce((most, { meanTimeBetween }) => Math.max(most, meanTimeBetween?.estimate ?? 0), 0)
  const [unit, size] = longest >= year ? ['years', year] : longest >= 3600 ? ['hours', 3600] : ['seconds', 1]
  return [
    { id: 'probability', label, of: ({ probability }) => probability, factor: 1 },
    {
      id: 'mean-time',
      label: `Mean time between episodes (${unit})`,
      of: (one) => one.meanTimeBetween,
      factor: 1 / size,
    },
  ]
}

function rowOf(study: StudyDescription, answer: RareAnswer, point: string, { of, factor }: YAxis): SummaryRow {
  const { estimate = NaN, low = NaN, high = NaN } = of(answer) ?? {}
  return {
    study: study.name,
    point,
    factors: answer.factors,
    metric: study.metrics[0]!.name,
    unit: '',
    estimate: estimate * factor,
    low: low * factor,
    high: high * factor,
    confidence: study.confidence,
    method: 'replication-t',
    replications: answer.replications,
    flags: [],
  }
}

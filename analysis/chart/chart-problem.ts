import { chartSchema, type ChartSpec } from './chart-spec.ts'
import {
  byFactors,
  type ChartableStudy,
  chartColumns,
  type ColumnKind,
  isScatter,
  keepsLevel,
  lockstep,
  mappingAdvice,
  yNames,
} from './check-chart.ts'
import { bestOf } from './frontier.ts'

/** Designs whose points are no grid: a factor that a chart does not show does not multiply its points. */
const withoutGrid: readonly string[] = ['2k-p', 'lhs', 'sobol', 'morris', 'file', 'variants']

/**
 * What is wrong with a declared chart, as one sentence; nothing when it can be drawn. Meant for the moment a study
 * file is read, so that a typing error does not show after hours of runs.
 */
export function chartProblem(study: ChartableStudy, chart: ChartSpec): string | undefined {
  const problem =
    wordProblem(chart) ?? nameProblem(study, chart) ?? frontierProblem(study, chart) ?? mappingProblem(study, chart)
  return problem === undefined ? undefined : `Chart "${chart.id}": ${problem}`
}

/**
 * The schema without `where`: its levels are already parsed into parameter values, which a file may write differently.
 */
const words = chartSchema.omit({ where: true })

function wordProblem(chart: ChartSpec): string | undefined {
  const issue = words.safeParse(chart).error?.issues.find(({ code }) => code !== 'unrecognized_keys')
  if (issue === undefined) return undefined
  const key = issue.path[0] as keyof ChartSpec
  return `${key} is ${JSON.stringify(chart[key])}; expected ${issue.message}.`
}

/** One name that a chart uses, and what it may be. */
type Use = readonly [key: string, name: string | undefined, kind: ColumnKind]

function nameProblem(study: ChartableStudy, chart: ChartSpec): string | undefined {
  const factors = study.factors.map(({ name }) => name)
  const metrics = study.metrics.map(({ name }) => name)
  const columns = chartColumns(chart.kind)
  const ys = yNames(chart)
  if (columns.y === 'factor' && ys.length > 1) return `y names ${ys.length} factors; a ${chart.kind} has one.`
  if (columns.y === 'metric' && ys.length === 0) return 'y names no metric.'
  const uses: Use[] = [
    ['x', chart.x || undefined, columns.x],
    ...(ys.length === 0 ? [undefined] : ys).map((name): Use => ['y', name, columns.y]),
    ['z', chart.z, columns.z],
  ]
  for (const [key, name, kind] of uses) {
    const problem = columnProblem(chart, key, name, kind, { factors, metrics })
    if (problem !== undefined) return problem
  }
  const keyed = (['where', 'order', 'baseline'] as const).flatMap((key) =>
    Object.keys(chart[key] ?? {}).map((name) => [key, name] as const),
  )
  const groupings = [
    ...byFactors(chart).map((name) => ['by', name] as const),
    ['facet', chart.facet] as const,
    ...keyed,
  ]
  for (const [key, name] of groupings) {
    if (name !== undefined && !factors.includes(name)) return unknown(key, name, 'a factor', factors)
  }
  if (chart.by !== undefined && chart.kind === 'heatmap') return 'a heatmap has no series; use facet instead of by.'
  return undefined
}

function columnProblem(
  chart: ChartSpec,
  key: string,
  name: string | undefined,
  kind: ColumnKind,
  { factors, metrics }: { factors: readonly string[]; metrics: readonly string[] },
): string | undefined {
  if (kind === 'nothing') {
    return name === undefined ? undefined : `a chart of kind ${chart.kind} has no ${key}; it is "${name}".`
  }
  const what = kind === 'series' ? 'a series of series.csv' : kind === 'time' ? 'the word "time"' : `a ${kind}`
  if (name === undefined) return `${key} is missing; expected ${what}.`
  if (kind === 'series') return undefined
  if (kind === 'time') return name === 'time' ? undefined : `${key} is "${name}"; expected ${what}.`
  const known = kind === 'factor' ? factors : kind === 'metric' ? metrics : [...factors, ...metrics]
  return known.includes(name) ? undefined : unknown(key, name, what, known)
}

function unknown(key: string, name: string, what: string, known: readonly string[]): string {
  return `${key} is "${name}"; expected ${what} of the study: ${known.join(', ') || 'none'}.`
}

/** Why a chart cannot have the frontier that it asks for. */
export function frontierProblem(study: ChartableStudy, chart: ChartSpec): string | undefined {
  if (!chart.frontier) return undefined
  if (chartColumns(chart.kind).x !== 'factor or metric' || study.factors.some(({ name }) => name === chart.x))
    return 'a frontier needs the kind scatter or line, with a metric as x.'
  const shown = [chart.x, ...yNames(chart)]
  const other = Object.keys(chart.frontier).find((name) => !shown.includes(name))
  if (other !== undefined) return `frontier names "${other}"; expected a metric of the chart: ${shown.join(', ')}.`
  const open = shown.filter((name) => bestOf(study, chart, name) === undefined)
  if (open.length === 0) return undefined
  const example = open.map((name) => `${name}: smallest`).join(', ')
  return `nothing declares which values of ${open.join(' and ')} are better. Write frontier: { ${example} }, or largest.`
}

/** Finds a factor that is mapped twice, has no level left, or is not mapped so that its levels would overlap. */
function mappingProblem(study: ChartableStudy, chart: ChartSpec): string | undefined {
  const onY = chart.kind === 'heatmap' ? yNames(chart) : []
  const mapped = [chart.x, ...onY, ...byFactors(chart), chart.facet].filter((name) => name !== undefined)
  const twice = mapped.find((name, index) => mapped.indexOf(name) !== index)
  if (twice !== undefined) return `"${twice}" is used twice among x, y, by and facet.`
  // Factors that move in lockstep are told apart by any one of them.
  const groups = new Set(mapped.map((name) => lockstep(study, name)))
  const isGrid = !withoutGrid.includes(study.design ?? 'full')
  for (const { name, levels } of study.factors) {
    const kept = levels.filter((level) => keepsLevel(chart, name, level))
    if (kept.length === 0 && levels.length > 0) return `where keeps no level of "${name}"; it has ${levels.join(', ')}.`
    if (!groups.has(lockstep(study, name)) && kept.length > 1 && isGrid && !isScatter(study, chart)) {
      return `the factor "${name}" has ${kept.length} levels, which would be drawn on top of each other. ${mappingAdvice(chart)}`
    }
  }
  return undefined
}

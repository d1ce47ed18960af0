/** Completes a chart of which only some keys are given: chooses its kind, and shows each factor of the study somewhere. */
import { studyByKey } from '../../../analysis/chart/by-key.ts'
import type { ChartKind } from '../../../analysis/chart/chart-spec.ts'
import { chartColumns, isScatter, lockstep } from '../../../analysis/chart/check-chart.ts'
import { asNumber } from '../../../analysis/csv/cell-values.ts'
import type { ChartSpec, Factor, StudyDescription } from '../../../analysis/record.ts'

/** What a user has asked for. */
export interface ChartRequest {
  readonly kind?: ChartKind | undefined
  readonly x?: string | undefined
  /** The metrics to show. For a heat map, also the factor on its y axis. */
  readonly y: readonly string[]
  readonly by?: readonly string[] | undefined
}

const isNumeric = ({ levels }: Factor): boolean => levels.every((level) => Number.isFinite(asNumber(level)))

/** Whether levels are spread as on a logarithmic axis, such as 1, 2, 4, 8, 16 or 10, 100, 1000. */
function isGeometric(factor: Factor): boolean {
  const levels = factor.levels.map((level) => Number(asNumber(level))).sort((a, b) => a - b)
  if (!isNumeric(factor) || levels.length < 3 || levels[0]! <= 0) return false
  return levels.at(-1)! - levels.at(-2)! >= 8 * (levels[1]! - levels[0]!)
}

/** The factor that makes the best x axis: a numeric one with the most levels, or else the first. */
function bestAxis(factors: readonly Factor[]): Factor | undefined {
  return factors.filter(isNumeric).toSorted((a, b) => b.levels.length - a.levels.length)[0] ?? factors[0]
}

/** If factors move in lockstep, the first factor represents all, unless one of them repeats a level. */
function standsFor(study: Pick<StudyDescription, 'factors'>, name: string): string {
  const first = lockstep(study, name)
  const repeats = study.factors.some((one) => one.steps !== undefined && lockstep(study, one.name) === first)
  return repeats ? name : first
}

/**
 * A chart with the requested keys, and without an id. Further factors become curves, then panels, then a second factor of
 * the curves; any others are held at their first level. Names are not checked here.
 */
export function completedChart(described: StudyDescription, asked: ChartRequest): Omit<ChartSpec, 'id'> {
  const study = studyByKey(described, { id: '', kind: 'line', x: asked.x ?? '', y: asked.y })
  const isFactor = (name: string): boolean => study.factors.some((factor) => factor.name === name)
  const used = new Set([asked.x ?? [], asked.by ?? [], asked.y].flat().map((name) => standsFor(study, name)))
  const free = study.factors.filter(
    ({ name, levels }) => standsFor(study, name) === name && levels.length !== 1 && !used.has(name),
  )
  const take = (factor: Factor | undefined): string | undefined =>
    factor && free.splice(free.indexOf(factor), 1)[0]!.name
  const isPartial = ({ name }: Factor): boolean =>
    name !== 'variant' && (study.variants ?? []).some((one) => one.study.factors.every((own) => own.name !== name))
  const columns = chartColumns(asked.kind ?? 'line')
  const usualX = { metric: asked.y[0], time: 'time', nothing: '' }[columns.x as string]
  const x =
    asked.x ??
    usualX ??
    take(bestAxis(free.filter((one) => !isPartial(one))) ?? free[0]) ??
    study.factors[0]?.name ??
    ''
  const axis = study.factors.find(({ name }) => name === x)
  const isLine = axis === undefined || (isNumeric(axis) && axis.levels.length !== 1)
  const isSampled = ['lhs', 'sobol', 'morris'].includes(study.design ?? '')
  const kind = asked.kind ?? (isSampled ? 'scatter' : isLine ? 'line' : 'bar')
  const by = [...(asked.by ?? [])]
  const axes =
    kind === 'heatmap'
      ? { y: asked.y.find(isFactor) ?? by.shift() ?? take(free[0]), z: asked.y.find((name) => !isFactor(name)) }
      : { y: columns.y === 'nothing' ? undefined : oneOrList(asked.y) }
  // A curve against a metric runs along one factor.
  if (isScatter(study, { id: '', kind, x })) take(bestAxis(free))
  if (isSampled) free.length = 0
  const hasSeries = kind !== 'heatmap' && kind !== 'map'
  if (hasSeries && by.length === 0 && free.length > 0) by.push(take(free[0])!)
  // A variant that lacks a factor would appear in each of its panels, as if it had that level.
  if (hasSeries && by.length === 1 && free.some(isPartial)) by.push(take(free.find(isPartial))!)
  const facet = kind === 'table' ? undefined : take(free[0])
  if (hasSeries && by.length === 1 && free.length > 0) by.push(take(free[0])!)
  const keys = {
    kind,
    x,
    ...axes,
    by: oneOrList(by),
    facet,
    where: free.length === 0 ? undefined : Object.fromEntries(free.map(({ name, levels }) => [name, levels[0]!])),
    xScale: kind === 'line' && axis !== undefined && isGeometric(axis) ? 'log' : undefined,
  }
  return Object.fromEntries(Object.entries(keys).filter(([, value]) => value !== undefined)) as Omit<ChartSpec, 'id'>
}

const oneOrList = (names: readonly string[]): string | readonly string[] | undefined =>
  names.length > 1 ? names : names[0]

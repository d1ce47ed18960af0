import type { MeasuredPoint } from '../csv/measured.ts'
import { list, many } from '../methods/words.ts'
import type { Factor, PlainValue, StudyDescription } from '../record.ts'
import type { ChartSpec } from './chart-spec.ts'
import { keepsLevel, yNames } from './check-chart.ts'

/** A rate that was counted is never exactly the one that was set: within this fraction of a level, it is at that level. */
export const rateTolerance = 0.05

/** The measurements that have a place in a chart, and why others have none. */
export interface PlacedMeasurements {
  /** Every factor but that of a numeric x axis is at one of its levels, or unknown. */
  readonly points: readonly MeasuredPoint[]
  /** A clause each, without a full stop. */
  readonly notes: readonly string[]
}

/** The level that a measured value stands for; undefined when there is none. */
export function levelAt({ unit, levels }: Pick<Factor, 'unit' | 'levels'>, value: PlainValue): PlainValue | undefined {
  const same = levels.find((level) => String(level) === String(value))
  if (same !== undefined || typeof value !== 'number') return same
  const apart = (level: PlainValue): number => Math.abs(value / Number(level) - 1)
  const near = levels.filter(
    (level) => typeof level === 'number' && apart(level) <= (unit === '1/s' ? rateTolerance : 1e-6),
  )
  return near.toSorted((a, b) => apart(a) - apart(b))[0]
}

/**
 * The factor whose values may lie between its levels: that of a numeric x axis or, where x is a metric, the first numeric one
 * that moves the points along a curve.
 */
export function continuousFactor(study: StudyDescription, chart: ChartSpec): string | undefined {
  if (chart.kind !== 'line' && chart.kind !== 'scatter') return undefined
  const kept = ({ name, levels }: Factor): PlainValue[] => levels.filter((level) => keepsLevel(chart, name, level))
  const numeric = study.factors.filter((factor) => kept(factor).every((level) => Number.isFinite(level)))
  if (study.factors.some(({ name }) => name === chart.x)) return numeric.find(({ name }) => name === chart.x)?.name
  return numeric.find((factor) => ![chart.by, chart.facet].includes(factor.name) && kept(factor).length > 1)?.name
}

/** Which measurements a chart can show. It needs no results, so that it can be asked before any run. */
export function placeMeasurements(
  study: StudyDescription,
  chart: ChartSpec,
  all: readonly MeasuredPoint[],
): PlacedMeasurements {
  if (all.length === 0) return { points: [], notes: [] }
  const none = (reason: string): PlacedMeasurements => ({ points: [], notes: [`shows no measurements: ${reason}`] })
  const isOverTime = chart.kind === 'timeseries'
  if (!isOverTime && !['line', 'scatter', 'bar'].includes(chart.kind))
    return none(`only line, scatter, bar and timeseries charts have a place for them, and its kind is ${chart.kind}`)
  const ofKind = all.filter(({ time }) => (time !== undefined) === isOverTime)
  if (ofKind.length === 0 && isOverTime) return none('a time series needs a file of single requests')
  const withY = ofKind.filter(({ metrics }) => yNames(chart).some((name) => Object.hasOwn(metrics, name)))
  if (withY.length === 0) return none(`they have no ${yNames(chart).join(' or ')}`)
  const hasX = ({ factors, metrics }: MeasuredPoint): boolean =>
    isOverTime || Object.hasOwn(factors, chart.x) || Object.hasOwn(metrics, chart.x)
  const withX = withY.filter(hasX)
  if (withX.length === 0) return none(`they do not give ${chart.x}`)
  const { points, strange } = atLevels(study, chart, withX)
  const elsewhere = `the study has no level ${some(strange)}`
  if (points.length === 0) return none(strange.length > 0 ? elsewhere : '"where" excludes all of them')
  const lacking = withY.length - withX.length
  const notes = [
    ...(lacking > 0 ? [`leaves out ${many(lacking, 'measurement')} without ${chart.x}`] : []),
    ...(strange.length > 0 ? [`leaves out ${many(strange.length, 'measurement')}: ${elsewhere}`] : []),
  ]
  return { points, notes }
}

/** The points at the levels that the chart keeps; `strange` has a setting for each point that is at no level at all. */
function atLevels(
  study: StudyDescription,
  chart: ChartSpec,
  all: readonly MeasuredPoint[],
): { points: MeasuredPoint[]; strange: string[] } {
  const continuous = continuousFactor(study, chart)
  const leader = (name: string | undefined): string | undefined =>
    study.factors.find((factor) => factor.name === name)?.follows ?? name
  const strange: string[] = []
  const points = all.flatMap((point) => {
    const factors = { ...point.factors }
    for (const factor of study.factors) {
      const { name } = factor
      const value = factors[name]
      if (value === undefined) continue
      const level = levelAt(factor, value)
      if (level !== undefined && !keepsLevel(chart, name, level)) return []
      if (leader(name) === leader(continuous) && typeof value === 'number') continue
      if (level === undefined) {
        strange.push(`${name} = ${typeof value === 'number' ? Number(value.toPrecision(4)) : value}`)
        return []
      }
      factors[name] = level
    }
    return [{ ...point, factors }]
  })
  return { points, strange }
}

/** The first few of some texts, each once. */
export function some(texts: readonly string[]): string {
  const all = [...new Set(texts)]
  return list(all.length > 4 ? [...all.slice(0, 3), `${all.length - 3} more`] : all)
}

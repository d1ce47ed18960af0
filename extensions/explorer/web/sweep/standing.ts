import type { ChartSpec } from '../../../../analysis/chart/chart-spec.ts'
import { byFactors, keepsLevel, yNames } from '../../../../analysis/chart/check-chart.ts'
import type { PlainValue } from '../../../../analysis/record.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Swept } from './published.ts'
import type { ParameterValues } from '../../../../models/framework/parameters/parameter.ts'

/** A parameter that a chart holds at another value than the present setting. */
export interface Difference {
  readonly name: string
  readonly held: PlainValue
  readonly present: PlainValue
}

/**
 * How the present setting, the parameter values now on the page, relates to a chart: whether it is one of the simulated
 * points, lies on one of the curves, or differs in a parameter that the chart holds constant.
 */
export interface Standing {
  /** Value of every parameter in the present setting. */
  readonly values: ParameterValues
  readonly differences: readonly Difference[]
  /** Whether the runs of the chart have another warm-up or horizon than those of the setting. */
  readonly hasOtherWindow: boolean
  /** Whether the setting belongs to the curve that has its levels of `chart.by` and `chart.facet`. */
  readonly hasCurve: boolean
  /** Whether the setting is one of the design points. */
  readonly isPoint: boolean
  /** Its place on the x axis, where it has a curve. */
  readonly x: PlainValue | undefined
}

const windowOf = ({ content: { run } }: Study): string => JSON.stringify([run?.warmUp, run?.horizon, run?.atLeast])

/** The parameters that have more than one value in some design points. */
const varyingIn = (points: readonly ParameterValues[]): string[] =>
  Object.keys(points[0] ?? {}).filter((name) => points.some((point) => point[name] !== points[0]![name]))

/** @param present the study of one setting */
export function standingOf({ study, findings, variant }: Swept, chart: ChartSpec, present: Study): Standing {
  const values: ParameterValues = { ...present.points[0], ...(variant !== undefined && { variant }) }
  const names = Object.keys(values)
  const factors = findings.description.factors.map(({ name }) => name)
  const points = study.points.filter((point) => factors.every((name) => keepsLevel(chart, name, point[name]!)))
  const axes = [chart.x, ...(chart.kind === 'heatmap' ? yNames(chart) : [])].filter((name) => factors.includes(name))
  const groupings = [...byFactors(chart), chart.facet].filter((name) => name !== undefined)
  const differencesIn = (some: readonly ParameterValues[]): Difference[] => {
    const free = [...varyingIn(some), ...axes, ...groupings]
    return names
      .filter((name) => !free.includes(name) && Object.hasOwn(some[0] ?? {}, name) && some[0]![name] !== values[name])
      .map((name) => ({ name, held: some[0]![name]!, present: values[name]! }))
  }
  const curve = points.filter((point) => groupings.every((name) => point[name] === values[name]))
  const differences = differencesIn(curve.length > 0 ? curve : points)
  const hasOtherWindow = windowOf(study) !== windowOf(present)
  const fits = curve.length > 0 && differences.length === 0 && !hasOtherWindow
  const isPoint = fits && curve.some((point) => names.every((name) => point[name] === values[name]))
  const isOverMetric = axes.length === 0 && ['line', 'scatter'].includes(chart.kind)
  // Where further parameters move along a curve, nothing tells whether a setting between its points lies on it.
  const further = varyingIn(curve).filter((name) => !axes.includes(name))
  const hasCurve = isPoint || (fits && further.length <= (isOverMetric ? 1 : 0))
  const measured = (): number | undefined =>
    findings.summary.find(
      ({ metric, method, factors: at }) =>
        metric === chart.x && method !== 'theory' && factors.every((name) => at[name] === values[name]),
    )?.estimate
  const x = isOverMetric && isPoint ? measured() : hasCurve && axes.length > 0 ? values[chart.x] : undefined
  return { values, differences, hasOtherWindow, hasCurve, isPoint, x }
}

import type { ChartSpec, PlainValue } from '../../../analysis/record.ts'
import { byFactors, keepsLevel, yMetrics, ignoredKeys } from '../../../analysis/chart/check-chart.ts'
import { isAbsent, keepsPoint } from '../../../analysis/chart/variants.ts'
import type { Study } from '../../study/study.ts'
import type { LintRule, Report } from './rule.ts'

/** Curves that a reader can tell apart. */
const mostCurves = 6

/** Looks at each chart of a study by itself; the path of a finding begins within the chart. */
export function inEachChart(look: (chart: ChartSpec, report: Report, study: Study) => void): LintRule['find'] {
  return ({ study }, report) => {
    for (const [i, chart] of study.description.charts.entries())
      look(chart, (path, text) => report(['charts', i, ...path], text), study)
  }
}

export const chartRules: readonly LintRule[] = [
  {
    code: 'ignored-key',
    severity: 'error',
    why: 'The chart is drawn without this key, and so differs from what the study says.',
    find: inEachChart((chart, report) => {
      for (const [key, text] of ignoredKeys(chart)) report([key], `Chart "${chart.id}": ${text}`)
    }),
  },
  {
    code: 'many-curves',
    severity: 'warning',
    why: 'A chart with more than six curves is hard to read: colours and dash patterns become indistinguishable.',
    find: inEachChart((chart, report, study) => {
      // Several metrics with "by" have a panel each.
      const by = byFactors(chart)
      const kept = study.points.filter((point) => keepsPoint(study.description, chart, point))
      const curves =
        by.length === 0
          ? yMetrics(chart).length
          : new Set(kept.map((point) => JSON.stringify(by.map((name) => point[name])))).size
      if (curves > mostCurves && chart.kind !== 'table')
        report([], `Chart "${chart.id}" has ${curves} curves; use "where" or "facet" to show at most ${mostCurves}.`)
    }),
  },
  {
    code: 'bar-without-zero',
    severity: 'error',
    why: 'Bar length is read as the value, so bars on an axis without zero distort ratios.',
    find: inEachChart(({ id, kind, yScale }, report) => {
      const text = `Chart "${id}" draws bars on a logarithmic axis, which has no zero; use kind line or a linear axis.`
      if (kind === 'bar' && yScale === 'log') report(['yScale'], text)
    }),
  },
  {
    code: 'hidden-interval',
    severity: 'warning',
    why: 'Without confidence intervals, a chart does not show which differences are just noise.',
    find: inEachChart(({ id, band }, report) => {
      if (band === 'none') report(['band'], `Chart "${id}" hides the confidence intervals; remove "band: none".`)
    }),
  },
  {
    code: 'uneven-bars',
    severity: 'warning',
    why: 'Bars are drawn evenly spaced, which misrepresents unevenly spaced x values.',
    find: inEachChart((chart, report, study) => {
      const levels = keptLevels(study, chart, chart.x)
      if (chart.kind !== 'bar' || levels.length < 3 || !levels.every((level) => typeof level === 'number')) return
      const steps = levels.slice(1).map((level, k) => level - levels[k]!)
      const even = steps.every((step) => Math.abs(step - steps[0]!) <= 1e-9 * Math.abs(steps[0]!))
      const text = `The levels of "${chart.x}" are not evenly spaced, but the bars of chart "${chart.id}" are; use kind line.`
      if (!even) report(['x'], text)
    }),
  },
]

function keptLevels({ description }: Study, chart: ChartSpec, name: string): PlainValue[] {
  const levels = description.factors.find((factor) => factor.name === name)?.levels ?? []
  return levels.filter((level) => keepsLevel(chart, name, level) && !isAbsent(description, level))
}

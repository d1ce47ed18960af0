import type { ChartSpec } from '../../../../analysis/chart/chart-spec.ts'
import { isUnbounded } from '../../../../analysis/chart/chart-data.ts'
import { yNames } from '../../../../analysis/chart/check-chart.ts'
import { linearRange, logRange, place } from '../../../../analysis/chart/scales.ts'
import { keptRows } from '../../../../analysis/chart/study-columns.ts'
import { shownRows } from '../../../../analysis/chart/wording.ts'
import { clippedTo, limitsOfRows } from '../../../../analysis/possible.ts'
import type { PlainValue } from '../../../../analysis/record.ts'
import type { SummaryRow } from '../../../../analysis/summary.ts'
import type { Findings } from '../../../../experiments/run/sweep/findings.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { metricLabel, parameterLabel } from '../words.ts'
import { type Figure, readingsAt, stopsOf, stopText, xLabel } from './figure.ts'
import { failuresOf, levelsIn } from './plot.ts'
import type { Standing } from './standing.ts'
import { dotText, levelText } from './texts.ts'

/** The values of a figure, a table for each panel. */
export function ValuesTable({ figure }: { readonly figure: Figure }) {
  return figure.sheets.map((sheet, i) => (
    <div key={i} class="scrolls" tabIndex={0} role="group" aria-label={`Values: ${sheet.title}`}>
      <table>
        <caption>{sheet.title}</caption>
        <thead>
          <tr>
            <th scope="col">{xLabel(figure)}</th>
            {sheet.lines.map(({ label }) => (
              <th key={label} scope="col">
                {label || 'This sweep'}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {stopsOf(figure, sheet).map((at) => {
            const readings = readingsAt(figure, sheet, at)
            return (
              <tr key={at}>
                <th scope="row">{stopText(figure, at)}</th>
                {sheet.lines.map((line) => {
                  const { text = '–', theory = '' } = readings.find((one) => one.line === line) ?? {}
                  return (
                    <td key={line.label}>
                      {text}
                      {theory && <small> closed form {theory}</small>}
                    </td>
                  )
                })}
              </tr>
            )
          })}
        </tbody>
      </table>
    </div>
  ))
}

interface HeatMapProps {
  readonly model: Model
  readonly findings: Findings
  readonly chart: ChartSpec
  readonly standing: Standing
}

/** A heat map as a table of its values, bluer where they are larger. */
export function HeatMap({ model, findings, chart, standing }: HeatMapProps) {
  const x = chart.x
  const y = yNames(chart)[0]!
  const z = chart.z!
  const facet = chart.facet
  const { description } = findings
  const rows = keptRows(description, chart, shownRows(description, findings.summary)).filter(
    ({ metric, method }) => metric === z && method !== 'theory',
  )
  const possible = limitsOfRows(description.metrics, rows)
  const isLog = chart.zScale === 'log'
  const values = rows.map(({ estimate }) => estimate)
  const range = isLog ? logRange(values) : linearRange(values, false)
  const cell = (row: SummaryRow | undefined) => {
    if (row === undefined || !Number.isFinite(row.estimate))
      return <td>{row && isUnbounded(row) ? 'unbounded' : '–'}</td>
    const { estimate, low, high, factors, unit } = clippedTo(possible(z), row, row.estimate)
    const isHere = standing.isPoint && Object.entries(factors).every(([name, level]) => standing.values[name] === level)
    const dot = { x, y: estimate, low, high, hasInterval: Number.isFinite(low), segment: 0, ...failuresOf(row) }
    return (
      <td class={isHere ? 'here' : undefined} style={{ '--heat': Math.max(0, place(range, isLog, estimate)) || 0 }}>
        {dotText(model, { name: z, unit }, dot)}
        {isHere && <small> this setting</small>}
      </td>
    )
  }
  const rowAt = (levels: Readonly<Record<string, PlainValue>>): SummaryRow | undefined =>
    rows.find(({ factors }) => Object.entries(levels).every(([name, level]) => factors[name] === level))
  const panels = facet === undefined ? [{}] : levelsIn(findings, chart, facet).map((level) => ({ [facet]: level }))
  return panels.map((panel: Record<string, PlainValue>, i) => (
    <div key={i} class="chart heat scrolls" tabIndex={0} role="group" aria-label={metricLabel(model, z)}>
      <table>
        {facet !== undefined && (
          <caption>{`${parameterLabel(model, facet)}: ${levelText(model, facet, panel[facet]!)}`}</caption>
        )}
        <thead>
          <tr>
            <th scope="col" rowSpan={2}>
              {parameterLabel(model, x)}
            </th>
            <th scope="colgroup" colSpan={levelsIn(findings, chart, y).length}>
              {parameterLabel(model, y)}
            </th>
          </tr>
          <tr>
            {levelsIn(findings, chart, y).map((level) => (
              <th key={level} scope="col">
                {levelText(model, y, level)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {levelsIn(findings, chart, x).map((across) => (
            <tr key={across}>
              <th scope="row">{levelText(model, x, across)}</th>
              {levelsIn(findings, chart, y).map((level) => cell(rowAt({ ...panel, [x]: across, [y]: level })))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  ))
}

import { AnalysisError } from '../errors.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import { asNumber, plainValue } from './cell-values.ts'
import { type Columns, type FactorLine, factorLines, factorText, type TableOwner, unitOfRow } from './factor-table.ts'

/** The file of a results folder that holds the measurements of its study. */
export const measuredFile = 'measured.csv'

/** A measured value, in the base unit of its metric. */
export interface MeasuredEstimate {
  readonly value: number
  /** Ends of its error bar; NaN where there is none. */
  readonly low: number
  readonly high: number
}

/** What a real system did at one setting, or in one window of time, in the terms of a study. */
export interface MeasuredPoint {
  /** Its entry in the legend. */
  readonly label: string
  /** Name of the file or folder that it comes from. */
  readonly file: string
  /** The factors whose values are known; a value need not be one of the levels. */
  readonly factors: Readonly<Record<string, PlainValue>>
  /** Only in a time series: the middle of its window, s. */
  readonly time?: number
  /** Level of the confidence intervals that the error bars are; absent where they reach two standard errors each way. */
  readonly confidence?: number
  readonly metrics: Readonly<Record<string, MeasuredEstimate>>
}

type Row = MeasuredPoint & MeasuredEstimate & { readonly point: number; readonly metric: string; readonly unit: string }

const before: Columns<Row> = { label: ({ label }) => label, file: ({ file }) => file, point: ({ point }) => point }
const after: Columns<Row> = {
  time: ({ time }) => time ?? null,
  metric: ({ metric }) => metric,
  unit: ({ unit }) => unit,
  value: ({ value }) => value,
  low: ({ low }) => low,
  high: ({ high }) => high,
  confidence: ({ confidence }) => confidence ?? null,
}

/**
 * The content of `measured.csv`: a row for each point and metric, with the columns
 * `label,file,point,<factors...>,time,metric,unit,value,low,high,confidence`.
 * @throws AnalysisError when a column name would appear twice.
 */
export function measuredText(study: StudyDescription, points: readonly MeasuredPoint[]): string {
  const rows = points.flatMap((point, index) =>
    study.metrics.flatMap(({ name, unit }): Row[] => {
      const estimate = point.metrics[name]
      return estimate === undefined ? [] : [{ ...point, ...estimate, point: index + 1, metric: name, unit }]
    }),
  )
  return factorText(study.factors, before, after, rows)
}

/**
 * The points of a text that `measuredText` has made.
 * @param file Its name, for messages.
 * @throws AnalysisError naming file and line when the text is cut off or is no such table.
 */
export function parseMeasured(text: string, file: string, owner: TableOwner): MeasuredPoint[] {
  const table = {
    before: Object.keys(before),
    after: Object.keys(after),
    otherwise: 'these are not the measurements of a Meanwhile study',
  }
  // Without an owner, a factor may have any value, or none.
  const lines = factorLines(text, file, table)
  const points = Map.groupBy(lines, (line) => JSON.stringify(table.before.map((column) => line.text(column))))
  return [...points.values()].map((rows): MeasuredPoint => {
    const first = rows[0]!
    const time = first.number('time')
    const confidence = first.number('confidence')
    return {
      label: first.text('label'),
      file: first.text('file'),
      factors: knownFactors(first, owner),
      ...(!Number.isNaN(time) && { time }),
      ...(!Number.isNaN(confidence) && { confidence }),
      metrics: Object.fromEntries(rows.map((row) => [row.text('metric'), estimateOf(row, owner)])),
    }
  })
}

function knownFactors({ factors, where }: FactorLine, { study }: TableOwner): Record<string, PlainValue> {
  const known = Object.entries(factors).filter(([, value]) => value !== '')
  return Object.fromEntries(
    known.map(([name, value]) => {
      const factor = study.factors.find((one) => one.name === name)
      if (factor === undefined) throw new AnalysisError(`${where}: the study has no factor "${name}".`)
      return [name, factor.levels.find((level) => asNumber(plainValue(String(level))) === asNumber(value)) ?? value]
    }),
  )
}

function estimateOf(row: FactorLine, owner: TableOwner): MeasuredEstimate {
  const unit = unitOfRow(row, 'metric', owner)
  if (row.text('unit') !== unit)
    throw new AnalysisError(`${row.where}: unit is "${row.text('unit')}"; expected "${unit}".`)
  return { value: row.number('value'), low: row.number('low'), high: row.number('high') }
}

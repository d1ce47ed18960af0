import type { TableRow } from '../../analysis/csv/table.ts'
import { findColumn, shownNames } from '../../models/contract/data/column-name.ts'
import { type Column, type FileReader, tellOfFile } from '../../models/contract/data/input-texts.ts'

import { logColumn, logColumnNames, type LogField, logFieldOf } from '../inputs/measurements/logs/log-column.ts'
import { type LogFormat, logFormatOf } from '../inputs/measurements/logs/read-log.ts'
import type { RequestLog } from '../inputs/measurements/logs/request-log.ts'
import { withSeconds } from '../inputs/table/date-times.ts'
import { isValue, namesInComment, studyRows, withoutTotals } from '../inputs/table/study-table.ts'

/**
 * Makes the reader of the data files that parameter values name: it returns a whole text, or one column of a table or
 * of a request log.
 * @param text finds the text of a file by its path: see `StudyLibrary`
 */
export function inputReader(text: (path: string, mayBeLog?: boolean) => string | undefined): FileReader {
  return {
    text,
    column(path, called, base, areArrivals = false) {
      const written = text(path, true)
      if (written === undefined) return undefined
      const format = logFormatOf(written)
      if (format === undefined) return columnOf(written, path, called, base)
      const usual = areArrivals || base === '1/s' ? 'time' : base === 'B' ? 'bytes' : 'latency'
      const asked = called === undefined ? ({ field: usual } as const) : fieldsAsked(format, path, called)
      if (asked === undefined) {
        const own = columnOf(text(path)!, path, called, base)
        const unitWarning = `${path}: JMeter writes "${own.name}" in ms; give that unit, or name no column to get the whole response time.`
        return /^(?:elapsed|Latency)$/.test(own.name) ? { ...own, unitWarning } : own
      }
      const log = logIn(format, path, written)
      const column = logColumn(log, asked.field, 'condition' in asked ? asked.condition : undefined)
      if (log.isCoarse && column.areArrivals && base !== '1/s')
        tellOfFile(`${path} has whole seconds only, so its arrivals are spread at random within each second.`)
      return column
    },
  }
}

/** The log that was read last, for as long as there is memory to spare: a study names several of its columns. */
let last: WeakRef<{ readonly text: string; readonly log: RequestLog }> | undefined

function logIn(format: LogFormat, path: string, text: string): RequestLog {
  const known = last?.deref()
  if (known?.log.path === path && known.text === text) return known.log
  const log = format.read(path, text)
  last = new WeakRef({ text, log })
  return log
}

/** What is asked of a log of requests; undefined for one of its own columns, by name or number, which is read as in any table. */
function fieldsAsked(
  { header }: LogFormat,
  path: string,
  called: string,
): { field: LogField; condition?: [LogField, string] } | undefined {
  const [, name = called, by, , wanted = ''] = withCondition.exec(called) ?? []
  const own = header?.[findColumn(header, name)]
  if (own !== undefined || /^\d+$/.test(name)) return undefined
  const fieldOf = (one: string): LogField => {
    const field = logFieldOf(one)
    if (field !== undefined) return field
    const others = header === undefined || one === by ? '' : `, or of ${shownNames(header)}`
    throw new RangeError(`${path} has no column "${one}": name one of ${logColumnNames}${others}`)
  }
  return { field: fieldOf(name), ...(by !== undefined && { condition: [fieldOf(by), wanted] }) }
}

/** `value where metric = duration`: a column, and which of the rows count. */
const withCondition = /^(.*\S)\s+where\s+(\S.*?)\s*={1,2}\s*(["']?)(.*)\3$/i

/** Recognises the summaries of wrk, autocannon, oha and k6, which have no column of single requests. */
const summary = /^ +\d+ threads and \d+ connections|"(?:pipelining|requestsPerSec|root_group)":/m

/** @throws RangeError when the table has no such column, or several and none is named */
function columnOf(text: string, path: string, called: string | undefined, base: string | undefined): Column {
  if (summary.test(text.slice(0, 4096)))
    throw new RangeError(
      `${path} sums up a load test and lists no single requests: use it with meanwhile calibrate, or as "measured" in a study`,
    )
  const rows = studyRows(text, (line, problem) => new RangeError(`${path}:${line}: ${problem}`))
  const [first] = rows
  if (first === undefined) throw new RangeError(`${path} is empty`)
  const [, name = called, by, , wanted] = withCondition.exec(called ?? '') ?? []
  // A value may be equal to the number by which its column is asked for.
  const isNumbered = /^\d+$/.test(name ?? '') && Number(name) <= first.cells.length
  const isNamed = name !== undefined && !isNumbered && findColumn(first.cells, name, base) >= 0
  const isHeader = isNamed || !first.cells.some(isValue)
  const header = isHeader
    ? first
    : (namesInComment(text, first) ?? { cells: first.cells.map(() => ''), line: first.line })
  const all = isHeader ? rows.slice(1) : rows
  const index = placeOf(header.cells, path, name, base)
  const chosen = by === undefined ? all : rowsOfKind(all, placeOf(header.cells, path, by), `${by} = `, wanted!, path)
  const { rows: values, totals } = withoutTotals(chosen, index)
  for (const { cells, line } of totals)
    tellOfFile(`${path}:${line}: the row "${cells.join(' ').trim()}" is a total and is ignored.`)
  return {
    cells: withSeconds(
      values.map(({ cells, line }) => ({ text: cells[index] ?? '', line })),
      path,
    ),
    name: header.cells[index]!,
    header: header.cells,
    line: header.line,
  }
}

/** The place of a column by its name, or by its number from 1 on. */
function placeOf(header: readonly string[], path: string, name: string | undefined, base?: string): number {
  const found = name === undefined ? (header.length === 1 ? 0 : -1) : findColumn(header, name, base)
  if (found >= 0) return found
  const number = /^\d+$/.test(name ?? '') ? Number(name) : 0
  if (number >= 1 && number <= header.length) return number - 1
  const problem = name === undefined ? `several columns` : `no column "${name}"`
  const isNamed = header.some((cell) => cell !== '')
  const choice = isNamed ? shownNames(header) : `its ${header.length} columns by number, such as "${path} 1"`
  throw new RangeError(`${path} has ${problem}: name one of ${choice}`)
}

function rowsOfKind(
  rows: readonly TableRow[],
  index: number,
  by: string,
  wanted: string,
  path: string,
): readonly TableRow[] {
  const found = rows.filter(({ cells }) => cells[index] === wanted)
  if (found.length > 0) return found
  const kinds = [...new Set(rows.map(({ cells }) => cells[index] || 'empty cells'))]
  const some = kinds.slice(0, 8).join(', ')
  throw new RangeError(
    `${path} has no row with ${by}${wanted}; it has ${some || 'no rows'}${kinds.length > 8 ? ', ...' : ''}`,
  )
}

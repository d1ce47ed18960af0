import type { Model, PlainValue } from '../../models/definition.ts'
import { type ColumnName, columnName, findColumn, withUnitOf } from '../../models/contract/data/column-name.ts'
import { showGiven } from './place.ts'
import { explaining, StudyError } from './study-error.ts'
import { noParameter } from './values.ts'
import { studyRows } from '../inputs/table/study-table.ts'
import { largestPlan } from './design/plan.ts'
import type { Assignment } from './design.ts'

/**
 * Reads design points from the text of a CSV file, one a row. Its first row names parameters of the model; units stand in
 * the cells (`10ms`) or behind the name (`latency (ms)`).
 * @param shown name of the file, for messages
 * @param taken names that the study sets elsewhere
 * @throws {StudyError} with line and column in the CSV file
 */
export function readCsvPoints(text: string, shown: string, model: Model, taken: readonly string[]): Assignment[] {
  const lines = text.split(/\r\n?|\n/)
  const problemAt = (line: number, column: number, message: string): StudyError =>
    new StudyError(`${shown}:${line}:${column}: ${message}`, shown, line, column)
  const rows = studyRows(text, (line, message) => problemAt(line, 1, message))
  const fail = (line: number, cell: number, message: string): StudyError => {
    const { cells = [] } = rows.find((row) => row.line === line) ?? {}
    return problemAt(line, columnOf(lines[line - 1] ?? '', cells, cell), message)
  }
  const [head] = rows
  if (head === undefined)
    throw fail(1, 0, 'the file is empty; expected a row of parameter names, then a row for each point')
  const names = Object.keys(model.parameters)
  const factors = head.cells.map(
    (cell) => names.find((name) => findColumn([cell], name, model.parameters[name]!.unit) === 0) ?? cell,
  )
  factors.forEach((name, i) => {
    if (name === '') throw fail(head.line, i, `column ${i + 1} has no name; expected a parameter name`)
    if (!names.includes(name)) throw fail(head.line, i, noParameter(name, model))
    if (factors.indexOf(name) < i) throw fail(head.line, i, `the column "${name}" appears twice; keep one`)
    if (taken.includes(name))
      throw fail(head.line, i, `"${name}" is set in the study file or by --set too; keep one of the two`)
  })
  const columns = factors.map((name, i) => {
    if (head.cells[i] === name) return { name, unit: undefined }
    const read = (): ColumnName => columnName(head.cells[i]!, model.parameters[name]!.unit, head.cells)
    return explaining(read, ({ message }) => fail(head.line, i, message))
  })
  const readCell = (cell: string, i: number, line: number): PlainValue =>
    explaining(
      () => model.parameters[factors[i]!]!.parse(withUnitOf(columns[i]!, cell)),
      ({ found, expected }) =>
        fail(line, i, `${factors[i]} is ${showGiven(cell)}${found ? ` (${found})` : ''}; expected ${expected}`),
    )
  if (rows.length > largestPlan + 1) {
    const count = `the file has ${rows.length - 1} points; expected at most ${largestPlan}`
    throw fail(rows[largestPlan + 1]!.line, 0, `${count}. Split the study`)
  }
  if (rows.length === 1) throw fail(head.line, 0, 'the file has no points; expected one row per point below the header')
  const seen = new Map<string, number>()
  return rows.slice(1).map(({ cells, line }) => {
    if (cells.length !== factors.length)
      throw fail(line, 0, `the row has ${cells.length} cells; expected ${factors.length}, one for each name in row 1`)
    const point = Object.fromEntries(cells.map((cell, i) => [factors[i]!, readCell(cell, i, line)]))
    const key = JSON.stringify(point)
    const first = seen.get(key)
    if (first !== undefined) throw fail(line, 0, `the point duplicates row ${first}; keep one`)
    seen.set(key, line)
    return point
  })
}

/** Where a cell begins in its line, from 1. */
function columnOf(line: string, cells: readonly string[], index: number): number {
  let from = 0
  for (const cell of cells.slice(0, index)) from = Math.max(from, line.indexOf(cell, from)) + cell.length + 1
  return Math.max(from, line.indexOf(cells[index] ?? '', from)) + 1
}

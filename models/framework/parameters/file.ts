import {
  fileValue,
  type InputFile,
  pathsOfWholeFiles,
  readColumn,
  readText,
  textOfValue,
  valueForm,
} from './data/input-texts.ts'
import { caught, show, ValueProblem } from '../values/value-problem.ts'
import { findColumn, shownNames } from './data/column-name.ts'
import { numbersOf, valuesOf } from './data/data-column.ts'
import type { Parameter, PlainValue } from './parameter.ts'

function inColumns(text: string, path: string, columns: readonly string[] | undefined): string {
  if (columns === undefined) return text
  const table = caught(RangeError, () => textOfColumns(text, path, columns))
  if (typeof table === 'string') return table
  throw new ValueProblem(path, `a table with the columns ${columns.join(' and ')}`, `cannot be read: ${table.message}`)
}

function valueOfFile(path: string, whole: string, columns: readonly string[] | undefined): string {
  const text = inColumns(whole, path, columns)
  const value = fileValue({ name: path.replace(/^.*[/\\]/, ''), text })
  if (text === whole) pathsOfWholeFiles.set(value, path)
  return value
}

/**
 * A text file, such as a log of service times: `--set log=waits.csv`, or `log: waits.csv` in a study, by the path from the
 * study's folder. Its content belongs to the inputs of a run and travels with it.
 * @param options.default used where no file is given
 * @param options.columns of a table of numbers: whatever its form, the model gets these columns in this order, a row a line
 */
export function file(options: { doc: string; default: InputFile; columns?: readonly string[] }): Parameter<InputFile> {
  const expects = 'the path of a text file that exists'
  const parse = (input: unknown): string => {
    if (typeof input !== 'string' || input === '') throw new ValueProblem(input, expects)
    if (textOfValue(input) !== undefined) return input
    const text = readText(input)
    if (text !== undefined) return valueOfFile(input, text, options.columns)
    // A `name@hash` from saved results still identifies a run without the file. Only `resolve` needs the content.
    if (valueForm.test(input)) return input
    throw new ValueProblem(input, expects)
  }
  const resolve = (value: PlainValue): InputFile => {
    const text = textOfValue(String(value))
    if (text === undefined)
      throw new Error(`The content of the file ${show(value)} is not available: give its path again.`)
    return { name: valueForm.exec(String(value))![1]!, text }
  }
  const { doc } = options
  const value = fileValue(options.default)
  return { kind: 'file', unit: '', doc, default: value, expects, choices: [], parse, resolve, format: String }
}

/**
 * Columns of a table of numbers as plain text, a row a line with commas between its cells. A text that has them so already stays as
 * it is, headings and all: what identifies a run does not change.
 * @param path of the file that is being read
 * @throws RangeError that says what is wrong with the table, and where
 */
function textOfColumns(text: string, path: string, names: readonly string[]): string {
  const { header } = readColumn(path, '1', '')!
  const places = placesOf(header, path, names)
  const columns = places.map((place) => {
    const column = readColumn(path, String(place + 1), '')!
    const cells = [...column.cells].filter(({ text: cell }) => cell !== '')
    const values = valuesOf({ ...column, cells })
    const without = cells.find((cell, i) => cell !== values[i])
    if (without !== undefined)
      throw new RangeError(
        `${path}:${without.line}: "${without.text}" is a missing value; expected a number in each row`,
      )
    const { numbers } = numbersOf({ ...column, cells }, path, '')
    return new Map(cells.map(({ line }, i) => [line, numbers[i]!]))
  })
  const lines = [...new Set(columns.flatMap((column) => [...column.keys()]))].sort((a, b) => a - b)
  const rows = lines.map((line) => {
    const missing = columns.findIndex((column) => !column.has(line))
    if (missing >= 0) throw new RangeError(`${path}:${line}: there is no value of "${names[missing]}"`)
    return columns.map((column) => column.get(line)).join()
  })
  return rows.join('\n') === plainRows(text) ? text : `${names.join()}\n${rows.join('\n')}\n`
}

/** The places of the columns: by their names, and those without a known one in their order. */
function placesOf(header: readonly string[], path: string, names: readonly string[]): number[] {
  const found = names.map((name) => findColumn(header, name, ''))
  const others = header.flatMap((_, i) => (found.includes(i) ? [] : [i]))
  if (found.includes(-1) && header.length !== names.length)
    throw new RangeError(`${path} has the columns ${shownNames(header)}; expected ${names.join(' and ')}`)
  return found.map((place) => (place < 0 ? others.shift()! : place))
}

/** The rows as they are where nothing but headings and numbers stands in the text. */
function plainRows(text: string): string {
  const rows = text.split(/\r?\n/).filter((line) => line.trim() !== '' && !/^\s*["#a-z]/i.test(line))
  return rows
    .map((line) =>
      line
        .trim()
        .split(/[\s,;]+/)
        .map(Number)
        .join(),
    )
    .join('\n')
}

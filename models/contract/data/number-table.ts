import { findColumn, shownNames } from './column-name.ts'
import { numbersOf, valuesOf } from './data-column.ts'
import { readColumn } from './input-texts.ts'

/**
 * Columns of a table of numbers as plain text, a row a line with commas between its cells. A text that has them so already stays as
 * it is, headings and all: what identifies a run does not change.
 * @param path of the file that is being read
 * @throws RangeError that says what is wrong with the table, and where
 */
export function textOfColumns(text: string, path: string, names: readonly string[]): string {
  const { header } = readColumn(path, '1', '')!
  const places = placesOf(header, path, names)
  const columns = places.map((place) => {
    const column = readColumn(path, String(place + 1), '')!
    const cells = column.cells.filter(({ text: cell }) => cell !== '')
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

import { CsvError, parse } from '#csv-parse'
import type { Fail } from '../text-of-file.ts'

/** A row of a table and the line on which it ends, counted from 1. */
export interface TableRow {
  readonly cells: readonly string[]
  readonly line: number
}

/** What a table may have beside its cells. */
export interface TableForm {
  /** Lines that begin with # are skipped. */
  readonly comments?: boolean
  /** Spaces separate the cells if there is no other separator. */
  readonly spaces?: boolean
  /** Cells keep the spaces around them. */
  readonly exact?: boolean
}

/** The separator of a table with one column: a character that occurs in no text. */
const NOTHING = '\u001f'

/**
 * The rows of a table as people, spreadsheets and other programs save it: cells parted by commas, semicolons or tabs, with
 * line ends of any kind, and with decimal commas where no comma parts cells. A title above the header, and empty
 * rows and columns, are skipped.
 */
export function tableRows(written: string, fail: Fail, { comments, spaces, exact }: TableForm = {}): TableRow[] {
  // With `exact`, if the first line ends in a plain \n, any \r is taken to belong to a cell and is kept.
  const lines = exact && !/^.*\r/.test(written) ? written : written.replace(/\r\n?/g, '\n')
  // A row that begins with #DIV/0! is no comment.
  const titled = comments
    ? lines.replace(/^([^\S\n]*)(#(?:DIV\/0!|N\/A|VALUE!|REF!|NUM!|NAME\?|NULL!))/gm, '$1"$2"')
    : lines
  // A spreadsheet may declare the separator in the first line.
  const note = /^\uFEFF?sep=(.)\n/i.exec(titled)
  const text = withoutTitle(titled, note === null ? 0 : 1, comments)
  const [[first = ''] = [], [second = ''] = []] = text
    .slice(note?.[0].length)
    .matchAll(comments ? /^[^\S\n]*[^\s#].*/gm : /^[^\S\n]*\S.*/gm)
  if (first.startsWith('```')) {
    const line = text.slice(0, text.indexOf(first)).split('\n').length
    throw fail(line, 'a line of ``` is a Markdown fence, not part of the table; remove it')
  }
  const separator = note?.[1] ?? separatorOf(first, second, spaces)
  const rows = parsed(separator === ' ' ? text.replace(/^ +| +$|( ) +/gm, '$1') : text, fail, {
    delimiter: separator,
    trim: exact !== true,
    from_line: note === null ? 1 : 2,
    ...(comments && { comment: '#', comment_no_infix: true }),
  }).filter(({ cells }) => cells.some((cell) => cell.trim() !== ''))
  refuseTitle(rows, fail)
  const whole = withoutEmptyColumns(rows)
  if (separator === ';') refuseGroups(whole, fail)
  return separator === ',' || separator === NOTHING || !text.includes(',') ? whole : withDecimalPoints(whole, fail)
}

/** Most lines of a title, with the empty lines and comments around it. */
const titleLines = 20
/** A number, a date or a time, or a piece of `uniform(1, 2)`. `95th` and `99%` are names. */
const noName = /^[-+]?[\d.]+(?:$|[ :/-]|[mµun]?s$)|\([^)]*$/

/**
 * Empties the lines of a title: those of one cell or of prose, above a row of several names.
 * @param from index of the first line that may belong to it
 */
function withoutTitle(text: string, from: number, comments = false): string {
  const lines = text.split('\n', titleLines)
  const isFilled = (line: string): boolean => /[^\s,;"]/.test(line) && !(comments && /^\s*#/.test(line))
  const filled = lines.flatMap((line, i) => (i >= from && isFilled(line) ? { line, i } : []))
  const header = filled.find(({ line, i }, k) => {
    const above = filled.slice(0, k).map((one) => one.line)
    return k > 0 && isTitle(above, line, filled[k + 1]?.line ?? '', filled[k - 1]!.i < i - 1)
  })
  if (header === undefined) return text
  const title = lines.slice(0, header.i)
  return title.map((line, i) => (i < from ? line : '')).join('\n') + text.slice(title.join('\n').length)
}

/** @param isApart whether an empty line is between them and the header */
function isTitle(lines: readonly string[], header: string, firstRow: string, isApart: boolean): boolean {
  const separator = separatorOf(header, firstRow)
  const cellsOf = (line: string): string[] =>
    line
      .replace(/"([^"]*)"/g, (_, quoted: string) => quoted.replaceAll(separator, ' '))
      .split(separator)
      .map((cell) => cell.trim())
      .filter(Boolean)
  const names = cellsOf(header)
  if (names.length < 2 || !firstRow.includes(separator) || names.some((name) => noName.test(name))) return false
  const isSetOff = isApart && cellsOf(firstRow).some((cell) => noName.test(cell))
  const isProse = (line: string): boolean =>
    line.includes(', ') && !header.includes(', ') && (isSetOff || cellsOf(line).length < names.length)
  return lines.every((line) => !line.startsWith('```') && (cellsOf(line).length === 1 || isProse(line)))
}

/** The separator that gives the first line most cells; or a tab or semicolon that gives both lines equally many, as names may have commas. */
function separatorOf(first: string, second: string, spaces = false): string {
  const count = (separator: string, line = first): number => line.replace(/"[^"]*"/g, '').split(separator).length
  // A tab beside a comma or a semicolon only aligns the cells.
  const isAligned = /[,;] *\t|\t *[,;]/.test(first) || !first.trim().includes('\t')
  // R writes no corner cell above the names of the rows.
  const fits = (separator: string): boolean =>
    count(separator) > 1 && [0, 1].includes(count(separator, second) - count(separator))
  if (!isAligned && fits('\t')) return '\t'
  if (fits(';') && count(',', second) < count(',')) return ';'
  const [best = ','] = [',', ';', '\t'].sort((a, b) => count(b) - count(a))
  if (count(best) > 1) return best
  return spaces && count(' ') > 1 ? ' ' : NOTHING
}

interface CellForm {
  readonly delimiter: string
  readonly trim: boolean
  readonly from_line: number
  readonly comment?: string
  readonly comment_no_infix?: boolean
}

function parsed(text: string, fail: Fail, form: CellForm): TableRow[] {
  if (!text.includes('"')) return plainRows(text, form)
  try {
    const options = { bom: true, info: true, relax_column_count: true, record_delimiter: '\n', ...form }
    const records = parse(text, options) as unknown as { record: string[]; info: { lines: number } }[]
    return records.map(({ record, info }) => ({ cells: record, line: info.lines }))
  } catch (error) {
    if (!(error instanceof CsvError)) throw error
    const problem = error.message.replace(/ at line.*| on line.*|\.$/s, '').toLowerCase()
    const line = Number((error as { lines?: number }).lines ?? 1)
    throw fail(line, `this is not valid CSV: ${problem}; expected quotes in pairs, around whole cells`)
  }
}

/** Without quotes each line is a row: logs of millions of lines are read ten times as fast. */
function plainRows(text: string, { delimiter, trim, from_line: from, comment }: CellForm): TableRow[] {
  const rows: TableRow[] = []
  for (const [index, line] of text
    .replace(/^\uFEFF/, '')
    .split('\n')
    .entries()) {
    if (index + 1 < from || (comment !== undefined && (trim ? line.trimStart() : line).startsWith(comment))) continue
    const cells = line.split(delimiter)
    rows.push({ cells: trim ? cells.map((cell) => cell.trim()) : cells, line: index + 1 })
  }
  return rows
}

/** A single cell above rows of values may be a title, or the name and unit of one of the columns. */
function refuseTitle([first, ...others]: readonly TableRow[], fail: Fail): void {
  if (first === undefined || !isAlone(first) || others.every(isAlone)) return
  const problem = `"${first.cells[0]}" is the only cell in the first row; expected a name for each column there`
  throw fail(first.line, `${problem}: add the names, or remove this line`)
}

function isAlone({ cells: [first, ...others] }: TableRow): boolean {
  return first !== '' && others.every((cell) => cell === '')
}

function withoutEmptyColumns(rows: readonly TableRow[]): TableRow[] {
  const [header] = rows
  const width = header?.cells.length ?? 0
  if (header === undefined || (!header.cells.includes('') && rows.every(({ cells }) => cells.length <= width)))
    return [...rows]
  const used: boolean[] = []
  for (const { cells } of rows) for (const [column, cell] of cells.entries()) if (cell !== '') used[column] = true
  return rows.map(({ cells, line }) => ({ cells: cells.filter((_, column) => used[column]), line }))
}

const grouped = /^[+-]?[1-9]\d{0,2}\.\d{3}$/
/** A point that can only be a decimal one. */
const surelyPoint = /^[+-]?(?:\d+\.(?!\d{3}$)\d+|0+\.\d+|\d{4,}\.\d+)$/

/**
 * Where semicolons part the cells many write 2.048 for 2048. It can be either, unless another cell has a decimal point or the column has
 * a thousand without one.
 */
function refuseGroups(rows: readonly TableRow[], fail: Fail): void {
  const unmarked = new Set<number>()
  for (const { cells } of rows) {
    for (const [i, cell] of cells.entries()) {
      if (surelyPoint.test(cell) || surelyDecimal.test(cell)) return
      if (/^[+-]?\d{4,}$/.test(cell)) unmarked.add(i)
    }
  }
  for (const { cells, line } of rows) {
    const cell = cells.find((one, i) => !unmarked.has(i) && grouped.test(one))
    if (cell === undefined) continue
    const choice = `can be ${cell.replace('.', '')} or ${cell}0, and no other cell shows which`
    throw fail(line, `"${cell}" ${choice}: write it in one of these ways`)
  }
}

/** A comma that can only be a decimal one: 1,5 and 0,125 and 1234,125, but not 1,000. */
const surelyDecimal = /^[+-]?(?:\d+,(?!\d{3}(?!\d))|0+,|\d{4,},)\d/
const withComma = /^([+-]?\d+),(\d+)(?![\d.,])/
const pointsAndComma = /^[+-]?[1-9]\d{0,2}(?:\.\d{3})+,\d+$/
const withPoint = /^[+-]?\d+\.\d+(?![\d.])/

/** Where some cell surely has a decimal comma, all have: there, a point says something else. */
function withDecimalPoints(rows: TableRow[], fail: Fail): TableRow[] {
  const example = rows.flatMap(({ cells }) => cells).find((cell) => surelyDecimal.test(cell))
  if (example === undefined) return rows
  return rows.map(({ cells: written, line }, i) => {
    const cells = written.map((cell) => (pointsAndComma.test(cell) ? cell.replaceAll('.', '') : cell))
    // Load testers call a column 99.9%.
    const point = cells.find((cell) => withPoint.test(cell) && !(i === 0 && cell.includes('%')))
    if (point !== undefined)
      throw fail(line, `"${point}" has a decimal point and "${example}" a decimal comma; expected one of the two`)
    return { cells: cells.map((cell) => cell.replace(withComma, '$1.$2')), line }
  })
}

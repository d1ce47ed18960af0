import type { LinkRule } from '../../../engine/index.ts'
import type { TableRow } from '../../../analysis/csv/table.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { namesInComment } from '../table/study-table.ts'
import { type FileUnits, placeOf, readRows, readText, slipOf, TopologyFileError, unitInName } from './file-place.ts'

const bases = { from: '', to: '', latency: 's', bandwidth: 'bit/s' } as const
type What = keyof typeof bases

/** Where an edge list has what: the name of a column, or its number, from 1, where the file has no header. */
export type EdgeColumns = Partial<Record<What, string | number>>

/** A column that was found. */
export interface EdgeColumn {
  /** Counted from 0; -1 where the file does not have it. */
  readonly index: number
  /** For messages: its name or number. */
  readonly called: string | number
  /** Unit of bare numbers. */
  readonly unit: string
}

/** The edges of a list as text, and where its columns are. */
export interface EdgeTable {
  readonly rows: readonly TableRow[]
  readonly columns: Readonly<Record<What, EdgeColumn>>
  /** Number of columns. */
  readonly width: number
}

export interface EdgeTableOptions {
  readonly file: string
  readonly columns?: EdgeColumns
  readonly units?: FileUnits
  readonly defaults?: Partial<LinkRule>
}

/**
 * Reads the table of an edge list. Names of columns stand in its first row or in the comment above it.
 * @throws TopologyFileError when it is empty, lacks a column, or has one twice
 */
export function edgeTable(content: string | Uint8Array, options: EdgeTableOptions): EdgeTable {
  const { file, columns = {}, units = {}, defaults = {} } = options
  const names = { from: 'from', to: 'to', latency: 'latency', bandwidth: 'bandwidth', ...columns }
  const text = readText(content, file)
  const dictionaries = dictionaryEdges(text, file)
  const table = dictionaries ?? readRows(text, file, { spaces: true })
  const [first] = table
  if (first === undefined) throw new TopologyFileError(`${file}: the file is empty, expected a header and edges.`)
  const isNumbered = dictionaries === undefined && Object.values(names).some((name) => typeof name === 'number')
  const above = dictionaries === undefined ? namesInComment(text, first) : undefined
  const isNamedAbove = above !== undefined && !has(first, names) && (isNumbered || has(above, names))
  const header = isNamedAbove ? above : isNumbered ? { cells: first.cells.map(() => ''), line: first.line } : first
  if (isNumbered) {
    refuseHeader(first, names, file)
    refuseNeighbours(text, table, names, file)
  }

  const find = (what: What): EdgeColumn => {
    const called = names[what]
    const index = typeof called === 'number' ? called - 1 : placeOf(called, bases[what], header, file)
    const isFound = index >= 0 && index < header.cells.length
    const fallback = what === 'from' || what === 'to' ? undefined : defaults[what]
    if (!isFound && (fallback === undefined || columns[what] !== undefined || slipOf(String(called), header.cells)))
      throw missing(what, called, header, file, isNumbered)
    if (!isFound && what in others) refuseOther(what as keyof typeof others, header, Object.values(names), file)
    return { index: isFound ? index : -1, called, unit: isFound ? unitOf(what, header.cells[index]!) : '' }
  }
  const unitOf = (what: What, name: string): string => {
    if (what === 'from' || what === 'to') return ''
    return units[what] ?? unitInName(name, bases[what], header.cells, `${file}, line ${header.line}`, units)
  }
  return {
    rows: isNumbered || isNamedAbove ? table : table.slice(1),
    columns: { from: find('from'), to: find('to'), latency: find('latency'), bandwidth: find('bandwidth') },
    width: header.cells.length,
  }
}

/** What other programs call the quantities of an edge. */
export const others = {
  latency: /^(?:delay|lat(?:enc|$|[^a-z])|propagation)/i,
  bandwidth: /^(?:capacity|speed|bw(?:$|[^a-z])|throughput|bandwidth|datarate|data[ _]rate)/i,
}

/** A default for all edges would take the place of what the file says under another name. */
function refuseOther(
  what: keyof typeof others,
  { cells, line }: TableRow,
  taken: readonly (string | number | undefined)[],
  file: string,
): void {
  const other = cells.find((name) => others[what].test(name.trim()) && !taken.includes(name))
  if (other === undefined) return
  throw new TopologyFileError(
    `${file}, line ${line}: there is no column "${what}", and "${other}" looks like it. Set columns: { ${what}: ` +
      `'${other}' }; to use the default ${what} for all edges, leave that column out of the file.`,
  )
}

function missing(
  what: What,
  called: string | number,
  { cells, line }: TableRow,
  file: string,
  isNumbered: boolean,
): TopologyFileError {
  const place = `${file}, line ${line}: `
  if (isNumbered) {
    const expected = typeof called === 'number' ? `column ${called}` : 'a column'
    return new TopologyFileError(`${place}${cells.length} cells, expected ${expected} for "${what}".`)
  }
  return new TopologyFileError(
    `${place}column "${called}" is missing.${didYouMean(String(called), cells)} ` +
      `It has: ${cells.join(', ')}. If the file has no header, give columns by number, such as from: 1.`,
  )
}

/** Whether a row has the names of both ends of an edge. */
function has({ cells }: TableRow, { from, to }: EdgeColumns): boolean {
  return cells.includes(String(from)) && cells.includes(String(to))
}

/** What other programs call the two ends of an edge. */
export const ends = [
  /^(?:from|source|src|start|tail|node[ _]?1)$|^from ?node/i,
  /^(?:to|target|dst|dest|destination|end|head|node[ _]?2)$|^to ?node/i,
]

/** Names of columns would be taken for hosts where a file is said to have none. */
function refuseHeader({ cells, line }: TableRow, { from, to }: EdgeColumns, file: string): void {
  const [first, second] = [from, to].map((column) => cells[Number(column) - 1] ?? '')
  if (!ends[0]!.test(first!) || !ends[1]!.test(second!)) return
  throw new TopologyFileError(
    `${file}, line ${line}: "${first}" and "${second}" are column names, but numbered columns imply that there is ` +
      `no header. Give them by name: from: '${first}', to: '${second}'.`,
  )
}

/** Rejects adjacency lists (igraph's LGL, `# Oslo`; or `Oslo 2` above dictionaries), which would parse as edges. */
function refuseNeighbours(text: string, rows: readonly TableRow[], { from, to }: EdgeColumns, file: string): void {
  const cell = (row: TableRow, column: string | number | undefined): string => row.cells[Number(column) - 1] ?? ''
  const isBelowHost = /^\s*#\s*\S+[^\S\r\n]*(?:[\r\n]|$)/.test(text)
  const isNumber = (written: string): boolean => /^[-+.\d]+(?:e[-+]?\d+)?$/i.test(written)
  const isLgl =
    isBelowHost && rows.every((row) => isNumber(cell(row, to))) && !rows.every((row) => isNumber(cell(row, from)))
  const wrong = isLgl ? rows[0] : rows.find((row) => cell(row, to).startsWith('{'))
  if (wrong === undefined) return
  throw new TopologyFileError(
    `${file}, line ${wrong.line}: "${wrong.cells.join(' ')}" is an adjacency list entry, not an edge. Expected ` +
      'both hosts in each row: save the network as an edge list or as GraphML.',
  )
}

/** Two hosts and a dictionary, parted by spaces, tabs, commas or semicolons. */
const edge = /^\s*([^\s,;]+)(?:\s*[,;]\s*|\s+)([^\s,;]+)(?:\s*[,;]\s*|\s+)\{(.*)\}\s*$/
const endsInDictionary = /^[^{]*\{.*\}\s*$/
const quoted = String.raw`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"`
const word = String.raw`[^'"(){}[\],\s]+`
const scalar = String.raw`${quoted}|${word}(?:\s+${word})*`
/** NumPy 2 writes its scalars with their type, as in `np.float64(30.0)`. */
const entry = new RegExp(String.raw`\s*(${quoted})\s*:\s*(?:np\.\w+\((${scalar})\)|(${scalar}))\s*(?:,|$)`, 'y')

/**
 * The edges of a list that has the data of each in a dictionary behind it, as NetworkX writes them: `Oslo Bergen {'latency': 0.007}`.
 * @returns a table with the keys for names of columns; undefined for any other text
 * @throws TopologyFileError for a line that is no such edge
 */
export function dictionaryEdges(text: string, file: string): TableRow[] | undefined {
  const lines = text.split(/\r\n?|\n/).map((written, index) => ({ written, line: index + 1 }))
  const edges = lines.filter(({ written }) => /^\s*[^\s#]/.test(written))
  if (edges[0] === undefined || !endsInDictionary.test(edges[0].written)) return undefined
  const found = edges.map(({ written, line }) => {
    const [, from, to, inside] = edge.exec(written) ?? []
    const data = inside === undefined ? undefined : entriesOf(inside)
    if (data !== undefined) return { from: from!, to: to!, data, line }
    throw new TopologyFileError(
      `${file}, line ${line}: "${written.trim()}" is not two hosts without spaces in their names and a dictionary of numbers and texts. ` +
        "Expected lines such as Oslo Bergen {'latency': 0.007}; GraphML keeps names with spaces.",
    )
  })
  const keys = [...new Set(found.flatMap(({ data }) => [...data.keys()]))]
  return [
    { cells: ['from', 'to', ...keys], line: edges[0].line },
    ...found.map(({ from, to, data, line }) => ({
      cells: [from, to, ...keys.map((key) => data.get(key) ?? '')],
      line,
    })),
  ]
}

/** What a dictionary of Python says, without its quotes; undefined when it holds anything but numbers and texts. */
function entriesOf(inside: string): Map<string, string> | undefined {
  const entries = new Map<string, string>()
  entry.lastIndex = 0
  while (entry.lastIndex < inside.trimEnd().length) {
    const [, key, ofNumpy, value = ofNumpy] = entry.exec(inside) ?? []
    if (key === undefined || value === undefined) return undefined
    entries.set(unquoted(key), value === 'None' || value === 'nan' ? '' : unquoted(value))
  }
  return entries
}

function unquoted(text: string): string {
  return /^['"]/.test(text) ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text
}

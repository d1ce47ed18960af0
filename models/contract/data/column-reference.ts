import { readingOf } from '../values/units.ts'

/** A column of a file, as distributions and arrivals name it: `waits.csv service (ms)`. */
export interface ColumnReference {
  readonly path: string
  /** Undefined where the file has a single column. */
  readonly name: string | undefined
  /** Of the numbers that have none in the file. */
  readonly unit: string | undefined
}

/** Paths end at these wherever they stand; a column may be called `http.time`. */
const common = /^(\S.*?\.(?:csv|tsv|txt|dat|log))(?:\s+(\S.*))?$/i
const quoted = /^(?:'([^']+)'|"([^"]+)")(?:\s+(\S.*))?$/
/** `1.ms` is a number with its unit. */
const other = /^(?![-+]?\d+\.)(\S[^,]*?\.[a-z]\w*)(?:\s+(\S.*))?$/i
const word = /^([a-z_/~][^\s,]*)(?:\s+(\S.*))?$/i

/**
 * Reads the name of a column; undefined for numbers.
 * @param base unit of the values that are asked for, to tell the unit in `service (ms)` from the name of a column
 */
export function columnReference(text: string, base: string): ColumnReference | undefined {
  const [, single, double, behindQuotes] = quoted.exec(text) ?? []
  const [, bare, behind] = common.exec(text) ?? other.exec(text) ?? word.exec(text) ?? []
  const path = single ?? double ?? bare
  if (path === undefined) return undefined
  const column = path === bare ? behind : behindQuotes
  const [, name, unit = ''] = /^(?:(.*\S)\s*)?\(\s*([^()]+?)\s*\)$/.exec(column ?? '') ?? []
  return readingOf(unit, base) === undefined || unit === ''
    ? { path, name: column, unit: undefined }
    : { path, name, unit }
}

/** Writes such a name so that it is read as it was meant. */
export function referenceText({ path, name, unit }: ColumnReference, base: string): string {
  const behind = [...(name === undefined ? [] : [name]), ...(unit === undefined ? [] : [`(${unit})`])]
  const plain = [path, ...behind].join(' ')
  if (columnReference(plain, base)?.path === path) return plain
  return [path.includes("'") ? `"${path}"` : `'${path}'`, ...behind].join(' ')
}

import type { TableRow } from '../../../analysis/csv/table.ts'
import { TopologyFileError } from './file-place.ts'

/** Two hosts and a dictionary, parted by spaces, tabs, commas or semicolons. */
const edge = /^\s*([^\s,;]+)(?:\s*[,;]\s*|\s+)([^\s,;]+)(?:\s*[,;]\s*|\s+)\{(.*)\}\s*$/
const endsInDictionary = /\{.*\}\s*$/
const quoted = String.raw`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"`
const entry = new RegExp(String.raw`\s*(${quoted})\s*:\s*(${quoted}|[^'"(){}[\],]+?)\s*(?:,|$)`, 'y')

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
    const [, key, value] = entry.exec(inside) ?? []
    if (key === undefined || value === undefined) return undefined
    entries.set(unquoted(key), value === 'None' ? '' : unquoted(value))
  }
  return entries
}

function unquoted(text: string): string {
  return /^['"]/.test(text) ? text.slice(1, -1).replace(/\\(.)/g, '$1') : text
}

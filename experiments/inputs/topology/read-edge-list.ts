import { checkOptions, type LinkRule, type OptionNames, type Topology } from '../../../engine/index.ts'
import type { TableRow } from '../../../analysis/csv/table.ts'
import { edgeTable, type EdgeColumns } from './edge-table.ts'
import { checkReader, readQuantity, NeedsOption, TopologyFileError, type FileUnits } from './file-place.ts'
import { topologyOfFile, type FileEdge, type FileGraph } from './links-of-file.ts'

/** Options of `readEdgeList`. */
export interface EdgeListOptions {
  /** The file's name, for messages. */
  file: string
  /**
   * Names of the columns (default: `from`, `to`, `latency`, `bandwidth`); other columns are ignored. For a file without
   * a header, give column numbers from 1: `{ from: 1, to: 2, latency: 4 }`.
   */
  columns?: EdgeColumns
  /** Units of bare numbers. Default: the unit in the column name, such as `latency (ms)`, or else s and bit/s. */
  units?: FileUnits
  /** Latency (seconds) or bandwidth (bit/s) of edges that have none. By default a missing value is an error. */
  defaults?: Partial<LinkRule>
  /** Whether each row is one direction; two opposite rows form one connection. Default false. */
  directed?: boolean
  /** Whether repeated edges are parallel links. Default false: they are rejected as mistakes. */
  parallel?: boolean
  /**
   * All hosts, in id order. Default: the hosts in the rows, in order of appearance; names that differ only in case or
   * the like are then rejected as probable misspellings.
   */
  hosts?: readonly string[]
}

const known: OptionNames<EdgeListOptions> = {
  file: true,
  columns: true,
  units: true,
  defaults: true,
  directed: true,
  parallel: true,
  hosts: true,
}

/**
 * Reads a topology from a table: a header, then a row for each edge, such as `a,b,10ms,1Gbps`; in place of commas there may
 * be semicolons, tabs or spaces.
 * @throws TopologyFileError naming file, line and column, when a column or a cell is missing or no such quantity, an
 *   edge is there twice, or a host is not among those given
 */
export function readEdgeList(content: string | Uint8Array, options: EdgeListOptions): Topology {
  checkReader('readEdgeList', options, known)
  checkOptions('readEdgeList, columns', options.columns ?? {}, { from: true, to: true, latency: true, bandwidth: true })
  const { hosts, edges } = graphOfList(content, options)
  return topologyOfFile(hosts, edges, options.defaults ?? {})
}

/** The hosts and edges of an edge list. */
export function graphOfList(content: string | Uint8Array, options: EdgeListOptions): FileGraph {
  const { file, defaults = {}, directed = false } = options
  const { rows, columns, width } = edgeTable(content, options)
  const cell = (row: TableRow, what: keyof typeof columns): string | undefined => {
    const { index, called } = columns[what]
    const text = row.cells[index] ?? ''
    if (text !== '') return text
    if (what !== 'from' && what !== 'to' && defaults[what] !== undefined) return undefined
    throw new TopologyFileError(`${file}, line ${row.line}, column "${called}": the cell is empty.`)
  }
  const quantity = (row: TableRow, what: 'latency' | 'bandwidth', base: 's' | 'bit/s'): number | undefined => {
    const text = cell(row, what)
    const { called, unit } = columns[what]
    return text === undefined
      ? undefined
      : readQuantity(text, base, unit, `${file}, line ${row.line}, column "${called}"`)
  }
  const edges = rows.map((row): FileEdge => {
    if (row.cells.length > width)
      throw new TopologyFileError(
        `${file}, line ${row.line}: ${row.cells.length} cells, expected the ${width} of the header.`,
      )
    return {
      from: cell(row, 'from')!,
      to: cell(row, 'to')!,
      latency: quantity(row, 'latency', 's'),
      bandwidth: quantity(row, 'bandwidth', 'bit/s'),
      directed,
      where: `${file}, line ${row.line}`,
    }
  })
  if (options.parallel !== true) refuseDuplicates(edges)
  const hosts = options.hosts ?? hostsOf(edges)
  const named = Array.from(hosts, (name) => ({ name }))
  if (named.length === 0) throw new TopologyFileError(`${file}: there is no edge, expected at least one.`)
  return { hosts: named, edges }
}

/** The same for names that are probably spellings of one. */
export const plainName = (name: string): string => name.normalize('NFKC').toLowerCase().replace(/\.$/, '')

/** The names in edges, in order of appearance. */
function hostsOf(edges: readonly FileEdge[]): Iterable<string> {
  const hosts = new Map<string, { name: string; where: string }>()
  for (const { from, to, where } of edges) {
    for (const name of [from, to]) {
      const plain = plainName(name)
      const before = hosts.get(plain)
      if (before === undefined) hosts.set(plain, { name, where })
      else if (before.name !== name)
        throw new NeedsOption(
          `${where}: "${name}" is almost "${before.name}" (${before.where}). Spell each host consistently`,
          'if they are different hosts, list all hosts in the option "hosts"',
        )
    }
  }
  return Array.from(hosts.values(), ({ name }) => name)
}

function refuseDuplicates(edges: readonly FileEdge[]): void {
  const seen = new Map<string, FileEdge>()
  for (const edge of edges) {
    const { from, to, directed, where } = edge
    const key = JSON.stringify(directed || from < to ? [from, to] : [to, from])
    const before = seen.get(key)
    if (before !== undefined) {
      throw new TopologyFileError(
        `${where}: the edge between "${from}" and "${to}" is already defined (${before.where}). Remove ` +
          `one${directed ? '' : ', read the file as directed'}, or set "parallel: true" if there are two links.`,
      )
    }
    seen.set(key, edge)
  }
}

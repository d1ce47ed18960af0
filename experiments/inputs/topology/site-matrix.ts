/** Reads measured latencies between sites, from a square table or from a list of pairs, and closes their gaps. */
import type { TableRow } from '../../../analysis/csv/table.ts'
import { many } from '../../../analysis/methods/words.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { tellOfFile } from '../../../models/contract/data/input-texts.ts'
import { largest, type Sites } from '../../../models/contract/network/sites.ts'
import { caught } from '../../../models/contract/values/value-problem.ts'
import { dictionaryEdges, edgeTable, ends } from './edge-table.ts'
import { readQuantity, readRows, TopologyFileError } from './file-place.ts'
import type { FileGraph } from './links-of-file.ts'
import { hasNamesOnTop, isEntry, isGap, type LatencyMatrix, squareMatrix } from './read-latency-matrix.ts'
import { columnsOfList, defaults, howToChoose, isLatency } from './site-edges.ts'
import {
  checkLimit,
  checkUnit,
  countRows,
  endOfLine,
  headOf,
  latencyFactor,
  type SiteFile,
  someNames,
} from './site-file.ts'

/** One measurement, one way, s; NaN if it has failed. */
type Pair = readonly [from: string, to: string, latency: number]

/** The rows of a list of pairs; enough for both directions of the largest matrix. */
const mostPairs = 10_000_000

export function matrixOfTable(source: SiteFile): Sites {
  const { file, text, units } = source
  const head = headOf(text)
  const first = dictionaryEdges(head, file) ?? readRows(head, file, { spaces: true })
  if (isList(first, source)) return withoutGaps(matrixOfPairs(pairsOfList(source), file), source)
  const { cells = [] } = first[0] ?? {}
  checkLimit(
    file,
    Math.max(cells.length, countRows(text, largest.sitesOfMatrix + 1)) - 1,
    largest.sitesOfMatrix,
    'sites',
  )
  if (source.column !== undefined)
    throw new TopologyFileError(`${file} is a square matrix, which has no column "${source.column}" to choose.`)
  const { names, rows } = squareMatrix(text, { file, units }, true)
  const [corner = ''] = cells
  checkUnit(file, corner, 's', units.latency)
  const factor = latencyFactor(source, [corner, ...(text.match(/^#.*/gm) ?? [])].join(' '))
  return withoutGaps({ names, rows: rows.map((row) => row.map((value) => factor * value)) }, source)
}

/** Whether the first rows of a table are those of a list of pairs, and not of a square matrix. */
function isList(table: readonly TableRow[], { file, given, column }: SiteFile): boolean {
  const [first = [], second = first, third = []] = table.map(({ cells }) => cells)
  const isColumn = (name: string | undefined): boolean => !first.every(isEntry) && first.includes(name!, 1)
  const namesItsRows =
    isColumn(second[0]) && (isEntry(second[1] ?? '') || (isColumn(third[0]) && third[0] !== second[0]))
  if (first.length < 3 || namesItsRows) return false
  const hasHeader = first.slice(2).some(isLatency) || ends.every((end) => first.some((cell) => end.test(cell)))
  const namesTwoSites = [second, third].some(
    (cells) => !cells.slice(0, 2).some(isEntry) && cells.slice(2).some(isEntry),
  )
  if (column !== undefined || hasHeader || namesTwoSites) return true
  // What is left has numbers for sites. Three rows of three numbers can be either.
  const rows = first.every(isEntry) && !hasNamesOnTop(table) ? table : table.slice(1)
  const sites = rows.flatMap(({ cells }) => cells.slice(0, 2))
  if (first.length > 3 || !sites.every((site) => /^\d+$/.test(site))) return false
  if (rows.length === 3 && new Set(sites).size === 3 && rows.some(({ cells }, i) => Number(cells[i]) > 0))
    tellOfFile(
      `${file} is read as a matrix of three sites. If it is a list of pairs, write "${given} 3", which names the column of the latencies.`,
    )
  return rows.length > 3
}

/** The measurements in a list. It is parsed in pieces, since millions of rows would not fit in memory as a table. */
function* pairsOfList(source: SiteFile): Generator<Pair> {
  const { file, text, units, column } = source
  checkLimit(file, countRows(text, mostPairs), mostPairs, 'rows')
  const head = headOf(text)
  const { columns, unread, factor } = columnsOfList({ ...source, text: head }, false)
  const rivals = column === undefined && typeof columns.latency === 'string' ? unread.filter(isLatency) : []
  if (columns.latency === undefined || rivals.length > 0) {
    const names = columns.latency === undefined ? unread : [String(columns.latency), ...rivals]
    throw new TopologyFileError(
      `${file} does not say which column has the latencies${names.length > 0 ? `: name one of ${someNames(names)} after its path` : ''}.${howToChoose(source, names)}`,
    )
  }
  const options = { file, units, columns, defaults: { bandwidth: defaults.bandwidth } }
  const first = edgeTable(head, options)
  const firstLine = first.rows[0]?.line
  if (firstLine === undefined) throw new TopologyFileError(`${file}: there is no pair, expected at least one.`)
  // Each later piece begins with the header and the first row, so that it is parsed as the first piece is.
  const lead = `${head.split('\n', firstLine).join('\n')}\n`
  for (let start = 0, linesBefore = 0; start < text.length;) {
    const piece = text.slice(start, endOfLine(text, start + head.length - 1))
    const offset = start === 0 ? 0 : linesBefore - firstLine
    const lines = piece.split('\n')
    const plain = start > 0 && first.width === 3 ? plainRows(lines, firstLine) : undefined
    const table =
      start === 0
        ? first
        : plain
          ? { ...first, rows: [first.rows[0]!, ...plain] }
          : caught(TopologyFileError, () => edgeTable(lead + piece, options))
    if (table instanceof TopologyFileError)
      throw new TopologyFileError(table.message.replace(/(?<=, line )\d+/, (line) => String(Number(line) + offset)))
    const { from, to, latency } = table.columns
    for (const { cells, line } of table.rows.slice(start === 0 ? 0 : 1)) {
      const where = `${file}, line ${line + offset}`
      if (cells.length > table.width || !cells[from.index] || !cells[to.index])
        throw new TopologyFileError(`${where}: expected two sites and a latency, in a row of ${table.width} cells.`)
      const cell = cells[latency.index] ?? ''
      const value = isGap(cell) ? NaN : readQuantity(cell, 's', latency.unit, `${where}, column "${latency.called}"`)
      yield [cells[from.index]!, cells[to.index]!, factor * value]
    }
    start += piece.length
    linesBefore += lines.length - 1
  }
}

/** Large data sets have three plain cells in each line, which need no parser of tables; undefined for other lines. */
function plainRows(lines: readonly string[], linesBefore: number): TableRow[] | undefined {
  const rows: TableRow[] = []
  for (const [i, line] of lines.entries()) {
    const match = /^([\w.-]+)([ ,\t])([\w.-]+)\2([\w.-]+)$/.exec(line)
    if (match !== null) rows.push({ cells: [match[1]!, match[3]!, match[4]!], line: linesBefore + i + 1 })
    else if (line !== '') return undefined
  }
  return rows
}

/** Takes each edge of a graph for a measurement. */
export function matrixOfGraph({ hosts, edges }: FileGraph, source: SiteFile): Sites {
  if (edges.every(({ latency }) => latency === undefined))
    throw new TopologyFileError(
      `${source.file} has no latencies; name their attribute after its path, or the file under "topology".`,
    )
  if (edges.some(({ bandwidth }) => bandwidth !== undefined))
    tellOfFile(`${source.file}: its bandwidths are not read, because a matrix has none.`)
  const names = new Map(hosts.map(({ name, id = name }) => [id, name]))
  const pairs = edges.flatMap(({ from, to, latency = NaN, directed, where }): Pair[] => {
    const [a, b] = [names.get(from), names.get(to)]
    if (a === undefined || b === undefined)
      throw new TopologyFileError(`${where}: there is no node "${a === undefined ? from : to}".`)
    return directed || a === b
      ? [[a, b, latency]]
      : [
          [a, b, latency],
          [b, a, latency],
        ]
  })
  return withoutGaps(
    matrixOfPairs([...hosts.map(({ name }): Pair => [name, name, NaN]), ...pairs], source.file),
    source,
  )
}

/** The sites in order of appearance, with the median of the measurements of each pair and direction. */
function matrixOfPairs(pairs: Iterable<Pair>, file: string): LatencyMatrix {
  const most = largest.sitesOfMatrix
  const sites = new Map<string, number>()
  const rows: Float64Array[] = []
  const siteOf = (name: string): number => {
    if (!sites.has(name)) sites.set(name, rows.push(new Float64Array(most).fill(NaN)) - 1)
    checkLimit(file, sites.size, most, 'sites')
    return sites.get(name)!
  }
  const repeated = new Map<number, number[]>()
  let failed = 0
  for (const [from, to, latency] of pairs) {
    const [i, j] = [siteOf(from), siteOf(to)]
    const before = rows[i]![j]!
    if (!(latency >= 0)) failed += Number(i !== j)
    else if (Number.isNaN(before)) rows[i]![j] = latency
    else if (repeated.has(i * most + j)) repeated.get(i * most + j)!.push(latency)
    else repeated.set(i * most + j, [before, latency])
  }
  for (const [at, values] of repeated) rows[Math.floor(at / most)]![at % most] = median(values)
  if (repeated.size > 0)
    tellOfFile(
      `${file} has several measurements for ${many(repeated.size, 'pair')} of sites, and their median is taken.`,
    )
  if (failed > 0) tellOfFile(`${file} has ${many(failed, 'row')} without a latency, or with a negative one.`)
  return { names: [...sites.keys()], rows: rows.map((row) => row.subarray(0, sites.size)) }
}

/** The number of pairs of different sites that meet a condition, and words for the first of them. */
function pairsWhere({ names }: LatencyMatrix, isMet: (i: number, j: number) => boolean): [count: number, such: string] {
  let [count, such] = [0, '']
  for (let i = 0; i < names.length; i++)
    for (let j = 0; j < names.length; j++)
      if (i !== j && isMet(i, j) && count++ === 0) such = `such as from ${names[i]} to ${names[j]}`
  return [count, `${many(count, 'pair')} of sites, ${such}`]
}

/** A gap takes the other direction. What becomes of the remaining gaps is the user's choice. */
function withoutGaps(matrix: LatencyMatrix, { file, given, words }: SiteFile): Sites {
  const { names, rows } = matrix
  const isMissing = (i: number, j: number): boolean => Number.isNaN(rows[i]![j])
  const hasChosen = words.has('drop-gaps') || words.has('fill-gaps')
  const choice = `"${given} drop-gaps" to leave sites out, or "${given} fill-gaps" to take the fastest way through other sites`
  // Measured data sets write 0 where a measurement has failed.
  const [zeros, ofZeros] = pairsWhere(matrix, (i, j) => rows[i]![j] === 0)
  if (zeros > 0)
    tellOfFile(
      `${file} has a latency of 0 for ${ofZeros}. ${hasChosen ? 'They are taken for gaps' : `If they are gaps, write ${choice}`}.`,
    )
  if (hasChosen) for (const row of rows) row.set(row.map((value, j) => (value === 0 && row !== rows[j] ? NaN : value)))
  const [halves, ofHalves] = pairsWhere(matrix, (i, j) => isMissing(i, j) && !isMissing(j, i))
  // A triangle, or a list with each pair once, needs no warning.
  if (halves > 0 && pairsWhere(matrix, (i, j) => !isMissing(i, j))[0] > halves)
    tellOfFile(`${file} has no latency for ${ofHalves}, so that of the other direction is taken.`)
  for (const [i, row] of rows.entries())
    row.set(row.map((value, j) => (i === j ? value || 0 : value >= 0 ? value : rows[j]![i]!)))
  const gapsNow = (): [number, string] => pairsWhere(matrix, (i, j) => i < j && isMissing(i, j))
  const [gaps, ofGaps] = gapsNow()
  if (gaps > 0 && !hasChosen)
    throw new TopologyFileError(
      `${file} has no latency in either direction for ${ofGaps}. Write ${choice}. If it lists links, name it under "topology".`,
    )
  if (gaps > 0 && words.has('fill-gaps')) {
    fillGaps(rows)
    const [left, ofLeft] = gapsNow()
    if (left > 0 && !words.has('drop-gaps'))
      throw new TopologyFileError(
        `${file} has no way through other sites for ${ofLeft}. Write "${given} drop-gaps" to leave sites out.`,
      )
    tellOfFile(`${file} has no latency for ${ofGaps}; ${gaps - left} of them take the fastest way through other sites.`)
  }
  const kept = completeSites(rows)
  if (kept.length < names.length) {
    const lost = someNames(names.filter((_, site) => !kept.includes(site)))
    tellOfFile(
      `${file} has no latency for ${gapsNow()[1]}, so ${kept.length} of its ${names.length} sites are kept, without ${lost}.`,
    )
  }
  return { names: kept.map((i) => names[i]!), latencies: kept.map((i) => kept.map((j) => rows[i]![j]!)) }
}

/**
 * Gives each gap the latency of the shortest path over measured pairs. Measurements stay as they are.
 * @source Floyd, Algorithm 97: Shortest path, Communications of the ACM 5 (1962)
 */
function fillGaps(rows: readonly Float64Array[]): void {
  const shortest = rows.map((row) => row.map((value) => (value >= 0 ? value : Infinity)))
  for (const [k, onward] of shortest.entries())
    for (const row of shortest) {
      const first = row[k]!
      if (first === Infinity) continue
      for (let j = 0; j < row.length; j++) if (first + onward[j]! < row[j]!) row[j] = first + onward[j]!
    }
  for (const [i, row] of rows.entries())
    row.set(row.map((value, j) => (value >= 0 || shortest[i]![j] === Infinity ? value : shortest[i]![j]!)))
}

/** The sites that remain when the one with the most gaps is left out, again and again, until there is no gap. */
function completeSites(rows: readonly Float64Array[]): number[] {
  const gaps = rows.map((row) => row.reduce((sum, value) => sum + Number(Number.isNaN(value)), 0))
  while (gaps.some((count) => count > 0)) {
    const worst = gaps.reduce((most, count, site) => (count >= gaps[most]! ? site : most), 0)
    for (const [site, value] of rows[worst]!.entries()) if (Number.isNaN(value)) gaps[site]!--
    gaps[worst] = -1
  }
  return [...gaps.keys()].filter((site) => gaps[site] === 0)
}

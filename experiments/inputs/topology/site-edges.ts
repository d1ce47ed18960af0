/** Finds the latencies and bandwidths among the attributes of a graph or the columns of a list, and names the others. */
import type { TableRow } from '../../../analysis/csv/table.ts'
import { findColumn } from '../../../models/framework/parameters/data/column-name.ts'
import { tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { unstated } from '../../../models/framework/network/sites.ts'
import { isValue, namesInComment } from '../table/study-table.ts'
import { dictionaryEdges, type EdgeColumns, ends, others } from './edge-table.ts'
import { readRows, TopologyFileError, unitInName } from './file-place.ts'
import type { GraphmlDocument } from './graphml-document.ts'
import type { FileEdge, FileGraph } from './links-of-file.ts'
import { graphOfList } from './read-edge-list.ts'
import { graphOfDocument } from './read-graphml.ts'
import { isGap } from './read-latency-matrix.ts'
import {
  checkUnit,
  commentsIn,
  headingOf,
  latencyFactor,
  type Pattern,
  roundTrip,
  type SiteFile,
  sizeOfUnit,
  someNames,
} from './site-file.ts'

/** A value that an edge lacks is left undefined. */
export const defaults = { latency: unstated, bandwidth: unstated }

const afterPrefix = (pattern: Pattern): Pattern => ({
  test: (name) => pattern.test(name.replace(/^(?:link|edge)[ _.-]?/i, '')) && !/units?$/i.test(name),
})
/** What latencies and bandwidths are called, the most certain first. */
const latencyNames = [others.latency, roundTrip, afterPrefix(others.latency)]
const bandwidthNames = [others.bandwidth, /^LinkSpeed$/, afterPrefix(others.bandwidth)]

export const isLatency = (name: string): boolean => latencyNames.some((pattern) => pattern.test(name))
const isQuantity = (name: string): boolean => isLatency(name) || others.bandwidth.test(name)

const firstOf = (names: readonly string[], ...patterns: readonly Pattern[]): string | undefined =>
  patterns.flatMap((pattern) => names.filter((name) => pattern.test(name)))[0]

/** The name of a quantity alone or with a unit, such as `delay` or `delay_ms`. */
const exactName =
  /^(?:(?:link|edge)[ _.-]?)?(?:delay|latency|lat|rtt|ping|capacity|speed|bw|throughput|bandwidth)(?:[ _.(-]*(?:[mnuµ]?s|m?sec|[kmgt]?(?:bps|bits?(?:\/s)?))\)?)?$/i
/** A name such as `delay_std`, which says how a quantity varies. */
const spread = /(?<![a-z])(?:sd|var|err|cv)(?![a-z])|std|dev(?![a-z])|deviation|varia|jitter|error/i

/** The name of a quantity: an exact one before one that only begins alike, and that of its spread last. */
function nameAmong(names: readonly string[], patterns: readonly Pattern[]): string | undefined {
  const found = patterns.flatMap((pattern) => names.filter((name) => pattern.test(name)))
  return firstOf(found, exactName) ?? found.find((name) => !spread.test(name)) ?? found[0]
}

/** The name that the user has chosen for the latencies, by itself or by its number, or else one that looks like it. */
function latencyAmong(names: readonly string[], { file, column }: SiteFile): string | undefined {
  if (column === undefined) return nameAmong(names, latencyNames)
  const index = findColumn(names, column, 's')
  const name = names[index >= 0 ? index : Number(column) - 1]
  if (name !== undefined) return name
  const has = names.length === 0 ? 'none' : someNames(names)
  throw new TopologyFileError(`${file} has no column or attribute "${column}", which follows its path. It has ${has}.`)
}

/** How to take the latencies from one of some columns or attributes. */
export function howToChoose({ file, given }: SiteFile, names: readonly string[]): string {
  const length = firstOf(names, /^(?:dist|length)/i)
  if (length !== undefined) return ` If "${length}" is the length of a link in km, write "${file} ${length} km".`
  const name = firstOf(names, /(?<![a-z])(?:avg|mean|median)/i, /latency|delay|rtt|weight/i, /^PR$/)
  return name === undefined ? '' : ` To take the latencies from "${name}", write "${given} ${name}".`
}

function scaled(edges: readonly FileEdge[], factor: number): FileEdge[] {
  return edges.map((edge) => ({ ...edge, latency: edge.latency && factor * edge.latency }))
}

/** What GML, GraphML or JSON says of the whole graph: its comments, and its description before the first node. */
function commentsOfGraph(text: string): string[] {
  const [start = ''] = text.split(/\bnode\s*\[|<node\s|"nodes"\s*:/, 1)
  const described = start.match(/\b(?:comment|description)"?[\s:]+"[^"]*"|<desc>[^<]*/gi) ?? []
  return [...commentsIn(text), ...(text.match(/<!--[^]*?-->/g) ?? []), ...described]
}

/** A graph, with the longitude and the latitude of each site that has them, by its name. */
interface SiteGraph extends FileGraph {
  readonly advice: string
  readonly coordinates: ReadonlyMap<string, readonly [number, number]>
}

/** The sites and edges of GraphML, GML or node-link JSON, with one-way latencies. */
export function edgesOfGraph(document: GraphmlDocument, source: SiteFile): SiteGraph {
  const { file, units } = source
  const { keys, items } = document
  const [ofNodes = [], ofEdges = []] = ['node', 'edge'].map((kind) =>
    keys.filter(({ target }) => target === kind || target === 'all').map(({ name }) => name),
  )
  const x = firstOf(ofNodes, /^lon(?:g|gitude)?$/i)
  const y = firstOf(ofNodes, /^lat(?:itude)?$/i)
  // The Topology Zoo gives speeds in bit/s under this name.
  const raw = firstOf(ofEdges, /^LinkSpeedRaw$/)
  const bandwidth = raw ?? nameAmong(ofEdges, bandwidthNames)
  const latency = latencyAmong(ofEdges, source)
  const name = firstOf(ofNodes, /^label$/i, /^name$/i) ?? 'label'
  // Editors save a drawing as directed, although each link has one edge.
  const ways = new Set(items.map(({ attributes: { source: from, target } }) => JSON.stringify([from, target])))
  const hasBothWays = items.some(
    ({ attributes: { source: from, target } }) => from !== target && ways.has(JSON.stringify([target, from])),
  )
  if (
    document.directed &&
    !hasBothWays &&
    items.some(({ attributes }) => attributes['source'] !== attributes['target'])
  )
    tellOfFile(`${file} is directed, but has no edge in both directions, so each is taken for a link each way.`)
  const { hosts, edges } = graphOfDocument(
    { ...document, directed: document.directed && hasBothWays },
    {
      file,
      attributes: { name, ...(latency && { latency }), ...(bandwidth && { bandwidth }), ...(x && y && { x, y }) },
      units: { ...units, ...(raw && { bandwidth: 'bps' }) },
      defaults,
    },
  )
  const nodes = items.filter(({ kind }) => kind === 'node')
  const located = hosts.flatMap((host, i) => {
    // TopoHub's JSON has "pos": [longitude, latitude].
    const pos = /^\[(.+),(.+)\]$/.exec(nodes[i]!.data.get('pos') ?? '')?.slice(1)
    const [east = NaN, north = NaN] = x && y ? [host.x, host.y] : (pos ?? []).map(Number)
    return Number.isFinite(east + north) ? [[host.name, [east, north]] as const] : []
  })
  const ofPlaces = x && y ? [x, y] : located.length > 0 ? ['pos'] : []
  const read = ['id', 'key', name, latency, bandwidth, raw && 'LinkSpeed', ...ofPlaces]
  const unreadOf = (kind: string, names: readonly string[]): string[] => {
    const present = new Set(items.flatMap((item) => (item.kind === kind ? [...item.data.keys()] : [])))
    for (const key of keys) if (key.fallback?.trim()) present.add(key.name)
    for (const key of keys) if (key.isDrawing) present.delete(key.name)
    return names.filter((one) => present.has(one) && !read.includes(one.replace(/(?<=.)[ _-]?units?$/i, '')))
  }
  const unread = { edges: unreadOf('edge', ofEdges), nodes: unreadOf('node', ofNodes) }
  const parts = Object.entries(unread).flatMap(([of, names]) =>
    names.length > 0 ? `${someNames(names)} of its ${of}` : [],
  )
  const advice = source.column === undefined ? howToChoose(source, unread.edges) : ''
  if (parts.length > 0) tellOfFile(`${file}: these attributes are not read: ${parts.join('; ')}.${advice}`)
  checkUnit(file, latency ?? '', 's', units.latency)
  checkUnit(file, bandwidth ?? '', 'bit/s', units.bandwidth)
  const factor = latencyFactor(source, headingOf(latency ?? '', commentsOfGraph(source.head)))
  return { hosts, edges: scaled(edges, factor), advice, coordinates: new Map(located) }
}

/** The columns of a list of edges or of pairs. */
export interface ListColumns {
  readonly columns: EdgeColumns
  /** The names of the columns that are not read, or their numbers if the list has no header. */
  readonly unread: readonly string[]
  /** What turns its numbers into one-way latencies. */
  readonly factor: number
}

/** The two ends with a word after them, as in `src_region`. */
const longEnds = [
  /^(?:[Ff]rom|[Ss]ource|[Ss]rc|[Oo]rigin)(?![a-z])/,
  /^(?:[Tt]o|[Tt]arget|[Dd]st|[Dd]est(?:ination)?)(?![a-z])/,
]

/** @param readsBandwidth false for a matrix, which has none */
export function columnsOfList(source: SiteFile, text: string, readsBandwidth: boolean): ListColumns {
  const { file, units, column } = source
  const rows = dictionaryEdges(text, file) ?? readRows(text, file, { spaces: true })
  const [cells, isHeader] = firstCells(source, text, rows)
  const names = isHeader ? cells : cells.map((_, i) => String(i + 1))
  const exact = ends.map((end) => firstOf(names, end))
  const long = longEnds.map((end) => firstOf(names, end))
  const areLong = !exact.every(Boolean) && long.every(Boolean) && long.some((name) => names.indexOf(name!) < 2)
  const [from, to] = areLong ? long : exact
  const latency = isHeader || column !== undefined ? latencyAmong(names, source) : names[2]
  const usual = isHeader ? nameAmong(names, bandwidthNames) : latency === '3' ? names[3] : undefined
  const bandwidth = readsBandwidth ? usual : undefined
  // pandas and R number the rows in a first column without a name.
  const start = names[0] === '' && names[1] !== '' && names.indexOf(latency!) > 2 && !(from ?? to) ? 1 : 0
  const places = Object.entries({
    from: from === undefined ? start : names.indexOf(from),
    to: to === undefined ? start + 1 : names.indexOf(to),
    ...(latency && { latency: names.indexOf(latency) }),
    ...(bandwidth && { bandwidth: names.indexOf(bandwidth) }),
  })
  // Both ends may have one name, such as "node".
  const areNumbered = !isHeader || names[0] === names[1]
  const columns = Object.fromEntries(places.map(([what, i]) => [what, areNumbered ? i + 1 : names[i]]))
  const unread = names.filter((_, i) => i >= start && places.every(([, place]) => place !== i))
  const ofUnits = unread.find((name) => /^units?$/i.test(name))
  if (ofUnits !== undefined && latency !== undefined) checkUnits(source, text, names, ofUnits, latency)
  if (unread.length > 0) {
    const read = readsBandwidth ? 'from, to, latency and bandwidth' : 'from, to and latency'
    const advice = column === undefined ? howToChoose(source, unread) : ''
    tellOfFile(`${file}: only ${read} are read, and not ${isHeader ? '' : 'column '}${someNames(unread)}.${advice}`)
  }
  checkUnit(file, latency ?? '', 's', units.latency)
  checkUnit(file, bandwidth ?? '', 'bit/s', units.bandwidth)
  return { columns, unread, factor: latencyFactor(source, headingOf(latency ?? '', commentsIn(text, rows[0]))) }
}

/** Refuses a list whose column of units, which is not read, contradicts the unit in which its latencies are. */
function checkUnits(source: SiteFile, text: string, names: readonly string[], ofUnits: string, latency: string): void {
  const { file, given, units } = source
  const cellOf = (cells: readonly string[], name: string): string => cells[names.indexOf(name)] ?? ''
  // A latency may have its own unit, and the column may be about something else.
  const bare = readRows(text, file, { spaces: true }).filter(({ cells }) => /\d$/.test(cellOf(cells, latency)))
  const found = new Set(bare.map(({ cells }) => cellOf(cells, ofUnits)))
  const named = [...found].filter((unit) => sizeOfUnit(unit, 's') !== undefined)
  if (named.length > 1)
    throw new TopologyFileError(
      `${file} has several units in its column "unit", which is not read: ${someNames(named)}. Write each behind its number, as in 50ms.`,
    )
  const size = sizeOfUnit(named[0] ?? '', 's')
  if (size !== undefined && size !== sizeOfUnit(units.latency ?? unitInName(latency, 's', [], file, units), 's'))
    throw new TopologyFileError(
      `${file} has the unit ${named[0]} in its column "unit", which is not read. Write "${given.replace(` ${units.latency}`, '')} ${named[0]}".`,
    )
}

/** The names of the columns of a list, from its first row, the comment above it or its dictionaries; else its first edge. */
function firstCells(
  { file, column }: SiteFile,
  text: string,
  [first, second]: readonly TableRow[],
): [cells: readonly string[], isHeader: boolean] {
  if (first === undefined) return [[], false]
  const isWord = (cell: string): boolean =>
    /^time-?out$/i.test(cell) ? first.cells.length > 3 : !isGap(cell) && !/^[\d.]/.test(cell)
  const areWords = first.cells.every(isWord) && second?.cells.slice(2).some(isValue)
  const hasEnds = ends.every((end) => first.cells.some((cell) => end.test(cell)))
  if (first.cells.some(isQuantity) || hasEnds || (areWords && first.cells.length > 2)) return [first.cells, true]
  const above = namesInComment(text, first)?.cells ?? []
  // A sentence may have as many words as there are columns.
  const namesEnds = above[0] === above[1] || ends.every((end, i) => above[i]?.length === 1 || end.test(above[i]!))
  const isHeader = namesEnds || above.slice(2, 4).every(isQuantity)
  if ((isHeader && above.findIndex(isQuantity) >= 2) || above.includes(column!, 2)) return [above, true]
  if (above.some(isQuantity))
    tellOfFile(
      `${file} is read as from, to, latency and bandwidth. If its comment is a header, begin it with "from to".`,
    )
  return [first.cells, false]
}

/** The sites and edges of an edge list, with one-way latencies. */
export function edgesOfList(source: SiteFile): FileGraph {
  const { file, units } = source
  const text = source.whole()
  const { columns, factor } = columnsOfList(source, text, true)
  const { hosts, edges } = graphOfList(text, { file, units, defaults, columns, parallel: true })
  // A list that has every edge in both directions gives each its own row.
  const links = edges.filter(({ from, to }) => from !== to)
  const ways = new Set(links.map(({ from, to }) => JSON.stringify([from, to])))
  const bothWays = links.filter(({ from, to }) => ways.has(JSON.stringify([to, from])))
  const directed = bothWays.length === links.length
  if (!directed && bothWays.length > 0)
    tellOfFile(
      `${file} has some edges in both directions, such as ${bothWays[0]!.from} and ${bothWays[0]!.to}, but not all. Each row is a link each way, so these are two links.`,
    )
  return { hosts, edges: scaled(edges, factor).map((edge) => ({ ...edge, directed })) }
}

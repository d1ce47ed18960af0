/** Reads the file under `network.matrix` or `network.topology` of a study. Unlike the readers, it guesses no unit. */
import { ShortestPaths, type Topology } from '../../../engine/index.ts'
import { isUnit } from '../../../models/contract/data/column-name.ts'
import { type InputFile, tellOfFile } from '../../../models/contract/data/input-texts.ts'
import { largest, linksOf, type SiteLink, type Sites, unstated } from '../../../models/contract/network/sites.ts'
import { parseQuantity } from '../../../models/contract/values/quantity.ts'
import { caught, ValueProblem } from '../../../models/contract/values/value-problem.ts'
import { namesInComment } from '../table/study-table.ts'
import { dictionaryEdges, type EdgeColumns, ends, others } from './edge-table.ts'
import { type FileUnits, NeedsOption, readRows, readText, TopologyFileError, unitInName } from './file-place.ts'
import { parseGraphml } from './graphml-document.ts'
import { readEdgeList } from './read-edge-list.ts'
import { readGraphml } from './read-graphml.ts'
import { readLatencyMatrix } from './read-latency-matrix.ts'

/** Light in glass fibre, s/km. @source ITU-T G.114 (2003), table A.1 */
const secondsPerKm = 5e-6

/** What may follow the path. */
interface Words {
  readonly units: FileUnits
  readonly way: string | undefined
}

/**
 * The sites in a file, as JSON.
 * @param given its path, and after that any of: the units of bare numbers, `round-trip` or `one-way`
 * @returns undefined when there is no such file
 * @throws RangeError that says what is wrong, and where
 */
export function readSiteFile(
  given: string,
  kind: 'matrix' | 'topology',
  textOf: (path: string) => string | undefined,
): InputFile | undefined {
  const words = given.trim().split(' ')
  const units: FileUnits = { required: true }
  let way: string | undefined
  let text = textOf(words.join(' '))
  while (text === undefined && words.length > 1) {
    const word = words.pop()!
    if (word === 'round-trip' || word === 'one-way') way = word
    else if (isUnit(word, 's')) units.latency = word
    else if (isUnit(word, 'bit/s')) units.bandwidth = word
    else if (word !== '') return undefined
    text = textOf(words.join(' '))
  }
  if (text === undefined) return undefined
  const file = words.join(' ')
  const read = kind === 'matrix' ? matrixIn : topologyIn
  const sites = caught(TopologyFileError, () => read(readText(text, file), file, { units, way }))
  if (sites instanceof TopologyFileError)
    throw new RangeError(sites instanceof NeedsOption ? sites.problem : sites.message)
  const names = sites.names.map((name) => name.replaceAll('"', "'").replaceAll(/\p{Cc}+/gu, ' '))
  return { name: file.replace(/^.*[/\\]/, ''), text: JSON.stringify({ ...sites, names }) }
}

/** Also within a name such as avgRtt. */
const roundTrip = {
  test: (text: string): boolean =>
    /(?<![a-z])(?:rtts?|pings?|round[ _-]?trips?)(?![a-z])/i.test(text.replace(/(?<=[a-z])(?=R|Ping)/g, ' ')),
}

/** The factor that makes the latencies of a file one-way. @param heading what it calls them */
function oneWayFactor(file: string, heading: string, way: string | undefined): number {
  if (way !== undefined) return way === 'round-trip' ? 0.5 : 1
  const isOneWay = /one[ _-]?way|rtt ?\/ ?2/i.test(heading)
  if (!isOneWay && roundTrip.test(heading)) {
    tellOfFile(`${file} has round trips by its heading, so half of each is taken for one way.`)
    return 0.5
  }
  if (roundTrip.test(isOneWay ? heading : file))
    tellOfFile(`${file} is read as one-way latencies. Write "${file} round-trip" to halve them, or "${file} one-way".`)
  return 1
}

/** Warns if a unit after the path overrides another in a heading. */
function checkUnit(file: string, heading: string, base: 's' | 'bit/s', given: string | undefined): void {
  const own = caught(TopologyFileError, () => unitInName(heading, base, [], file, { required: true }))
  if (given === undefined || typeof own !== 'string' || own === '') return
  const sizeOf = (unit: string): unknown => caught(ValueProblem, () => parseQuantity(`1 ${unit}`, base))
  if (own !== given && sizeOf(own) !== sizeOf(given))
    tellOfFile(`${file} is read in ${given}, as written after its path, although its heading says "${heading}".`)
}

function matrixIn(text: string, file: string, { units, way }: Words): Sites {
  const lines = text.split(/\r\n?|\n/).filter((line) => /[^\s,;]/.test(line))
  const count = lines.filter((line) => !line.startsWith('#')).length - 1
  if (count > largest.sitesOfMatrix)
    throw new TopologyFileError(`${file} has ${count} rows; the limit is ${largest.sitesOfMatrix} sites.`)
  const header = readRows(text.split(/\r\n?|\n/, 100).join('\n'), file, { spaces: true })[0]?.cells ?? []
  if (/^(?:from\nto|source\ntarget)\n(?:latency|delay)/i.test(header.join('\n')))
    throw new TopologyFileError(`${file} is a list of edges; name it under "topology".`)
  const { names, rows } = readLatencyMatrix(text, { file, units })
  const [corner = ''] = header
  checkUnit(file, corner, 's', units.latency)
  const factor = oneWayFactor(file, [corner, ...lines.filter((line) => line.startsWith('#'))].join(' '), way)
  // Measured data sets write 0 where a measurement has failed.
  const zeros = rows.flatMap((row, i) => names.flatMap((to, j) => (row[j] === 0 && i !== j ? [[names[i], to]] : [])))
  if (zeros.length > 0)
    tellOfFile(
      `${file} has a latency of 0 for ${zeros.length} pairs of sites, such as from ${zeros[0]!.join(' to ')}. If they are gaps, leave those sites out.`,
    )
  return { names, latencies: rows.map((row) => Array.from(row, (value) => factor * (value || 0))) }
}

function topologyIn(text: string, file: string, { units, way }: Words): Sites {
  if (/^\s*graph\s*\[/m.test(text.slice(0, 1000)))
    throw new TopologyFileError(`${file} is GML; save it as GraphML or as a list of edges.`)
  const [topology, heading] = (text.trimStart().startsWith('<') ? fromGraphml : fromEdges)(text, file, units)
  if (topology.hosts > largest.sites || topology.links > 2 * largest.links)
    throw new TopologyFileError(
      `${file} has ${topology.hosts} sites and ${topology.links / 2} links; the limits are ${largest.sites} and ${largest.links}.`,
    )
  const names = Array.from({ length: topology.hosts }, (_, site) => topology.name(site))
  const apart = cutOff(topology)
  if (apart !== undefined)
    throw new TopologyFileError(
      `${file} is in pieces: no route leads from "${names[apart[0]]}" to "${names[apart[1]]}". Join them, or leave one piece out.`,
    )
  const factor = oneWayFactor(file, heading, way)
  for (const [link, latency] of topology.latency.entries()) if (latency < unstated) topology.latency[link]! *= factor
  return { names, links: merged(linksOf(topology)) }
}

/** @returns the topology, and what the file calls its latencies */
function fromGraphml(text: string, file: string, units: FileUnits): [Topology, string] {
  const { keys, items } = parseGraphml(text, file)
  const find = (kind: string, pattern: Pick<RegExp, 'test'>): string | undefined =>
    keys.find(({ name, target }) => [kind, 'all'].includes(target) && pattern.test(name))?.name
  const [x, y] = [find('node', /^lon(?:g|gitude)?$/i), find('node', /^lat(?:itude)?$/i)]
  // The Topology Zoo gives speeds in bit/s under this name.
  const raw = find('edge', /^LinkSpeedRaw$/)
  const bandwidth = raw ?? find('edge', others.bandwidth) ?? find('edge', /^LinkSpeed$/)
  const latency = find('edge', others.latency) ?? find('edge', roundTrip)
  const name = find('node', /^label$/i) ?? find('node', /^name$/i) ?? 'label'
  const byLength = (_from: number, _to: number, km: number): number => {
    if (x === undefined || y === undefined || Number.isNaN(km)) return unstated
    tellOfFile(`${file}: links without a latency take 5 ms for each 1000 km between their ends.`)
    return secondsPerKm * km
  }
  // Editors save a drawing as directed, although each link has one edge.
  const edges = new Set(items.map(({ attributes: { source, target } }) => JSON.stringify([source, target])))
  const hasBothWays = items.some(
    ({ attributes: { source, target } }) => source !== target && edges.has(JSON.stringify([target, source])),
  )
  const undirected = text.replace(/(edgedefault\s*=\s*["'])directed/, '$1undirected')
  if (!hasBothWays && undirected !== text)
    tellOfFile(`${file} is directed, but has no edge in both directions, so each is taken for a link each way.`)
  const topology = readGraphml(hasBothWays ? text : undirected, {
    file,
    attributes: { name, ...(latency && { latency }), ...(bandwidth && { bandwidth }), ...(x && y && { x, y }) },
    units: { ...units, ...(raw && { bandwidth: 'bps' }) },
    defaults: { latency: byLength, bandwidth: unstated },
  })
  return [topology, latency ?? '']
}

function fromEdges(text: string, file: string, units: FileUnits): [Topology, string] {
  const options = { file, units, defaults: { latency: unstated, bandwidth: unstated }, parallel: true }
  const cells = firstCells(text, file)
  const find = (pattern: Pick<RegExp, 'test'>): string | undefined => cells.find((cell) => pattern.test(cell))
  const [from, to] = ends.map(find)
  const [latency, bandwidth] = [find(others.latency) ?? find(roundTrip), find(others.bandwidth)]
  // Both ends may have one name, such as "node".
  const columnOf = (name: string, at = cells.indexOf(name)): string | number => (cells[0] === cells[1] ? at + 1 : name)
  const values = {
    ...(latency && { latency: columnOf(latency) }),
    ...(bandwidth && { bandwidth: columnOf(bandwidth) }),
  }
  const inOrder = ['from', 'to', 'latency', 'bandwidth'].slice(0, cells.length).map((what, i) => [what, i + 1])
  const columns: EdgeColumns =
    (from && to) || latency || bandwidth
      ? { from: from ?? columnOf(cells[0]!), to: to ?? columnOf(cells[1]!, 1), ...values }
      : Object.fromEntries(inOrder)
  const topology = readEdgeList(text, { ...options, columns })
  // A list that has every edge in both directions gives each its own row.
  const ways = new Set(
    Array.from(topology.from, (site, link) => (link % 2 === 0 ? `${site} ${topology.to[link]}` : '')),
  )
  const bothWays = [...ways].filter((pair) => pair !== '' && ways.has(pair.split(' ').toReversed().join(' ')))
  const directed = bothWays.length === ways.size - 1
  if (!directed && bothWays.length > 0) {
    const [one, other] = bothWays[0]!.split(' ').map((site) => topology.name(Number(site)))
    tellOfFile(
      `${file} has some edges in both directions, such as ${one} and ${other}, but not all. Each row is a link each way, so these are two links.`,
    )
  }
  const unread = typeof columns.from === 'number' ? [] : cells.filter((cell) => !Object.values(columns).includes(cell))
  if (unread.length > 0)
    tellOfFile(
      `${file}: only from, to, latency and bandwidth are read, and not ${unread.map((cell) => `"${cell}"`).join(', ')}.`,
    )
  checkUnit(file, latency ?? '', 's', units.latency)
  checkUnit(file, bandwidth ?? '', 'bit/s', units.bandwidth)
  // The name of the column outweighs the comments.
  const heading = latency && roundTrip.test(latency) ? latency : [latency, ...(text.match(/^#.*/gm) ?? [])].join(' ')
  return [directed ? readEdgeList(text, { ...options, columns, directed }) : topology, heading]
}

/** The names of the columns of an edge list, from its first row, the comment above it or its dictionaries; else its first edge. */
function firstCells(text: string, file: string): readonly string[] {
  const [first] = dictionaryEdges(text, file) ?? readRows(text, file, { spaces: true })
  if (first === undefined) return []
  const isQuantity = (cell: string): boolean =>
    [others.latency, others.bandwidth, roundTrip].some((one) => one.test(cell))
  if (first.cells.some(isQuantity) || ends.every((end) => first.cells.some((cell) => end.test(cell))))
    return first.cells
  const above = namesInComment(text, first)?.cells ?? []
  // A sentence may have as many words as there are columns.
  const namesEnds = above[0] === above[1] || ends.every((end, i) => above[i]?.length === 1 || end.test(above[i]!))
  const isHeader = namesEnds || above.slice(2, 4).every(isQuantity)
  if (isHeader && above.findIndex(isQuantity) >= 2) return above
  if (above.some(isQuantity))
    tellOfFile(
      `${file} is read as from, to, latency and bandwidth. If its comment is a header, begin it with "from to".`,
    )
  return first.cells
}

/** Two sites with no route from the first to the second. */
function cutOff(topology: Topology): [number, number] | undefined {
  if (topology.connected) return undefined
  const routing = new ShortestPaths(topology, { by: 'hops' })
  const others = Array.from({ length: topology.hosts - 1 }, (_, i) => i + 1)
  const pairs = others.flatMap((site): [number, number][] => [
    [site, 0],
    [0, site],
  ])
  return pairs.find(([from, to]) => routing.nextLink(from, to) < 0)
}

/** Parallel links of equal latency become one with their total bandwidth: a route takes only one link. */
function merged(links: readonly SiteLink[]): SiteLink[] {
  const byEnds = new Map<string, SiteLink>()
  for (const link of links) {
    const [from, to, ...ways] = link[0] > link[1] && link[3] ? ([link[1], link[0], link[3], link[2]] as const) : link
    const key = String([from, to, ...ways.map((way) => way![0])])
    const before = byEnds.get(key)?.slice(2) as typeof ways | undefined
    const sums = ways.map((way, i) => {
      const known = [way![1], before?.[i]![1]].filter((bandwidth) => typeof bandwidth === 'number')
      return [way![0], known.length === 0 ? null : known.reduce((a, b) => a + b)] as const
    })
    byEnds.set(key, [from, to, ...sums] as unknown as SiteLink)
  }
  return [...byEnds.values()]
}

import { checkOptions, type LinkRule, type OptionNames, type Topology } from '../../../engine/index.ts'
import {
  checkReader,
  type FileUnits,
  placeOf,
  readQuantity,
  readText,
  slipOf,
  TopologyFileError,
  unitInName,
} from './file-place.ts'
import { describeItem, type GraphmlDocument, type GraphmlItem, parseGraphml } from './graphml-document.ts'
import { type FileEdge, type FileGraph, type FileHost, topologyOfFile } from './links-of-file.ts'

/** Options of `readGraphml`. */
export interface GraphmlOptions {
  /** The file's name, for messages. */
  file: string
  /**
   * Names (`attr.name` of a `key`) of the attributes. Default: `latency` and `bandwidth` of edges, `x` and `y` of
   * nodes; if these are named longitude and latitude, distances are km on the Earth. A host is named after its node id,
   * or after the attribute given as `name`, such as `label`; duplicate names get the id appended: `Bonn (7)`.
   */
  attributes?: { latency?: string; bandwidth?: string; x?: string; y?: string; name?: string }
  /** Units of bare numbers. Default: from the name (`latency (ms)`) or `LinkSpeedUnits` etc., else s and bit/s. */
  units?: FileUnits
  /** Latency (seconds) or bandwidth (bit/s) of edges that have none. By default a missing value is an error. */
  defaults?: Partial<LinkRule>
}

const known: OptionNames<GraphmlOptions> = { file: true, attributes: true, units: true, defaults: true }
const knownAttributes = { latency: true, bandwidth: true, x: true, y: true, name: true } as const

/**
 * Reads a topology in GraphML.
 * @throws TopologyFileError naming file, line and column, when the XML is not well-formed, an id is there twice, an edge
 *   is at an unknown node, or an attribute is missing or no such quantity
 * @source Brandes, Eiglsperger, Herman, Himsolt, Marshall, GraphML progress report, Graph Drawing 2001
 */
export function readGraphml(content: string | Uint8Array, options: GraphmlOptions): Topology {
  checkReader('readGraphml', options, known)
  checkOptions('readGraphml, attributes', options.attributes ?? {}, knownAttributes)
  const { hosts, edges } = graphOfDocument(parseGraphml(readText(content, options.file), options.file), options)
  return topologyOfFile(hosts, edges, options.defaults ?? {})
}

/** The hosts and edges of a graph, which may have been written as GraphML, GML or node-link JSON. */
export function graphOfDocument(document: GraphmlDocument, options: GraphmlOptions): FileGraph {
  const { file, defaults = {}, units = {} } = options
  refuseDuplicates(document.items)
  const names = namesIn(document, file, options.attributes)

  const quantity = (item: GraphmlItem, what: 'latency' | 'bandwidth'): number | undefined => {
    const value = valueOf(document, item, names[what])
    if (value === undefined && defaults[what] !== undefined) return undefined
    if (value === undefined) throw missing(document, item, names[what])
    const where = `${item.where}: ${describeItem(item)}, ${names[what]}`
    const base = what === 'latency' ? 's' : 'bit/s'
    const unit =
      units[what] ?? unitBeside(document, item, names[what]) ?? unitInName(names[what], base, [], file, units)
    return readQuantity(value, base, unit, where)
  }
  const coordinate = (item: GraphmlItem, name: string): number | undefined => {
    const value = valueOf(document, item, name)
    if (value === undefined) return undefined
    const number = value.trim() === '' ? NaN : Number(value)
    if (Number.isFinite(number)) return number
    throw new TopologyFileError(`${item.where}: ${describeItem(item)}, ${name} = "${value}": expected a number.`)
  }

  const labelOf = (item: GraphmlItem): string =>
    (names.name === undefined ? undefined : valueOf(document, item, names.name)?.replace(/\s+/g, ' ').trim()) ?? ''
  const isOnEarth = /^lon/i.test(names.x) && /^lat/i.test(names.y)

  const nodes: (Omit<FileHost, 'name'> & LabelledNode)[] = []
  const edges: FileEdge[] = []
  for (const item of document.items) {
    const { id, source, target, directed } = item.attributes
    if (item.kind === 'node') {
      if (id === undefined) throw new TopologyFileError(`${item.where}: a node without an id.`)
      const x = coordinate(item, names.x)
      const y = coordinate(item, names.y)
      const lacks = [...(x === undefined ? [names.x] : []), ...(y === undefined ? [names.y] : [])]
      nodes.push({ id, x, y, lacks, isOnEarth, label: labelOf(item) })
      continue
    }
    if (source === undefined || target === undefined) {
      const absent = source === undefined ? 'source' : 'target'
      throw new TopologyFileError(`${item.where}: ${describeItem(item)} has no ${absent}.`)
    }
    edges.push({
      from: source,
      to: target,
      latency: quantity(item, 'latency'),
      bandwidth: quantity(item, 'bandwidth'),
      directed: directed === undefined ? document.directed : directed === 'true' || directed === '1',
      where: item.where,
    })
  }
  if (nodes.length === 0) throw new TopologyFileError(`${file}: the graph has no node, expected at least one.`)
  const called = hostNames(nodes)
  const hosts = nodes.map((node, index) => ({ ...node, name: called[index]! }))
  return { hosts, edges }
}

/** Ids of edges may be there twice: NetworkX counts those between two nodes from 0, and nothing asks for them. */
function refuseDuplicates(items: readonly GraphmlItem[]): void {
  const seen = new Map<string, GraphmlItem>()
  for (const item of items) {
    const { id } = item.attributes
    if (id === undefined || item.kind === 'edge') continue
    const before = seen.get(id)
    if (before !== undefined)
      throw new TopologyFileError(`${item.where}: node "${id}" is already defined (${before.where}): ids are unique.`)
    seen.set(id, item)
  }
}

/** A node of a file, and what it is to be called. */
interface LabelledNode {
  /** No other node has it. */
  readonly id: string
  /** Nothing where the file gives the node no label. */
  readonly label: string
}

/** A unique name for each node: its label, else its id, or both if the label is shared: `Ottawa (17)`. */
function hostNames(nodes: readonly LabelledNode[]): string[] {
  const count = new Map<string, number>()
  for (const { id, label } of nodes) count.set(label || id, (count.get(label || id) ?? 0) + 1)
  const taken = new Set<string>()
  return nodes.map(({ id, label }) => {
    let name = label || id
    if (count.get(name)! > 1) name = `${name} (${id})`
    // A label may look like what another node is called.
    while (taken.has(name)) name += ` (${id})`
    taken.add(name)
    return name
  })
}

/** What the attributes of a topology are called in a file: the `attr.name` of their keys. */
interface AttributeNames {
  readonly latency: string
  readonly bandwidth: string
  readonly x: string
  readonly y: string
  /** Undefined where hosts go by the ids of their nodes. */
  readonly name?: string | undefined
}

/**
 * The names of attributes as the file declares them: `latency` may be `latency_ms` there. Files of one collection may lack an
 * attribute that others have, but not have one that differs by a slip.
 * @throws TopologyFileError for one that does
 */
function namesIn(document: GraphmlDocument, file: string, given: Partial<AttributeNames> = {}): AttributeNames {
  const find = (what: keyof AttributeNames, usual: string, kind: GraphmlItem['kind'], base = ''): string => {
    const declared = namesOf(document, kind)
    const name = given[what] ?? usual
    const place = declared.includes(name)
      ? declared.indexOf(name)
      : placeOf(name, base, { cells: declared, line: 1 }, file)
    const meant = place < 0 ? slipOf(name, declared) : undefined
    if (meant === undefined) return declared[place] ?? name
    throw new TopologyFileError(
      `${file}: it declares no attribute "${name}", which "${what}" is to be read from. Did you mean "${meant}"?`,
    )
  }
  return {
    latency: find('latency', 'latency', 'edge', 's'),
    bandwidth: find('bandwidth', 'bandwidth', 'edge', 'bit/s'),
    x: find('x', 'x', 'node'),
    y: find('y', 'y', 'node'),
    name: given.name === undefined ? undefined : (drawnLabel(document, given.name) ?? find('name', given.name, 'node')),
  }
}

/** The key that has the labels of yEd, which are no attribute of their own. */
function drawnLabel(document: GraphmlDocument, name: string): string | undefined {
  if (name !== 'label' || namesOf(document, 'node').includes(name)) return undefined
  return document.keys.find(({ isDrawing }) => isDrawing)?.name
}

/** What the attributes of nodes, or of edges, are called. */
function namesOf({ keys }: GraphmlDocument, kind: GraphmlItem['kind']): string[] {
  return keys.filter(({ target }) => target === kind || target === 'all').map((key) => key.name)
}

/** What an item has of an attribute, or else the default of its key. */
function valueOf({ keys }: GraphmlDocument, item: GraphmlItem, name: string): string | undefined {
  const applies = (target: string): boolean => target === item.kind || target === 'all'
  return item.data.get(name) ?? keys.find((key) => key.name === name && applies(key.target))?.fallback
}

/** Topology Zoo writes 2.5 as `LinkSpeed` and G as `LinkSpeedUnits`. */
function unitBeside(document: GraphmlDocument, item: GraphmlItem, name: string): string | undefined {
  const beside = document.keys.find(
    (key) => key.name.startsWith(name) && /^[ _-]?units?$/i.test(key.name.slice(name.length)),
  )
  return (beside && valueOf(document, item, beside.name)?.trim()) || undefined
}

function missing(document: GraphmlDocument, item: GraphmlItem, name: string): TopologyFileError {
  const ofEdges = namesOf(document, 'edge')
  const hint = ofEdges.includes(name)
    ? `Give it a <data>, or the key "${name}" a <default>.`
    : `No <key for="edge" attr.name="${name}"> is declared; declared for edges: ${ofEdges.join(', ') || 'none'}.`
  return new TopologyFileError(`${item.where}: ${describeItem(item)}: attribute "${name}" is missing. ${hint}`)
}

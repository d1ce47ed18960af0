import { checkOptions, type LinkRule, type OptionNames, type Topology } from '../../../engine/index.ts'
import { checkReader, readQuantity, readText, TopologyFileError, unitInName, type FileUnits } from './file-place.ts'
import { missing, namesIn, unitBeside, valueOf } from './graphml-attributes.ts'
import { describeItem, parseGraphml, type GraphmlItem } from './graphml-document.ts'
import { hostNames, type LabelledNode } from './host-names.ts'
import { topologyOfFile, type FileEdge, type FileHost } from './links-of-file.ts'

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
  const { file, defaults = {}, units = {} } = options
  const document = parseGraphml(readText(content, file), file)
  refuseDuplicates(document.items)
  const names = namesIn(document, file, options.attributes)

  const quantity = (item: GraphmlItem, what: 'latency' | 'bandwidth'): number | undefined => {
    const value = valueOf(document, item, names[what])
    if (value === undefined && defaults[what] !== undefined) return undefined
    if (value === undefined) throw missing(document, item, names[what])
    const where = `${item.where}: ${describeItem(item)}, ${names[what]}`
    const base = what === 'latency' ? 's' : 'bit/s'
    const unit = units[what] ?? unitBeside(document, item, names[what]) ?? unitInName(names[what], base, [], file)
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
  return topologyOfFile(hosts, edges, defaults)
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

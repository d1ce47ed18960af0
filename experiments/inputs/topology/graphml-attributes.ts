import { placeOf, slipOf, TopologyFileError } from './file-place.ts'
import { describeItem, type GraphmlDocument, type GraphmlItem } from './graphml-document.ts'

/** What the attributes of a topology are called in a file: the `attr.name` of their keys. */
export interface AttributeNames {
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
export function namesIn(document: GraphmlDocument, file: string, given: Partial<AttributeNames> = {}): AttributeNames {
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
export function valueOf({ keys }: GraphmlDocument, item: GraphmlItem, name: string): string | undefined {
  const applies = (target: string): boolean => target === item.kind || target === 'all'
  return item.data.get(name) ?? keys.find((key) => key.name === name && applies(key.target))?.fallback
}

/** Topology Zoo writes 2.5 as `LinkSpeed` and G as `LinkSpeedUnits`. */
export function unitBeside(document: GraphmlDocument, item: GraphmlItem, name: string): string | undefined {
  const beside = document.keys.find(
    (key) => key.name.startsWith(name) && /^[ _-]?units?$/i.test(key.name.slice(name.length)),
  )
  return (beside && valueOf(document, item, beside.name)?.trim()) || undefined
}

export function missing(document: GraphmlDocument, item: GraphmlItem, name: string): TopologyFileError {
  const ofEdges = namesOf(document, 'edge')
  const hint = ofEdges.includes(name)
    ? `Give it a <data>, or the key "${name}" a <default>.`
    : `No <key for="edge" attr.name="${name}"> is declared; declared for edges: ${ofEdges.join(', ') || 'none'}.`
  return new TopologyFileError(`${item.where}: ${describeItem(item)}: attribute "${name}" is missing. ${hint}`)
}

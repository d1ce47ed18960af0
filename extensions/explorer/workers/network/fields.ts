/** The fields of a node as text. No getter and no method of the user is called, since these could change the run. */
import { RandomStream, Simulation } from '../../../../engine/index.ts'
import { Address } from '../../../../models/framework/protocols/address.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** A field, such as `disk.promised`, and its value. */
export type Field = readonly [name: string, text: string]

const most = { fields: 40, items: 8, depth: 3, characters: 160 }

/** What every node inherits, and that tells nothing of its state. */
const inherited = new Set(['address', 'random'])

/** A getter is given as the function that it is. */
function dataOf(object: object, key: string | number): unknown {
  const { value, get } = Object.getOwnPropertyDescriptor(object, key) ?? {}
  return get ?? value
}

const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value))

/** The public fields of a node, the collections last. A small plain object is listed by its own fields, and only once. */
export function fieldsOf(node: object): Field[] {
  const listed = new Map<unknown, string>()
  const list = (name: string, value: unknown): Field[] => {
    if (typeof value === 'function') return []
    if (listed.has(value)) return [[name, `the same as ${listed.get(value)!}`]]
    if (!isPlain(value) || name.split('.').length >= most.depth) return [[name, shortText(value)]]
    const keys = Object.keys(value)
    if (keys.length > most.items || (keys.length === 0 && name !== 'durable')) return [[name, shortText(value)]]
    listed.set(value, name)
    return keys.flatMap((key) => list(`${name}.${key}`, dataOf(value, key)))
  }
  const names = Object.keys(node).filter((name) => !inherited.has(name))
  const isCollection = ([, text]: Field): number => Number(/^(?:[[{]|\d+ items)/.test(text))
  const all = names.flatMap((name) => list(name, dataOf(node, name))).sort((a, b) => isCollection(a) - isCollection(b))
  return all.length > most.fields ? [...all.slice(0, most.fields), ['…', `${all.length - most.fields} more`]] : all
}

function shortText(value: unknown, depth = 0): string {
  const text = wholeText(value, depth)
  return text.length > most.characters ? `${text.slice(0, most.characters)}…` : text
}

function wholeText(value: unknown, depth: number): string {
  if (typeof value === 'number') return String(Number.isInteger(value) ? value : toDigits(value, 7))
  if (typeof value === 'string') return JSON.stringify(value.slice(0, most.characters))
  if (typeof value === 'function') return '(a function)'
  if (typeof value !== 'object' || value === null || value instanceof Address) return String(value)
  if (value instanceof RandomStream) return '(a random stream)'
  if (value instanceof Simulation) return '(the simulation)'
  if ('cancel' in value && ('life' in value || typeof dataOf(value, 'cancel') === 'function'))
    return '(a timer or a call)'
  if (depth === most.depth) return '…'
  const inner = (item: unknown): string => shortText(item, depth + 1)
  if (Array.isArray(value) || ArrayBuffer.isView(value)) {
    const { length = 0 } = value as Partial<unknown[]>
    const item = (i: number): string => inner(dataOf(value, i))
    // A log grows at its end.
    if (length > most.items) return `${length} items: […, ${item(length - 2)}, ${item(length - 1)}]`
    return `[${Array.from({ length }, (_, i) => item(i)).join(', ')}]`
  }
  if (value instanceof Set) return firstOf(value, value.size, inner)
  if (value instanceof Map) return firstOf(value, value.size, ([key, item]) => `${inner(key)}: ${inner(item)}`)
  const keys = Object.keys(value)
  return firstOf(keys, keys.length, (key) => `${key}: ${inner(dataOf(value, key))}`)
}

function firstOf<T>(items: Iterable<T>, size: number, text: (item: T) => string): string {
  const first: string[] = []
  for (const item of items) if (first.push(text(item)) === most.items) break
  return size > most.items ? `${size} items: {${first.join(', ')}, …}` : `{${first.join(', ')}}`
}

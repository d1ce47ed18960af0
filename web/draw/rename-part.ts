import { isMap, isPair, isScalar, isSeq, parseDocument } from 'yaml'
import { keysOfCode } from '../../experiments/study/code-box.ts'
import { withCodeCalling } from './edit-text.ts'

/** Keys whose values are words for people. */
const prose = [
  'title',
  'question',
  'description',
  'caption',
  'claim',
  'source',
  'xLabel',
  'yLabel',
  'story',
  'try',
  'answer',
]

const ofCode = [...keysOfCode, 'request']

/** A piece of the text that names the part. */
type Place = readonly [start: number, end: number]

/**
 * The text with another name for a part, everywhere: `web.copies` under `vary` and in claims too.
 * @param refers words of parts that name another part, beside `calls`
 */
export function withName(given: string, from: string, to: string, refers: readonly string[]): string {
  const text = withCodeCalling(given, from, to)
  const places: Place[] = []
  const dotted = new RegExp(`(?<![\\w.])${from}(?=\\.\\w)`, 'g')
  const look = (node: unknown, keys: readonly string[], isName: boolean): void => {
    if (isPair(node)) {
      const key = String(node.key)
      // Paths, hosts and the like are the code's own words.
      if (prose.includes(key) || (keys[0] === 'system' && keys.length > 1 && ofCode.includes(key))) return
      const path = [...keys, key]
      look(node.key, keys, keys.length === 1 && keys[0] === 'system')
      // In a fault `part` is the name of one, in a system the kind.
      const names = path[0] === 'system' ? ['calls', 'to', ...refers] : path[0] === 'faults' ? ['part', 'parts'] : []
      look(node.value, path, names.includes(key))
      return
    }
    if (isMap(node) || isSeq(node)) for (const item of node.items) look(item, keys, isName && isSeq(node))
    if (!isScalar(node) || typeof node.value !== 'string') return
    const start = node.range![0]
    const source = text.slice(start, node.range![1])
    const found =
      isName && node.value === from ? [source.indexOf(from)] : Array.from(source.matchAll(dotted), ({ index }) => index)
    for (const index of found) places.push([start + index, start + index + from.length])
  }
  look(parseDocument(text).contents, [], false)
  return places
    .sort(([a], [b]) => b - a)
    .reduce((left, [start, end]) => left.slice(0, start) + to + left.slice(end), text)
}

/** `orderService` for `Order service`; undefined where no part can be called so. */
export function nameFrom(words: string): string | undefined {
  const joined = words.trim().replaceAll(/[\s_-]+(.)/g, (_, letter: string) => letter.toUpperCase())
  const name = joined.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (capitals) => capitals.toLowerCase())
  return /^[a-z][a-zA-Z0-9]*$/.test(name) ? name : undefined
}

/**
 * The class of each request from a column: `trace(log.csv route)`. Its canonical text has the names of the classes, the
 * most frequent first, and stands for a column of their positions: `trace(log.csv-route@0123456789abcdef, home, cart)`.
 */
import { getOrInsert } from '../../values/maps.ts'
import { type Cell, hasValue } from './cells.ts'
import { columnNumbers, columnReference, namedColumn, valueOfRows } from './data-column.ts'
import { excerpt, oncePerFile, sharedNumbers } from './input-texts.ts'

const form = /^\s*trace\s*\(\s*(.*?)\s*\)\s*$/is
const canonical = /^trace\(([^\s(),]+@[0-9a-f]{16}), (.+)\)$/

export const namesClassColumn = (input: unknown): input is string => typeof input === 'string' && form.test(input)

/**
 * Reads such a column.
 * @param most the largest number of classes
 * @returns its canonical text
 * @throws RangeError with what is wrong
 */
export function classColumnValue(text: string, most: number): string {
  if (canonical.test(text)) return text
  const inside = form.exec(text)![1]!
  const path = columnReference(inside, 'text')?.path
  if (path === undefined) throw new RangeError('it names no file')
  return oncePerFile(path, [inside, 'classes', most], () => {
    const named = namedColumn(inside, 'text')
    const { cells, name: heading } = named.column
    if (cells.length === 0) throw new RangeError(`${path} has no rows`)
    const found = new Map<string, { label: string; count: number; position: number }>()
    const ofRows = Array.from(cells, (cell) => {
      const label = labelOf(cell)
      const one = getOrInsert(found, label, () => ({ label, count: 0, position: 0 }))
      if (found.size > most)
        throw new RangeError(
          `${path}:${cell.line}: "${excerpt(cell.text)}" is value number ${found.size} of its column; expected at most ${most} classes. Add a column that groups them`,
        )
      one.count++
      return one
    })
    const classes = [...found.values()].sort((a, b) => b.count - a.count || (a.label < b.label ? -1 : 1))
    classes.forEach((one, position) => (one.position = position))
    const positions = sharedNumbers(cells.length)
    ofRows.forEach(({ position }, row) => (positions[row] = position))
    const names = namesOf(
      classes.map(({ label }) => label),
      heading,
    )
    return `trace(${valueOfRows(named, positions, { areClasses: true })}, ${names.join(', ')})`
  })
}

/** All that the runs use of a cell: the label of its class. */
export const labelOf = (cell: Cell): string => (hasValue(cell) ? routeOf(cell.text) : 'unknown')

/** A path without its query and with `id` for each identifier in it: `/items/id` for `/items/17?page=2`. */
function routeOf(text: string): string {
  if (!/^(?:[A-Z]+ )?(?:\/|https?:\/\/)/.test(text)) return text
  return text.replace(/\?.*| HTTP\/.*/s, '').replace(/\/(?:\d+|[\da-f-]{16,})(?=\/|$)/gi, '/id')
}

const isName = (text: string): boolean => /^[a-z][a-zA-Z0-9]*$/.test(text) && text !== 'none'

/** `getApiItems` for `GET /api/items`. */
const camelCase = (text: string): string =>
  (
    text
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .match(/[a-z\d]+/gi) ?? []
  )
    .map((word) => (word === word.toUpperCase() ? word.toLowerCase() : word))
    .map((word, i) => (i === 0 ? word[0]!.toLowerCase() : word[0]!.toUpperCase()) + word.slice(1))
    .join('')

/** A distinct name for each label. A number follows the name of its column: `status404`. */
function namesOf(labels: readonly string[], heading: string): string[] {
  const taken = new Set(labels.filter(isName))
  return labels.map((label) => {
    if (isName(label)) return label
    const words = label === '/' ? 'root' : label.slice(0, 100)
    const stem = [words, `${heading} ${words}`, `class ${words}`].map(camelCase).find(isName)!
    let name = stem
    for (let number = 2; taken.has(name); number++) name = stem + number
    taken.add(name)
    return name
  })
}

type Mix = readonly { readonly name: string; readonly share: number }[]

/** Mixes by their canonical text, since counting takes a pass over all rows. */
const mixes = new Map<string, Mix>()

/** The names of the classes in a canonical text. Unlike their shares, they need no data. */
export const classNamesOfColumn = (text: string): string[] => canonical.exec(text)![2]!.split(', ')

/** The classes that a canonical text stands for, each with its share of the rows. */
export function classesOfColumn(text: string): Mix {
  return getOrInsert(mixes, text, () => {
    const names = classNamesOfColumn(text)
    const positions = columnNumbers(canonical.exec(text)![1]!)
    const counts = new Float64Array(names.length)
    for (const position of positions) counts[position]!++
    const mix = names.map((name, i) => ({ name, share: counts[i]! / positions.length }))
    return Object.freeze(Object.assign(mix, { positions }))
  })
}

import { type Law, laws, parseLaw } from '../../engine/index.ts'
import { columnNumbers, columnValue, namesColumn } from './data-column.ts'
import { getOrInsert } from './maps.ts'

const form = /^\s*(empirical|trace)\s*\(\s*(.*?)\s*\)\s*$/is

/** Laws are without state and may be large: runs share them. */
const known = new Map<string, Law>()

/** The canonical text of a law of a column, `trace(waits.csv-service@0123456789abcdef)`; undefined for any other law. */
export function withColumn(text: string, unit: string): string | undefined {
  const [, name = '', inside = ''] = form.exec(text) ?? []
  return namesColumn(inside) ? `${name.toLowerCase()}(${columnValue(inside, unit)})` : undefined
}

/**
 * The law of a text, whether its numbers stand there or in a column that has been read.
 * @param parseNumber reads a number of the law
 * @throws {RangeError} for a text that is no law
 */
export function lawOf(text: string, parseNumber: (text: string) => number): Law {
  return lawOfColumn(text) ?? parseLaw(text, parseNumber)
}

/** The law that a canonical text of a column stands for; undefined for any other text. */
function lawOfColumn(text: string): Law | undefined {
  const [, name, inside = ''] = form.exec(text) ?? []
  if (!namesColumn(inside)) return undefined
  return getOrInsert(known, text, () => {
    const numbers = columnNumbers(inside)
    const { mean, variance, sample } = name === 'trace' ? laws.trace(numbers) : laws.empirical(numbers)
    return Object.freeze({ name: name!, mean, variance, sample, toString: () => text })
  })
}

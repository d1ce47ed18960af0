import { type Law, laws, parseLaw } from '../../../engine/index.ts'
import { columnNumbers, columnValue, namesColumn } from './data-column.ts'
import { getOrInsert } from '../values/maps.ts'

const form = /^\s*(empirical|trace)\s*\(\s*(.*?)\s*\)\s*$/is

/** Distributions are stateless and may be large, so runs share them. */
const known = new Map<string, Law>()

/** The canonical text of a column's distribution, `trace(waits.csv-service@0123456789abcdef)`; undefined for any other. */
export function withColumn(text: string, unit: string): string | undefined {
  const [, name = '', inside = ''] = form.exec(text) ?? []
  return namesColumn(inside) ? `${name.toLowerCase()}(${columnValue(inside, unit)})` : undefined
}

/**
 * The distribution that a text describes, with its numbers inline or in a column that has been read.
 * @param parseNumber reads a number of the distribution
 * @throws {RangeError} for a text that is not a distribution
 */
export function lawOf(text: string, parseNumber: (text: string) => number): Law {
  return lawOfColumn(text) ?? parseLaw(text, parseNumber)
}

/** The distribution that a canonical text of a column stands for; undefined for any other text. */
function lawOfColumn(text: string): Law | undefined {
  const [, name, inside = ''] = form.exec(text) ?? []
  if (!namesColumn(inside)) return undefined
  return getOrInsert(known, text, () => {
    const numbers = columnNumbers(inside)
    const { mean, variance, sample } = name === 'trace' ? laws.trace(numbers) : laws.empirical(numbers)
    return Object.freeze({ name: name!, mean, variance, sample, toString: () => text })
  })
}

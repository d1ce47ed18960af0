/** The items of a list in one line. It needs no parser of YAML, which the explorer would load with it. */
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { plainValue } from '../../../models/framework/values/numbers.ts'

/** Splits a list at the commas that are outside brackets and quotes. */
export function itemsOf(text: string): string[] {
  const items = ['']
  let depth = 0
  for (const [token] of text.matchAll(/(?<=^|[\s,([{])(?:"[^"]*"|'[^']*')|[^]/g)) {
    if ('([{'.includes(token)) depth++
    else if (')]}'.includes(token)) depth--
    if (token === ',' && depth === 0) items.push('')
    else items[items.length - 1] += token
  }
  return items.map((item) => item.trim()).filter((item) => item !== '')
}

/** An item of a list as its level. Quotes protect the commas within one level. */
export const levelOf = (item: string): PlainValue => /^(["'])(.*)\1$/s.exec(item)?.[2] ?? plainValue(item)

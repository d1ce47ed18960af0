/** Labels by kind of part, each written `name: Label; name: Label`. After `|` follows a pattern for a value, with `#` in its place. */
export type Table = Readonly<Record<string, string>>

const read = new Map<string, ReadonlyMap<string, string>>()

/** The labels that a table has for one kind of part, by name. */
export const labelsIn = (table: Table, owner: string): ReadonlyMap<string, string> =>
  readLabels(Object.hasOwn(table, owner) ? table[owner]! : '')

/** The labels in a text, by name. */
export function readLabels(text: string): ReadonlyMap<string, string> {
  if (!read.has(text)) {
    const entries = text.split(/[;\n]/).flatMap((entry) => (entry.trim() === '' ? [] : [entry.trim().split(': ')]))
    read.set(text, new Map(entries as [string, string][]))
  }
  return read.get(text)!
}

/** Labels by the name of a model or of a kind of part, each written `name: Label; name: Label`. */
export type Table = Readonly<Record<string, string>>

const read = new Map<string, ReadonlyMap<string, string>>()

/** The labels that a table has for one model or kind of part, by name. */
export function labelsIn(table: Table, owner: string): ReadonlyMap<string, string> {
  const text = Object.hasOwn(table, owner) ? table[owner]! : ''
  if (!read.has(text)) {
    const entries = text.split(/[;\n]/).flatMap((entry) => (entry.trim() === '' ? [] : [entry.trim().split(': ')]))
    read.set(text, new Map(entries as [string, string][]))
  }
  return read.get(text)!
}

import { types } from 'node:util'
import { int16, int32, message } from './wire.ts'

export type Row = Readonly<Record<string, unknown>>

/** @source the catalogue `pg_type` of PostgreSQL */
export const oids = { bool: 16, bytea: 17, int8: 20, int4: 23, text: 25, float8: 701, timestamptz: 1184, jsonb: 3802 }

/** The type that clients turn back into such a value. They give an `int8` as text, so that large numbers are `float8`. */
function typeOf(value: unknown): number {
  if (typeof value === 'string') return oids.text
  if (typeof value === 'number') return (value | 0) === value ? oids.int4 : oids.float8
  if (typeof value === 'boolean') return oids.bool
  if (typeof value === 'bigint') return oids.int8
  return types.isDate(value) ? oids.timestamptz : value instanceof Uint8Array ? oids.bytea : oids.jsonb
}

function typeOfColumn(rows: readonly Row[], name: string): number {
  const found = new Set(rows.flatMap((row) => ((row[name] ?? null) === null ? [] : typeOf(row[name]))))
  if (found.has(oids.float8) || found.has(oids.int8)) found.delete(oids.int4)
  return found.size > 1 ? oids.jsonb : ([...found][0] ?? oids.text)
}

function textOf(value: unknown, type: number): string {
  if (type === oids.bool) return value ? 't' : 'f'
  if (type === oids.timestamptz) return (value as Date).toISOString().replace('T', ' ').replace('Z', '+00')
  if (type === oids.bytea) return `\\x${Buffer.from(value as Uint8Array).toString('hex')}`
  return type === oids.jsonb ? JSON.stringify(value) : String(value)
}

/** Rows as messages. */
export interface Table {
  readonly description: Buffer
  readonly rows: Buffer[]
}

/** @param selected the columns that the statement names. If it names all, it gets just these, in its order: some clients go by position. */
export function tableOf(rows: readonly Row[], selected: readonly string[]): Table {
  const declared = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const names = !selected.includes('') && selected.some((name) => declared.includes(name)) ? selected : declared
  const columns = names.map((name) => ({ name, type: typeOfColumn(rows, name) }))
  // Of no table, of any length, without a modifier, as text.
  const described = columns.flatMap(({ name, type }) => [
    name,
    Buffer.concat([int32(0), int16(0), int32(type), int16(-1), int32(-1), int16(0)]),
  ])
  const cells = (row: Row): Buffer[] =>
    columns.flatMap(({ name, type }) => {
      if ((row[name] ?? null) === null) return int32(-1)
      const bytes = Buffer.from(textOf(row[name], type))
      return [int32(bytes.length), bytes]
    })
  const count = int16(columns.length)
  return {
    description: message('T', [count, ...described]),
    rows: rows.map((row) => message('D', [count, ...cells(row)])),
  }
}

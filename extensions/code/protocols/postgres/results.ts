import { types } from 'node:util'
import type { Connection } from '../../network/part-server.ts'
import { thrownText } from '../../node/code-error.ts'
import { gapsOf } from './gaps.ts'
import type { Statement } from './sql.ts'
import type { SessionState } from './state.ts'
import { int16, int32, message, type SqlError } from './wire.ts'

/** The values of the parameters of a statement. Clients send all but bytes as text. */
export type Values = readonly (string | Buffer | null)[]

export interface Result {
  /** `SELECT 3`, `INSERT 0 1`, `BEGIN`. */
  readonly tag: string
  /** Undefined for a statement that returns no rows. */
  readonly table?: Table | undefined
  /** Messages that come before its rows. */
  readonly preamble?: readonly Buffer[]
}

export const serverVersion = '17.0'

/** The result of a query that a client library sends by itself when it connects; undefined for any other. */
export function builtInResult(statement: Statement): Result | undefined {
  if (/^select version\(\)[ ;]*$/i.test(statement.plain))
    return resultOf(statement, [{ version: `PostgreSQL ${serverVersion} (simulated)` }])
  return /^select .* from pg_catalog\.pg_type /i.test(statement.plain) ? resultOf(statement, []) : undefined
}

/** The rows for what ORMs ask about the server when they start; undefined for any other statement. */
function usualRows({ plain }: Statement, settings: ReadonlyMap<string, string>): Row[] | undefined {
  const asked = /^(?:show (\w+)|select (?:\* from )?(\w+)(?:\(\))?(?: as "?(\w+)"?)?)[ ;]*$/i.exec(plain)
  const name = (asked?.[1] ?? asked?.[2] ?? '').toLowerCase()
  const value = settings.get(name) ?? facts.get(name)
  return value === undefined ? undefined : [{ [asked![3] ?? name]: value }]
}

const facts = new Map([
  ['server_version', serverVersion],
  ['server_version_num', '170000'],
  ['version', `PostgreSQL ${serverVersion} (simulated)`],
  ['current_schema', 'public'],
  ['current_database', 'postgres'],
  ['search_path', '"$user", public'],
  ['timezone', 'UTC'],
  ['statement_timeout', '0'],
])

/** What the `respond` of the box declares for a statement. The run ends if that is neither rows, nor a count, nor an SQL error. */
export async function declaredResult(
  { hosts: { host }, answers, service }: Connection,
  statement: Statement,
  values: Values,
  state: SessionState,
): Promise<Result | SqlError> {
  const what = `for "${statement.plain.slice(0, 80)}" to ${service.name}`
  let answer: unknown
  try {
    answer = await answers.of(service.name, statement.plain, () => ({ query: statement.text, values }))
  } catch (error) {
    if (/^[0-9A-Z]{5}$/.test(String((error as Partial<SqlError> | undefined)?.code))) return error as SqlError
    const remedy = 'For an error of the database, throw one whose "code" is an SQLSTATE, such as "23505"'
    host.refuse(`has a "respond" that throws ${what}: ${thrownText(error)}`, remedy, (error as Error)?.stack)
  }
  answer ??= usualRows(statement, state.settings)
  const gaps = gapsOf(host.sim, service.name)
  gaps.note(statement, answer !== undefined)
  if (answer === undefined) {
    const result = resultOf(statement, [], statement.command === 'SELECT' ? 0 : 1)
    if (result.table !== undefined) host.adviceOnRows = gaps.noteNoRows(statement, service.name)
    return result
  }
  if (Number.isInteger(answer) && statement.command !== 'SELECT') return resultOf(statement, [], answer as number)
  const rows = [answer].flat()
  if (rows.every(isRow)) {
    gaps.noteRows(statement, rows)
    return resultOf(statement, rows)
  }
  return host.refuse(
    `has a "respond" that gives ${thrownText(answer)} ${what}`,
    'Expected rows, such as [{ id: 7 }], or for a write the number of rows that it changes',
    '',
  )
}

const isRow = (row: unknown): row is Row => typeof row === 'object' && row !== null && !Array.isArray(row)

function resultOf({ command, selected }: Statement, rows: readonly Row[], count = rows.length): Result {
  const isCounted = /^(SELECT|INSERT|UPDATE|DELETE|MERGE|FETCH)$/.test(command)
  const hasRows = selected.length > 0 || /^(SELECT|SHOW|EXPLAIN|FETCH|CALL|EXECUTE)$/.test(command)
  return {
    tag: isCounted ? `${command} ${command === 'INSERT' ? '0 ' : ''}${count}` : command,
    table: hasRows ? tableOf(rows, selected) : undefined,
  }
}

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

function wireText(value: unknown, type: number): string {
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
function tableOf(rows: readonly Row[], selected: readonly string[]): Table {
  const declared = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const names = !selected.includes('') && selected.some((name) => declared.includes(name)) ? selected : declared
  const columns = names.map((name) => ({ name, type: typeOfColumn(rows, name) }))
  // Each column belongs to no table, has any length and no modifier, and is sent as text.
  const described = columns.flatMap(({ name, type }) => [
    name,
    Buffer.concat([int32(0), int16(0), int32(type), int16(-1), int32(-1), int16(0)]),
  ])
  const cells = (row: Row): Buffer[] =>
    columns.flatMap(({ name, type }) => {
      if ((row[name] ?? null) === null) return int32(-1)
      const bytes = Buffer.from(wireText(row[name], type))
      return [int32(bytes.length), bytes]
    })
  const count = int16(columns.length)
  return {
    description: message('T', [count, ...described]),
    rows: rows.map((row) => message('D', [count, ...cells(row)])),
  }
}

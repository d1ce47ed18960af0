import type { Connection } from '../../network/part-server.ts'
import { thrownText } from '../../node/code-error.ts'
import { type Row, type Table, tableOf } from './rows.ts'
import type { Statement } from './sql.ts'
import type { SqlError } from './wire.ts'

/** The values of the parameters of a statement. Clients send all but bytes as text. */
export type Values = readonly (string | Buffer | null)[]

export interface Result {
  /** `SELECT 3`, `INSERT 0 1`, `BEGIN`. */
  readonly tag: string
  /** Undefined for a statement that returns no rows. */
  readonly table?: Table | undefined
}

export const serverVersion = '17.0'

/** The result of a query that a client library sends by itself when it connects; undefined for any other. */
export function builtInResult(statement: Statement): Result | undefined {
  if (/^select version\(\)[ ;]*$/i.test(statement.plain))
    return resultOf(statement, [{ version: `PostgreSQL ${serverVersion} (simulated)` }])
  return /^select .* from pg_catalog\.pg_type /i.test(statement.plain) ? resultOf(statement, []) : undefined
}

/** What the `respond` of the box declares for a statement. The run ends if that is neither rows, nor a count, nor an SQL error. */
export async function declaredResult(
  { hosts: { host }, answers, service }: Connection,
  statement: Statement,
  values: Values,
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
  if (answer === undefined || answer === null) return resultOf(statement, [], statement.command === 'SELECT' ? 0 : 1)
  if (Number.isInteger(answer) && statement.command !== 'SELECT') return resultOf(statement, [], answer as number)
  const rows = [answer].flat()
  if (rows.every(isRow)) return resultOf(statement, rows)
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

/**
 * SQL over results folders. `tables.ts` makes the statements that define the tables which a query names, `duckdb.ts`
 * provides a database in memory, and this file runs the query and rewords DuckDB's errors.
 *
 * DuckDB is an optional peer, loaded on first use. A query cannot change the results; only `writeParquet` writes.
 * @module
 */
import { join } from 'node:path'
import { writeWholeFile } from '../atomic-file.ts'
import { chunksOf } from '../own-files.ts'
import type { DuckDBConnection } from '@duckdb/node-api'
import { AnalysisError } from '../errors.ts'
import type { Results } from '../manifest.ts'
import type { PlainValue } from '../record.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { checkedQuery, type LoadDuckDb, readWith, sqlName, sqlText, withDuckDb } from './duckdb.ts'
import { columnOf, type Copies, dottedNameIn, tableDocs, tableStatements } from './tables.ts'

/** What a query gave: columns and rows of plain values, null for a missing one. */
export interface QueryResult {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (PlainValue | null)[])[]
}

/**
 * Asks results folders a question in SQL (the dialect of DuckDB). The tables are those of `tableDocs`. Nothing is
 * changed: the database lives in memory and only reads the files.
 * @param folders Results folders of one study or several.
 * @throws AnalysisError when DuckDB is not installed, a folder has no sound results, or the SQL cannot be run.
 */
export async function queryResults(
  sql: string,
  folders: readonly (string | Results)[],
  loadDuckDb?: LoadDuckDb,
): Promise<QueryResult> {
  return await withTables(folders, sql, loadDuckDb, async (connection) => {
    const result = await readWith(connection, sql)
    return { columns: result?.columnNames() ?? [], rows: result?.getRowsJS().map((row) => row.map(plain)) ?? [] }
  })
}

/**
 * Writes the answer to a query as a Parquet file (zstd). `select * from runs` gives all runs.
 * @throws AnalysisError as `queryResults` does, and when the file cannot be written.
 */
export async function writeParquet(
  path: string,
  sql: string,
  folders: readonly (string | Results)[],
  loadDuckDb?: LoadDuckDb,
): Promise<void> {
  using scratch = scratchFolder('parquet')
  const draft = join(scratch.path, 'answer.parquet')
  await withTables(folders, sql, loadDuckDb, async (connection) => {
    const query = await checkedQuery(connection, sql)
    // The end that was cut off may be a comment that is not closed.
    await connection.extractStatements(sql)
    await connection.run(`COPY (${query}) TO ${sqlText(draft)} (FORMAT parquet, COMPRESSION zstd)`)
  })
  writeWholeFile(path, chunksOf(draft))
}

async function withTables<T>(
  folders: readonly (string | Results)[],
  sql: string,
  loadDuckDb: LoadDuckDb | undefined,
  task: (connection: DuckDBConnection) => Promise<T>,
): Promise<T> {
  using scratch = scratchFolder('sql')
  const copies: Copies = { folder: scratch.path, originals: new Map() }
  const statements = tableStatements(folders, sql, copies)
  return await withDuckDb(async (connection) => {
    for (const statement of statements)
      await connection.run(statement).catch((cause: unknown) => Promise.reject(csvProblem(cause, copies)))
    return await task(connection).catch((cause: unknown) => Promise.reject(queryProblem(cause, copies, sql, folders)))
  }, loadDuckDb)
}

function queryProblem(
  cause: unknown,
  copies: Copies,
  sql: string,
  folders: readonly (string | Results)[],
): AnalysisError {
  if (cause instanceof AnalysisError) return cause
  const message = messageOf(cause)
  if (/CSV Error|^Conversion Error: CSV/m.test(message)) return csvProblem(cause, copies)
  const dotted = dottedNameIn(sql, folders)
  const tables = Object.entries(tableDocs).map(([name, doc]) => `  ${name}: ${doc}`)
  const text =
    dotted === undefined
      ? `The query cannot be run. DuckDB says: ${message}\nTables:\n${tables.join('\n')}\nTheir columns: meanwhile sql "describe runs" <results>`
      : `The query cannot be run: the column of ${dotted} is ${asTyped(columnOf(dotted))}, because a dot has a special meaning in SQL.`
  return new AnalysisError(text, { cause })
}

/** The brackets in the name of a level need quotes. */
const asTyped = (column: string): string => (column.includes('[') ? sqlName(column) : column)

/** DuckDB's own text goes on with a page of advice about options that a user of ours cannot set. */
function csvProblem(cause: unknown, { originals }: Copies): AnalysisError {
  const message = messageOf(cause)
  const [first = '', second = '', third = ''] = message.split('\n')
  const line = /Line: (\d+)/.exec(message)?.[1]
  const file = /(?:^\s*file ?= ?|file ")([^"\n]+)/m.exec(message)?.[1]
  const where =
    file === undefined
      ? ''
      : `${originals.get(file.trim()) ?? file.trim()}${line === undefined ? '' : `, line ${line}`}: `
  const said = [first, second, third].filter((text) => text !== '' && !text.startsWith('Possible')).join(' ')
  return new AnalysisError(
    `${where}the file cannot be read. DuckDB says: ${said} Delete the file and run the study again.`,
    {
      cause,
    },
  )
}

function messageOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause)
}

/** DuckDB's values as those of a CSV cell: integers as numbers where they are exact, lists and dates as text. */
function plain(value: unknown): PlainValue | null {
  if (value === null || value === undefined) return null
  if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return value
  if (typeof value === 'bigint') {
    const number = Number(value)
    return Number.isSafeInteger(number) ? number : value.toString()
  }
  if (value instanceof Date) return value.toISOString()
  return JSON.stringify(value, (_key, part: unknown) => (typeof part === 'bigint' ? Number(part) : part))
}

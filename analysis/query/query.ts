/**
 * SQL over results folders. `duckdb.ts` provides a database in memory, `tables.ts` loads the tables that a query names,
 * and this file runs the query and rewords DuckDB's errors.
 *
 * DuckDB is an optional peer, loaded on first use. It is given no path of the user: it reads copies in a scratch folder,
 * and its own settings confine the query to that folder. Only `writeParquet` takes a file out of it.
 * @module
 */
import { join } from 'node:path'
import { writeWholeFile } from '../atomic-file.ts'
import { chunksOf } from '../own-files.ts'
import type { DuckDBConnection } from '@duckdb/node-api'
import { AnalysisError, messageOf } from '../errors.ts'
import type { Results } from '../manifest.ts'
import type { PlainValue } from '../record.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { confine, type LoadDuckDb, sqlName, sqlText, trimmedQuery, withDuckDb } from './duckdb.ts'
import { columnOf, type CsvCopy, dottedNameIn, loadCopy, tableDocs, viewStatements } from './tables.ts'

/** What a query gave: columns and rows of plain values, null for a missing one. */
export interface QueryResult {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (PlainValue | null)[])[]
}

/**
 * Asks results folders a question in SQL (the dialect of DuckDB). The tables are those of `tableDocs`. They are
 * loaded into memory, and the query itself can neither read nor write the user's files. Of several statements, the last
 * gives the answer.
 * @param folders Results folders of one study or several.
 * @throws AnalysisError when DuckDB is not installed, a folder has no sound results, or the SQL cannot be run.
 */
export async function queryResults(
  sql: string,
  folders: readonly (string | Results)[],
  loadDuckDb?: LoadDuckDb,
): Promise<QueryResult> {
  using scratch = scratchFolder('sql')
  return await withTables(folders, sql, scratch.path, loadDuckDb, async (connection, query) => {
    const statements = await connection.extractStatements(query)
    const run = async (index: number) => (await statements.prepare(index)).runAndReadAll()
    for (let index = 0; index < statements.count - 1; index++) await run(index)
    const result = await run(statements.count - 1)
    return { columns: result.columnNames(), rows: result.getRowsJS().map((row) => row.map(plain)) }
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
  using scratch = scratchFolder('sql')
  const draft = join(scratch.path, 'answer.parquet')
  await withTables(folders, sql, scratch.path, loadDuckDb, (connection, query) =>
    connection.run(`COPY (${query}) TO ${sqlText(draft)} (FORMAT parquet, COMPRESSION zstd)`),
  )
  writeWholeFile(path, chunksOf(draft))
}

/** Gives the task a database that has the tables, and is confined to the scratch folder. */
async function withTables<T>(
  folders: readonly (string | Results)[],
  sql: string,
  scratch: string,
  loadDuckDb: LoadDuckDb | undefined,
  task: (connection: DuckDBConnection, query: string) => Promise<T>,
): Promise<T> {
  const copies: CsvCopy[] = []
  const views = viewStatements(folders, sql, { folder: scratch, files: copies })
  return await withDuckDb(async (connection) => {
    await confine(connection, scratch)
    for (const copy of copies)
      await loadCopy(connection, copy).catch((cause: unknown) => Promise.reject(csvProblem(cause, copy.original)))
    try {
      for (const view of views) await connection.run(view)
      return await task(connection, await trimmedQuery(connection, sql))
    } catch (cause) {
      throw queryProblem(cause, sql, folders)
    }
  }, loadDuckDb)
}

function queryProblem(cause: unknown, sql: string, folders: readonly (string | Results)[]): AnalysisError {
  if (cause instanceof AnalysisError) return cause
  const message = messageOf(cause)
  if (message.includes('Permission Error:'))
    return new AnalysisError(
      `A query sees only the tables of the results, and cannot read or write files. To save its result, use --csv > answer.csv, or --parquet answer.parquet. DuckDB says: ${message}`,
      { cause },
    )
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
function csvProblem(cause: unknown, file: string): AnalysisError {
  const message = messageOf(cause)
  if (/^(?:Out of Memory|IO) Error/.test(message))
    return new AnalysisError(`${file} cannot be loaded. DuckDB says: ${message.split('\n')[0]}`, { cause })
  const [first = '', second = '', third = ''] = message.split('\n')
  const line = /Line: (\d+)/.exec(message)?.[1]
  const where = line === undefined ? file : `${file}, line ${line}`
  const said = [first, second, third].filter((text) => text !== '' && !text.startsWith('Possible')).join(' ')
  return new AnalysisError(
    `${where}: the file cannot be read. DuckDB says: ${said} Delete the file and run the study again.`,
    {
      cause,
    },
  )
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

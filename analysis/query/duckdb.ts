import { join } from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { AnalysisError } from '../errors.ts'

/** Loads the package; a test puts one in its place that is not there. */
export type LoadDuckDb = () => Promise<typeof import('@duckdb/node-api')>

const load: LoadDuckDb = () => import('@duckdb/node-api')

/**
 * Does something with an empty database in memory, and closes it.
 * @throws AnalysisError when DuckDB, which users install themselves, is not installed or does not run on this machine.
 */
export async function withDuckDb<T>(
  task: (connection: DuckDBConnection) => Promise<T>,
  loadDuckDb: LoadDuckDb = load,
): Promise<T> {
  let duckdb: typeof import('@duckdb/node-api')
  try {
    duckdb = await loadDuckDb()
    if (duckdb.version().startsWith('v1.')) throw new Error('version 1 is too old')
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    const problem = code === 'ERR_MODULE_NOT_FOUND' ? 'is not installed' : `does not load (${message.split('\n')[0]})`
    throw new AnalysisError(
      `SQL and Parquet need DuckDB, which ${problem}. Run "npm install @duckdb/node-api@latest" in the project that has Meanwhile; add --global if Meanwhile is global. ` +
        'CSV needs nothing more: see runs.csv, summary.csv and meanwhile export --long.',
      { cause },
    )
  }
  const database = await duckdb.DuckDBInstance.create(':memory:')
  using _database = { [Symbol.dispose]: () => database.closeSync() }
  const connection = await database.connect()
  using _connection = { [Symbol.dispose]: () => connection.closeSync() }
  return await task(connection)
}

/**
 * From here on, no statement can read or write a file outside of one folder, load an extension, or change a setting.
 * @param folder for DuckDB's temporary files and for an answer. It must hold nothing that is to be kept
 */
export async function confine(connection: DuckDBConnection, folder: string): Promise<void> {
  await connection.run(`
    SET temp_directory = ${sqlText(join(folder, 'spilled'))};
    SET allowed_directories = [${sqlText(folder)}];
    SET enable_external_access = false;
    SET lock_configuration = true`)
}

/**
 * A query without the semicolons and comments at its end, so that it can stand in brackets.
 * @throws AnalysisError if nothing is left
 */
export async function trimmedQuery(connection: DuckDBConnection, sql: string): Promise<string> {
  const tokens = await connection.runAndReadAll(
    "SELECT max(start + strlen(word))::INT FROM sql_tokenize($1) WHERE token_type <> 'COMMENT' AND word <> ';'",
    [sql],
  )
  const byteLength = tokens.value(0, 0) as number | null
  if (byteLength === null) throw new AnalysisError('The query is empty; expected SQL, such as: select * from runs')
  // The end that is cut off may be a comment that is not closed.
  await connection.extractStatements(sql)
  return Buffer.from(sql).toString('utf8', 0, byteLength)
}

/** A text as an SQL literal. */
export function sqlText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** A name as an SQL identifier. */
export function sqlName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

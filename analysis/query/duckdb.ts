import type { DuckDBConnection, DuckDBResultReader, StatementType } from '@duckdb/node-api'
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

/** Kinds of statements that write files, or hide another that may, by their number in DuckDB. */
const writing = new Map<StatementType, string>([
  [6, 'PREPARE'],
  [8, 'EXECUTE'],
  [11, 'COPY'],
  [16, 'EXPORT'],
  [25, 'ATTACH'],
])

function refuseWriting(word: string | undefined): void {
  if (word === undefined) return
  throw new AnalysisError(
    `${word.toUpperCase()} writes files, but queries are read-only. To save the result, use --csv > answer.csv, or --parquet answer.parquet.`,
  )
}

/**
 * Checks what the kinds of statements do not show in time: `COPY ... TO` in a WITH or an EXPLAIN, and `EXPORT`, which
 * makes its folder when it is prepared. DuckDB splits the text, so that comments and strings are what it takes them for.
 * @returns the text up to its last token, without the semicolons and comments after that
 * @throws AnalysisError if the query is empty, or writes files in one of these ways
 */
export async function checkedQuery(connection: DuckDBConnection, sql: string): Promise<string> {
  const tokens = await connection.runAndReadAll(
    "SELECT lower(word), start + strlen(word)::INT FROM sql_tokenize($1) WHERE token_type <> 'COMMENT' AND word <> ';'",
    [sql],
  )
  const [words = [], byteEnds = []] = tokens.getColumnsJS() as [string[]?, number[]?]
  if (words.length === 0) throw new AnalysisError('The query is empty; expected SQL, such as: select * from runs')
  const lastTo = words.findLastIndex((word, i) => word === 'to' && words[i - 1] !== 'similar')
  refuseWriting(
    words.find((word, i) => (word === 'copy' && i < lastTo) || (word === 'export' && words[i + 1] === 'database')),
  )
  return Buffer.from(sql).toString('utf8', 0, byteEnds.at(-1))
}

/**
 * Runs statements that only read files, and gives the answer of the last.
 * @throws AnalysisError for one that writes; those before it can have changed nothing outside of the database
 */
export async function readWith(connection: DuckDBConnection, sql: string): Promise<DuckDBResultReader | undefined> {
  await checkedQuery(connection, sql)
  const statements = await connection.extractStatements(sql)
  let answer: DuckDBResultReader | undefined
  for (let i = 0; i < statements.count; i++) {
    const statement = await statements.prepare(i)
    refuseWriting(writing.get(statement.statementType))
    answer = await statement.runAndReadAll()
  }
  return answer
}

/** A text as an SQL literal. */
export function sqlText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** A name as an SQL identifier. */
export function sqlName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

import { closeSync, copyFileSync, fstatSync, openSync, readSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { csvText, formula } from '../csv/csv-text.ts'
import { readLines, readSummary } from '../csv/files/read-tables.ts'
import { areConstants } from '../csv/cell-values.ts'
import { columnsAfterFactors, columnsBeforeFactors, levelsText } from '../csv/summary-text.ts'
import { columnsAfterMetrics, columnsBeforeParameters, runColumns } from '../csv/run-row.ts'
import { fileError } from '../errors.ts'
import { keysOf, membersOf } from '../levels.ts'
import { type Results, resultsOf } from '../manifest.ts'
import type { Factor, PlainValue, StudyDescription } from '../record.ts'
import { sqlName, sqlText } from './duckdb.ts'
import { needsUpgrade } from '../stored-text.ts'

/** The tables that a query can name, and what is in them. */
export const tableDocs = {
  runs: 'one row per run, the columns of runs.csv',
  summary: 'one row per design point and metric, the columns of summary.csv',
  levels: 'the rows of summary that have a key, such as size or class, with a column for each key',
  long: 'one row per run and metric: the columns of runs, with metric, unit and value in place of the metrics',
} as const

/** A CSV file that is to become a table of DuckDB. */
export interface CsvCopy {
  readonly table: string
  /** The file of the results. DuckDB would take its path for a pattern, and a folder `a=1` for the value of a column. */
  readonly original: string
  /** Where DuckDB reads it. */
  readonly path: string
  /** Arguments of `read_csv` that name the columns and give their types. */
  readonly columns: string
}

/** The files that some views need, and the scratch folder for their copies. */
interface Copies {
  readonly folder: string
  readonly files: CsvCopy[]
}

/**
 * Makes the table of a file, with each text as it was before `csvText` escaped it.
 * @throws DuckDB's error when the file cannot be parsed
 */
export async function loadCopy(connection: DuckDBConnection, { table, path, columns }: CsvCopy): Promise<void> {
  // Quoting and delimiter are given: guessing them reads the file once more, and may guess wrong.
  const format = `header = true, delim = ',', quote = '"', escape = '"', new_line = '\\n', hive_partitioning = false`
  await connection.run('CREATE SCHEMA IF NOT EXISTS loaded')
  await connection.run(`CREATE TABLE ${table} AS FROM read_csv(${sqlText(path)}, ${format}, ${columns})`)
  const texts = await connection.runAndReadAll(
    `SELECT column_name FROM (DESCRIBE ${table}) WHERE column_type = 'VARCHAR'`,
  )
  for (const [name] of texts.getRows()) {
    const column = sqlName(String(name))
    const isEscaped = `starts_with(${column}, ${sqlText("'")}) AND regexp_matches(${column}, ${sqlText(formula.source)}, 's')`
    await connection.run(`UPDATE ${table} SET ${column} = ${column}[2:] WHERE ${isEscaped}`)
  }
}

/**
 * SQL that makes those tables of `tableDocs` that a query names, as views over some results folders, each with a column `folder`.
 * @param copies Receives the files that must be loaded first.
 * @throws AnalysisError when a folder has no manifest, or a file that is needed is not there or cut off.
 */
export function viewStatements(folders: readonly (string | Results)[], query: string, copies: Copies): string[] {
  const results = folders.map(resultsOf)
  const union = (select: typeof summaryOf): string =>
    results.map(({ folder, manifest }) => select(folder, manifest.study, copies)).join(' UNION ALL BY NAME ')
  const makers = { runs: runsOf, summary: summaryOf, levels: levelsOf, long: longOf }
  return Object.entries(makers)
    .filter(([name]) => new RegExp(`\\b${name}\\b`, 'i').test(query))
    .map(([name, select]) => `CREATE VIEW ${name} AS ${union(select)}`)
}

/** The column of a parameter or metric: to SQL, and to many readers of Parquet, a dot is no part of a name. */
export function columnOf(name: string): string {
  return name.replaceAll('.', '_')
}

/** A parameter or metric that a query calls by its name with a dot, which is no column. */
export function dottedNameIn(query: string, folders: readonly (string | Results)[]): string | undefined {
  const studies = folders.map((folder) => resultsOf(folder).manifest.study)
  const names = studies.flatMap(({ parameters, metrics }) => [...parameters, ...metrics].map(({ name }) => name))
  return names.find((name) => columnOf(name) !== name && query.replaceAll('"', '').includes(name))
}

/**
 * The column of each name in SQL, where names are equal in any case: of those that would be one column, the later ones have a number.
 * @param others Columns of the table beside these.
 */
function columnsOf(names: readonly string[], others: readonly string[]): Map<string, string> {
  const taken = new Set(others)
  return new Map(
    names.map((name) => {
      let column = columnOf(name)
      for (let number = 2; taken.has(column.toLowerCase()); number++) column = `${columnOf(name)}_${number}`
      taken.add(column.toLowerCase())
      return [name, column]
    }),
  )
}

function runsOf(folder: string, study: StudyDescription, copies: Copies, others: readonly string[] = []): string {
  const columns = columnsOf(runColumns(study), ['folder', ...others])
  const table = tableOf(join(folder, 'runs.csv'), columns, runTypes(study), copies)
  return `SELECT *, ${sqlText(folder)} AS folder FROM ${table}`
}

function runTypes({ parameters, factors, metrics }: StudyDescription): Record<string, string> {
  const types: Record<string, string> = {}
  const levels = new Map(factors.map((factor) => [factor.name, factor.levels]))
  for (const { name } of parameters) types[name] = typeOf(levels.get(name))
  for (const { name } of metrics) types[name] = 'DOUBLE'
  const fixedColumns = ['replication', 'events']
  // A hash that happens to have digits only must stay text.
  for (const name of [...columnsBeforeParameters, ...columnsAfterMetrics]) {
    types[name] = fixedColumns.includes(name) ? 'BIGINT' : 'VARCHAR'
  }
  return types
}

function summaryOf(folder: string, { factors }: StudyDescription, copies: Copies): string {
  return estimatesIn(folder, factors, copies)
}

/** Made from the summary: published results have no `levels.csv`, nor has a system whose classes no chart uses. */
function levelsOf(folder: string, study: StudyDescription, copies: Copies): string {
  const writeLevels = (summary: string, copy: string): void =>
    writeFileSync(copy, levelsText(study, readSummary(summary, { study })))
  return estimatesIn(folder, [...study.factors, ...keysOf(membersOf(study))], copies, writeLevels)
}

/** @param write Makes a file of the summary that has these factors. */
function estimatesIn(
  folder: string,
  factors: readonly Factor[],
  copies: Copies,
  write: WriteCopy = copyAsWritten,
): string {
  const types: Record<string, string> = {}
  for (const { name, levels } of factors) types[name] = typeOf(levels)
  const numbers = ['estimate', 'ci_low', 'ci_high', 'confidence', 'replications']
  for (const name of [...columnsBeforeFactors, ...columnsAfterFactors]) {
    types[name] = numbers.includes(name) ? 'DOUBLE' : 'VARCHAR'
  }
  const names = [...columnsBeforeFactors, ...factors.map(({ name }) => name), ...columnsAfterFactors]
  const columns = columnsOf(names, ['folder'])
  const table = tableOf(join(folder, 'summary.csv'), columns, types, copies, write)
  return `SELECT *, ${sqlText(folder)} AS folder FROM ${table}`
}

function longOf(folder: string, study: StudyDescription, copies: Copies): string {
  const others = ['metric', 'value', 'unit']
  const columns = columnsOf(runColumns(study), ['folder', ...others])
  // The values of `metric` are names as summary.csv has them.
  const metrics = study.metrics.map(({ name }) => `${sqlName(columns.get(name)!)} AS ${sqlText(name)}`).join(', ')
  const units = study.metrics.map(({ name, unit }) => `WHEN ${sqlText(name)} THEN ${sqlText(unit)}`).join(' ')
  const runs = runsOf(folder, study, copies, others)
  return `SELECT *, CASE metric ${units} END AS unit FROM (${runs}) UNPIVOT INCLUDE NULLS (value FOR metric IN (${metrics}))`
}

/** Type of a parameter column; `''` where DuckDB has to look: a parameter that is the same in all runs. */
function typeOf(levels: readonly PlainValue[] | undefined): string {
  // Constants are numbers, but texts in the tables of release 2.0.
  if (levels === undefined || levels.length === 0 || areConstants(levels)) return ''
  const kinds = new Set(levels.filter((level) => level !== '').map((level) => typeof level))
  if (kinds.size > 1) return 'VARCHAR'
  return kinds.has('number') ? 'DOUBLE' : kinds.has('boolean') ? 'BOOLEAN' : 'VARCHAR'
}

/**
 * Adds a file to those that are to be loaded.
 * @param columns In the order of the file, by the names that they have there.
 * @param types By the same names.
 * @returns The name of its table.
 */
function tableOf(
  original: string,
  columns: ReadonlyMap<string, string>,
  types: Readonly<Record<string, string>>,
  { folder, files }: Copies,
  write: WriteCopy = copyAsWritten,
): string {
  const names = [...columns.values()].map(sqlText).join(', ')
  const known = Object.entries(types).filter(([, type]) => type !== '')
  const listed = known.map(([name, type]) => `${sqlText(columns.get(name)!)}: ${sqlText(type)}`).join(', ')
  // `show tables` does not list another schema.
  const table = `loaded.file_${files.length}`
  const path = join(folder, `${table}.csv`)
  write(original, path)
  files.push({ table, original, path, columns: `names = [${names}], types = {${listed}}` })
  return table
}

type WriteCopy = (original: string, copy: string) => void

/** Larger files are judged by their first bytes. */
const LOOKED_AT = 16_777_216

/**
 * Copies a file if it looks as Meanwhile writes it, or else rewrites it so. A spreadsheet or editor may have changed
 * separators, line ends or encoding, or added blank rows.
 * @throws AnalysisError when the file is not there, or cut off
 */
function copyAsWritten(path: string, copy: string): void {
  let start: Buffer
  let file: number | undefined
  try {
    file = openSync(path, 'r')
    start = Buffer.alloc(Math.min(LOOKED_AT, fstatSync(file).size))
    readSync(file, start)
  } catch (cause) {
    throw fileError(`Cannot read ${path}`, cause)
  } finally {
    if (file !== undefined) closeSync(file)
  }
  const text = start.toString('latin1')
  const whole = text.length === LOOKED_AT || text.endsWith('\n')
  const isPlain = whole && /^[^\n]*,/.test(text) && !text.includes('\0') && !/\r|(?:^|\n)[ \t,]*\n/.test(text)
  if (isPlain && !needsUpgrade(dirname(path))) return copyFileSync(path, copy)
  const [header, ...rows] = readLines(path)
  const cells = rows.map((row) => row.cells)
  writeFileSync(copy, csvText(header?.cells ?? [], cells))
}

import { closeSync, fstatSync, openSync, readSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { csvText } from '../csv/csv-text.ts'
import { readLines, readSummary } from '../csv/files/read-tables.ts'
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

/** Files written again for DuckDB, in a folder of their own. */
export interface Copies {
  readonly folder: string
  /** The file that each copy stands for. */
  readonly originals: Map<string, string>
}

/**
 * SQL that makes those tables of `tableDocs` that a query names, over some results folders, each with a column `folder`.
 * @param copies Receives rewritten copies of files that are not in the CSV dialect that DuckDB is told to read.
 * @throws AnalysisError when a folder has no manifest, or a file that is needed is not there or cut off.
 */
export function tableStatements(folders: readonly (string | Results)[], query: string, copies: Copies): string[] {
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
  return `SELECT *, ${sqlText(folder)} AS folder FROM ${readCsv(join(folder, 'runs.csv'), columns, runTypes(study), copies)}`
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
  return estimatesIn(join(folder, 'summary.csv'), folder, factors, copies)
}

/** Made from the summary: published results have no `levels.csv`, nor has a system whose classes no chart uses. */
function levelsOf(folder: string, study: StudyDescription, copies: Copies): string {
  const summary = join(folder, 'summary.csv')
  const copy = join(copies.folder, `${copies.originals.size}.csv`)
  writeFileSync(copy, levelsText(study, readSummary(summary, { study })))
  copies.originals.set(copy, summary)
  return estimatesIn(copy, folder, [...study.factors, ...keysOf(membersOf(study))], copies)
}

/** @param file Has the columns of a summary with these factors. */
function estimatesIn(file: string, folder: string, factors: readonly Factor[], copies: Copies): string {
  const types: Record<string, string> = {}
  for (const { name, levels } of factors) types[name] = typeOf(levels)
  const numbers = ['estimate', 'ci_low', 'ci_high', 'confidence', 'replications']
  for (const name of [...columnsBeforeFactors, ...columnsAfterFactors]) {
    types[name] = numbers.includes(name) ? 'DOUBLE' : 'VARCHAR'
  }
  const names = [...columnsBeforeFactors, ...factors.map(({ name }) => name), ...columnsAfterFactors]
  const columns = columnsOf(names, ['folder'])
  return `SELECT *, ${sqlText(folder)} AS folder FROM ${readCsv(file, columns, types, copies)}`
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
  if (levels === undefined || levels.length === 0) return ''
  const kinds = new Set(levels.filter((level) => level !== '').map((level) => typeof level))
  if (kinds.size > 1) return 'VARCHAR'
  return kinds.has('number') ? 'DOUBLE' : kinds.has('boolean') ? 'BOOLEAN' : 'VARCHAR'
}

/**
 * @param columns In the order of the file, by the names that they have there.
 * @param types By the same names.
 * @throws AnalysisError when the file is not there, or cut off
 */
function readCsv(
  path: string,
  columns: ReadonlyMap<string, string>,
  types: Readonly<Record<string, string>>,
  copies: Copies,
): string {
  const names = [...columns.values()].map(sqlText).join(', ')
  const known = Object.entries(types).filter(([, type]) => type !== '')
  const listed = known.map(([name, type]) => `${sqlText(columns.get(name)!)}: ${sqlText(type)}`).join(', ')
  // Quoting and delimiter are given: guessing them reads the file once more, and may guess wrong.
  const format = `header = true, delim = ',', quote = '"', escape = '"', new_line = '\\n'`
  return `read_csv(${sqlText(asWritten(path, copies))}, ${format}, names = [${names}], types = {${listed}})`
}

/** Larger files are judged by their first bytes. */
const LOOKED_AT = 16_777_216

/**
 * A path that DuckDB can read: the file itself if it looks as Meanwhile writes it, or else a rewritten copy. A
 * spreadsheet or editor may have changed separators, line ends or encoding, or added blank rows.
 */
function asWritten(path: string, copies: Copies): string {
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
  if (isPlain && !needsUpgrade(dirname(path))) return path
  const [header, ...rows] = readLines(path)
  const cells = rows.map((row) => row.cells)
  const copy = join(copies.folder, `${copies.originals.size}.csv`)
  writeFileSync(copy, csvText(header?.cells ?? [], cells))
  copies.originals.set(copy, path)
  return copy
}

/** The tables of release 1. */
import { basename } from 'node:path'
import { csvLines } from '../csv/csv-lines.ts'
import { plainValue } from '../csv/cell-values.ts'
import { csvText } from '../csv/csv-text.ts'
import { runColumns } from '../csv/run-row.ts'
import { pointId } from '../point-id.ts'
import type { StudyDescription } from '../record.ts'
import { changesOf, distinct, upgradedValues, type Values, withPresentNames } from './changes.ts'
import { changesOfStudy, changesOfVariant, columnsOf, upgradedDescription } from './description.ts'

type Row = Readonly<Record<string, string>>

/**
 * The header of a table, and its rows by column.
 * @throws AnalysisError when the text is cut off or no table
 */
export function rowsOf(text: string, file: string): [header: readonly string[], rows: Row[]] {
  const [header = [], ...rows] = csvLines(text, file).map(({ cells }) => cells)
  return [header, rows.map((cells) => Object.fromEntries(header.map((name, i) => [name, cells[i]!])))]
}

/** The parameters that a row has, as its study lists their levels. */
export function valuesIn(row: Row, { parameters, factors }: Pick<StudyDescription, 'parameters' | 'factors'>): Values {
  const names = [...parameters, ...factors].map(({ name }) => name).filter((name) => Object.hasOwn(row, name))
  const levelOf = (name: string): Values[string] | undefined =>
    factors.find((factor) => factor.name === name)?.levels.find((level) => String(level) === row[name])
  return Object.fromEntries(names.map((name) => [name, levelOf(name) ?? plainValue(row[name]!)]))
}

/**
 * A table with the present names and values. No number of a metric changes.
 * @param study as it is stored
 * @param fixed the stored values that all design points share
 */
export function upgradedTable(text: string, file: string, study: StudyDescription, fixed: Values = {}): string {
  const [header, rows] = rowsOf(text, file)
  const isOfRuns = header.join() === runColumns(study).join()
  const columns = isOfRuns ? runColumns(upgradedDescription(study)) : [...new Set(header.flatMap(columnsOf(study)))]
  const byVariant = new Map(
    Array.from(new Set(rows.map(({ variant }) => variant)), (variant) => {
      const changes = changesOfVariant(study, variant)
      const sources = columns.map((column) => header.filter((name) => withPresentNames(name, changes) === column))
      return [variant, { changes, sources }]
    }),
  )
  const present = (name: string, { variant }: Row): string => withPresentNames(name, byVariant.get(variant)!.changes)
  const cellsOf = (row: Row): string[] => {
    const { changes, sources } = byVariant.get(row['variant'])!
    const stored = { ...fixed, ...valuesIn(row, study) }
    return columns.map((column, i) => {
      const source = sources[i]!.find((name) => row[name] !== '') ?? sources[i]![0]
      if (source === undefined)
        return changes.implied.includes(column) ? String(changes.value(column, 'auto', stored)) : ''
      if (column === 'metric' || column === 'series') return present(row[source]!, row)
      if (!Object.hasOwn(stored, source) || row[source] === '') return row[source]!
      const value = changes.value(column, stored[source]!, stored)
      return value === stored[source] ? row[source]! : String(value)
    })
  }
  // Of a metric with two names, the rows of the first stay.
  const storedName = ({ metric, series }: Row): string => metric ?? series ?? ''
  const keyOf = (row: Row): string => `${row['variant']} ${present(storedName(row), row)}`
  const first = new Map(distinct(rows, keyOf).map((row) => [keyOf(row), storedName(row)]))
  const kept = rows.filter((row) => first.get(keyOf(row)) === storedName(row))
  if (basename(file) === 'summary.csv' && study.variants !== undefined) {
    // Metrics that share a name now have another place among the others.
    const metrics = upgradedDescription(study).metrics.map(({ name }) => name)
    const place = (row: Row): number => metrics.indexOf(present(storedName(row), row))
    const points = [...Map.groupBy(kept, ({ point }) => point).values()]
    return csvText(columns, points.flatMap((all) => all.sort((a, b) => place(a) - place(b))).map(cellsOf))
  }
  return csvText(columns, (basename(file) === 'theory.csv' ? atLevels(kept, study, fixed) : kept).map(cellsOf))
}

/**
 * A table that the explorer has saved, without a manifest.
 * @param runs the rows of the `runs.csv` beside it
 * @param study as it is read now. Without its parameters, the ids of design points stay as they are written
 */
export function upgradedLooseTable(
  text: string,
  file: string,
  runs: readonly Row[],
  study: Partial<StudyDescription> = {},
): string {
  const changes = changesOf(runs[0]!['model']!)
  const renamed = (row: Row): Row => upgradedValues(row, changes) as Row
  const { parameters, factors = [], added } = study
  const idOf = (run: Row): string | undefined =>
    parameters && pointId(valuesIn(renamed(run), { parameters, factors }), added)
  const ids = new Map(distinct(runs, (run) => run['point']!).map((run) => [run['point'], idOf(run)]))
  const [header, stored] = rowsOf(text, file)
  const rows = stored.map(renamed).map((row): Row => {
    const { point = '', metric = '' } = row
    return { ...row, point: ids.get(point) ?? point, metric: changes.name(metric) }
  })
  const columns = [...new Set(header.map(changes.name))]
  const cells = rows.map((row) => columns.map((column) => row[column]!))
  // Of a metric with two names, the rows are now equal.
  return csvText(columns, distinct(cells, String))
}

/** A curve has no points between the levels of a factor once one of them is a word. */
function atLevels(rows: readonly Row[], study: StudyDescription, fixed: Values): Row[] {
  const changes = changesOfStudy(study)
  const changed = study.factors.filter(({ name, levels }) =>
    levels.some((level) => changes.value(changes.name(name), level, fixed) !== level),
  )
  return rows.filter((row) => changed.every(({ name, levels }) => !row[name] || levels.map(String).includes(row[name])))
}

/** The tables of release 1. */
import { basename } from 'node:path'
import { csvLines, plainValue } from '../csv/csv-lines.ts'
import { csvText } from '../csv/csv-text.ts'
import { runColumns } from '../csv/run-row.ts'
import { pointId } from '../point-id.ts'
import type { StudyDescription } from '../record.ts'
import { changesOf, distinct, upgradedPoint, upgradedValues, type Values, withPresentNames } from './changes.ts'
import { changesOfStudy, upgradedDescription } from './description.ts'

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
export function valuesIn(row: Row, { parameters, factors }: StudyDescription): Values {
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
  const changes = changesOfStudy(study)
  const present = (name: string): string => withPresentNames(name, changes)
  const [header, rows] = rowsOf(text, file)
  const isOfRuns = header.join() === runColumns(study).join()
  const columns = isOfRuns ? runColumns(upgradedDescription(study)) : distinct(header.map(present), String)
  const sources = columns.map((column) => header.filter((name) => present(name) === column))
  const cellsOf = (row: Row): string[] => {
    const stored = { ...fixed, ...valuesIn(row, study) }
    const values = upgradedPoint(stored, changes)
    return columns.map((column, i) => {
      const source = sources[i]!.find((name) => row[name] !== '') ?? sources[i]![0]
      if (source === undefined) return String(values[column] ?? '')
      if (column === 'metric' || column === 'series') return present(row[source]!)
      const isChanged = Object.hasOwn(stored, source) && row[source] !== '' && values[column] !== stored[source]
      return isChanged ? String(values[column]) : row[source]!
    })
  }
  // Of a metric with two names, the rows of the first stay.
  const storedName = ({ metric, series }: Row): string => metric ?? series ?? ''
  const keyOf = (row: Row): string => `${row['variant']} ${present(storedName(row))}`
  const first = new Map(distinct(rows, keyOf).map((row) => [keyOf(row), storedName(row)]))
  const kept = rows.filter((row) => first.get(keyOf(row)) === storedName(row))
  return csvText(columns, (basename(file) === 'theory.csv' ? atLevels(kept, study, fixed) : kept).map(cellsOf))
}

/**
 * A `runs.csv` without a manifest.
 * @param study as it is read now. Without it, the ids of design points stay as they are written
 */
export function upgradedRuns(text: string, file: string, study?: StudyDescription): string {
  const [, rows] = rowsOf(text, file)
  const changes = changesOf(rows[0]!['model']!)
  const present = rows
    .map((row) => upgradedValues(row, changes) as Row)
    .map((row) => (study ? { ...row, point: pointId(valuesIn(row, study), study.added) } : row))
  return csvText(
    Object.keys(present[0]!),
    present.map((row) => Object.values(row)),
  )
}

/** A curve has no points between the levels of a factor once one of them is a word. */
function atLevels(rows: readonly Row[], study: StudyDescription, fixed: Values): Row[] {
  const changes = changesOfStudy(study)
  const changed = study.factors.filter(({ name, levels }) =>
    levels.some((level) => changes.value(changes.name(name), level, fixed) !== level),
  )
  return rows.filter((row) => changed.every(({ name, levels }) => !row[name] || levels.map(String).includes(row[name])))
}

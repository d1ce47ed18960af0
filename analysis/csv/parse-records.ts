import { AnalysisError } from '../errors.ts'
import { type RunRecord, type RunStop, type StudyDescription, windowOf } from '../record.ts'
import { csvLines, type LevelReader, levelReader } from './csv-lines.ts'
import { numberOf, plainValue } from './cell-values.ts'
import { columnsBeforeParameters, metricColumns, runColumns } from './run-row.ts'
import type { TableRow } from './table.ts'

const stops: readonly string[] = ['horizon', 'empty', 'stopped', 'error'] satisfies RunStop[]

/**
 * The runs of a text that `runsText` has made, in its order. Warm-up and horizon, which are no columns, come from the
 * study; messages of failed runs and remarks are not in the text.
 * @param file Its name, for messages.
 * @param study Description in the manifest beside the file.
 * @throws AnalysisError naming file and line when the text is cut off, has other columns than the study or rows of another
 *   one, or has one replication of a point twice.
 */
export function parseRecords(text: string, file: string, study: StudyDescription): RunRecord[] {
  const [header, ...lines] = csvLines(text, file)
  checkColumns(file, header?.cells ?? [], runColumns(study))
  const factors = new Map(study.factors.map((factor) => [factor.name, levelReader(factor)]))
  const runs = lines.map((line) => parseRun(file, line, study, factors))
  checkOnce(file, lines, runs)
  checkPoints(file, lines, runs)
  return runs
}

function checkColumns(file: string, found: readonly string[], expected: readonly string[]): void {
  if (found.length === expected.length && expected.every((name, index) => found[index] === name)) return
  const where = `${file}, line 1`
  if (!columnsBeforeParameters.some((name) => found.includes(name))) {
    const given = found.join(',') || 'nothing'
    throw new AnalysisError(
      `${where}: these are not the runs of a study. Expected the columns ${columnsBeforeParameters.join(',')},...; found ${given}.`,
    )
  }
  const unknown = found.filter((name) => !expected.includes(name))
  const missing = expected.filter((name) => !found.includes(name))
  const problems = [
    ...(unknown.length > 0 ? [`unknown columns ${unknown.join(', ')}`] : []),
    ...(missing.length > 0 ? [`no columns ${missing.join(', ')}`] : []),
  ]
  const problem = problems.join(' and ') || 'its columns in a different order'
  throw new AnalysisError(
    `${where}: the file has ${problem}, compared with its manifest. Was one of the two replaced? Delete the table and run the study again.`,
  )
}

function parseRun(
  file: string,
  { cells, line }: TableRow,
  study: StudyDescription,
  factors: ReadonlyMap<string, LevelReader>,
): RunRecord {
  const where = `${file}, line ${line}`
  const [id = '', name = '', model = '', point = ''] = cells
  if (name === '' && model === '') {
    const remedy = 'Remove it, or delete the file and run the study again'
    throw new AnalysisError(`${where}: this row is not a run: it has no study and no model. ${remedy}.`)
  }
  if (name !== study.name || (model !== study.model && !study.variants?.some((one) => one.study.model === model))) {
    throw new AnalysisError(
      `${where}: a run of study "${name}" with model "${model}"; the manifest says "${study.name}" with "${study.model}". Were two files concatenated?`,
    )
  }
  const firstMetric = columnsBeforeParameters.length + study.parameters.length
  const studyColumns = metricColumns(study)
  const afterMetrics = firstMetric + studyColumns.length
  const number = (index: number, column: string, whole = false): number => {
    const cell = cells[index] ?? ''
    const value = numberOf(cell)
    const expected = whole ? 'an integer >= 0' : 'a number or nothing'
    if (value !== undefined && (!whole || (Number.isInteger(value) && value >= 0))) return value
    throw new AnalysisError(`${where}: ${column} is ${JSON.stringify(cell)}; expected ${expected}.`)
  }
  const stop = cells[afterMetrics + 1] ?? ''
  if (!stops.includes(stop)) {
    throw new AnalysisError(`${where}: stop is ${JSON.stringify(stop)}; expected one of ${stops.join(', ')}.`)
  }
  const replication = number(4, 'replication', true)
  const { warmUp, horizon } = windowOf(study, point, replication)
  const parameters = study.parameters.map(({ name: parameter }, index) => {
    const cell = cells[columnsBeforeParameters.length + index] ?? ''
    return [parameter, factors.get(parameter)?.(cell, where) ?? plainValue(cell)] as const
  })
  const columnOf = new Map(studyColumns.map((metric, index) => [metric, firstMetric + index]))
  const responses = study.metrics.map((metric) => {
    const index = columnOf.get(metric) ?? runColumns(study).indexOf(metric.name)
    const value = number(index, metric.name)
    return [metric.name, Number.isNaN(value) ? null : value] as const
  })
  return {
    id,
    study: name,
    model,
    point,
    replication,
    seed: seedOf(cells[5] ?? '', study, where),
    warmUp,
    horizon,
    parameters: Object.fromEntries(parameters),
    responses: Object.fromEntries(responses),
    events: number(afterMetrics, 'events', true),
    stop: stop as RunStop,
    fingerprint: cells[afterMetrics + 2] ?? '',
  }
}

/** All runs of a study have one seed, by which they are paired. Of 007 a spreadsheet makes 7. */
function seedOf(cell: string, { seed }: StudyDescription, where: string): string {
  if (cell === seed || (cell.trim() !== '' && Number(cell) === Number(seed))) return seed
  throw new AnalysisError(
    `${where}: seed is ${JSON.stringify(cell)}; the manifest says ${JSON.stringify(seed)}. Correct the cell, or delete the file and run the study again.`,
  )
}

/** All runs of a design point have the same parameters: one that says otherwise would be taken for a point of its own. */
function checkPoints(file: string, lines: readonly TableRow[], runs: readonly RunRecord[]): void {
  const first = new Map<string, number>()
  for (const [index, { point, parameters }] of runs.entries()) {
    const other = first.get(point)
    if (other === undefined) {
      first.set(point, index)
      continue
    }
    const before = runs[other]!.parameters
    for (const name in parameters) {
      if (parameters[name] === before[name]) continue
      const [a, b] = [before[name], parameters[name]].map((value) => (value === '' ? 'empty' : String(value)))
      throw new AnalysisError(
        `${file}, lines ${lines[other]!.line} and ${lines[index]!.line}: both belong to point ${point}, but ${name} is ${a} and ${b}. ` +
          'Correct the cell, or delete the file and run the study again.',
      )
    }
  }
}

/** A replication that is there twice comes from another version of the code, or from files put together. */
function checkOnce(file: string, lines: readonly TableRow[], runs: readonly RunRecord[]): void {
  const seen = new Map<string, number>()
  for (const [index, { point, replication, id, seed }] of runs.entries()) {
    const key = `${point} ${replication} ${seed}`
    const first = seen.get(key)
    if (first === undefined) {
      seen.set(key, index)
      continue
    }
    const other = runs[first]!.id
    const why =
      other === id
        ? 'The rows are duplicates of one run'
        : `Their ids differ (${other} and ${id}): the rows come from two code versions`
    throw new AnalysisError(
      `${file}, lines ${lines[first]!.line} and ${lines[index]!.line}: both are replication ${replication} of point ${point}. ${why}. Delete the file and run the study again.`,
    )
  }
}

import { designOrder } from '../design-order.ts'
import type { RunRecord, StudyDescription } from '../record.ts'
import { areConstants, asNumber } from './cell-values.ts'
import { type Cell, csvText } from './csv-text.ts'
import { metricColumns, runColumns } from './run-row.ts'

/**
 * The content of `runs.csv`: one row per run, in the order of the design whatever the order of the records, with the
 * columns `id,study,model,point,replication,seed,<parameters...>,<metrics...>,events,stop,fingerprint`. A failed run has
 * empty metric cells and `stop` = `error`. There are no wall times in it: the same study gives the same bytes.
 * @throws AnalysisError when a column name would appear twice.
 */
export function runsText(study: StudyDescription, records: readonly RunRecord[]): string {
  const rows = withLevelCells(study, records).map((run) => runCells(study, run))
  return csvText(runColumns(study), rows)
}

/** The records in the order of the design, with the numbers of the factors whose levels are constants. */
function withLevelCells(study: StudyDescription, records: readonly RunRecord[]): RunRecord[] {
  const constants = study.factors.filter(({ levels }) => areConstants(levels))
  return records.toSorted(designOrder(study)).map((run) => {
    const numbers = constants.map(({ name }) => [name, asNumber(run.parameters[name] ?? '')])
    return numbers.length === 0 ? run : { ...run, parameters: { ...run.parameters, ...Object.fromEntries(numbers) } }
  })
}

/** The cells of one run, in the order of `runColumns`. */
export function runCells(study: StudyDescription, run: RunRecord): Cell[] {
  return [
    run.id,
    run.study,
    run.model,
    run.point,
    run.replication,
    run.seed,
    ...study.parameters.map(({ name }) => run.parameters[name] ?? null),
    ...metricColumns(study).map(({ name }) => (run.stop === 'error' ? null : (run.responses[name] ?? null))),
    run.events,
    run.stop,
    run.fingerprint,
  ]
}

const before = ['id', 'study', 'model', 'point', 'replication', 'seed'] as const
const after = ['stop', 'metric', 'unit', 'value'] as const

/**
 * Runs as a long (tidy) table, one row per run and metric, in the order of the design and then of the metrics:
 * `id,study,model,point,replication,seed,<factors...>,stop,metric,unit,value`. Of the parameters only the factors are
 * columns. A run that has no value of a metric, or that failed, has an empty cell for it.
 * @throws AnalysisError when a column name would appear twice.
 */
export function longText(study: StudyDescription, records: readonly RunRecord[]): string {
  const factors = study.factors.map(({ name }) => name)
  const rows = withLevelCells(study, records).flatMap((run) => {
    const levels = factors.map((name) => run.parameters[name] ?? null)
    const { id, model, point, replication, seed, stop } = run
    return study.metrics.map(({ name, unit }) => {
      const value = stop === 'error' ? null : (run.responses[name] ?? null)
      return [id, run.study, model, point, replication, seed, ...levels, stop, name, unit, value]
    })
  })
  return csvText([...before, ...factors, ...after], rows)
}

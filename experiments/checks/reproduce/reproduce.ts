import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readRecords } from '../../../analysis/csv/files/read-tables.ts'
import { runColumns } from '../../../analysis/csv/run-columns.ts'
import { runCells } from '../../../analysis/csv/runs-text.ts'
import { type Manifest, resultsOf } from '../../../analysis/manifest.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import type { Model } from '../../../models/definition.ts'
import { type Executor, recordsOf } from '../../run/executor/executor.ts'
import { modelOfResults } from '../../run/store/input-files.ts'
import { recordedPoints, recordedRuns } from '../../run/store/recorded-runs.ts'
import { savedTables } from '../../run/store/tables-of-study.ts'
import { redraw, type Redrawn } from './redraw.ts'
import { runCodeHash } from '../../run/store/code-hash.ts'
import { runsOfRows } from '../../run/store/runs-of-rows.ts'
import { resummarise, type Resummarised } from './resummarise.ts'
import { sampleOf, type SampleSize } from '../../study/design/sample.ts'

/** The outcome of reproducing a results folder. */
export interface Reproduction {
  readonly results: string
  readonly manifest: Manifest
  /** False where there are no rows of single runs: whole design points were then done again. */
  readonly rows: boolean
  readonly runs: number
  readonly rerun: number
  /** Runs among them whose whole row is equal to the byte, the id apart; without rows, those of points with equal estimates. */
  readonly equal: number
  /** The differences, one line per run. */
  readonly different: readonly string[]
  /** Whether the code of today is the code that made the results. */
  readonly sameCode: boolean
  readonly summary: Resummarised
  readonly charts: readonly Redrawn[]
  /** Whether everything matched. */
  readonly reproduced: boolean
}

/** Results that no run can give again to the byte. */
export class NotSimulated extends Error {
  constructor(results: string) {
    super(
      `${results} was measured in real time (--real), and cannot be reproduced byte for byte. Measure again with "meanwhile sweep STUDY --real --out OTHER", and compare the two folders.`,
    )
  }
}

export interface ReproduceOptions {
  readonly sample: SampleSize
  /** Another text picks other runs. */
  readonly salt: string
  readonly executor: Executor
  readonly signal?: AbortSignal
}

/**
 * Does a sample of the runs of a results folder again and demands equal rows; computes the summary and draws the charts
 * again and demands equal numbers and bytes. Where there are no rows, whole design points are done again, and their
 * estimates have to be equal. The folder is only read.
 * @returns undefined when the signal stopped it
 * @throws when the folder has no sound results, or its model is not there
 */
export async function reproduce(results: string, options: ReproduceOptions): Promise<Reproduction | undefined> {
  const { manifest } = (await savedTables(results)) ?? resultsOf(results)
  if (manifest.study.real) throw new NotSimulated(results)
  const model = await modelOfResults(results, manifest.study.model)
  const rows = existsSync(join(results, 'runs.csv'))
  const again = await (rows ? redoRows : redoPoints)(model, results, manifest, options)
  if (again === undefined) return undefined
  const charts = await redraw(results, manifest)
  const { different, summary } = again
  const reproduced =
    different.length === 0 && summary.different.length === 0 && charts.every((chart) => chart.different.length === 0)
  const sameCode = manifest.code.hash === runCodeHash(model.name, model.program)
  return { results, manifest, rows, ...again, sameCode, charts, reproduced }
}

type Redone = Pick<Reproduction, 'runs' | 'rerun' | 'equal' | 'different' | 'summary'>

async function redoRows(
  model: Model,
  results: string,
  manifest: Manifest,
  options: ReproduceOptions,
): Promise<Redone | undefined> {
  const file = join(results, 'runs.csv')
  const rows = readRecords(file, manifest.study)
  const specs = runsOfRows(model, manifest, rows, file)
  // With the parameters that the model has gained since.
  const records = rows.map((row, i) => ({ ...row, parameters: specs[i]!.parameters }))
  const names = records.map(({ point, replication, seed }) => `${point}/${replication}/${seed}`)
  const chosen = sampleOf(names, options.sample, options.salt)
  const originals = new Map(chosen.map((position) => [specs[position]!.id, records[position]!]))
  const asked = chosen.map((position) => specs[position]!)
  const again = await recordsOf(options.executor, asked, options.signal)
  if (again.length < asked.length) return undefined
  const different = again.flatMap((record) => rowDifference(manifest, originals.get(record.id)!, record))
  const summary = resummarise(model, results, manifest, records)
  return { runs: records.length, rerun: again.length, equal: again.length - different.length, different, summary }
}

async function redoPoints(
  model: Model,
  results: string,
  manifest: Manifest,
  options: ReproduceOptions,
): Promise<Redone | undefined> {
  const points = recordedPoints(results, manifest)
  const { sample, salt } = options
  const size = 'share' in sample ? { runs: Math.max(1, Math.ceil(sample.share * points.length)) } : sample
  const ids = points.map(({ id }) => id)
  const chosen = sampleOf(ids, size, salt).map((position) => points[position]!)
  const specs = recordedRuns(model, manifest, chosen)
  const again = await recordsOf(options.executor, specs, options.signal)
  if (again.length < specs.length) return undefined
  const summary = resummarise(model, results, manifest, again, new Set(chosen.map(({ id }) => id)))
  const wrong = new Set(summary.points)
  const equal = again.filter(({ point }) => !wrong.has(point)).length
  return { runs: manifest.design.runs, rerun: again.length, equal, different: [], summary }
}

/** Describes how a row differs; empty if it is equal. */
function rowDifference({ study }: Manifest, before: RunRecord, after: RunRecord): string[] {
  const columns = runColumns(study)
  const [old, now] = [runCells(study, before), runCells(study, after)]
  const apart = columns.filter((column, i) => text(old[i]) !== text(now[i]) && column !== 'id')
  if (apart.length === 0) return []
  const shown = apart.slice(0, 3).map((column) => {
    const index = columns.indexOf(column)
    return `${column} was ${text(old[index]) || 'empty'}, is ${text(now[index]) || 'empty'}`
  })
  const more = apart.length > 3 ? `, and ${apart.length - 3} more columns` : ''
  const reason = after.error === undefined ? '' : ` (${after.error})`
  return [`point ${before.point}, replication ${before.replication}: ${shown.join('; ')}${more}${reason}`]
}

/** A cell as `csvText` writes it. */
function text(cell: unknown): string {
  return cell === null || cell === undefined || Number.isNaN(cell) ? '' : String(cell)
}

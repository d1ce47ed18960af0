import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parse } from '#csv-parse'
import { hasManifest, isOfVariant, type Manifest, readManifest } from '../../../analysis/manifest.ts'
import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { missingParameters } from '../../../models/framework/model/added.ts'
import { filesOfRun } from '../../../models/framework/parameters/programs.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { atDetail, planSettings, type RunSpec, specOf } from '../../study/design/plan.ts'
import type { RunCode } from './code-hash.ts'
import { modelOfResults } from './input-files.ts'
import { recordedPoints, recordedRuns } from './recorded-runs.ts'
import { resultsFolders, savedRuns } from './saved-runs.ts'
import { addedSince } from './id-rule.ts'
import { savedTables } from './tables-of-study.ts'
import { getOrInsert, withoutUndefined } from '../../../models/framework/values/maps.ts'
import { storedText } from '../../../analysis/stored-text.ts'

/** A run found by its id. */
export interface FoundRun {
  readonly spec: RunSpec
  /** As its results have kept it. */
  readonly model: Model
  readonly folder: string
  /** What the study said, for the columns; undefined when the sweep has not been finished. */
  readonly study: StudyDescription | undefined
  /** The row of runs.csv, without the end of the line; absent when there is none yet. */
  readonly row?: string
  /** What the journal has of it; absent where only the tables are left. */
  readonly record?: RunRecord
  /** The files of the code that made it, where they are known. */
  readonly code?: RunCode | undefined
  /** Hash of that code, where it is known. */
  readonly codeHash: string | undefined
}

/**
 * Finds a run by its id, or by the first digits of it. The id in a table counts too, if it is another than the present one.
 * @param roots folders that are, or hold, results folders
 * @param remedy what to do if the run is in none of them
 * @throws when there is no such run, or several
 */
export async function findRun(
  id: string,
  roots: readonly string[],
  remedy = 'Give the folder of its results with --results.',
): Promise<FoundRun> {
  if (!/^[0-9a-f]{4,16}$/.test(id))
    throw new Error(`"${id}" is not a run id: expected the first column of a runs.csv, or at least its first 4 digits.`)
  const tables = new Map<string, Manifest | undefined>()
  for (const root of roots) tables.set(root, (await savedTables(root))?.manifest)
  const found = new Map<string, FoundRun>()
  const folders = roots.flatMap((root) => [...new Set([...(tables.get(root) ? [root] : []), ...resultsFolders(root)])])
  for (const folder of folders)
    for (const run of await runsIn(folder, id, tables.get(folder))) {
      const first = getOrInsert(found, run.spec.id, () => run)
      // The structure of a system, and the code of a model, are no part of an id.
      if (first.codeHash !== run.codeHash && isOfVariant(folder) && dirname(first.folder) === dirname(folder))
        throw new Error(`Two variants have a run ${run.spec.id}: ${first.folder} and ${folder}. ${remedy}`)
    }
  const [run, ...others] = found.values()
  if (run === undefined) {
    const where =
      folders.length === 0 ? `there are no results in ${roots.join(', ')}` : `looked in ${folders.join(', ')}`
    throw new Error(`There is no run ${id}: ${where}. ${remedy}`)
  }
  if (others.length > 0)
    throw new Error(
      `${id} is a prefix of ${found.size} run ids: ${[...found.keys()].slice(0, 5).join(', ')}. Give more digits.`,
    )
  if (run.spec.real ?? run.record?.real ?? run.study?.real)
    throw new Error(
      `Run ${run.spec.id} in ${run.folder} was measured in real time (--real), and cannot be repeated exactly. To measure again: meanwhile sweep STUDY --real --fresh`,
    )
  // The run may be repeated in another thread.
  const { program } = run.model
  const files = filesOfRun(run.spec.parameters, program)
  return { ...run, spec: { ...run.spec, ...(program !== undefined && { program }), ...(files && { files }) } }
}

/** @param ofTables the manifest of a folder that has none on disk */
async function runsIn(folder: string, id: string, ofTables: Manifest | undefined): Promise<FoundRun[]> {
  const manifest = hasManifest(folder) ? readManifest(folder) : ofTables
  const study = manifest?.study
  // Each variant has its runs in a folder below.
  if (study?.variants !== undefined) return []
  const codeHash = manifest?.code.hash
  const isAsked = (each: string): boolean => each.startsWith(id)
  const runs = new Map<string, FoundRun>()
  const names = new Set<string>()
  // If several versions of the code wrote records, the last record counts.
  for (const { record, writtenId, code } of savedRuns(folder, isAsked)) {
    // A journal may hold runs of several versions of a policy.
    const model = await modelOfResults(folder, record)
    const spec = specOfRecord(model, record)
    runs.set(record.id, { spec, model, folder, study, record, code, codeHash: code?.hash })
    names.add(record.id).add(writtenId)
  }
  const file = join(folder, 'runs.csv')
  if (manifest === undefined) return [...runs.values()]
  if (!existsSync(file)) return runs.size > 0 ? [...runs.values()] : await recordedIn(folder, manifest, isAsked)
  const [header = '', ...rows] = storedText(file, manifest.study).split('\n')
  for (const row of rows) {
    const written = row.slice(0, row.indexOf(','))
    if (!isAsked(written) && !names.has(written)) continue
    const model = await modelOfResults(folder, manifest)
    const spec = specOfRow(model, header, row, manifest.study)
    const known = runs.get(written) ?? runs.get(spec.id) ?? { spec, model, folder, study, codeHash }
    runs.set(known.spec.id, { ...known, spec: { ...known.spec, point: spec.point }, row })
  }
  return [...runs.values()]
}

/** Where there are neither rows nor a journal, runs are known by the design points that they were made for. */
async function recordedIn(folder: string, manifest: Manifest, isAsked: (id: string) => boolean): Promise<FoundRun[]> {
  const { study, code } = manifest
  const model = await modelOfResults(folder, manifest)
  const specs = recordedRuns(model, manifest, recordedPoints(folder, manifest))
  return specs.filter((spec) => isAsked(spec.id)).map((spec) => ({ spec, model, folder, study, codeHash: code.hash }))
}

function specOfRecord(ofResults: Model, record: RunRecord): RunSpec {
  const { id, study, model, point, replication, seed, warmUp, horizon, responses, free, terminating } = record
  const missing = missingParameters(ofResults, Object.keys({ ...record.parameters, ...responses }))
  const parameters = { ...record.parameters, ...missing }
  const { intervals, twinOf: twin } = record as Partial<RunSpec>
  const mirrored = withoutUndefined({ twinOf: twin })
  const optionalKeys = withoutUndefined({ terminating, free, leastDetail: record.leastDetail, intervals })
  return { id, study, model, point, replication, ...mirrored, seed, warmUp, horizon, parameters, ...optionalKeys }
}

function specOfRow(model: Model, header: string, row: string, study: StudyDescription): RunSpec {
  const [cells] = parse(`${header}\n${row}\n`, { columns: true }) as Record<string, string>[]
  const added = addedSince(model, study)
  const parameters = Object.fromEntries(
    Object.entries(model.parameters).map(([name, parameter]) => [
      name,
      parameter.parse(Object.hasOwn(cells!, name) ? cells![name] : (added?.[name] ?? parameter.default)),
    ]),
  )
  const { point, seed } = cells as Record<'point' | 'seed', string>
  const settings = { ...planSettings({ description: study, model }), added, seed }
  const spec = specOf(settings, { id: point, parameters }, Number(cells!['replication']))
  return atDetail(settings, spec, study.detail, row.slice(0, row.indexOf(',')))
}

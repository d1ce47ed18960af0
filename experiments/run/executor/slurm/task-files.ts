import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { writeWholeFile } from '../../../../analysis/atomic-file.ts'
import { fromJson, toJson } from '../../../../analysis/json.ts'
import type { RunRecord } from '../../../../analysis/record.ts'
import { decodeRecord, JournalFile, uniqueName } from '../../store/journal-file.ts'
import type { RunSpec } from '../../../study/design/plan.ts'
import type { Limits } from '../executor.ts'
import { allFiles } from '../../../../models/framework/parameters/data/input-texts.ts'
import { asEnvironment, isHidden, originOfHidden, variableOf } from '../../../inputs/hidden-values.ts'
import { folderOfStudy } from '../../../study/files/saved-study.ts'
import { type PrivateInput, privateInputsOf, takeEqualInputs } from '../../store/private-inputs.ts'
import { decodeSpecs, encodeSpecs } from '../specs-text.ts'

/** What the tasks of a job array are given, and how their results come back: files in a folder that all nodes see. */
export interface TaskOrder {
  readonly specs: readonly RunSpec[]
  /** Hash of the code of each model, where the sweep was started. */
  readonly code: Readonly<Record<string, string>>
  readonly version: string
  readonly limits: Limits
}

const resultName = /^results\..+\.ndjson$/

/** An order as its file has it. */
interface WrittenOrder extends Omit<TaskOrder, 'specs'> {
  readonly specs: string
  /** What a task takes from its environment, and with absolute paths from the disk. */
  readonly hidden?: readonly PrivateInput[]
}

/** @returns the environment that the tasks need: the file is among the results, so it has no hidden value */
export function writeOrder(file: string, order: TaskOrder): Record<string, string> {
  const all = allFiles(order.specs.map((spec) => spec.files))
  const files = Object.fromEntries(Object.entries(all).filter(([value]) => !isHidden(value)))
  const runs = order.specs.map(({ parameters }) => parameters)
  const inputs = privateInputsOf(runs, order.specs[0]?.program).filter(({ value }) => isHidden(value))
  const written: WrittenOrder = { ...order, specs: encodeSpecs(order.specs, files), hidden: inputs.map(withWholePath) }
  writeWholeFile(file, `${toJson(written, 0)}\n`)
  return asEnvironment(inputs.flatMap(({ value, path }) => (path === undefined ? value : [])))
}

function withWholePath({ value, path }: PrivateInput): PrivateInput {
  return path === undefined ? { value } : { value, path: resolve(folderOfStudy(originOfHidden.get(value)!), path) }
}

/** @throws when there is no such file, it is something else, or a file of the study has changed since */
export function readOrder(file: string): TaskOrder {
  const order = fromJson(readFileSync(file, 'utf8')) as WrittenOrder
  if (typeof order?.specs !== 'string') throw new Error(`${file} is not a list of runs written by a sweep.`)
  const { hidden = [], specs, ...rest } = order
  const missing = takeEqualInputs(hidden).map(({ value, path }) => path ?? variableOf(value))
  if (missing.length > 0)
    throw new Error(`This task lacks ${missing.join(', ')} as the sweep has read it. Start the sweep again.`)
  return { ...rest, specs: decodeSpecs(specs) }
}

/**
 * Reads what tasks have finished; each call of the function gives what is new since the last.
 * @param code hash of the code whose results count
 */
export function taskResults(folder: string, code: string): () => Generator<RunRecord> {
  const files = new Map<string, JournalFile>()
  return function* () {
    for (const name of existsSync(folder) ? readdirSync(folder).sort() : []) {
      if (!resultName.test(name)) continue
      if (!files.has(name)) files.set(name, JournalFile.read(join(folder, name)))
      for (const entry of files.get(name)!.news())
        if (entry.kind === 'run' && entry.code === code) yield decodeRecord(entry.bytes)
    }
  }
}

/** Where one task saves its results: a file that no other process has had, so that a task that runs twice does no harm. */
export function openTaskResults(folder: string, task: number): JournalFile {
  mkdirSync(folder, { recursive: true })
  return JournalFile.write(join(folder, `results.${task}.${uniqueName()}.ndjson`))
}

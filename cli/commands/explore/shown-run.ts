import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Manifest } from '../../../analysis/manifest.ts'
import { runCode } from '../../../experiments/run/store/code-hash.ts'
import { findRun } from '../../../experiments/run/store/find-run.ts'
import { codeChange } from '../../../experiments/run/store/why.ts'
import { bundledStudies } from '../../../experiments/study/files/bundled.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { studyWithSystem } from '../../../experiments/study/files/named-model.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { defaultOf } from '../../../models/contract/parameters/defaults.ts'
import { formatQuantity } from '../../../models/contract/values/quantity.ts'
import type { Model, PlainValue } from '../../../models/definition.ts'
import { settingOf, type SettingOptions } from '../../options/options.ts'
import { warn } from '../../terminal/terminal.ts'
import { openResults } from '../results/open-results.ts'
import { studyFileIn } from '../study/own-folder.ts'

/** One run of the command line, as the explorer needs it. */
export interface ShownRun {
  readonly model: Model
  /** The study that has the system, if the model is one. */
  readonly system: Study | undefined
  /** A study of one design point, which has the run among its replications. */
  readonly content: object
  readonly replication: number
}

type Values = Readonly<Record<string, PlainValue>>

/** The first replication of `meanwhile run` with the same words. @throws when that command would */
export async function runOfOptions(given: string, options: SettingOptions): Promise<ShownRun> {
  const { model, values, description } = await settingOf(given, options)
  const { seed, replications, windows } = description
  const system = await studyWithSystem(given)
  // A window that differs between replications follows from the model, on the page too.
  const run = { seed, replications, ...(windows === undefined && windowOf(description)) }
  return { model, system, content: contentOf(model, system, values, run), replication: 0 }
}

/**
 * A run of a sweep.
 * @param root a folder that is, or holds, results folders
 * @throws when there is no such run, or the study of its system is gone
 */
export async function runOfResults(id: string, root: string): Promise<ShownRun> {
  const found = await findRun(id, [root], 'Name the folder of its results before --run.')
  const { spec, folder, codeHash } = found
  const { seed, replication } = spec
  if (spec.twinOf !== undefined)
    throw new Error(
      `Run ${spec.id} is the antithetic twin of replication ${spec.twinOf}, and the explorer shows no twins. Trace it with: meanwhile rerun ${spec.id} --trace run.json`,
    )
  const system = found.model.system && (await studyOfResults(folder))
  const { model } = system ?? found
  const now = runCode({ model: model.name, program: model.program })
  if (codeHash !== undefined && codeHash !== now.hash)
    warn(`Since run ${spec.id} was made, ${codeChange(now, found.code)}. The explorer may show other numbers.`)
  const run = { seed, replications: Math.max(found.study?.replications ?? 1, replication + 1), ...windowOf(spec) }
  return { model, system, content: contentOf(model, system, spec.parameters, run), replication }
}

/** The study that made some results, with what `sweep --set` gave. @throws when its file is gone */
export async function studyOfResults(folder: string): Promise<Study> {
  const { manifest } = await openResults(folder)
  return await loadStudy(studyIn(folder, manifest), manifest.study.set)
}

function studyIn(folder: string, { command, study }: Manifest): string {
  const file = studyFileIn(command)
  if (file === undefined && bundledStudies().some(({ name }) => name === study.name)) return study.name
  // By default, results are two folders below where the sweep ran.
  const found = file && [join(folder, '..', '..', file), file].find((path) => existsSync(path))
  if (found) return found
  throw new Error(
    `${folder} was made from ${file ?? `the study "${study.name}"`}, which is not here. Call this in the folder where the sweep ran.`,
  )
}

const windowOf = ({ warmUp, horizon }: { readonly warmUp: number; readonly horizon: number }): object => ({
  warmUp: formatQuantity(warmUp, 's'),
  horizon: formatQuantity(horizon, 's'),
})

/** The factors, the lesson and the claims of a system's study are left out: they speak of other settings. */
function contentOf(model: Model, study: Study | undefined, values: Values, run: object): object {
  const fix = Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => {
      const parameter = model.parameters[name]
      if (parameter === undefined) throw new Error(`The run sets ${name}, which ${model.name} no longer has.`)
      if (value === defaultOf(model.parameters, name, values)) return []
      if (/@[0-9a-f]{16}\b/.test(String(value)))
        throw new Error(`${name} is read from a file, and the explorer reads no files.`)
      return [[name, parameter.format(value)]]
    }),
  )
  if (study === undefined) return { title: model.title, model: model.name, fix, run }
  const { title, question, system, faults, measure } = study.content
  return { title, question, system, faults, fix, run, measure }
}

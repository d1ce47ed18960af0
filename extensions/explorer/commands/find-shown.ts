import type { RunRecord } from '../../../analysis/record.ts'
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { stringify } from 'yaml'
import { commandLine } from '../../../analysis/command-line.ts'
import { hasManifest, type Manifest, isOfVariant } from '../../../analysis/manifest.ts'
import type { OwnFile } from '../workers/own-file.ts'
import { pageContent } from '../workers/page-content.ts'
import { baseOf, linkToView } from '../workers/view-link.ts'
import { projectModels, registerModel } from '../../../experiments/inputs/user-model/register-model.ts'
import { bundledStudies } from '../../../experiments/study/files/bundled.ts'
import { readTextFile } from '../../../experiments/study/files/library.ts'
import { loadWholeStudy } from '../../../experiments/study/files/load-study.ts'
import { isModule } from '../../../experiments/study/files/module.ts'
import { isJson, linkTo, readLink, textInLink } from '../../../experiments/study/study-link.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { linkWithoutCode } from '../../../experiments/study/text/shared-text.ts'
import { valueForm } from '../../../models/framework/parameters/data/input-texts.ts'
import { hasCode } from '../../../models/framework/model/description.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { settingOf, type SettingOptions } from '../../../cli/options/options.ts'
import { runCode } from '../../../experiments/run/store/code-hash.ts'
import { findRun } from '../../../experiments/run/store/find-run.ts'
import { codeChange } from '../../../experiments/run/store/why.ts'
import { withMembers } from '../../../models/framework/parameters/mix.ts'
import { decidedByFile } from '../../../models/framework/model/policy/policy.ts'
import { defaultOf } from '../../../models/framework/parameters/defaults.ts'
import { formatQuantity } from '../../../models/framework/values/quantity.ts'
import { isHidden, revealed } from '../../../experiments/inputs/hidden-values.ts'
import { warn } from '../../../cli/terminal/terminal.ts'
import { openResults } from '../../../cli/commands/results/open-results.ts'
import { studyFileOf } from '../../../experiments/study/files/own-folder.ts'
import type { ResolvedStudy } from '../../../experiments/study/resolved.ts'
import type { ParameterValues, PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { carried, ownFiles, siteKey, withSites } from './own-files.ts'

/** What the explorer is to show. */
export interface Shown {
  /** The fragment (`#...`) of the URL: the name of a bundled study, or the content of another. Empty: the home page. */
  readonly place: string
  /** The models, parts and policies of the user that it names. */
  readonly own?: readonly OwnFile[]
  /** The study, if its system has code: the server does its runs. */
  readonly withCode?: Study
}

/** The options that select one run. */
export interface RunOptions extends SettingOptions {
  /** Id of a run in a results folder, or its first digits. */
  readonly run?: string | undefined
}

const isResults = (folder: string): boolean => hasManifest(folder) || existsSync(join(folder, 'runs.csv'))

/**
 * Finds what is to be explored: a study, a model at its defaults, the study of a results folder, or one run.
 * @throws when there is none, or the options do not apply to it
 */
export async function findShown(given?: string, options: RunOptions = { set: [] }): Promise<Shown> {
  const { set, seed, replications, warmUp, horizon, run } = options
  const isSet = set.length > 0 || (seed ?? replications ?? warmUp ?? horizon) !== undefined
  const [, inAddress] = /^(?:https?:\/\/[^#]*)?(#.+)$/.exec(given ?? '') ?? []
  if (isSet) {
    if (given === undefined || (run ?? inAddress) !== undefined || isResults(given))
      throw new Error(
        '--set, --seed, --replications, --warm-up and --horizon apply to a model or a system, as in: meanwhile explore queueing/mmc --set servers=12',
      )
    return ofRun(await runOfOptions(given, options))
  }
  if (run !== undefined) return ofRun(await runOfResults(run, given ?? 'results'))
  if (given === undefined) return { place: '' }
  if (inAddress !== undefined) return await findLinked(inAddress)
  if (bundledStudies().some(({ name }) => name === given)) return { place: `#${given}` }
  if (/\.(ya?ml|study\.m?[jt]s)$/i.test(given)) return ofStudy(await loadWholeStudy(given))
  if (isResults(given)) return ofStudy(await studyOfResults(given))
  const { model } = await registerModel(given)
  const content = { title: model.title, model: model.name }
  return { place: linkTo(content), own: await ownFiles([{ content, model }]) }
}

/**
 * Resolves the fragment of a link that was copied from the explorer. A link comes from others, so no path in it is read.
 * It can only name a model in `models/` of the user's own project.
 * @throws when the link is truncated
 */
async function findLinked(place: string): Promise<Shown> {
  if (!/^#(?:study|draw)=/.test(baseOf(place))) return { place }
  const text = textInLink(place) ?? textInLink(place, 'drawing')
  if (text === undefined) throw new Error('The link is truncated: copy all of it and put it in quotes.')
  const { model: name = '' } = ((await readLink(place)) ?? {}) as { readonly model?: string }
  if (!projectModels().has(name)) return { place }
  const { model } = await registerModel(name)
  return { place, own: await ownFiles([{ content: { model: name }, model }]) }
}

/** A system goes to the page as the text of its file, if nothing must be added, so that the editor keeps the comments. */
async function ofStudy(study: ResolvedStudy): Promise<Shown> {
  const { file, description } = study
  const designs = study.variants.map((one) => one.study)
  const withCode = designs.find(({ model }) => hasCode(model.system))
  const { content, isEditable } = pageContent(study, withCode)
  const ofData = designs.flatMap(({ points }) => points.flatMap(Object.entries)).find(isOfDataFile)?.[0]
  if (ofData !== undefined) warn(`${readsNoData(ofData)} Sweep the study, and open its report.`)
  for (const key of functionsIn(content)) {
    const problem = `${file}: ${key} is a function, which cannot be passed to the explorer. Write it as an expression`
    // Without a filter or a metric, what the page does show is still right.
    if (!/(?:^|\.)(?:where$|metrics\.)/.test(key))
      throw new Error(`${problem}, or sweep the study and open its report.`)
    warn(`${problem}; until then the page ignores it.`)
  }
  const whole = withSites(content, designs[0]!.readText)
  const isAsWritten = isEditable && !isModule(file) && !description.set && whole === JSON.stringify(content)
  // The page takes text for a study, and JSON for one setting of it.
  const text =
    isAsWritten && !isJson(readTextFile(file, 'study ')) ? readTextFile(file, 'study ') : stringify(JSON.parse(whole))
  return { place: linkWithoutCode(text), own: await ownFiles(designs, file), ...(withCode && { withCode }) }
}

/** The keys that have functions, which JSON would drop. */
function functionsIn(value: unknown, key = ''): string[] {
  if (typeof value === 'function') return [key]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, one]) => functionsIn(one, key === '' ? name : `${key}.${name}`))
}

async function ofRun({ model, system, content, replication }: ShownRun): Promise<Shown> {
  return {
    place: linkToView(linkWithoutCode(content), { set: {}, replication: replication || undefined }),
    own: await ownFiles([{ content, model }], system?.file),
    ...(system && hasCode(model.system) && { withCode: system }),
  }
}

/** One run of the command line, as the explorer needs it. */
interface ShownRun {
  readonly model: Model
  /** The study that has the system, if the model is one. */
  readonly system: Study | undefined
  /** A study of one design point, which has the run among its replications. */
  readonly content: object
  readonly replication: number
}

/**
 * The first replication of `meanwhile run` with the same words.
 * @throws when that command would
 */
async function runOfOptions(given: string, options: SettingOptions): Promise<ShownRun> {
  const { model, values, description, from } = await settingOf(given, options)
  const { seed, replications, windows } = description
  const system = from?.content.system && from
  // A window that differs between replications follows from the model, on the page too.
  const run = { seed, replications, ...(windows === undefined && windowOf(description)) }
  return { model, system, content: contentOf(model, system, values, run), replication: 0 }
}

/**
 * A run of a sweep.
 * @param root a folder that is, or holds, results folders
 * @throws when there is no such run, or the study of its system is gone
 */
async function runOfResults(id: string, root: string): Promise<ShownRun> {
  const found = await findRun(id, [root], 'Name the folder of its results before --run.')
  const { spec, folder, codeHash } = found
  const { seed, replication } = spec
  const rerun = commandLine(['meanwhile', 'rerun', spec.id, '--results', folder, '--trace', 'run.json'])
  if (spec.twinOf !== undefined)
    throw new Error(
      `Run ${spec.id} is the antithetic twin of replication ${spec.twinOf}, and the explorer shows no twins. Trace it with: ${rerun}`,
    )
  const whole = found.model.system && (await studyOfResults(isOfVariant(folder) ? join(folder, '..', '..') : folder))
  const system = whole && whole.variants.find((one) => folder.endsWith(basename(one.folder)))?.study
  const { model } = system ?? found
  const now = runCode({ model: model.name, program: model.program })
  if (codeHash !== undefined && codeHash !== now.hash)
    warn(`Since run ${spec.id} was made, ${codeChange(now, found.code)}. The explorer may show other numbers.`)
  const run = { seed, replications: Math.max(found.study?.replications ?? 1, replication + 1), ...windowOf(spec) }
  return { model, system, content: contentOf(model, system, spec.parameters, run), replication }
}

/**
 * The study that made some results, with what `sweep --set` gave.
 * @throws when its file is gone
 */
async function studyOfResults(folder: string): Promise<ResolvedStudy> {
  const { manifest } = await openResults(folder)
  return await loadWholeStudy(studyIn(folder, manifest), manifest.study.set)
}

function studyIn(folder: string, manifest: Manifest): string {
  const { study } = manifest
  const file = studyFileOf(folder, manifest)
  if (file === undefined && bundledStudies().some(({ name }) => name === study.name)) return study.name
  // By default, results are two folders below where the sweep ran.
  const found = file && [join(folder, '..', '..', file), file].find((path) => existsSync(path))
  if (found) return found
  throw new Error(
    `${folder} was made from ${file ?? `the study "${study.name}"`}, which is not here. Call this in the folder where the sweep ran.`,
  )
}

const windowOf = ({ warmUp, horizon, terminating }: Pick<RunRecord, 'warmUp' | 'horizon' | 'terminating'>): object => ({
  warmUp: formatQuantity(warmUp, 's'),
  horizon: formatQuantity(horizon, 's'),
  ...(terminating && { terminating }),
})

/** A value that is read from a file carries `@` and a hash of the content. So do those of networks and policies. */
const isOfDataFile = ([name, value]: [string, unknown]): boolean =>
  /@[0-9a-f]{16}\b/.test(String(value)) && !isHidden(value) && !siteKey.test(name) && decidedByFile(name) === undefined

const readsNoData = (name: string): string => `${name} is read from a file, and the explorer reads no files of data.`

/** The path of a level of a parameter that is a user's policy in a run; any other level as it is. */
function pathOf(level: PlainValue, name: string, { parameters }: Model, values: ParameterValues): PlainValue {
  const { member = parameters[name]! } = parameters[name]!
  const files = Object.keys(values).flatMap(
    (key) => (decidedByFile(key) === name && valueForm.exec(String(values[key]))?.[1]) || [],
  )
  const file = files.find((one) => member.parse(one) === level)
  return file === undefined ? level : `./${file}`
}

/** The factors, the lesson and the claims of a system's study are left out: they speak of other settings. */
function contentOf(model: Model, study: Study | undefined, values: ParameterValues, run: object): object {
  const fix = Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => {
      const parameter = model.parameters[name]
      if (parameter === undefined) throw new Error(`The run sets ${name}, which ${model.name} no longer has.`)
      if (value === defaultOf(model.parameters, name, values)) return []
      if (name.startsWith('network.') && siteKey.test(name)) return [[name, carried(value)]]
      if (parameter.decision) return [[name, withMembers(value, (level) => pathOf(level, name, model, values))]]
      if (parameter.isDerived && decidedByFile(name) !== undefined)
        throw new Error(`The policy ${String(value).split('@')[0]} has changed since this run. Sweep the study again.`)
      if (isHidden(value)) return [[name, revealed(value)]]
      if (isOfDataFile([name, value])) throw new Error(readsNoData(name))
      return [[name, parameter.format(value)]]
    }),
  )
  if (study === undefined) return { title: model.title, model: model.name, fix, run }
  const { title, question, zones, defaults, system, faults, measure } = study.content
  return { title, question, zones, defaults, system, faults, fix, run, measure }
}

import { withFiles } from '../../../models/contract/input-texts.ts'
import { isBundled } from '../../../models/contract/registry.ts'
import type { Model } from '../../../models/definition.ts'
import { registerModel, projectModels } from '../../own-model/register-model.ts'
import { inputReader } from '../input-reader.ts'
import { measuringPercentiles } from '../planned.ts'
import { type SingleRunOptions, type SingleRunStudy, studyOfRun } from '../single-run.ts'
import type { Study } from '../study.ts'
import { bundledStudies } from './bundled.ts'
import { findModel, onDisk } from './library.ts'

/**
 * A model by what the user calls it: see `registerModel`, or a study with a system, by its path or bundled name.
 * @throws when there is none
 */
export async function namedModel(given: string): Promise<Model> {
  return ((await studyWithSystem(given)) ?? (await registerModel(given))).model
}

/**
 * The study that is meant where a model is asked for, by its path or bundled name; undefined when a model is.
 * @param libraryIn where a study in a folder finds what it names
 * @throws when it has no system
 */
export async function studyWithSystem(given: string, libraryIn = onDisk): Promise<Study | undefined> {
  return isStudy(given) ? await loadSystem(given, libraryIn) : undefined
}

/** Whether a study is meant: many a bundled one has the name of its model. */
function isStudy(given: string): boolean {
  if (/\.ya?ml$/i.test(given)) return true
  return !isBundled(given) && !projectModels().has(given) && bundledStudies().some(({ name }) => name === given)
}

async function loadSystem(file: string, libraryIn: typeof onDisk): Promise<Study> {
  // What reads studies takes as long to load as all else.
  const { loadStudy } = await import('./load-study.ts')
  const study = await loadStudy(file, {}, undefined, libraryIn)
  if (study.content.system !== undefined) return study
  throw new Error(`${file} is a study of ${study.model.name} and has no system of its own: name the model.`)
}

/**
 * Prepares the replications of one setting of a model.
 * @param given the model, or a study with a system: then a run is as long as the study says, and measures the percentiles that it names
 * @throws when the model, a parameter or the run length cannot be used
 */
export async function singleRun(given: string, options: SingleRunOptions): Promise<SingleRunStudy> {
  const system = await studyWithSystem(given)
  const model = system ?? (await findModel(given))
  const asked = { ...(system && lengthOf(system)), ...definedOf(options) }
  const study = withFiles(inputReader(onDisk('.').readText), () => studyOfRun(model, asked))
  const { name } = study.model
  const isPath = !(isBundled(name) || projectModels().has(name))
  const accepted = Object.keys(system?.content.accept ?? {})
  const named = options.measure === undefined ? (system?.description.metrics ?? []).map((one) => one.name) : []
  return { ...measuringPercentiles(study, named), accepted, ...(isPath && { called: given }) }
}

function lengthOf({ content, description }: Study): Partial<SingleRunOptions> {
  const { warmUp, horizon, replications, seed } = description
  return content.run === undefined ? {} : { warmUp: `${warmUp}s`, horizon: `${horizon}s`, replications, seed }
}

/** The options without those that were not given. */
function definedOf(options: SingleRunOptions): SingleRunOptions {
  return Object.fromEntries(
    Object.entries(options).filter(([, value]) => value !== undefined),
  ) as unknown as SingleRunOptions
}

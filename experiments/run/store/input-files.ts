import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { hasManifest, type Manifest, readManifest } from '../../../analysis/manifest.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { variantsFolder } from '../../../analysis/variants.ts'
import {
  contentsOf,
  pathsOfWholeFiles,
  piecesOf,
  takeFiles,
  textOfValue,
} from '../../../models/framework/parameters/data/input-texts.ts'
import { filesOfRun, modelOfProgram, plainSystemIn } from '../../../models/framework/parameters/programs.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { decidedByFile } from '../../../models/framework/model/policy/policy.ts'
import { unused } from '../../../models/framework/model/with-policies.ts'
import { isHidden } from '../../inputs/hidden-values.ts'
import { originsFile, originsText, recallFileVariables, recallHidden } from '../../study/files/hidden-origins.ts'
import { requireConsent } from '../../../analysis/pack/consent.ts'
import type { DesignPoint } from '../../study/design/plan.ts'
import { withFreeFactors } from '../../study/factors/free-factors.ts'
import { withPoliciesOfRuns } from '../../inputs/user-model/policy-file.ts'
import { registerModel } from '../../inputs/user-model/register-model.ts'
import { withFieldsOf } from '../../../models/framework/model/fields.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { type PrivateInput, privateInputsOf, takeAnyInputs } from './private-inputs.ts'
import { refuseOlderLimits, upgradedModelProgram, upgradedProgram } from '../../../analysis/upgrade/sources.ts'

/** Folder in results that keeps the files that parameters named, and a model from outside, so that every row can be made again. */
export const inputsFolder = 'inputs'

/** In the inputs of a pack: the path of each whole file that it leaves out, by the value that stands for the file. */
export const leftOutFile = 'left-out.json'

/** Keeps the files that some design points name beside their results, and of the programs of their model the present one. */
export function saveInputs(results: string, model: Model, points: readonly Pick<DesignPoint, 'parameters'>[]): void {
  const files = contentsOf(points.map(({ parameters }) => filesOfRun(parameters, model.program)))
  const folder = join(results, inputsFolder)
  const origins = originsText(results, Object.keys(files).filter(isHidden))
  // A sweep that has its values from the environment knows no origin, and keeps those of the last one.
  if (origins !== undefined) writeWholeFile(join(results, originsFile), origins)
  for (const [value, content] of Object.entries(files))
    if (!isHidden(value) && !isIntact(join(folder, value)) && !linkToOtherVariant(results, value))
      writeWholeFile(join(folder, value), piecesOf(content))
  for (const value of existsSync(folder) ? readdirSync(folder) : [])
    if (modelOfProgram(value) === model.name && !Object.hasOwn(files, value)) rmSync(join(folder, value))
}

/** Whether a saved file has the content whose hash is in its name. */
function isIntact(path: string): boolean {
  return existsSync(path) && path.endsWith(`@${shortHash(readFileSync(path), 16)}`)
}

/**
 * Shares a file with another variant of the study by a hard link: it is stored once, and each folder stays complete.
 * @returns false if no variant has it, or the file system cannot link
 */
function linkToOtherVariant(results: string, value: string): boolean {
  const parent = dirname(results)
  const variants = basename(parent) === variantsFolder && existsSync(parent) ? readdirSync(parent) : []
  const saved = variants.map((name) => join(parent, name, inputsFolder, value)).find(isIntact)
  if (saved === undefined) return false
  mkdirSync(join(results, inputsFolder), { recursive: true })
  return caught(Error, () => linkSync(saved, join(results, inputsFolder, value))) === undefined
}

function savedInput(folder: string, value: string): string {
  const path = join(folder, value)
  const stored = readFileSync(path, 'utf8')
  // Git may have changed its line ends.
  const text = stored.includes('\r\n') && !isIntact(path) ? stored.replaceAll('\r\n', '\n') : stored
  const model = modelOfProgram(value)
  if (model === undefined) return text
  if (model.startsWith('system/')) return upgradedProgram(text)
  const results = dirname(folder)
  return hasManifest(results) ? upgradedModelProgram(text, readManifest(results).version) : text
}

/** The program of a model from outside, as some results keep it. Its text is then at hand. */
export function savedProgram(results: string, model: string): string | undefined {
  const folder = join(results, inputsFolder)
  const value = (existsSync(folder) ? readdirSync(folder) : []).findLast((one) => modelOfProgram(one) === model)
  if (value !== undefined) takeFiles({ [value]: savedInput(folder, value) })
  return value
}

/**
 * Loads the model of some results (their saved program, else by name) with their policies, and registers their input files.
 * @throws if they are in a pack that has code of its own, and the user does not consent
 */
export async function modelOfResults(results: string, of: Manifest | RunRecord): Promise<Model> {
  const { model: name, free } = 'design' in of ? of.study : of
  const runs = 'design' in of ? storedValuesOf(of) : [of.parameters]
  const folder = join(results, inputsFolder)
  const saved = existsSync(folder) ? readdirSync(folder) : []
  takeFiles(Object.fromEntries(saved.map((value) => [value, savedInput(folder, value)])))
  const leftOut = saved.includes(leftOutFile) ? readFileSync(join(folder, leftOutFile), 'utf8') : '{}'
  for (const [value, path] of Object.entries(JSON.parse(leftOut) as Record<string, string>))
    pathsOfWholeFiles.set(value, path)
  const program = savedProgram(results, name)
  if (program !== undefined) refuseOlderLimits(results, textOfValue(program)!)
  const policies = runs
    .flatMap(Object.entries)
    .flatMap(([key, value]) => (decidedByFile(key) && value !== unused ? String(value) : []))
  const hasCode = program !== undefined && plainSystemIn(textOfValue(program)!) === undefined
  await requireConsent([...(hasCode ? [program] : []), ...policies].map((value) => join(folder, basename(value))))
  await recallHidden(results, async (file) => (await import('../../study/files/load-study.ts')).loadWholeStudy(file))
  if (program !== undefined) recallFileVariables(results, textOfValue(program)!)
  const model = program === undefined ? (await registerModel(name)).model : await loadModel(name, program)
  const values = 'design' in of ? [...runs, ...levelsOf(of)] : runs
  takeAnyInputs(privateInputsOf(values, model.program))
  return withFieldsOf(withFreeFactors(await withPoliciesOfRuns(model, runs), free), values)
}

const storedValuesOf = ({ design }: Manifest): ParameterValues[] => [
  design.fixed ?? {},
  ...Object.values(design.derived ?? {}),
]

const levelsOf = ({ study }: Manifest): ParameterValues[] =>
  study.factors.flatMap(({ name, levels }) => levels.map((level) => ({ [name]: level })))

/** The private inputs that the runs of some results need. */
export const privateInputsOfResults = (manifest: Manifest, model: Model): PrivateInput[] =>
  privateInputsOf([...storedValuesOf(manifest), ...levelsOf(manifest)], model.program)

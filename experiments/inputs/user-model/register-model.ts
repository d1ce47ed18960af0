/**
 * Loads the user's own models, parts and policies.
 *
 * This file resolves a name or path to a model. `compile.ts` bundles a file and its imports into one module, the
 * model's program, which travels with its runs. `know-system.ts` loads parts, and makes the program of a system.
 * `policy-file.ts` loads policies, and `type-errors.ts` checks types. `program-cache.ts` keeps unchanged programs,
 * and `compiled-data.ts` records the data files in each.
 * A user's model cannot take the name of a bundled one.
 * @module
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import type { Claims } from '../../../models/framework/model/claims/claim.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { importProgram, loadProgram, ownCopy } from '../../../models/framework/user-code/import-program.ts'
import { programValue } from '../../../models/framework/parameters/programs.ts'
import {
  isBundled,
  loadClaims,
  loadModel,
  ofProgram,
  unknownModel,
} from '../../../models/framework/catalogue/registry.ts'
import { foldersUpFrom, packageRoot } from '../../../models/framework/package-root.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { adviceOn, isLawName, placeOfError } from '../../../models/framework/user-code/errors-of-programs.ts'
import { compileModule, type FilesRead } from './compile.ts'
import { analysisCache } from './program-cache.ts'
import { lineAndCall } from './show-error.ts'
import { tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { isFolder } from '../../../analysis/own-files.ts'

const extensions = ['.ts', '.mts', '.js', '.mjs']
const looksLikePath = /^\.{0,2}[\\/]|^\.{1,2}$|^[a-z]:[\\/]|\.m?[jt]s$/i

/** A model of the package or of the user. */
export interface KnownModel {
  readonly model: Model
  /** Absent for one of the package. */
  readonly file?: string
  claims(): Promise<Claims>
}

/** The last model of each name that was loaded by its path: a program may call it by that name afterwards, where no other has it. */
const loadedByPath = new Map<string, KnownModel>()

/** Records a model that was loaded from a file, so that `registerModel` also finds it by its name. */
export function remembered(known: KnownModel): KnownModel {
  loadedByPath.set(known.model.name, known)
  return known
}

/**
 * Loads a model by what the user calls it: the path of its file or folder, or `area/name` of one in `models/` of the project, or of one that
 * comes with Meanwhile. One of the user is compiled as it is now.
 * @param folder from which paths count, and in or above which the project is
 * @throws {UnknownModelError} when there is none, with a suggestion and the list
 */
export async function registerModel(given: string, folder = '.', read?: FilesRead): Promise<KnownModel> {
  const file = fileOf(given, folder)
  if (file !== undefined) return remembered(await knowFile(file, read))
  if (isBundled(given)) return { model: await loadModel(given), claims: () => loadClaims(given) }
  const known = loadedByPath.get(given)
  if (known === undefined) throw unknownModel(given, [...projectModels(folder).keys()])
  return known
}

/** The models of the project in which a folder lies: `area/name` and their files, by name. */
export function projectModels(folder = '.'): ReadonlyMap<string, string> {
  const models = join(sourceRootOf(folder), 'models')
  const found = new Map<string, string>()
  if (models === join(packageRoot, 'models')) return found
  for (const area of foldersIn(models)) {
    for (const name of foldersIn(join(models, area))) {
      const file = moduleIn(join(models, area, name))
      if (file !== undefined) found.set(`${area}/${name}`, file)
    }
  }
  return found
}

function fileOf(given: string, folder: string): string | undefined {
  const path = resolve(folder, given)
  if (looksLikePath.test(given)) {
    const file = isFolder(path) ? moduleIn(path) : path
    if (file !== undefined && existsSync(file)) return file
    const message = `There is no model file "${given}"${file === undefined ? ': the folder has no model.ts or model.js' : ''}.`
    throw Object.assign(new Error(message), { isModelMissing: true })
  }
  if (isBundled(given)) return undefined
  return projectModels(folder).get(given) ?? (isFolder(path) ? moduleIn(path) : undefined)
}

/** A module whose default export is no model. */
export class NotAModel extends Error {}

async function knowFile(file: string, read: FilesRead): Promise<KnownModel> {
  const shown = relative(process.cwd(), file)
  const text = await compileModule(file, { read })
  const { default: model, claims } = await importModule(shown, text)
  const name = (model as Model | undefined)?.name
  if (typeof name !== 'string' || !('build' in (model as object)))
    throw new NotAModel(`${shown}: expected a default export, "export default defineModel({ ... })".`)
  if (isBundled(name))
    throw new Error(`${shown} names its model "${name}", which is the name of a bundled model: choose another name.`)
  const loaded = await ofProgram(model as Model, programValue(name, text))
  const isUnconfirmed = loaded.copied?.unconfirmed.includes('claims') === true
  return {
    model: loaded,
    file,
    claims: async () => (isUnconfirmed ? [] : ((claims as Claims | undefined) ?? (await claimsBeside(file)))),
  }
}

async function claimsBeside(file: string): Promise<Claims> {
  const validation = extensions.map((extension) => join(dirname(file), `validation${extension}`)).find(existsSync)
  if (validation === undefined) return []
  const module = await importModule(
    relative(process.cwd(), validation),
    await compileModule(validation, { inPlace: true }),
  )
  return (module['default'] ?? []) as Claims
}

/** The processor time from which the top level of a program is worth a warning, s. */
const slowTopLevel = 0.1

const slowText = (shown: string, seconds: number): string =>
  `${shown} takes ${seconds.toFixed(1)} s to load, which each thread repeats, or even each run. Compute its data once, and import it as a .json file.`

/** @param shown what the file is called in messages */
export async function importModule(shown: string, text: string): Promise<Readonly<Record<string, unknown>>> {
  try {
    const program = await loadProgram(text, analysisCache(shown, text))
    const start = process.cpuUsage()
    await program.prepare?.()
    const exports = program.evaluate()
    const seconds = process.cpuUsage(start).user / 1e6
    if (seconds > slowTopLevel) tellOfFile(slowText(shown, seconds))
    return exports
  } catch (error) {
    const [, name] = /does not provide an export named '(\w+)'/.exec((error as Error).message) ?? []
    if (name === 'default' || (error as Error).message.startsWith('Dynamic require of "meanwhile:'))
      throw new Error(
        `${shown} cannot be loaded: import each name in braces, as in import { Resource } from 'meanwhile'.`,
        { cause: error },
      )
    if (name !== undefined) {
      const advice = (await whereToImport(name)) || ' Remove it; docs/api/README.md lists the names.'
      throw new Error(`${shown} cannot be loaded: the module that it imports ${name} from has no such name.${advice}`, {
        cause: error,
      })
    }
    const [, unknown] = /^(\w+) is not defined/.exec((error as Error).message) ?? []
    // The place of a wrong declaration is only the call of defineModel.
    const place = (error as Error).name === 'DefinitionError' ? undefined : placeOfError(error as Error)
    const advice = (unknown && !isLawName(unknown) && (await whereToImport(unknown))) || adviceOn(error as Error)
    const readsFiles = /\bimport\.meta\b|\b__(dir|file)name\b/.test(text)
    const hint = readsFiles
      ? '. Models are bundled and cannot read files from disk: import data (.json, .csv, .txt) instead'
      : ''
    throw new Error(
      `${shown} cannot be loaded: ${(error as Error).message}${hint || (place === undefined ? '' : ` (${place})${advice}${lineAndCall(error as Error)}`)}`,
      { cause: error },
    )
  }
}

/** A line that says which entry of the package has a name, or a similar one; empty if none has. */
async function whereToImport(name: string): Promise<string> {
  const names: string[] = []
  for (const entry of ['', '/models', '/policies', '/parts']) {
    const exportedNames = Object.keys(await importProgram(`export * from "${ownCopy}${entry}"`))
    if (exportedNames.includes(name)) return `\nImport ${name} from 'meanwhile${entry}'.`
    for (const one of exportedNames) names.push(one)
  }
  return didYouMean(name, names)
}

/** The project that new files belong to: the nearest package that is Meanwhile or depends on it, or else the folder itself. */
export const projectOf = (folder: string): string =>
  foldersUpFrom(folder).find(dependsOnMeanwhile) ??
  (foldersUpFrom(folder).find((at) => existsSync(join(at, 'package.json'))) === packageRoot
    ? packageRoot
    : resolve(folder))

/** Where the models and the code of the files in a folder are looked for. Outside a project, that may be a folder above. */
export const sourceRootOf = (folder: string): string =>
  foldersUpFrom(folder).find(dependsOnMeanwhile) ??
  foldersUpFrom(folder).find((at) => existsSync(join(at, 'package.json')) || isFolder(join(at, 'models'))) ??
  resolve(folder)

function dependsOnMeanwhile(folder: string): boolean {
  try {
    const found = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, object | undefined>
    return ['dependencies', 'devDependencies', 'peerDependencies'].some((key) => 'meanwhile' in (found[key] ?? {}))
  } catch {
    return false
  }
}

function moduleIn(folder: string): string | undefined {
  return extensions.map((extension) => join(folder, `model${extension}`)).find(existsSync)
}

function foldersIn(folder: string): string[] {
  if (!isFolder(folder)) return []
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
}

import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join, relative, resolve } from 'node:path'
import { didYouMean, namesLike } from '../../../models/framework/values/suggest.ts'
import { studiesRoot } from '../../../models/framework/package-root.ts'
import { originOf, savedStudyName } from './saved-study.ts'
import { projectModels } from '../../inputs/user-model/register-model.ts'

/** Where a study file is and what its study is called. */
export interface StudyFile {
  /** `area/name` for a bundled study, the file name without its extension for any other. */
  readonly name: string
  /** Path, to be read and to be shown. */
  readonly file: string
}

const extension = /\.ya?ml$/i
/** What a study of the user may end in: YAML, or a module. */
const anyExtension = /\.(ya?ml|m?[jt]s)$/i

/** The studies that come with the package, in the order of their names. */
export function bundledStudies(): StudyFile[] {
  if (!existsSync(studiesRoot)) return []
  return readdirSync(studiesRoot, { recursive: true, encoding: 'utf8' })
    .filter((path) => extension.test(path))
    .map((path) => ({ name: path.replace(extension, '').replaceAll('\\', '/'), file: join(studiesRoot, path) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Finds a study by the path of its file or by the name of a bundled study.
 * @throws when there is neither, with the nearest name
 */
export function findStudy(given: string): StudyFile {
  // A path that leads elsewhere needs no list.
  const isElsewhere = anyExtension.test(given) && !resolve(given).startsWith(studiesRoot)
  const bundled = isElsewhere ? [] : bundledStudies()
  const byName = bundled.find(({ name }) => name === given)
  if (byName !== undefined) return { ...byName, file: shortPath(byName.file) }
  if (existsSync(given) && statSync(given).isFile()) {
    const byPath = bundled.find(({ file }) => file === resolve(given))
    return { name: byPath?.name ?? originOf(given)?.name ?? basename(given).replace(anyExtension, ''), file: given }
  }
  if (anyExtension.test(given)) throw new Error(`There is no study file "${given}".`)
  if (originOf(join(given, savedStudyName)) !== undefined)
    throw new Error(`${given} is a results folder. Give its study: ${join(given, savedStudyName)}`)
  if (projectModels().has(given))
    throw new Error(`${given} is a model, not a study. Sweep it with --vary, or give the path of a study file.`)
  const names = bundled.map(({ name }) => name)
  throw new Error(
    `There is no study "${given}".${didYouMean(given, names)} Give the path of a study file (.yaml, .ts, .mjs) or the name of a bundled study: ${namesLike(given, names)}.`,
  )
}

/** The path from the working folder, when the file is below it. */
function shortPath(file: string): string {
  const short = relative(process.cwd(), file)
  return short.startsWith('..') ? file : short
}

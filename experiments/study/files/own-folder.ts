/** Which results folder belongs to a study, and which study to a folder. */
import { existsSync, realpathSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parse } from 'yaml'
import { hasManifest, type Manifest, readManifest } from '../../../analysis/manifest.ts'
import { checkFolder, listOf } from '../../../analysis/write-guard.ts'
import {
  folderOfResults,
  hasSameText,
  originName,
  originOf,
  savedText,
  savedStudyIn,
  savedStudyName,
  type StudyToSave,
} from './saved-study.ts'
import { folderName } from '../variants/overlay.ts'
import { holdsResults } from '../../../analysis/own-files.ts'

/** The words of a command line, as a shell takes them. */
const words = /(?:'[^']*'|\\.|[^\s'\\])+/g

/** The path of the study file of some results: the one that is saved with them, or the one in their command, if any. */
export function studyFileOf(folder: string, { command, study }: Manifest): string | undefined {
  const plain = (command.match(words) ?? []).map((word) => word.replace(/'([^']*)'|\\(.)/g, '$1$2'))
  return savedStudyIn(folder, study.name) ?? plain.find((word) => /\.(ya?ml|[cm]?[jt]s)$/.test(word))
}

/**
 * The default results folder of a study: `results/<name>`. One variant alone has a folder beside that.
 * @throws Error when results of another study file of the same name are there, which would be lost.
 */
export function ownFolder(
  {
    name,
    file,
    source: { variant } = {},
  }: { readonly name: string; readonly file: string; readonly source?: { readonly variant?: string | undefined } },
  remedy = 'Choose another folder with --out, or rename the study.',
): string {
  const folder = folderOfResults({ name, file }) + (variant === undefined ? '' : `-${folderName(variant)}`)
  if (!existsSync(join(folder, 'manifest.json'))) return folder
  const other = studyFileOf(folder, readManifest(folder))
  if (other === undefined || !existsSync(other) || !existsSync(file) || realpathSync(other) === realpathSync(file))
    return folder
  throw new Error(`${folder} holds the results of ${other}, another study with the same name. ${remedy}`)
}

/** The options `--out` and `--fresh`. */
export interface FolderChoice {
  readonly out?: string | undefined
  readonly fresh?: boolean | undefined
}

/**
 * The folder in which a study is saved with its results: `out`, or else `results/<name>`, with a number if that has
 * another study.
 * @throws Error when `out` has a study that differs in more than its extent, unless `fresh` may delete that
 */
export function folderToSave(study: StudyToSave, { out, fresh = false }: FolderChoice): string {
  if (out === undefined) {
    const usual = join('results', ...study.name.split('/'))
    let folder = usual
    const isFree = (one: string): boolean =>
      isVacant(one, study) || hasSameText(one, study.text) || isSavedIn(one, study.text, 'charts')
    for (let count = 2; !isFree(folder); count++) folder = `${usual}-${count}`
    checkFolder(folder, [originName])
    return folder
  }
  checkFolder(out, hasSameText(out, study.text) ? [originName] : [savedStudyName, originName])
  if (fresh || isVacant(out, study) || hasSameText(out, study.text) || isSavedIn(out, study.text, 'extent')) return out
  throw new Error(
    `The results folder "${out}" holds another study. Choose another folder with --out, or give --fresh to delete those results and their ${savedStudyName}.`,
  )
}

/** The name of a study that a sweep has saved, if it is to be swept into that folder again. */
export function nameInPlace(file: string, out = dirname(file)): string | undefined {
  return resolve(out) === resolve(dirname(file)) ? originOf(file)?.name : undefined
}

/**
 * Whether a sweep has saved a study in a folder, and nobody has edited it since.
 * @param but in what the saved study may differ
 */
export function isSavedIn(folder: string, text: string, but: 'charts' | 'extent'): boolean {
  const essence = (one: string): string => {
    const { charts: _, ...content } = parse(one) as Content
    return JSON.stringify(but === 'charts' ? content : withoutExtent(content))
  }
  return listOf(folder).has(savedStudyName) && essence(savedText(folder)!) === essence(text)
}

type Content = Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>

/** A study without its levels, replications, metrics and figures. Its runs are still valid after a change of those. */
function withoutExtent({ vary = {}, variants, run = {}, ...content }: Content): unknown {
  const { replications: _, ...length } = run
  const rest = Object.entries(content).filter(
    ([key]) => !['measure', 'figures', 'measured', 'names', 'styles'].includes(key),
  )
  return [Object.keys(vary), variants === undefined, length, rest]
}

/** The default folders of the other sweeps over the same factors, whose runs a sweep into `out` can reuse. */
export function siblingsOf({ name }: StudyToSave, out: string): string[] {
  const usual = join('results', ...name.split('/'))
  const folders = []
  for (let count = 1, folder = usual; existsSync(folder) || folder === out; folder = `${usual}-${++count}`)
    folders.push(folder)
  return folders.includes(out) ? folders.filter((one) => one !== out && hasManifest(one)) : []
}

/** Whether a folder has no study and no results. If it has lost its study, the name of its results decides. */
function isVacant(folder: string, { name }: StudyToSave): boolean {
  if (savedText(folder) !== undefined) return false
  return !holdsResults(folder) || originOf(join(folder, savedStudyName))?.name === name
}

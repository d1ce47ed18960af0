/**
 * The study that `sweep --vary` saves in its results folder, as `study.yaml`. It is written as if it were in the folder
 * of what it varies, so that a copy there works. `origin.json` beside it records that folder and the study's name, so
 * that it also works in place.
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { hashOfText } from '../../../analysis/own-files.ts'
import { claimFolder } from '../../../analysis/write-guard.ts'

export const savedStudyName = 'study.yaml'
export const originName = 'origin.json'

interface Origin {
  readonly name: string
  /** Where the paths in the study start, as a path from the results folder; absolute if that is on another drive. */
  readonly folder: string
  /** That of the study beside it. */
  readonly format?: number
  /** That of the study as it was saved. It shows an edit in a folder that has lost its list of files. */
  readonly hash?: string
}

const format = 2

/** The origin of a study file; undefined unless a sweep has saved it where it is. */
export function originOf(file: string): Origin | undefined {
  if (basename(file) !== savedStudyName) return undefined
  try {
    const origin = JSON.parse(readFileSync(join(dirname(file), originName), 'utf8')) as Origin
    return typeof origin.name === 'string' && typeof origin.folder === 'string' ? origin : undefined
  } catch {
    return undefined
  }
}

/** The folder in which the relative paths of a study start. */
export function folderOfStudy(file: string): string {
  const folder = originOf(file)?.folder ?? '.'
  return isAbsolute(folder) ? folder : join(dirname(file), folder)
}

/** The default results folder of a study: `results/<name>`, or the folder that it was saved in. */
export function folderOfResults({ name, file }: { readonly name: string; readonly file: string }): string {
  return originOf(file) === undefined ? join('results', ...name.split('/')) : dirname(file)
}

/** The path of the study that is saved in a results folder, if there is one and it has this name. */
export function savedStudyIn(results: string, name: string): string | undefined {
  const file = join(results, savedStudyName)
  return originOf(file)?.name === name && existsSync(file) ? file : undefined
}

/** A study that is not yet saved. */
export interface StudyToSave {
  readonly name: string
  readonly text: string
  /** Where its paths start. */
  readonly folder: string
}

export function saveStudy(results: string, { name, text, folder }: StudyToSave): void {
  const file = join(results, savedStudyName)
  const isSaved = hasSameText(results, text)
  const hash = (isSaved ? originOf(file)?.hash : undefined) ?? hashOfText(text)
  const origin: Origin = { name, folder: relative(results, folder).replaceAll('\\', '/') || '.', format, hash }
  claimFolder(results)
  writeWholeFile(join(results, originName), `${JSON.stringify(origin)}\n`)
  if (!isSaved) writeWholeFile(file, text)
}

/** The text of the study in a results folder; undefined if it has none. */
export function savedText(results: string): string | undefined {
  const file = join(results, savedStudyName)
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined
}

/** The comment at the top has the command, which may be spelt in several ways. */
const withoutHeader = (text: string): string => text.replaceAll('\r', '').replace(/^(?:#.*\n)*/, '')

export const hasSameText = (results: string, text: string): boolean =>
  withoutHeader(savedText(results) ?? '') === withoutHeader(text)

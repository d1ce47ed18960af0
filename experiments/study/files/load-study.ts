/**
 * The part of studies that needs Node. `bundled.ts` finds a study by name or path, `module.ts` imports one written in
 * TypeScript or JavaScript, and `library.ts` finds the models and files that it names. `../resolve.ts` does the checking.
 * `named-model.ts` serves commands that take either a model or a study. `study-to-sweep.ts` adds the results folder
 * (`own-folder.ts`). `varied-study.ts` makes the study of `sweep --vary`, and `saved-study.ts` keeps it with its results.
 * @module
 */
import { dirname, resolve } from 'node:path'
import type { Settings } from '../../../analysis/command-line.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { readStudy, type Study } from '../study.ts'
import { type StudySource, StudyText } from '../text/text.ts'
import { findStudy, type StudyFile } from './bundled.ts'
import { onDisk, readTextFile } from './library.ts'
import { isModule, readModule } from './module.ts'
import { folderOfStudy, originOf } from './saved-study.ts'
import { StudyError } from '../text/study-error.ts'
import { chosenVariant } from '../variants/overlay.ts'
import type { ResolvedStudy } from '../resolved.ts'
import { contentOfSaved } from '../../../analysis/upgrade/study.ts'
import { studiesRoot } from '../../../models/framework/package-root.ts'
import { changedSource } from '../text/place.ts'
import { type OpenedStudy, readWithSettings, resolveStudy } from '../resolve.ts'

/**
 * Reads a study by the path of its file (YAML, or a module whose default export is made by `defineStudy`) or by the name
 * of a bundled study.
 * @param set values in place of those in the file, as if they were under its `fix` or `run`
 * @throws {StudyError} for a problem in the file, with its place, or in a setting
 */
export async function loadStudy(nameOrFile: string, set: Settings = {}): Promise<Study> {
  return readWithSettings(await openStudy(nameOrFile), set)
}

/** Like `loadStudy`, for the commands that work on all variants unless `set` chooses one. */
export async function loadWholeStudy(nameOrFile: string, set: Settings = {}, read?: FilesRead): Promise<ResolvedStudy> {
  return resolveStudy(await openStudy(nameOrFile, read), set)
}

/**
 * A study as it is written, or the variant of it that `set` chooses, and the settings that are still to be applied.
 * @param libraryIn where a study in a folder finds what it names
 * @param named see `StudySource.named`
 */
export async function loadChosen<S extends Readonly<Record<string, unknown>>>(
  nameOrFile: string,
  set: S,
  read?: FilesRead,
  libraryIn = onDisk,
  named: readonly string[] = [],
): Promise<[Study, S]> {
  const { name, source, library } = await openStudy(nameOrFile, read, libraryIn)
  const [chosen, rest] = chosenVariant(source, set)
  return [await readStudy(name, Object.assign(chosen, { settings: rest, named }), library), rest]
}

/** Finds a study by its name or path, and parses it. */
export async function openStudy(nameOrFile: string, read?: FilesRead, libraryIn = onDisk): Promise<OpenedStudy> {
  const { name, file } = findStudy(nameOrFile)
  const text = readTextFile(file, 'study ')
  read?.add(resolve(file))
  const origin = originOf(file)
  if (origin !== undefined) await (await import('./hidden-origins.ts')).recallHidden(dirname(file), loadWholeStudy)
  const library = libraryIn(folderOfStudy(file), read)
  if (isModule(file)) return { name, source: await readModule(file, text, read), library }
  const source = new StudyText(file, text)
  if ('studies' in (source.content as object))
    throw source.error(['studies'], 'this is a paper, and the command takes one study. Give one of its studies', 'key')
  const content = contentOfSaved(source, origin)
  const upgraded = content === source.content ? source : changedSource(source, { content })
  return { name, source: upgraded, library, isBundled: resolve(file).startsWith(studiesRoot) }
}

/** A model with its defaults as a study, for the options of a command to add to. */
export function openModel(model: string, title = model, read?: FilesRead): OpenedStudy {
  const error: StudySource['error'] = (_, message) => new StudyError(message, model)
  const source = { file: model, content: { model, title }, error, place: () => undefined }
  return { name: model, source, library: onDisk('.', read) }
}

/**
 * Reads the text of a study file.
 * @throws {StudyError} for the first problem, with its place
 */
export async function parseStudy({ name, file }: StudyFile, text: string): Promise<Study> {
  return readStudy(name, new StudyText(file, text), onDisk(folderOfStudy(file)))
}

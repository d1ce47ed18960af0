/** From a study as it is written, and the settings of a command, to a resolved study. It touches no file. */
import type { Settings } from '../../analysis/command-line.ts'
import { withHiddenVariables } from '../inputs/hidden-values.ts'
import { asResolved, type ResolvedStudy } from './resolved.ts'
import { missesScenario, withoutWindow } from './run-settings/default-windows.ts'
import type { StudyContent } from './schema/schema.ts'
import { readStudy, type Study, type StudyLibrary } from './study.ts'
import { changedSource } from './text/place.ts'
import type { StudySource } from './text/text.ts'
import { withSettings } from './text/with-settings.ts'
import { chosenVariant, hasVariants } from './variants/overlay.ts'

/** A study as it is written, not yet checked, and where it finds what it names. */
export interface OpenedStudy {
  readonly name: string
  readonly source: StudySource
  readonly library: StudyLibrary
  /** Whether the study comes with the package. */
  readonly isBundled?: boolean
}

/**
 * Checks a study with all its variants, or only the variant that `set` chooses.
 * @param set values in place of those in the study, as if they were under its `fix` or `run`
 * @throws {StudyError} for a problem in the study, with its place, or in a setting
 */
export async function resolveStudy(opened: OpenedStudy, set: Settings = {}): Promise<ResolvedStudy> {
  if (!hasVariants(opened.source) || 'variant' in set) return asResolved(await readWithSettings(opened, set))
  const { readVariants } = await import('./variants/read-variants.ts')
  return readVariants(opened.name, opened.source, opened.library, withHiddenVariables(set))
}

/** Like `resolveStudy`, for the commands that take a plain study or one chosen variant. */
export async function readWithSettings(opened: OpenedStudy, set: Settings): Promise<Study> {
  const { name, source, library, isBundled } = opened
  if (Object.keys(set).length === 0) return readStudy(name, source, library)
  const read = (from: StudySource): Promise<Study> =>
    readStudy(name, withSettings(...chosenVariant(from, set)), library)
  let study = await read(source)
  // The window of a bundled study is not the user's, so it gives way to a scenario that the user has set.
  const mayGiveWay = isBundled === true && !hasVariants(source) && missesScenario(study)
  if (mayGiveWay && !missesScenario(await readStudy(name, source, library))) {
    const content = source.content as StudyContent
    study = await read(changedSource(source, { content: { ...content, run: withoutWindow(content, study) } }))
  }
  return { ...study, description: { ...study.description, set: withHiddenVariables(set) } }
}

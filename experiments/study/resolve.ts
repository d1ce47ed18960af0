/** From a study as it is written, and the settings of a command, to a resolved study. It touches no file. */
import type { Settings } from '../../analysis/command-line.ts'
import { withHiddenVariables } from '../inputs/hidden-values.ts'
import { asResolved, plainStudyOf, type ResolvedStudy } from './resolved.ts'
import { missesScenario, withoutWindow } from './run-settings/default-windows.ts'
import { withShortestRun } from './run-settings/run.ts'
import type { StudyContent } from './schema/schema.ts'
import { describeAgain, readStudy, type Study, type StudyLibrary } from './study.ts'
import { changedSource, Place } from './text/place.ts'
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
  const { name, source, library } = opened
  if (!hasVariants(source) || 'variant' in set) return asResolved(await readWithSettings(opened, set))
  const { readVariants } = await import('./variants/read-variants.ts')
  return readVariants(source, (variant) => readStudy(name, variant, library), withHiddenVariables(set))
}

/**
 * A resolved study under a new source, which may differ in its file and its charts. Nothing is read again.
 * @throws {StudyError} if the charts do not fit the study
 */
export async function withSource(resolved: ResolvedStudy, source: StudySource): Promise<ResolvedStudy> {
  const plain = plainStudyOf(resolved)
  if (plain !== undefined) return asResolved(await describeAgain(plain, source))
  const { readVariants } = await import('./variants/read-variants.ts')
  const studies = new Map(resolved.variants.map(({ name, study }) => [name, study]))
  return readVariants(source, (variant) => describeAgain(studies.get(variant.variant!)!, variant))
}

/** Like `resolveStudy`, for the commands that take a plain study or one chosen variant. */
export async function readWithSettings(opened: OpenedStudy, set: Settings): Promise<Study> {
  const { name, source, library } = opened
  if (Object.keys(set).length === 0) return readStudy(name, source, library)
  let study = await readStudy(name, withSettings(...chosenVariant(source, set)), library)
  if (await givesWayToScenario(opened, study)) {
    const content = source.content as StudyContent
    const unwindowed = changedSource(source, { content: { ...content, run: withoutWindow(content, study) } })
    const newSource = withSettings(unwindowed, set)
    const { run = {} } = newSource.content as StudyContent
    const model = withShortestRun(new Place(newSource, ['run']), run, study.model)
    study = await describeAgain({ ...study, model }, newSource)
  }
  return { ...study, description: { ...study.description, set: withHiddenVariables(set) } }
}

/**
 * The window of a bundled study is not the user's, so it gives way to a scenario that the user has set.
 * @param study with the user's settings
 */
async function givesWayToScenario({ name, source, library, isBundled }: OpenedStudy, study: Study): Promise<boolean> {
  if (isBundled !== true || hasVariants(source) || !missesScenario(study)) return false
  // Only a bundled study with faults of its own may measure on purpose after they have begun.
  const { faults } = source.content as StudyContent
  return faults === undefined || !missesScenario(await readStudy(name, source, library))
}

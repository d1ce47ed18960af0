/**
 * Commands that read saved results: `chart`, `check`, `compare`, `contrast`, `export`, `methods`, `report` and `sql`.
 * This file finds and opens the results, given as a folder or as their study, and `open-paper.ts` those of a paper.
 * `check` and `compare` do their work in a `-report.ts` file that is loaded on demand. `compare` can also run a study,
 * at two git revisions (`compare-sides.ts`).
 * @module
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { list } from '../../../analysis/words.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { commandLine, settingWords } from '../../../analysis/command-line.ts'
import type { Results } from '../../../analysis/manifest.ts'
import { holdsPaper } from '../../../analysis/own-files.ts'
import { packOf } from '../../../analysis/pack/consent.ts'
import { FileClash, refuseNamedOutput } from '../../../analysis/write-guard.ts'
import type { StudyFile } from '../../../experiments/study/files/bundled.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import { note, warn } from '../../terminal/terminal.ts'

/** Whether an argument is a paper file, or the folder of a paper. */
export async function isPaper(given: string): Promise<boolean> {
  if (holdsPaper(given)) return true
  return /\.ya?ml$/i.test(given) && (await import('../../../experiments/study/files/paper-file.ts')).isPaperFile(given)
}

/**
 * The folder of some results, given as that folder or as their study.
 * @throws when it is a study that has not been run as it is now
 */
export async function resultsFolder(given: string): Promise<string> {
  const isThere = existsSync(given)
  if (await isPaper(given))
    throw new Error(`${given} is a paper, and this command takes one study. Give one of its studies.`)
  if (isThere && statSync(given).isDirectory()) return given
  const { bundledStudies, findStudy } = await import('../../../experiments/study/files/bundled.ts')
  if (!/\.(ya?ml|[cm]?[jt]s)$/.test(given) && bundledStudies().every(({ name }) => name !== given)) return given
  const study = findStudy(given)
  const { ownFolder } = await import('../../../experiments/study/files/own-folder.ts')
  const folder = ownFolder(study, 'Give the folder of its results instead.')
  if (!existsSync(folder)) await refuseUnswept(study, folder, commandLine(['meanwhile', 'sweep', given]))
  await refuseIfEdited(given, folder)
  return folder
}

/** @throws for a study without results: its own mistake, which may be why, or else how to get them */
export async function refuseUnswept({ name, file }: StudyFile, folder: string, sweep: string): Promise<never> {
  const pack = packOf(file)
  if (pack !== undefined)
    throw new Error(
      `${file} is part of a pack. Give the folder of its results instead: ${relative('.', join(pack, 'results'))}`,
    )
  await (await import('../../../experiments/study/files/load-study.ts')).loadWholeStudy(file)
  throw new Error(`No results of ${name} in ${folder}. Produce them with: ${sweep}`)
}

/** How some results differ from their study as its file is now. */
interface Difference {
  readonly text: string
  /** False if the results only lack some metrics, so that every number in them is still the study's. */
  readonly isOutdated: boolean
  readonly isModelMissing?: boolean
}

async function differenceOf(given: string, folder: string): Promise<Difference | undefined> {
  const { hasManifest, readManifest } = await import('../../../analysis/manifest.ts')
  const { changesSince, studyOfFolder } = await import('../../../experiments/run/store/study-of-folder.ts')
  if (!hasManifest(folder)) return undefined
  const found = await studyOfFolder(given, folder).catch((error: Error) => error)
  if (found instanceof FileClash) throw found
  if (found instanceof Error) {
    // A file may hold nothing but claims.
    const isStudy =
      existsSync(given) && /^\W*(model|system|variants|vary|fix|run)\W*:|defineStudy/m.test(readFileSync(given, 'utf8'))
    const text = `${folder} may be outdated, because ${given} as it is now cannot be read: ${found.message}`
    return isStudy ? { text, isOutdated: true, isModelMissing: 'isModelMissing' in found } : undefined
  }
  const { study } = found
  const overrides = settingWords(study.description.set)
  if (overrides.length > 0) note(`${folder} was run with ${commandLine(overrides)}.`)
  const { hasOtherSeries } = await import('../../../experiments/run/precision/files/wanted-runs.ts')
  const changed = changesSince(study, folder)
  if (['', 'metrics'].includes(changed.join()) && hasOtherSeries(study, folder)) changed.push('time series')
  if (changed.length === 0) return undefined
  const again = commandLine(['meanwhile', 'sweep', given, ...overrides, '--out', folder])
  // A study without `measure` has all metrics of its model, which may have gained some.
  const isOutdated = changed.join() !== 'metrics'
  const earlier =
    isOutdated && readManifest(folder).version === packageVersion() ? given : `${given} or of an earlier release`
  const text = `${folder} has the results of an earlier ${earlier}, with other ${list(changed)}. Update them with: ${again}`
  return { text, isOutdated }
}

/** For a command that was given a folder: says so if its study has been edited since. @returns whether it has */
export async function warnIfEdited(study: string, folder: string): Promise<boolean> {
  const difference = await differenceOf(study, folder)
  // Results can be read without their model.
  if (difference === undefined || difference.isModelMissing === true) return false
  warn(difference.text)
  return true
}

/** For a command that was given a study. @throws if the results in a folder answer another question than the study asks now */
export async function refuseIfEdited(study: string, folder: string): Promise<void> {
  const difference = await differenceOf(study, folder)
  if (difference?.isOutdated === true) throw new Error(difference.text)
  if (difference !== undefined) warn(difference.text)
}

/** The study of some results: the one that was given, or the user's file that was swept into the folder, if it is still there. */
export async function studyBehind(
  given: string,
  { folder, manifest }: Pick<Results, 'folder' | 'manifest'>,
): Promise<string | undefined> {
  if (given !== folder) return given
  // The results of a pack can be read without consent to the code of its study.
  if (packOf(folder) !== undefined) return undefined
  const file = (await import('../../../experiments/study/files/own-folder.ts')).studyFileOf(folder, manifest)
  if (file === undefined || !existsSync(file)) return undefined
  const { findStudy } = await import('../../../experiments/study/files/bundled.ts')
  return findStudy(file).name === manifest.study.name ? file : undefined
}

/** @throws if an option names the study file of some results as an output */
export async function refuseStudyAsOutput({ folder, manifest }: Results): Promise<void> {
  const file = (await import('../../../experiments/study/files/own-folder.ts')).studyFileOf(folder, manifest)
  if (file !== undefined) refuseNamedOutput(file)
}

/** Opens a results folder, that of a study, or tables saved from the explorer. Warns of deleted rows before anything is concluded from the rest. */
export async function openResults(given: string): Promise<Results> {
  const folder = await resultsFolder(given)
  const { savedTables } = await import('../../../experiments/run/store/tables-of-study.ts')
  const { resultsOf } = await import('../../../analysis/manifest.ts')
  const { missingRows } = await import('../../../analysis/missing-rows.ts')
  const results = (await savedTables(folder)) ?? resultsOf(folder)
  await refuseStudyAsOutput(results)
  for (const missing of missingRows(results, parseQuantity))
    warn(
      `${folder} has only ${missing}. To restore the rest, delete that file and run the study again; finished runs are not repeated.`,
    )
  return results
}

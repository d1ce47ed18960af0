/** From the name of a study and the options of a command to the study that is swept, with its results folder. */
import type { Settings } from '../../../analysis/command-line.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { refuseMistakesOfStudy } from '../factors/stated-values.ts'
import type { ResolvedStudy } from '../resolved.ts'
import { loadWholeStudy } from './load-study.ts'
import { nameInPlace, ownFolder } from './own-folder.ts'
import type { StudyToSave } from './saved-study.ts'

/** The options of a command that change a study or its results folder. */
export interface SweepRequest {
  readonly set: Settings
  /** The levels of each factor, as they were typed. Absent for a command that never saves a study. */
  readonly vary?: Settings
  readonly metrics?: readonly string[] | undefined
  readonly out?: string | undefined
  readonly fresh?: boolean | undefined
}

export interface StudyToSweep extends ResolvedStudy {
  /** The results folder. */
  readonly out: string
  /** The folders of earlier sweeps that may have some of its runs. */
  readonly reuse?: readonly string[]
  /** Present if the options have made the study, which is then saved with its results. */
  readonly toSave?: StudyToSave
  /** Present if its charts are automatic: the text of the study with only the charts of these ids. */
  readonly textWithCharts?: (ids: readonly string[]) => string
}

/**
 * Reads and checks a study, and chooses its results folder. It writes nothing.
 * @param target a study; with `vary`, also a model
 * @throws for a problem in the study or an option, and if the folder belongs to another study
 */
export async function studyToSweep(target: string, request: SweepRequest, read?: FilesRead): Promise<StudyToSweep> {
  const { set, vary, out } = request
  const changesSavedStudy = Object.keys(set).length > 0 && nameInPlace(target, out) !== undefined
  if (vary !== undefined && (isVaried(request) || changesSavedStudy)) {
    const { variedStudy } = await import('./varied-study.ts')
    const varied = await variedStudy(target, request, read)
    if (varied !== undefined) return varied
  }
  const study = await studyToRun(target, set, read)
  return { ...study, out: out ?? ownFolder(study) }
}

/** Like `loadWholeStudy`, and refuses values that have no effect or lack their unit. */
export async function studyToRun(target: string, set: Settings, read?: FilesRead): Promise<ResolvedStudy> {
  const study = await loadWholeStudy(target, set, read)
  refuseMistakesOfStudy(study, parameterNames(set))
  return study
}

/** Whether the options make a new study: one with other factors or metrics. */
export const isVaried = ({ vary = {}, metrics }: SweepRequest): boolean =>
  Object.keys(vary).length > 0 || metrics !== undefined

/** The parameters among some settings, without options such as `--seed`. */
export const parameterNames = (set: Settings): string[] => Object.keys(set).filter((name) => !name.startsWith('--'))

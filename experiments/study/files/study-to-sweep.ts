/** From the name of a study and the options of a command to the study that is swept, with its results folder. */
import type { Settings } from '../../../analysis/command-line.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { refuseMistakesOfStudy } from '../factors/stated-values.ts'
import type { ResolvedStudy } from '../resolved.ts'
import { loadWholeStudy } from './load-study.ts'
import { nameInPlace, ownFolder } from './own-folder.ts'
import type { SweepRequest, VariedStudy } from './varied-study.ts'

/** A resolved study with its results folder. If the options have made the study, it is also a `VariedStudy`. */
export type StudyToSweep = ResolvedStudy & Partial<VariedStudy> & { readonly out: string }

/**
 * Reads and checks a study, and chooses its results folder. It writes nothing.
 * @param target a study; with `vary`, also a model
 * @throws for a problem in the study or an option, and if the folder belongs to another study
 */
export async function studyToSweep(target: string, request: SweepRequest, read?: FilesRead): Promise<StudyToSweep> {
  const { set, vary, metrics, out } = request
  const changesSavedStudy = Object.keys(set).length > 0 && nameInPlace(target, out) !== undefined
  if (vary !== undefined && (Object.keys(vary).length > 0 || metrics !== undefined || changesSavedStudy)) {
    const { variedStudy } = await import('./varied-study.ts')
    const varied = await variedStudy(target, request, read)
    if (varied !== undefined) return withoutMistakes(varied, { ...set, ...vary })
  }
  const study = await studyToRun(target, set, read)
  return { ...study, out: out ?? ownFolder(study) }
}

/** Like `loadWholeStudy`, and refuses values that have no effect or lack their unit. */
export async function studyToRun(target: string, set: Settings, read?: FilesRead): Promise<ResolvedStudy> {
  return withoutMistakes(await loadWholeStudy(target, set, read), set)
}

function withoutMistakes<S extends ResolvedStudy>(study: S, options: Settings): S {
  const parameters = Object.keys(options).filter((name) => !name.startsWith('--'))
  refuseMistakesOfStudy(study, parameters)
  return study
}

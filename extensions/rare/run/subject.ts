import type { Settings } from '../../../analysis/command-line.ts'
import { NotAModel } from '../../../experiments/inputs/user-model/register-model.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { loadChosen } from '../../../experiments/study/files/load-study.ts'
import { isStudy, singleRun } from '../../../experiments/study/files/named-model.ts'
import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { readStudy, type Study } from '../../../experiments/study/study.ts'
import { withOverrides } from '../../../experiments/study/text/with-settings.ts'
import { folderOfStudy } from '../../../experiments/study/files/saved-study.ts'

/** The design points that a question is asked of. */
export interface RareSubject extends PlannedStudy, Partial<Pick<Study, 'content'>> {
  /** Name of the study, or of the model. */
  readonly name: string
}

/**
 * Loads a study by its path or bundled name, or a model by its name or path.
 * @param set values of parameters; one that the study varies is no factor then
 * @param meansStudy whether a name that a model and a study share means the study
 * @throws when there is neither, or a setting cannot be used
 */
export async function loadSubject(
  given: string,
  set: Settings,
  meansStudy = false,
): Promise<Study | (RareSubject & SingleRunStudy)> {
  if (meansStudy || isStudy(given)) return await pinned(...(await loadChosen(given, set)))
  try {
    const study = await singleRun(given, { parameters: set })
    return { ...study, name: study.model.name }
  } catch (problem) {
    // A module may be a model or a study.
    if (!(problem instanceof NotAModel)) throw problem
    return await pinned(...(await loadChosen(given, set)))
  }
}

async function pinned(study: Study, set: Settings): Promise<Study> {
  if (Object.keys(set).length === 0) return study
  const { name, file, source } = study
  return await readStudy(name, withOverrides(source, { set, vary: {}, run: {} }), onDisk(folderOfStudy(file)))
}

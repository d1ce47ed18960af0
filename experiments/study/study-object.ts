import type { Model } from '../../models/definition.ts'
import { readStudy, type Study, type StudyLibrary } from './study.ts'
import { StudyError } from './study-error.ts'
import type { StudySource } from './text.ts'

/**
 * Reads a study that a program has made.
 * @throws {StudyError} for the first problem
 */
export async function studyOfObject(
  study: { readonly model?: string | Model | undefined; readonly title?: string },
  library: StudyLibrary,
): Promise<Study> {
  const { model } = study
  return readStudy(
    'study',
    sourceOfObject({ ...study, model: typeof model === 'object' ? model.name : model }),
    library,
  )
}

export function sourceOfObject(study: object): StudySource {
  const content = { title: 'Study', ...study }
  // Its keys have no place in a file.
  const error: StudySource['error'] = (path, message) =>
    new StudyError(path.length === 0 ? message : `${path.join('.')}: ${message}`, 'study')
  return { file: 'study', content, error, place: () => undefined }
}

/** The library for a study whose model is given as an object: every name of a model resolves to that one. */
export function holding(model: Model, readText: StudyLibrary['readText'] = () => undefined): StudyLibrary {
  return { modelNames: async () => [model.name], findModel: async () => ({ model }), readText }
}

import { isBundled } from '../../../models/catalogue/registry.ts'
import { projectModels } from '../../inputs/user-model/register-model.ts'
import { onDisk } from '../../study/files/library.ts'
import { openStudy } from '../../study/files/load-study.ts'
import { StudyError } from '../../study/study-error.ts'
import type { StudySource } from '../../study/text.ts'

/** A study as it is written. */
export type Opened = Awaited<ReturnType<typeof openStudy>>

/** The study that a search works on. The name of a model stands for that model with its defaults, as it does for `run` and `limit`. */
export async function searchedStudy(given: string): Promise<Opened> {
  return isBundled(given) || projectModels().has(given) ? ofModel(given) : await openStudy(given)
}

function ofModel(name: string): Opened {
  const error: StudySource['error'] = (_, message) => new StudyError(message, name)
  return {
    name,
    source: { file: name, content: { model: name, title: name }, error, place: () => undefined },
    library: onDisk('.'),
  }
}

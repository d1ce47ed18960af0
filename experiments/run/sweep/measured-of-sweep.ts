import { existsSync } from 'node:fs'
import { measuredText } from '../../../analysis/csv/measured.ts'
import type { Overlay } from '../../study/measured/load-overlay.ts'
import type { Study } from '../../study/study.ts'

/**
 * The measurements that a sweep into a folder shows in its charts. Their readers are loaded only for a study that has some.
 * @throws when a file under `measured` cannot be read, or fits no chart
 */
export async function measuredOfSweep(study: Study, out: string): Promise<Overlay> {
  if (study.content.measured === undefined) return { points: [], notes: [] }
  // This throws if a factor has the name of a column.
  measuredText(study.description, [])
  const { overlayOfStudy } = await import('../../study/measured/load-overlay.ts')
  // A pack (an archive for reproducing a study) has the measured points in `results`, and lacks the original files.
  return overlayOfStudy(study, { saved: [out, ...(existsSync('pack.json') ? ['results'] : [])] })
}

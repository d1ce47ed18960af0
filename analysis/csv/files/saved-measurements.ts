import { join } from 'node:path'
import { writeOrDelete } from '../../atomic-file.ts'
import { beginsWith } from '../../own-files.ts'
import type { StudyDescription } from '../../record.ts'
import { measuredFile, type MeasuredPoint, measuredText } from '../measured.ts'
import { readMeasured } from './read-tables.ts'

/**
 * Whether a results folder has a `measured.csv` that Meanwhile wrote: measurements of a real system, saved for the
 * charts. It is recognised by its header, because a user's own file of that name must be left alone.
 */
export function hasSavedMeasurements(folder: string): boolean {
  return beginsWith(join(folder, measuredFile), /^\W*label\W+file\W+point\W/)
}

/**
 * The measurements in a results folder; none for most.
 * @throws AnalysisError when their file is broken
 */
export function savedMeasurements(folder: string, study: StudyDescription): MeasuredPoint[] {
  return hasSavedMeasurements(folder) ? readMeasured(join(folder, measuredFile), { study }) : []
}

/** Writes the measurements of a study into its results folder; without any, removes those of an earlier sweep. */
export function saveMeasurements(folder: string, study: StudyDescription, points: readonly MeasuredPoint[]): void {
  writeOrDelete(join(folder, measuredFile), points.length > 0 ? measuredText(study, points) : undefined)
}

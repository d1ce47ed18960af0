import type { StudyDescription } from '../../analysis/record.ts'
import { declaredAdded } from '../../models/contract/added.ts'
import { defaultWindows } from '../../models/contract/default-window.ts'
import type { Model, PlainValue } from '../../models/definition.ts'
import { pointId } from '../design/run-id.ts'
import type { StudyContent } from './schema.ts'

/**
 * When the runs of those design points are measured that are slower to settle than the model's own window allows for;
 * undefined when there are none, and when the study says itself when its runs are measured.
 */
export function pointsWithLongerWindows(
  { run = {} }: StudyContent,
  model: Model,
  points: readonly Readonly<Record<string, PlainValue>>[],
): StudyDescription['windows'] {
  if (run.warmUp !== undefined || run.horizon !== undefined) return undefined
  const added = declaredAdded(model)
  const slower = defaultWindows(model, points).flatMap((window, i) =>
    window.horizon === model.run.horizon ? [] : [[pointId(points[i]!, added), window] as const],
  )
  return slower.length === 0 ? undefined : Object.fromEntries(slower)
}

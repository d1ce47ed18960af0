import { estimateOf, type RareEstimate } from './estimate.ts'
import { pilot } from './pilot.ts'
import { type RareQuestion, splittingDefaults, SplittingError, type SplittingSettings } from './question.ts'
import { repetition } from './repetition.ts'

/** Settings that differ from `splittingDefaults`. */
export type SplitOptions = Partial<SplittingSettings & { readonly repetitions: number; readonly confidence: number }>

/**
 * Estimates a probability by splitting, in this thread: the pilot, then the repetitions.
 * @throws SplittingError when the question cannot be answered this way
 * @throws RunFailed when the model throws
 */
export function split(question: RareQuestion, options: SplitOptions = {}): RareEstimate {
  const { repetitions, confidence, ...settings } = { ...splittingDefaults, ...options }
  if (!(Number.isInteger(repetitions) && repetitions >= 1))
    throw new SplittingError(`The number of repetitions is ${repetitions}: expected an integer >= 1.`)
  const plan = pilot(question, settings)
  const all = Array.from({ length: repetitions }, (_, index) => repetition(question, plan, index))
  return estimateOf(plan, all, confidence, question.shown)
}

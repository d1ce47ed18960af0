/**
 * Multilevel splitting for any model. A simulation cannot be copied, so a clone is a replay of its path with a new seed
 * and with new values for the hidden variates: those that were drawn but have had no effect yet. See
 * docs/decisions/0007-splitting-by-replay.md.
 * - `question.ts`: the question, the settings and the results.
 * - `pilot.ts` chooses the levels and the effort, `repetition.ts` makes one estimate by fixed-effort (`stage.ts`) or
 *   adaptive splitting, and `estimate.ts` combines the repetitions into a confidence interval.
 * - `splitter.ts` starts, continues and clones paths; `path-run.ts` replays one in a `split-simulation.ts`.
 * - `draws.ts` guesses which variates are hidden, `redraw.ts` samples them again, and `biasing.ts` adds importance
 *   sampling for a step that is rare in itself.
 *
 * A clone is accepted only if its replay has the signature of its parent's past. The pilot has its own random numbers,
 * so its choices affect only the variance: each repetition is unbiased. Parsing, threads and files are left to the
 * other folders of `rare/`.
 * @module
 */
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

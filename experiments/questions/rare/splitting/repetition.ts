import { adaptive } from './adaptive.ts'
import { fixedEffort } from './fixed-effort.ts'
import type { Look, RareQuestion, Repetition, SplittingPlan } from './question.ts'
import { Splitter } from './splitter.ts'

/**
 * One unbiased estimate: a pure function of question, plan and index, and independent of the pilot and of other indices.
 * @throws SplittingError when a replay differs or a path does not end
 * @throws RunFailed when the model throws
 */
export function repetition(question: RareQuestion, plan: SplittingPlan, index: number, look?: Look): Repetition {
  const { method, effort } = plan.settings
  const splitter = new Splitter(question, plan, `repetition ${index}`, { look })
  try {
    const found = method === 'adaptive' ? adaptive(splitter, plan.stages, effort) : fixedEffort(splitter, plan.stages)
    const { clones, rejected, events, simulations } = splitter
    return { ...found, rejected: rejected / Math.max(clones, 1), events, simulations }
  } finally {
    splitter.close()
  }
}

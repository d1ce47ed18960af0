import type { Claim, RareEvent } from '../../models/framework/model/claims/claim.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { claimConfidence } from '../../models/framework/model/claims/verdict.ts'
import { questionOf } from './levels/question-of.ts'
import { estimateOf } from './splitting/estimate.ts'
import { pilot } from './splitting/pilot.ts'
import { type Repetition, splittingDefaults } from './splitting/question.ts'
import { repetition } from './splitting/repetition.ts'
import { type ClaimResult, finalRule, findingOf } from '../../experiments/checks/validate/judge-claim.ts'
import { messageOf } from '../../analysis/errors.ts'

/** Relative half-width up to which the interval of a rare event counts as narrow when its claim does not say. */
const defaultPrecision = 0.25
/** Repetitions between two looks at the verdict, and at most. */
const round = 30
const most = 3000

/**
 * Estimates the probability of a rare event by splitting, in this thread, and judges the claim.
 * @returns undefined when the signal stopped it
 */
export async function judgeRareClaim(
  model: Model,
  claim: Claim & { readonly rare: RareEvent },
  { seed = splittingDefaults.seed, signal }: { seed?: string | undefined; signal?: AbortSignal | undefined },
): Promise<ClaimResult | undefined> {
  const { rare, parameters, precision = defaultPrecision } = claim
  const expected = claim.expected['probability']!
  const about = { model: model.name, claim: claim.claim, source: claim.source, metric: 'probability', expected }
  const found: Repetition[] = []
  try {
    const question = questionOf(model, { ...rare, parameters })
    const plan = pilot(question, { ...splittingDefaults, seed })
    for (;;) {
      // Lets the signal arrive.
      await new Promise((resolve) => setTimeout(resolve))
      if (signal?.aborted === true) return undefined
      if (found.push(repetition(question, plan, found.length)) % round !== 0) continue
      const { probability: mean, interval } = estimateOf(plan, found, claimConfidence)
      // The interval is not symmetric: what counts is its half on the side of the expected value.
      const halfWidth = interval === undefined ? NaN : Math.abs(interval[expected < mean ? 0 : 1] - mean)
      const judged = [{ ...claim, precision }, 'probability', true, { mean, halfWidth, interval }] as const
      if (findingOf(...judged).verdict === 'undecided' && found.length < most) continue
      const { excess: _, ...finding } = findingOf(...judged, finalRule(model))
      return { ...about, ...finding, replications: found.length }
    }
  } catch (error) {
    const reason = messageOf(error)
    return { ...about, mean: null, halfWidth: null, replications: found.length, verdict: 'undecided', error: reason }
  }
}

import type { RunRecord } from '../../analysis/record.ts'
import { runSpec } from '../../experiments/run/executor/run-spec.ts'
import { type ClaimResult, judgeClaim } from '../../experiments/checks/validate/judge-claim.ts'
import { planClaim } from '../../experiments/checks/validate/validate.ts'
import type { Claim, OrderClaim } from '../../models/claim.ts'
import { isOrder } from '../../models/contract/model/order.ts'
import type { Model } from '../../models/definition.ts'

/** The start of the first run of a claim. */
export interface Glimpse {
  /** Share of the run length. */
  readonly share: number
  /** What comes out of it for the metrics of the claim. */
  readonly outcome: string
}

/** @returns a glimpse of a tenth of the run, or of all of it where a tenth says nothing */
export function firstGlimpse(model: Model, claim: Claim | OrderClaim): Glimpse {
  const outcome = glimpse(model, claim, 0.1)
  return outcome.includes('null') ? { share: 1, outcome: glimpse(model, claim, 1) } : { share: 0.1, outcome }
}

function glimpse(model: Model, claim: Claim | OrderClaim, share: number): string {
  const metrics = Object.keys(isOrder(claim) ? claim.order : claim.expected)
  const { settings, specs } = planClaim(model, claim)
  const responses = settings.map((setting) => {
    const spec = specs(1, setting)[0]!
    const run = runSpec(model, share === 1 ? spec : { ...spec, warmUp: 0, horizon: share * spec.horizon })
    return metrics.map((metric) => run.responses[metric])
  })
  return JSON.stringify(responses)
}

/** Replications after which most claims that still agree are told from those that do not. */
const few = 3

/**
 * Whether a claim disagrees with a changed model, as `meanwhile validate` would say. Where the start of the first run is the same to
 * the last bit, or a few runs come near to what is expected, it says no without the rest.
 * @param begins is told of each run
 */
export function disagrees(model: Model, claim: Claim | OrderClaim, unchanged: Glimpse, begins: () => void): boolean {
  begins()
  if (glimpse(model, claim, unchanged.share) === unchanged.outcome) return false
  const { specs, settings, replications: asked } = planClaim(model, claim)
  const records = new Map<string, RunRecord>()
  const judge = (replications: number): ClaimResult[] => {
    const runsOf = (setting: (typeof settings)[number]): RunRecord[] =>
      specs(replications, setting).map((spec) => {
        const known = records.get(spec.id)
        if (known !== undefined) return known
        begins()
        const record = runSpec(model, spec)
        records.set(spec.id, record)
        return record
      })
    return judgeClaim(model, claim, runsOf).map(({ result }) => result)
  }
  const missed = ({ verdict }: ClaimResult): boolean => verdict === 'disagrees'
  const first = judge(Math.min(few, asked))
  return first.some(missed) || (first.some(isFar) && judge(asked).some(missed))
}

/** Outside of an interval of some 95 % instead of 99.9 %, or on the wrong side. */
function isFar({ mean, expected, halfWidth, comparison }: ClaimResult): boolean {
  if (mean === null || halfWidth === null) return true
  if (comparison !== undefined) return comparison.is === 'less' ? mean >= expected : mean <= expected
  return Math.abs(mean - expected) > halfWidth / 7
}

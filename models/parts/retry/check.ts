/** The parameters of a retry with its presets, and the combinations of them that are refused. */
import { envoyProblem } from '../../algorithms/retry/failures.ts'
import { defaultOf } from '../../framework/parameters/defaults.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { hasWindowBudget, ownParameters, type Settings } from './parameters.ts'
import { presets } from './presets.ts'

export const parameters = withPresets(ownParameters, presets)

export function check(p: Settings & { readonly like: string }): string | undefined {
  if (p.like === 'finagle' && p.backoffBase === 0 && (p.backoff === 'linear' || p.backoff === 'exponential'))
    return `backoff is ${p.backoff}, but backoffBase is 0 with like: finagle, so no retry would wait: expected a backoffBase too, such as 100ms.`
  if (p.backoffBase > p.backoffCap && p.backoffCap === defaultOf(parameters, 'backoffCap', p))
    return `backoffBase is above backoffCap, which is ${ownParameters.backoffCap.format(p.backoffCap)}, so every back-off would be shortened: with like: ${p.like}, state a longer backoffCap too.`
  const takesTime = typeof p.backoff !== 'string' || (p.backoff !== 'none' && p.backoffBase > 0)
  const runsOut = hasWindowBudget(p) || p.quota < Infinity || p.maxTokens < Infinity || p.nextServer === 'untried-only'
  if (Math.min(p.attempts, p.attemptCap) < Infinity || takesTime || runsOut) return envoyProblem(p)
  return 'attempts is unlimited: expected a back-off (with backoffBase above 0), a budget of recent requests such as budget: 0.1, a quota, or nextServer: untried-only. Otherwise a call that fails at once is retried for ever.'
}

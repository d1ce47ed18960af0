import { math } from '../../../engine/index.ts'
import { closedForms } from '../../shared/formulas/closed-forms.ts'
import type { OptimisticUpdate } from './parameters.ts'

/**
 * The closed forms where nothing is random: all clients stay in step, and in each round one of them succeeds, which makes
 * N (N + 1) / 2 updates. A round takes four messages, and each but the first a pause. Undefined with random delays or pauses.
 */
export const formulas = closedForms(['calls', 'refused', 'completion'], (p: OptimisticUpdate) => {
  if (p.delay.variance !== 0 || (p.backoff !== 'none' && p.jitter !== 'none')) return undefined
  const calls = (p.clients * (p.clients + 1)) / 2
  let completion = 4 * Math.abs(p.delay.mean) * p.clients
  if (p.backoff !== 'none')
    for (let failure = 1; failure < p.clients; failure++)
      completion += Math.min(p.backoffCap, p.backoffBase * math.pow(p.backoffFactor, failure))
  return { calls, refused: 1 - p.clients / calls, completion }
})

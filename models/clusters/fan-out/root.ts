import type { Simulation } from '../../../engine/index.ts'
import { answersNeeded, type Settings } from './parameters.ts'

/**
 * Queries all leaves in parallel, hedges the slow ones, and responds once enough have. Requests never queue, so leaf times are drawn with
 * the query and need no events of their own, which makes a million rare events affordable.
 */
export function rootOf(sim: Simulation, p: Settings) {
  const needed = answersNeeded(p)
  const first = sim.stream('leaf times')
  const second = sim.stream('hedged times')
  const requests = sim.counter('requests')
  const repeats = sim.counter('hedged requests')
  const times = new Float64Array(p.leaves)

  /** @returns time until enough leaves have answered, s */
  function ask(): number {
    const { leaves, leafTime, hedgeAfter } = p
    let longest = 0
    let late = 0
    for (let i = 0; i < leaves; i++) {
      let time = leafTime.sample(first)
      if (time > hedgeAfter) {
        late++
        time = Math.min(time, hedgeAfter + leafTime.sample(second))
      }
      times[i] = time
      if (time > longest) longest = time
    }
    const end = needed === leaves ? longest : times.toSorted()[needed - 1]!
    requests.increment(leaves)
    // No hedged requests are sent after the root has responded.
    if (end > hedgeAfter) repeats.increment(late)
    return end
  }
  return { ask, requests, repeats }
}

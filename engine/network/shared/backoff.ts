import type { Simulation } from '../../simulation.ts'
import type { ContentionOptions, CsmaCdOptions } from './shared-medium-options.ts'

/** How often a frame is tried, and how long its station waits in between. */
export function backoffOf(
  sim: Simulation,
  options: Omit<ContentionOptions, 'backoff'> & Pick<CsmaCdOptions, 'backoff'>,
) {
  const { name, backoff, attemptLimit = 16, stream = sim.stream(`${name}.backoff`) } = options
  /**
   * Time until the next try, seconds.
   * @param tries those in vain so far, >= 1
   * @param slot seconds
   * @param isAnywhere whether the next try is at any moment of its slot, not at the beginning
   */
  const pause = (tries: number, slot: number, isAnywhere: boolean): number => {
    if (typeof backoff === 'function') return backoff(tries)
    const slots = stream.integer(0, (1 << Math.min(tries, 10)) - 1)
    return (isAnywhere ? slots + stream.uniform01() : slots) * slot
  }
  return { attemptLimit, stream, pause }
}

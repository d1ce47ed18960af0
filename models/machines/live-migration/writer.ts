import { math, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/**
 * The write behaviour of the migrating VM. Memory is treated as a fluid.
 * @returns a function from bytes to send and rate (B/s) to the round's duration, s, and the bytes dirtied meanwhile
 */
export function writerOf(
  sim: Simulation,
  p: Settings,
): (bytes: number, rate: number) => { lasts: number; changed: number } {
  const stream = sim.stream('recorded')
  const speed = p.dirtyRate / 8
  const hot = Math.min(p.hot, p.memory)
  /** Hot memory that the next round has to send, bytes. */
  let hotLeft = hot

  /**
   * Duration of a round that skips hot memory dirtied again before its turn. The dirty fraction grows linearly until it reaches 1.
   */
  function skipping(bytes: number, rate: number): number {
    const share = hotLeft / bytes
    const allChanged = hot / speed
    const growth = share / allChanged
    const lasts = -math.expm1((-bytes * growth) / rate) / growth
    if (lasts <= allChanged) return lasts
    const done = (-rate * math.log1p(-share)) / growth
    return allChanged + ((bytes - done) * (1 - share)) / rate
  }

  return (bytes, rate) => {
    if (p.writes === 'recorded') return { lasts: bytes / rate, changed: p.recorded.sample(stream) }
    const lasts = p.skipsDirty && speed > 0 ? skipping(bytes, rate) : bytes / rate
    hotLeft = Math.min(hot, speed * lasts)
    return { lasts, changed: hotLeft + Math.min(p.memory - hot, (p.elsewhere / 8) * lasts) }
  }
}

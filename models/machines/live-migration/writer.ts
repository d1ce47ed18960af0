import { math, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/**
 * The machine that moves, as far as it writes. Memory is divided as finely as one likes.
 * @returns how long a round takes that sends so many bytes, at a rate in bytes per second, s; and the bytes that change meanwhile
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
   * Time of a round that leaves out hot memory which has changed again before its turn: the share of it that has grows evenly, until
   * all has changed.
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

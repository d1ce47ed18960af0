import type { Station } from '../../../models/parts/station/part.ts'

/** Metrics of a box that no real run can tell: requests wait in the buffers of the operating system. */
export const unmeasured = ['meanWait', 'queueLength'] as const

/**
 * Has the station of a copy stand for a real event loop. The code takes its own processor time, so that of `work` only what a `slow` fault
 * adds is left.
 * @returns a function that takes the measured utilisation, for the metrics and for autoscalers
 */
export function asRealEventLoop(copy: Station): (level: number) => void {
  Object.defineProperty(copy, 'slowdown', { get: () => Math.max(0, copy.slowness - 1) })
  const { busy } = copy.servers
  const set = busy.set.bind(busy)
  let [simulated, measured] = [0, 0]
  busy.set = (level) => set(Math.max((simulated = level), measured))
  return (level) => {
    copy.workers!.add(level - measured)
    measured = level
    busy.set(simulated)
  }
}

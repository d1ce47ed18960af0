import { Fluid, Resource, type Simulation } from '../../../engine/index.ts'
import type { Distribution } from './parameters.ts'

/**
 * Uplinks that clients share max-min fairly, none faster than its downlink; with slots, clients queue for them.
 * @param done called when a client has the file, with its arrival time and whether it is fast
 */
export function makeService(sim: Simulation, p: Distribution, done: (since: number, fast: 0 | 1) => void) {
  /** Independent uplinks, each with a queue of its own, and the capacity of each, bit/s. */
  const pools = p.striping ? 1 : p.servers
  const capacity = (p.servers * p.serverUpload) / pools
  const choices = sim.stream('server')
  const fluid = new Fluid(sim)
  for (let pool = 0; pool < pools; pool++) fluid.addConstraint(capacity)
  const slots = Array.from(
    { length: pools },
    (_, pool) => new Resource(sim, { name: `uplink ${pool}`, capacity: p.slots, observe: false }),
  )

  /** A client wants the file from any uplink. */
  function request(fast: 0 | 1): void {
    const pool = pools === 1 ? 0 : choices.integer(0, pools - 1)
    const since = sim.now
    slots[pool]!.request((slot) => {
      fluid.start(
        { constraints: [pool], amount: 8 * p.fileSize, bound: fast === 1 ? p.fastDownload : p.download },
        () => {
          slot.release()
          done(since, fast)
        },
      )
    })
  }

  /** Fraction of all uplinks in use since the start or the end of the warm-up. */
  const utilisation = (): number => slots.reduce((sum, _, pool) => sum + fluid.meter.utilisation(pool), 0) / pools
  return { request, utilisation }
}

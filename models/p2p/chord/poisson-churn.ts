import { arrivals, type Simulation } from '../../../engine/index.ts'
import type { Running } from './running.ts'

/**
 * Generates Poisson joins and departures at a ring-wide rate.
 * @param rate joins per second, and as many departures
 * @source Stoica et al., Chord, SIGCOMM 2001, section 6.5
 */
export function churnAtRate(sim: Simulation, ring: Running, rate: number): void {
  const leavers = sim.stream('leavers')
  arrivals(sim, { rate, stream: sim.stream('join times') }, () => ring.join())
  arrivals(sim, { rate, stream: sim.stream('leave times') }, () => {
    // The last node stays, so that new nodes can join.
    if (ring.roster.size > 1) ring.leave(ring.roster.anyone(leavers))
  })
}

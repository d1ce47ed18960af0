import type { EventHandle, Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/**
 * Soft state: clients refresh it periodically, and the server drops a client after k intervals without a refresh.
 * Either the client is dead or k refreshes were lost.
 */
export function keepSoftState(sim: Simulation, p: Settings) {
  const { clients, refreshInterval, missedRefreshes, refreshLoss, deathRate } = p
  /** Refreshes that arrived. */
  const received = sim.counter('refreshes')
  /** Live clients that were dropped. */
  const falseExpiries = sim.counter('false expiries')
  /** Time that the server keeps the state of a dead client, s. */
  const orphaned = sim.tally('orphan time')
  const losses = sim.stream('refresh losses')
  const deaths = sim.stream('deaths')
  const phases = sim.stream('refresh phases')
  // A timely refresh precedes an expiry at the same instant, despite rounding errors.
  const patience = missedRefreshes * refreshInterval * (1 + 1e-9)

  const live = (): void => {
    const diesAt = deathRate > 0 ? sim.now + deaths.exponential(1 / deathRate) : Infinity
    let expiry: EventHandle | undefined
    const expire = (): void => {
      expiry = undefined
      if (sim.now < diesAt) falseExpiries.increment()
      else orphaned.record(sim.now - diesAt)
    }
    const refresh = (): void => {
      if (sim.now >= diesAt) return live()
      if (!losses.bernoulli(refreshLoss)) {
        received.increment()
        if (expiry !== undefined) sim.cancel(expiry)
        expiry = sim.schedule(patience, expire)
      }
      sim.schedule(refreshInterval, refresh)
    }
    sim.schedule(phases.uniform(0, refreshInterval), refresh)
  }
  if (refreshInterval > 0) for (let client = 0; client < clients; client++) live()
  return { received, falseExpiries, orphaned }
}

import type { EventHandle, Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/**
 * What the server knows of clients that tell it time and again that they are there. It drops a client that it has not
 * heard of for k intervals; the client may be dead, or k refreshes were lost.
 */
export function keepSoftState(sim: Simulation, p: Settings) {
  const { clients, refreshInterval, missedRefreshes, refreshLoss, deathRate } = p
  /** Refreshes that arrived. */
  const received = sim.counter('refreshes')
  /** Clients dropped although they live. */
  const falseExpiries = sim.counter('false expiries')
  /** Time that the server knows a client which is dead, s. */
  const orphaned = sim.tally('orphan time')
  const losses = sim.stream('refresh losses')
  const deaths = sim.stream('deaths')
  const phases = sim.stream('refresh phases')
  // A refresh in time comes before the expiry at the same instant, even where sums of doubles say otherwise.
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

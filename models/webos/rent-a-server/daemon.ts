import type { Resource, Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** The autoscaler: orders and releases servers as the load changes. @param servers the running ones */
export function daemonOf(sim: Simulation, p: Settings, servers: Resource) {
  const seen = {
    orders: sim.counter('orders'),
    /** Servers that are paid for. */
    rented: sim.timeWeighted('rented', p.servers),
    /** When the first server was ordered, when the load next exceeded capacity, and when that server started, s. */
    firstOrder: undefined as number | undefined,
    overload: undefined as number | undefined,
    firstStart: undefined as number | undefined,
  }
  let isStarting = false

  function order(): void {
    seen.firstOrder ??= sim.now
    seen.orders.increment()
    seen.rented.add(1)
    isStarting = true
    sim.schedule(p.startDelay, () => {
      isStarting = false
      seen.firstStart ??= sim.now
      servers.setCapacity(servers.capacity + 1)
    })
  }

  /** Orders or releases a server if this load, 1/s, calls for it. */
  function look(load: number): void {
    const ratio = load / (servers.capacity * p.capacity)
    if (ratio >= p.threshold && !isStarting && servers.capacity < p.maxServers) order()
    else if (ratio < p.lowThreshold && servers.capacity > p.servers) {
      // The released server finishes its current request and takes no more.
      servers.setCapacity(servers.capacity - 1)
      seen.rented.add(-1)
    }
    if (seen.firstOrder !== undefined && ratio >= 1) seen.overload ??= sim.now
  }
  return { look, seen }
}

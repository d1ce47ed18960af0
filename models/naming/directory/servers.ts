import type { Simulation, Waitable } from '../../../engine/index.ts'

/**
 * FIFO servers, each stored as one number: there may be a million, and an update may be work for all of them.
 * @param rate service rate of one server, 1/s, > 0
 */
export function serversOf(sim: Simulation, count: number, rate: number) {
  /** When each server will have finished its queued work, s. */
  const freeAt = new Float64Array(count)
  const stream = sim.stream('work')
  /** Seconds of work that have arrived since the warm-up. */
  let work = 0
  let since = 0
  sim.onWarmUpEnd(() => {
    work = 0
    since = sim.now
  })
  return {
    /** Offered load as a fraction of the total capacity of the name servers. */
    utilisation: (): number => work / (count * (sim.now - since)),
    /** Serves a request at one server: `yield* servers.serve(3)`. */
    serve(server: number): Waitable<void> {
      const seconds = stream.exponential(1 / rate)
      work += seconds
      const end = Math.max(freeAt[server]!, sim.now) + seconds
      freeAt[server] = end
      return sim.until(end)
    },
    /** Applies an update at all servers, with the same service time at each. */
    serveAll(): void {
      const { now } = sim
      const seconds = stream.exponential(1 / rate)
      work += seconds * count
      for (let server = 0; server < count; server++) freeAt[server] = Math.max(freeAt[server]!, now) + seconds
    },
  }
}

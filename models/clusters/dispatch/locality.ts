import { type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { Balancer, type Job, type Outcome, type Service } from '../../parts/index.ts'

/** Load thresholds for moving a file to another server, in requests per server. */
interface Marks {
  readonly tLow: number
  readonly tHigh: number
}

/**
 * Locality-aware request distribution (LARD): requests for a file go to the same server, so the caches together hold more files. A file
 * moves to the least loaded server when its own is above `tHigh` and another is below `tLow`, or when its own reaches twice `tHigh`.
 * Admission is limited so that one server is below `tLow` when all others are at `tHigh`.
 * @source Pai et al., Locality-aware request distribution in cluster-based network servers, ASPLOS 1998.
 */
export function localityAware(sim: Simulation, servers: readonly Service[], { tLow, tHigh }: Marks): Service {
  const name = 'dispatcher'
  const leastLoaded = new Balancer(sim, { name, policy: 'least-loaded', calls: servers })
  /** Limits the requests at the servers; the rest wait at the dispatcher. */
  const capacity = Math.max(1, (servers.length - 1) * tHigh + tLow - 1)
  const places = new Resource(sim, { name: 'places', capacity })
  /** The server assigned to each file. */
  const owners = new Map<number, Service>()

  function isTooBusy({ inside }: Service): boolean {
    return inside >= 2 * tHigh || (inside > tHigh && servers.some((server) => server.inside < tLow))
  }

  function* call(job: Job): ProcessBody<Outcome> {
    const place = yield* places.acquire()
    let server = owners.get(job.key)
    if (server === undefined || isTooBusy(server)) {
      server = leastLoaded.pick(job)
      owners.set(job.key, server)
    }
    const outcome = yield* server.call(job)
    place.release()
    return outcome
  }
  return { name, inside: 0, call }
}

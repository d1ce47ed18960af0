import { laws, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import {
  Balancer,
  Cache,
  copies,
  type Job,
  OpenClients,
  type Outcome,
  type Service,
  Station,
} from '../../parts/index.ts'
import { reported } from '../../algorithms/balancing/reported.ts'
import { dependsOn, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas, load, queues, slow } from './theory.ts'

export default defineModel({
  name: 'clusters/dispatch',
  title: 'Load balancing policies in a server cluster',
  source: 'Pai et al., Locality-aware request distribution in cluster-based network servers, ASPLOS 1998',
  labels: `policy: Balancing policy; rate: Requests per second; tLow: LARD low threshold; tHigh: LARD high threshold
    busiest: Utilisation of the busiest server`,
  parameters,
  dependsOn,
  metrics: {
    meanTime: { unit: 's', doc: 'Mean response time.' },
    p99Time: { unit: 's', doc: '99th percentile of the response time.', quantile: 0.99 },
    throughput: { unit: '1/s', best: 'largest', doc: 'Number of requests completed per second.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy servers.' },
    busiest: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Utilisation of the busiest server.' },
    hits: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Cache hit ratio: fraction of requests that find their file in memory.',
    },
  },
  theory: formulas,
  laws: { load, queues, slow },
  run: { warmUp: 100, horizon: 1100, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const { policy, work, files } = p
    const hasOneQueue = policy === 'central-queue'
    const memory = files === 0 ? [] : copies('memory', p.servers, (name) => memoryOf(sim, name, p)).members
    let made = 0
    const servers = copies('servers', hasOneQueue ? 1 : p.servers, (name) => {
      const calls = memory[made++]
      return new Station(sim, { name, servers: hasOneQueue ? p.servers : 1, work, ...(calls && { calls }) })
    }).members
    const users = new OpenClients(sim, {
      name: 'users',
      rate: p.rate,
      ...(files > 0 && { keys: laws.zipf(files, p.skew) }),
      calls: dispatcher(sim, reported(sim, servers, p.loadPeriod), p),
    })

    return () => ({
      meanTime: users.seen.meanLatency,
      p99Time: users.seen.p99Latency,
      throughput: users.seen.throughput,
      utilisation: servers[0]!.seen.utilisation,
      busiest: servers[0]!.seen.busiest,
      hits: memory[0]?.seen.hits,
    })
  },
})

function dispatcher(sim: Simulation, servers: readonly Service[], { policy, tLow, tHigh }: Settings): Service {
  if (policy === 'central-queue') return servers[0]!
  if (policy === 'locality-aware') return localityAware(sim, servers, { tLow, tHigh })
  return new Balancer(sim, { name: 'dispatcher', policy, calls: servers })
}

/** The file cache of a server and the disk behind it. */
function memoryOf(sim: Simulation, name: string, { cacheSize, disk }: Settings): Cache {
  const calls = new Station(sim, { name: name.replace('memory', 'disk'), work: disk })
  return new Cache(sim, { name, size: cacheSize, calls })
}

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

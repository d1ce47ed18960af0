import type { Simulation } from '../../../engine/index.ts'
import { Balancer, Cache, type Job, Remote, type Service } from '../../parts/index.ts'
import { CacheIndex } from '../../shared/fetching/cache-index.ts'
import type { Settings } from './parameters.ts'

/**
 * The edge servers with their caches, and how they cooperate.
 * @param origin the origin, without the network path to it
 * @returns in `doors`, the service that a client calls at each edge
 */
export function edgesOf(sim: Simulation, p: Settings, origin: Service) {
  const far = (name: string, time: number, calls: Service): Remote =>
    new Remote(sim, { name, latency: time / 2, calls })
  const cache = (name: string, size: number, calls: Service): Cache =>
    new Cache(sim, { name, size, sharesFetch: p.collapse, calls })
  const toPeer = p.peerLatency - p.edgeLatency
  /** Requests that leave for the origin: those still on their way when the run ends are no hits. */
  const misses = sim.counter('misses')
  function toOrigin(name: string, time: number): Service {
    const path = far(name, time, origin)
    return {
      name,
      inside: 0,
      call(job) {
        misses.increment()
        return path.call(job)
      },
    }
  }
  const fromEdge = toOrigin('from edge', p.originLatency - p.edgeLatency)
  const fromPeer = toOrigin('from peer', p.originLatency - p.peerLatency)

  const parent = p.cooperation === 'parent' ? cache('parent', p.parentCache, fromPeer) : undefined
  const index = new CacheIndex(sim, { name: 'index', delay: p.indexDelay, way: toPeer, origin: fromEdge })
  const behind = {
    none: () => fromEdge,
    parent: () => far('to parent', toPeer, parent!),
    index: (edge: number) => ({ name: 'index', inside: 0, call: (job: Job) => index.fetch(job, caches[edge]!) }),
    home: () => fromPeer,
  }[p.cooperation]
  const caches: Cache[] = Array.from({ length: p.edges }, (_, i) => cache(`edges.${i + 1}`, p.edgeCache, behind(i)))
  if (p.cooperation !== 'home') return { doors: caches, caches, parent, misses }

  const homes = new Balancer(sim, { name: 'homes', policy: 'hash', points: p.points, calls: caches })
  const toHome = far('to home', toPeer, homes)
  const doors = caches.map((own) => ({
    name: own.name,
    inside: 0,
    call: (job: Job) => (homes.pick(job) === own ? own : toHome).call(job),
  }))
  return { doors, caches, parent, misses }
}

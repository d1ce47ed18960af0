import { laws, type ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Balancer, Cache, copies, type Job, OpenClients, type Outcome } from '../../parts/index.ts'
import { copiesOfEach } from '../../algorithms/fetching/copies.ts'
import { parameters } from './parameters.ts'
import { formulas, slow } from './theory.ts'

export default defineModel({
  name: 'webos/cooperative-cache',
  title: 'Cooperative proxy caches',
  source: 'Che, Tung, Wang, Hierarchical web caching systems, IEEE JSAC 20(7), 2002',
  labels: `alpha: Zipf exponent; catalogue: Objects in the catalogue; hits: Hit ratio
    originRate: Origin requests per second`,
  parameters,
  dependsOn: {
    peer: { cooperation: { not: 'none' } },
    local: { cooperation: { not: 'one-cache' } },
  },
  metrics: {
    ownHits: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: "Fraction of requests served by the client's local proxy cache.",
    },
    peerHits: {
      unit: '1',
      kind: 'share',
      best: 'none',
      doc: 'Fraction of requests served by a peer cache or the single shared cache.',
    },
    hits: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Overall hit ratio: fraction of requests (and bytes) that do not reach the origin.',
    },
    originRate: { unit: '1/s', best: 'smallest', doc: 'Requests per second that reach the origin server.' },
    meanLatency: { unit: 's', doc: 'Mean time from sending a request to receiving its response.' },
    copies: { unit: 'copies', best: 'none', doc: 'Mean number of copies of each cached object at the end of the run.' },
  },
  theory: formulas,
  laws: { slow },
  run: { warmUp: 40, horizon: 140, replications: 10 },
  build(sim, p) {
    const isShared = p.cooperation === 'one-cache'
    const answered = { own: sim.counter('own'), peer: sim.counter('peer'), origin: sim.counter('origin') }

    /** Fetches an object that the local cache lacks. */
    function* fetch(job: Job): ProcessBody<Outcome> {
      const has = p.cooperation === 'peers' && caches.members.some(({ contents }) => contents.has(job.key, sim.now))
      // `kind` tells `call` who served the miss; after a hit it stays empty.
      job.kind = has ? 'peer' : 'origin'
      yield* sim.delay(has ? p.peer : p.origin)
      return undefined
    }
    const caches = copies('proxies', isShared ? 1 : p.proxies, (name) => {
      const size = isShared ? p.proxies * p.cacheSize : p.cacheSize
      return new Cache(sim, { name, size, calls: { name: 'others', inside: 0, call: fetch } })
    })
    const balancer = new Balancer(sim, { name: 'balancer', policy: 'random', calls: caches })

    function* call(job: Job): ProcessBody<Outcome> {
      const outcome = yield* balancer.call(job)
      const from = job.kind === '' ? (isShared ? 'peer' : 'own') : (job.kind as 'peer' | 'origin')
      if (job.kind === '') yield* sim.delay(isShared ? p.peer : p.local)
      answered[from].increment()
      return outcome
    }
    const clients = new OpenClients(sim, {
      name: 'clients',
      rate: p.requestRate,
      keys: laws.zipf(p.catalogue, p.alpha),
      calls: { name: 'network', inside: 0, call },
    })

    return () => {
      const { own, peer, origin } = answered
      const all = own.count + peer.count + origin.count
      return {
        ownHits: own.count / all,
        peerHits: peer.count / all,
        hits: 1 - origin.count / all,
        originRate: origin.rate,
        meanLatency: clients.seen.meanLatency,
        copies: copiesOfEach(caches.members),
      }
    }
  },
})

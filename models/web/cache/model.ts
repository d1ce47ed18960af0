import { laws } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Balancer, Cache, copies, OpenClients, Remote, Station } from '../../parts/index.ts'
import { dependsOn, parameters } from './parameters.ts'
import { hitRatio, meanLatency, originRate, queues, slow } from './theory.ts'

export default defineModel({
  name: 'web/cache',
  title: 'Caching proxies',
  source: 'Che, Tung, Wang, Hierarchical web caching systems, IEEE JSAC 20(7), 2002',
  labels: `policy: Eviction policy; capacity: Cache size`,
  parameters,
  dependsOn,
  metrics: {
    hitRatio: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: "Hit ratio: fraction of requests served from a proxy's cache, h.",
    },
    originRate: { unit: '1/s', best: 'smallest', doc: 'Requests per second that reach the origin.' },
    originUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Time-average fraction of busy servers at the origin.',
    },
    meanLatency: { unit: 's', doc: 'Mean time from sending a request until its response arrives.' },
    p95Latency: { unit: 's', doc: '95th percentile of the response time.', quantile: 0.95 },
  },
  theory: {
    hitRatio,
    originRate,
    originUtilisation: (p) => {
      const rate = originRate(p)
      return rate === undefined ? undefined : Math.min(1, (rate * p.originTime.mean) / p.originServers)
    },
    meanLatency,
  },
  laws: { queues, slow },
  run: { warmUp: 300, horizon: 1500, replications: 5 },
  check: (p) =>
    p.starts === 'full' && p.capacity === Infinity
      ? 'starts is full but capacity is unlimited: expected a finite capacity.'
      : undefined,
  build(sim, p) {
    const origin = new Station(sim, { name: 'origin', servers: p.originServers, work: p.originTime })
    const way = new Remote(sim, { name: 'way', latency: p.originRtt / 2, calls: origin })
    const { capacity: size, policy, timeToLive, starts } = p
    const proxies = copies(
      'proxies',
      p.proxies,
      (name) => new Cache(sim, { name, size, policy, lfuDecay: Infinity, timeToLive, starts, calls: way }),
    )
    const choice = p.group === 'hashed' ? 'hash' : 'random'
    const balancer = new Balancer(sim, { name: 'balancer', policy: choice, calls: proxies })
    const network = new Remote(sim, { name: 'network', latency: p.proxyTime / 2, calls: balancer })
    const clients = new OpenClients(sim, {
      name: 'clients',
      rate: p.requestRate,
      keys: laws.zipf(p.catalogue, p.alpha),
      calls: network,
    })
    const { seen } = proxies.members[0]!
    return () => ({
      hitRatio: seen.hits,
      originRate: seen.fetches,
      originUtilisation: origin.seen.utilisation,
      meanLatency: clients.seen.meanLatency,
      // This holds all latencies: the `quantile` of the metric picks the percentile.
      p95Latency: clients.seen.p99Latency,
    })
  },
})

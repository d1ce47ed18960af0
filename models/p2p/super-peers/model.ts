import { arrivals } from '../../../engine/index.ts'
import { largest } from '../../contract/extremes.ts'
import { defineModel } from '../../definition.ts'
import { clusterCount, type Clusters, equalClusters } from './clusters.ts'
import { capacities } from './capacity.ts'
import { failSuperPeers } from './failures.ts'
import { completeOverlay, regularOverlay } from './overlay.ts'
import { dependsOn, parameters } from './parameters.ts'
import { fewestSuperPeers, selfOrganisation } from './sg-1.ts'
import { formulas } from './theory.ts'
import { Traffic } from './traffic.ts'

export default defineModel({
  name: 'p2p/super-peers',
  title: 'Super-peers: clusters of clients, floods among those who serve them',
  source: 'Yang and Garcia-Molina, Designing a super-peer network, ICDE 2003',
  parameters,
  dependsOn,
  metrics: {
    superPeers: { unit: 'peers', doc: 'Super-peers.' },
    fewest: { unit: 'peers', doc: 'Fewest super-peers whose capacity is enough for all others; sg-1 only.' },
    superPeerLoad: { unit: 'bit/s', doc: 'Bits that a super-peer sends and receives, mean.' },
    clientLoad: { unit: 'bit/s', doc: 'Bits that a client sends and receives, mean.' },
    aggregateLoad: { unit: 'bit/s', doc: 'Bits that all peers send.' },
    busiest: {
      unit: 'bit/s',
      doc: 'Bits that the super-peers of the busiest cluster send and receive, mean over them.',
    },
    served: { unit: '1', doc: 'Share of the queries that find a super-peer of their own cluster up.' },
    reach: { unit: 'clusters', doc: 'Other clusters that a query reaches.' },
    messages: { unit: 'messages', doc: 'Messages among super-peers that carry a query.' },
    duplicates: { unit: '1', doc: 'Fraction of these that reach a cluster that has the query.' },
    results: { unit: 'results', doc: 'Results of a query, those of its own cluster included.' },
    pathLength: { unit: 'hops', doc: 'Hops among super-peers that a response of another cluster comes, mean, EPL.' },
  },
  theory: formulas,
  run: { horizon: 30, replications: 10 },
  check(p) {
    if (p.formation === 'sg-1')
      return p.partners === 1 ? undefined : 'formation = sg-1 has one super-peer for a cluster: partners must be 1.'
    const clusters = clusterCount(p)
    if (p.partners * clusters > p.peers)
      return `${clusters} clusters of ${p.partners} super-peers need more than ${p.peers} peers: choose a larger clusterSize.`
    if (p.overlay === 'random' && clusters > 1 && p.degree >= clusters)
      return `degree ${p.degree} needs more than ${clusters} clusters: choose a smaller clusterSize, or overlay = complete.`
    return undefined
  },
  build(sim, p) {
    let fewest: number | undefined
    let clusters: Clusters
    if (p.formation === 'sg-1') {
      const capacity = capacities(p, sim.stream('capacities'))
      const organisation = selfOrganisation(capacity, p.attempts, sim.stream('gossip'))
      for (let cycle = 0; cycle <= p.formationCycles; cycle++) {
        if (cycle > 0) organisation.cycle()
        if (cycle === p.crashAt) organisation.crash(p.crash, sim.stream('crash'))
      }
      fewest = fewestSuperPeers(organisation.living())
      clusters = organisation.clusters()
    } else clusters = equalClusters(p.peers, clusterCount(p), p.partners)
    const { count } = clusters
    // So few clusters that they have no other choice are all linked.
    const overlay =
      p.overlay === 'complete' || count <= p.degree
        ? completeOverlay(count)
        : regularOverlay(count, p.degree, sim.stream('overlay'))
    const traffic = new Traffic(p, overlay, clusters, sim.stream('matches'))
    failSuperPeers(sim, p, clusters, traffic)
    const living = clusters.cluster.reduce((sum, cluster) => sum + (cluster >= 0 ? 1 : 0), 0)
    let since = 0

    /** Has every peer do something as a Poisson process of this rate. */
    function everyPeer(name: string, rate: number, act: (peer: number) => void): void {
      const stream = sim.stream(name)
      arrivals(sim, { rate: rate * p.peers, stream }, () => {
        const peer = (stream.uniform01() * p.peers) | 0
        if (clusters.cluster[peer]! >= 0) act(peer)
      })
    }

    everyPeer('queries', p.queryRate, (peer) => traffic.query(peer))
    everyPeer('joins', 1 / p.session, (peer) => traffic.tell(peer, 'join'))
    everyPeer('updates', p.updateRate, (peer) => traffic.tell(peer, 'update'))
    sim.onWarmUpEnd(() => {
      traffic.reset()
      since = sim.now
    })

    return () => {
      const { received, sent, queries, unserved, responses, flood } = traffic
      const asked = queries - unserved
      const bitsPerSecond = 8 / (sim.now - since)
      const both = received.map((bytes, cluster) => bytes + sent[cluster]!)
      const total = (bytes: Float64Array): number => bytes.reduce((sum, each) => sum + each, 0)
      const clients = living - count * p.partners
      return {
        superPeers: count * p.partners,
        fewest,
        superPeerLoad: (total(both) * bitsPerSecond) / (count * p.partners),
        clientLoad: clients > 0 ? ((traffic.clientReceived + traffic.clientSent) * bitsPerSecond) / clients : undefined,
        aggregateLoad: (total(sent) + traffic.clientSent) * bitsPerSecond,
        busiest: (largest(both) * bitsPerSecond) / p.partners,
        served: asked / queries,
        reach: traffic.reached / asked,
        messages: flood.forwarded / asked,
        duplicates: flood.duplicates / flood.forwarded,
        results: traffic.results / asked,
        pathLength: traffic.responseHops / responses,
      }
    }
  },
})

import { arrivals, type RandomStream } from '../../../engine/index.ts'
import { choice, count, defineModel, duration, rate } from '../../framework/model/definition.ts'
import { formulas } from './theory.ts'

interface Place {
  readonly x: number
  readonly y: number
}

/** Distance along one axis of length 1 that wraps around. */
function around(difference: number): number {
  const way = Math.abs(difference)
  return way > 0.5 ? 1 - way : way
}

export default defineModel({
  name: 'web/request-routing',
  title: 'Request routing: which edge server a client is sent to',
  source:
    'Dilley, Maggs, Parikh, Prokop, Sitaraman, Weihl, "Globally distributed content delivery", IEEE Internet Computing 6(5), 2002',
  labels: `edges: Edge servers; distance: Distance to the edge server; lost: Lost requests`,
  parameters: {
    edges: count(10, 'edges', 'Number of edge servers, n.', { max: 100_000 }),
    rate: rate('100/s', 'Total arrival rate of requests (Poisson), lambda.'),
    routing: choice(['nearest', 'dns', 'random'], 'How an edge server is chosen: nearest, round-robin DNS, or random.'),
    space: choice(
      ['square', 'ring'],
      'Space in which edge servers and clients are placed at random: a unit square that wraps around (a torus), or a ring of length 1.',
    ),
    resolvers: count(20, 'resolvers', 'Number of DNS resolvers that the clients are spread over.', { max: 1_000_000 }),
    ttl: duration('20s', 'DNS time to live: how long a resolver caches an answer.'),
    failsAt: duration('unlimited', 'Time at which one edge server fails permanently; unlimited: never.'),
    detection: duration('10s', 'Time to detect a failed edge server and remove it from routing.'),
  },
  dependsOn: {
    resolvers: { routing: 'dns' },
    ttl: { routing: 'dns' },
    detection: { failsAt: { not: 'unlimited' } },
  },
  metrics: {
    distance: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Mean distance between a client and the edge server that it is sent to.',
    },
    lost: { unit: 'requests', best: 'smallest', doc: 'Number of requests sent to a failed edge server.' },
  },
  theory: formulas,
  run: { horizon: 200, replications: 10 },
  check: ({ failsAt, edges }) =>
    failsAt < Infinity && edges === 1 ? 'failsAt: expected at least 2 edges, so that one is left.' : undefined,
  build(sim, p) {
    const distances = sim.tally('distance')
    const lost = sim.counter('lost')
    const choices = sim.stream('routing')
    const placeFrom = (stream: RandomStream): Place => ({ x: stream.uniform01(), y: stream.uniform01() })
    const ofClients = sim.stream('clients.places')
    const ofEdges = sim.stream('edges.places')
    const places = Array.from({ length: p.edges }, () => placeFrom(ofEdges))
    /** Edges that new clients are sent to, by number. */
    let known = places.map((_, edge) => edge)

    function distanceTo(edge: number, client: Place): number {
      const x = around(client.x - places[edge]!.x)
      const y = p.space === 'ring' ? 0 : around(client.y - places[edge]!.y)
      return Math.sqrt(x * x + y * y)
    }

    // The name server answers round-robin. The resolvers' cached answers start at random ages.
    const ages = sim.stream('resolvers')
    let turn = Math.floor(ages.uniform01() * p.edges)
    const next = (): number => known[turn++ % known.length]!
    const answers = Array.from({ length: p.resolvers }, () => ({ edge: next(), until: p.ttl * ages.uniform01() }))

    const choose = {
      nearest(client: Place): number {
        let nearest = 0
        let least = Infinity
        for (const edge of known) {
          const distance = distanceTo(edge, client)
          if (distance < least) [nearest, least] = [edge, distance]
        }
        return nearest
      },
      dns(): number {
        const answer = choices.pick(answers)
        if (answer.until <= sim.now) Object.assign(answer, { edge: next(), until: sim.expiry(p.ttl) })
        return answer.edge
      },
      random: () => choices.pick(known),
    }[p.routing]

    arrivals(sim, { rate: p.rate, stream: sim.stream('clients') }, () => {
      const client = placeFrom(ofClients)
      const edge = choose(client)
      distances.record(distanceTo(edge, client))
      // The first edge is the one that fails.
      if (edge === 0 && sim.now >= p.failsAt) lost.increment()
    })
    if (p.failsAt < Infinity) sim.schedule(p.failsAt + p.detection, () => (known = known.slice(1)))

    return () => ({ distance: distances.mean, lost: lost.count })
  },
})

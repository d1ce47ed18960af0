import { amount, count, defineModel, duration } from '../../framework/model/definition.ts'
import { keptFor } from '../../framework/run-length/slow-times.ts'
import { zipfShares } from '../../framework/formulas/caching.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/aliases',
  title: 'How evenly DNS aliases spread load',
  source: 'Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997',
  labels: `largestShare: Largest load over the mean; spread: Coefficient of variation
    overloaded: Share of overloaded replicas`,
  parameters: {
    replicas: count(4, 'replicas', 'Number of replicas behind the DNS name, s.', { max: 10_000 }),
    resolvers: count(20, 'resolvers', 'Number of DNS resolvers that the clients use, R.', { max: 1_000_000 }),
    skew: amount(0, '1', 'Zipf exponent of the distribution of clients over DNS resolvers; 0: uniform.'),
    ttl: duration('300s', 'DNS time to live: how long a resolver caches an address.', { above: 0 }),
    load: amount(0.8, '1', 'Offered load as a fraction of the total capacity of the replicas.', {
      above: 0,
      isShare: true,
    }),
  },
  metrics: {
    spread: { unit: '1', kind: 'number', best: 'smallest', doc: 'Coefficient of variation of the load per replica.' },
    largestShare: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Load of the busiest replica relative to the mean load per replica.',
    },
    overloaded: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of replicas whose offered load reaches or exceeds their capacity.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [keptFor('the DNS time to live', p.ttl)] },
  run: { horizon: 300_000, replications: 10 },
  build(sim, p) {
    const squares = sim.tally('squares of the shares')
    const largestShare = sim.tally('largest share')
    const overloaded = sim.tally('overloaded')
    const answers = sim.stream('answers')
    const weights = zipfShares(p.resolvers, p.skew)
    const ask = (): void => {
      // Load of each replica relative to the mean: 1 is an even share.
      const shares = Array.from({ length: p.replicas }, () => 0)
      for (const weight of weights) shares[answers.integer(0, p.replicas - 1)]! += weight * p.replicas
      squares.record(shares.reduce((sum, share) => sum + share * share, 0) / p.replicas)
      largestShare.record(shares.reduce((most, share) => Math.max(most, share), 0))
      // Allows for rounding errors in sums of shares.
      overloaded.record(shares.filter((share) => share * p.load >= 1 - 1e-9).length / p.replicas)
      sim.schedule(p.ttl, ask)
    }
    ask()
    return () => ({ spread: Math.sqrt(Math.max(0, squares.mean - 1)), largestShare, overloaded })
  },
})

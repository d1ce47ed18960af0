import { amount, count, defineModel, duration } from '../../definition.ts'
import { keptFor } from '../../contract/slow-times.ts'
import { zipfShares } from '../../shared/formulas/caching.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/aliases',
  title: 'How evenly the aliases of a name spread its load',
  source: 'Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997',
  parameters: {
    replicas: count(4, 'replicas', 'Replicas that a name stands for, s.', { max: 10_000 }),
    resolvers: count(20, 'resolvers', 'Resolvers by which clients ask for the address, R.', { max: 1_000_000 }),
    skew: amount(0, '1', 'Exponent of the Zipf law of clients over these; 0: evenly.'),
    ttl: duration('300s', 'How long a resolver keeps an address.', { above: 0 }),
    load: amount(0.8, '1', 'What all clients ask for over what all replicas can do.', { above: 0 }),
  },
  metrics: {
    spread: { unit: '1', doc: 'Standard deviation of the share of a replica over its mean.' },
    largestShare: { unit: '1', doc: 'Share of the replica with most clients over the mean one.' },
    overloaded: { unit: '1', doc: 'Share of the replicas that are asked for as much as they can do, or more.' },
  },
  theory: formulas,
  laws: { slow: (p) => [keptFor('the time for which addresses are kept', p.ttl)] },
  run: { horizon: 300_000, replications: 10 },
  build(sim, p) {
    const squares = sim.tally('squares of the shares')
    const largestShare = sim.tally('largest share')
    const overloaded = sim.tally('overloaded')
    const answers = sim.stream('answers')
    const weights = zipfShares(p.resolvers, p.skew)
    const ask = (): void => {
      // A share of 1 is the mean one.
      const shares = Array.from({ length: p.replicas }, () => 0)
      for (const weight of weights) shares[answers.integer(0, p.replicas - 1)]! += weight * p.replicas
      squares.record(shares.reduce((sum, share) => sum + share * share, 0) / p.replicas)
      largestShare.record(shares.reduce((most, share) => Math.max(most, share), 0))
      // Sums of shares are a rounding error off.
      overloaded.record(shares.filter((share) => share * p.load >= 1 - 1e-9).length / p.replicas)
      sim.schedule(p.ttl, ask)
    }
    ask()
    return () => ({ spread: Math.sqrt(Math.max(0, squares.mean - 1)), largestShare, overloaded })
  },
})

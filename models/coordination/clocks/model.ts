import { defineModel } from '../../definition.ts'
import { fading } from '../../contract/slow-times.ts'
import { startClocks } from './clocks.ts'
import { dependsOn, parameters } from './parameters.ts'
import { synchronise } from './synchronisation.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/clocks',
  title: 'Clocks: how far they run apart, and how well they can be set',
  source: 'Cristian, Probabilistic clock synchronization, Distributed Computing 3, 1989',
  parameters,
  dependsOn,
  metrics: {
    error: { unit: 's', doc: 'Mean distance of a clock just set from the server, or without one from the mean clock.' },
    p95Error: { unit: 's', doc: '95th percentile of the error of a clock just set.', quantile: 0.95 },
    bound: { unit: 's', doc: 'Mean of what a machine knows of it: at most half the round trip less the least delay.' },
    worstShare: { unit: '1', doc: 'Largest distance as a share of its known bound.' },
    maxSkew: { unit: 's', doc: 'Largest difference between two clocks.' },
    meanSkew: { unit: 's', doc: 'Mean over the rounds of the largest difference between two clocks just before.' },
    ahead: { unit: 's', doc: 'How far the mean of all clocks is ahead of true time at the end.' },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('the rounds in which clocks are set', 0, p.resync)] },
  run: { warmUp: 0, horizon: 1200, replications: 10 },
  build(sim, p) {
    const clocks = startClocks(sim, p)
    const { bounds, shares, before } = synchronise(sim, p, clocks)
    return () => {
      clocks.look()
      return {
        error: clocks.errors.mean,
        p95Error: clocks.errorQuantiles,
        bound: bounds.mean,
        worstShare: shares.max,
        maxSkew: clocks.skew.max,
        meanSkew: before.mean,
        ahead: clocks.meanAhead(),
      }
    }
  },
})

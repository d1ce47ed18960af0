import { defineModel } from '../../definition.ts'
import { fading } from '../../contract/run-length/slow-times.ts'
import { startClocks } from './clocks.ts'
import { dependsOn, parameters } from './parameters.ts'
import { synchronise } from './synchronisation.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/clocks',
  title: 'Clock drift and synchronisation (Cristian, NTP, Berkeley)',
  source: 'Cristian, Probabilistic clock synchronization, Distributed Computing 3, 1989',
  parameters,
  dependsOn,
  metrics: {
    error: {
      unit: 's',
      doc: 'Mean error of a clock just after synchronisation, relative to the time server or, if there is none, to the mean of all clocks.',
    },
    p95Error: { unit: 's', doc: '95th percentile of the clock error after synchronisation.', quantile: 0.95 },
    bound: { unit: 's', doc: 'Mean bound on the clock error, computed as half the round trip minus `minDelay`.' },
    worstShare: {
      unit: '1',
      doc: "Largest ratio of a clock's true error just after synchronisation to the maximum error that the machine can infer from its time query (half the round trip minus the minimum delay). Up to 1, that bound holds.",
    },
    maxSkew: { unit: 's', doc: 'Largest clock skew: difference between any two clocks during the run.' },
    meanSkew: { unit: 's', doc: 'Mean of the largest skew between two clocks just before each synchronisation.' },
    ahead: { unit: 's', doc: 'Offset of the mean of all clocks from true time at the end of the run.' },
  },
  theory: formulas,
  laws: { slow: (p) => [fading('the synchronisation rounds', 0, p.resync)] },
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

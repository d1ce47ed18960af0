import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { watchSlice } from './slice.ts'

export default defineModel({
  name: 'clusters/slice-bandwidth',
  title: 'What a slice may send',
  source: 'PlanetLab node manager, bwmon.py, 2007: caps, daily budget and threshold',
  parameters,
  eachFor: { otherWeights: 'others' },
  metrics: {
    rate: { unit: 'bit/s', doc: 'What the watched slice sends, on average.' },
    sent: { unit: 'B', doc: 'What it sends in all.' },
    firstRate: { unit: 'bit/s', doc: 'Its rate at first, after a burst.' },
    cappedAfter: { unit: 's', doc: 'Time from midnight until it has sent `threshold` of its daily bytes.' },
    cappedRate: { unit: 'bit/s', doc: 'Its rate from then on.' },
    excess: { unit: 'B', doc: 'The most that it sends beyond its rate in the long run, in any time.' },
  },
  run: { horizon: 86_400, replications: 3 },
  build: watchSlice,
})

import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { watchSlice } from './slice.ts'

export default defineModel({
  name: 'clusters/slice-bandwidth',
  title: 'Bandwidth limits of a PlanetLab slice (tenant)',
  source: 'PlanetLab node manager, bwmon.py, 2007: caps, daily budget and threshold',
  parameters,
  eachFor: { otherWeights: 'others' },
  metrics: {
    rate: { unit: 'bit/s', doc: 'Mean sending rate of the observed slice (tenant).' },
    sent: { unit: 'B', doc: 'Total bytes sent by the observed slice (tenant).' },
    firstRate: {
      unit: 'bit/s',
      doc: 'Sustained sending rate of the measured tenant on a shared link: after any initial token-bucket burst, and before it is throttled for nearing its daily traffic quota.',
    },
    cappedAfter: { unit: 's', doc: 'Time from midnight until the daily quota starts to throttle the observed tenant.' },
    cappedRate: { unit: 'bit/s', doc: 'Sending rate of the observed tenant once its daily quota throttles it.' },
    excess: {
      unit: 'B',
      doc: 'Largest burst of the observed tenant: the most bytes that it sends in any interval beyond what its rate limit (`linkCap`) allows.',
    },
  },
  run: { horizon: 86_400, replications: 3 },
  build: watchSlice,
})

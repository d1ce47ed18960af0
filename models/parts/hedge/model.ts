import { system } from '../index.ts'

export default system({
  name: 'parts/hedge',
  title: 'Part: hedged requests',
  parts: {
    clients: { part: 'open-clients', rate: '200/s', calls: 'hedge' },
    hedge: { part: 'hedge', calls: 'web' },
    web: { part: 'station', copies: 20, work: 'hyperexponential(10ms, 3)' },
  },
  run: { warmUp: 20, horizon: 220, replications: 10 },
})

import { system } from '../index.ts'

export default system({
  name: 'parts/balancer',
  title: 'Part: a load balancer',
  parts: {
    clients: { part: 'open-clients', rate: '160/s', calls: 'balancer' },
    balancer: { part: 'balancer', calls: 'web' },
    web: { part: 'station', copies: 2, work: 'exponential(10ms)' },
  },
  faults: [],
  run: { warmUp: 20, horizon: 220, replications: 10 },
})

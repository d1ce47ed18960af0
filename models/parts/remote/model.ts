import { system } from '../index.ts'

export default system({
  name: 'parts/remote',
  title: 'Part: a network between a caller and a service',
  parts: {
    clients: { part: 'open-clients', rate: '200/s', calls: 'web' },
    web: { part: 'station', servers: 100, work: '0s', calls: 'remote' },
    remote: { part: 'remote', calls: 'backend' },
    backend: { part: 'station', work: 'exponential(2ms)' },
  },
  run: { warmUp: 120, horizon: 420, replications: 10 },
})

import { system } from '../index.ts'

export default system({
  name: 'parts/queue',
  title: 'Part: a message queue',
  parts: {
    clients: { part: 'open-clients', rate: '50/s', calls: 'queue' },
    queue: { part: 'queue', consumers: 1, calls: 'worker' },
    worker: { part: 'station', servers: 100, work: 'exponential(10ms)' },
  },
  faults: [{ kind: 'partition', part: 'worker', at: '2min', for: '20s' }],
  run: { warmUp: 60, horizon: 360, replications: 10 },
})

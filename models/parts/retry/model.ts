import { system } from '../index.ts'

export default system({
  name: 'parts/retry',
  title: 'Part: retries and time-outs',
  parts: {
    clients: { part: 'open-clients', rate: '100/s', calls: 'retry' },
    retry: { part: 'retry', timeout: '1s', calls: 'remote' },
    remote: { part: 'remote', loss: '5%', brokenAfter: '10s', calls: 'server' },
    server: { part: 'station', servers: 12, work: 'exponential(40ms)' },
  },
  run: { warmUp: 60, horizon: 360, replications: 10 },
})

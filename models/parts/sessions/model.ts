import { system } from '../index.ts'

export default system({
  name: 'parts/sessions',
  title: 'Part: user sessions',
  parts: {
    clients: { part: 'sessions', rate: '2/s', calls: 'web' },
    web: { part: 'station', work: 'exponential(40ms)' },
  },
  run: { warmUp: 200, horizon: 1200, replications: 10 },
})

import { system } from '../index.ts'

export default system({
  name: 'parts/service',
  title: 'Part: a service with endpoints and a CPU limit',
  parts: {
    readers: { part: 'open-clients', rate: '30/s', calls: 'api.read' },
    writers: { part: 'open-clients', rate: '10/s', calls: 'api.write' },
    api: { part: 'service', endpoints: { read: {}, write: {} } },
  },
  run: { warmUp: 10, horizon: 210, replications: 10 },
})

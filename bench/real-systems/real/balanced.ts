/** The model that is compared with a channel of grpc.js that has several servers, and so the policy `round_robin`. */
import { system } from '../../../models/parts/index.ts'

export default system({
  name: 'bench/balanced',
  title: 'Retries among several servers',
  parts: {
    clients: { part: 'open-clients', rate: '2/s', calls: 'retry' },
    retry: { part: 'retry', calls: 'remote' },
    remote: { part: 'remote', calls: 'pick' },
    pick: { part: 'balancer', calls: 'server' },
    server: { part: 'station', copies: 2, servers: 12, work: '1ms' },
  },
  run: { warmUp: 32, horizon: 42, replications: 80 },
})

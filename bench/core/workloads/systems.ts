// A group of its own, so that `models/` can still be compared with a revision that has no systems.
import { system } from '../../../models/parts/index.ts'
import { runsOf } from './runs.ts'
import type { Workload } from './workload.ts'

/** The service of docs/samples.md. */
const service = system({
  name: 'systems/service',
  title: 'Service',
  parts: {
    clients: { part: 'open-clients', rate: '120/s', calls: 'web' },
    web: { part: 'station', servers: 2, work: 'exponential(10ms)' },
  },
})

/** Each part has a host of its own, so a request crosses the network four times. */
const network = system({
  name: 'systems/network',
  title: 'Calls between hosts',
  parts: {
    clients: { part: 'open-clients', rate: '1000/s', calls: 'web' },
    web: { part: 'station', servers: 8, work: 'exponential(2ms)', calls: 'db' },
    db: { part: 'station', servers: 4, work: 'exponential(2ms)' },
  },
  network: {},
})

export const workloads: readonly Workload[] = [
  { ...runsOf(service, 120 * 300, 'requests', { horizon: 300 }), name: service.name },
  {
    ...runsOf(network, 1000 * 15, 'requests', { parameters: { 'network.latency': '1ms' }, horizon: 15 }),
    name: network.name,
  },
]

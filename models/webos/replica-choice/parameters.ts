import { weights } from '../../contract/weights.ts'
import { choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  choice: choice(
    ['least-loaded', 'round-robin', 'random', 'by-capacity', 'optimal-split'],
    'Replica selection policy; optimal-split: the weighted random choice that minimises mean response time.',
  ),
  replicas: count(4, 'replicas', 'Number of replicas of the service, s.', { max: 10_000 }),
  capacity: weights({
    default: '100',
    doc: 'Capacity of each replica in requests per second, such as 100:20; the list repeats if there are more replicas.',
  }),
  service: times('exponential(10ms)', 'Service time at a replica of capacity 100/s; others scale inversely.', {
    above: 0,
  }),
  callRate: rate('200/s', 'Requests per second, lambda.'),
  pickers: count(1000, 'pickers', 'Number of clients that each pick a replica; 1: one proxy.', { max: 10_000_000 }),
  loadPeriod: duration('1s', 'Time between load reports (least-loaded); 0: current loads are always known.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  loadPeriod: { choice: 'least-loaded' },
}

export const eachFor = { capacity: 'replicas' } as const

import { weights } from '../../framework/parameters/parameter.ts'
import { choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  choice: choice(
    ['least-loaded', 'round-robin', 'random', 'by-capacity', 'optimal-split'],
    'How a client picks a replica. "optimal-split" picks at random, with the weights that minimise the mean response time.',
  ),
  replicas: count(4, 'replicas', 'Number of replicas of the service, s.', { max: 10_000 }),
  capacity: weights({
    default: '100',
    doc: 'Capacities of the replicas in requests per second, separated by colons, such as 100:20. The list is repeated if it is shorter than the number of replicas.',
  }),
  service: times(
    'exponential(10ms)',
    'Service time of a request at a replica with a capacity of 100 requests/s. A replica with twice that capacity takes half as long.',
    {
      above: 0,
    },
  ),
  arrivalRate: rate('200/s', 'Total arrival rate of requests, lambda.'),
  pickers: count(1000, 'pickers', 'Number of clients that each pick a replica; 1: one proxy.', { max: 10_000_000 }),
  loadPeriod: duration('1s', 'Time between load reports if choice = least-loaded; 0: loads are always current.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  loadPeriod: { choice: 'least-loaded' },
}

/** `capacity` has one entry for each replica; further entries have no effect. */
export const eachFor = { capacity: 'replicas' } as const

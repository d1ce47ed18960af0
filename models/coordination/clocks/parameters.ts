import { choice, count, duration, real, type Resolved, share, times } from '../../framework/model/definition.ts'

export const parameters = {
  algorithm: choice(['none', 'cristian', 'ntp', 'berkeley', 'average'], {
    default: 'ntp',
    doc: 'Clock synchronisation algorithm: none; each machine queries a time server (cristian, ntp); a master averages all clocks (berkeley); or each machine averages all clocks (average).',
  }),
  machines: count(5, 'machines', 'Number of machines, each with its own clock, n.', { min: 2, max: 1000 }),
  drift: share(1e-5, 'Maximum clock drift rate, rho; rates are spread evenly from -rho to rho.', {
    max: 0.1,
    isShare: false,
  }),
  offset: duration(0, 'Maximum initial clock offset; offsets are spread evenly from minus to plus this value.'),
  resync: duration('1min', 'Interval between clock synchronisation rounds, R.', { above: 0 }),
  samples: count(1, 'exchanges', 'Number of time queries per round; the one with the shortest round trip is used.', {
    max: 1_000_000,
  }),
  requestDelay: times(
    'exponential(10ms)',
    'Network delay of a time request, d1, in addition to `minDelay`. If algorithm = average, it applies to messages sent to a machine with a lower index.',
  ),
  answerDelay: times(
    'exponential(10ms)',
    'Network delay of a response, d2, in addition to `minDelay`. If algorithm = average, it applies to messages sent to a machine with a higher index.',
  ),
  minDelay: duration(0, 'Minimum one-way network delay of a message; all machines know this value.'),
  processing: duration(0, 'Time that a queried machine takes to answer a time request.'),
  tolerance: duration('unlimited', 'Maximum spread of the clocks that the Berkeley algorithm includes in its average.'),
  stepEvery: duration('unlimited', 'Mean time between sudden jumps of a clock, exponential.', { above: 0 }),
  step: real({ default: '1s', unit: 's', doc: 'Amount by which a clock jumps ahead when it jumps.' }),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  tolerance: { algorithm: 'berkeley' },
  samples: { algorithm: ['cristian', 'ntp', 'berkeley'] },
  step: { stepEvery: { not: 'unlimited' } },
  requestDelay: { algorithm: { not: 'none' } },
  answerDelay: { algorithm: { not: 'none' } },
  minDelay: { algorithm: { not: 'none' } },
  processing: { algorithm: ['cristian', 'ntp', 'berkeley'] },
}

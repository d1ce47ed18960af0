import { bandwidth, bytes, choice, count, type Resolved, share } from '../../definition.ts'

export const parameters = {
  ports: count(16, 'ports', 'Ports, each with a line in and a line out, N.', { max: 1024 }),
  medium: choice(['switched', 'bus'], 'Whether a switch connects many pairs of ports at once, or all share a bus.'),
  queues: choice(
    ['input', 'destination', 'output'],
    'switched: where frames wait: in one queue at each input, in one for each destination there, or at the outputs.',
  ),
  load: share(0.5, 'Probability that a frame comes over a line in a slot, rho; 1: the lines are always busy.'),
  bitRate: bandwidth('10Mbps', 'Bandwidth of each line, and of the bus.'),
  frame: bytes(1250, 'Size of a frame; a slot is the time that it takes.', { min: 1 }),
}

export type Settings = Resolved<typeof parameters>

import { durationProblem } from '../../framework/values/durations.ts'
import {
  amount,
  choice,
  count,
  duration,
  durations,
  law,
  rate,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'

export const parameters = {
  interval: durations('20ms', 'Time between packets; exponential gives a Poisson process.'),
  packets: count('unlimited', 'packets', 'Total number of packets in the stream.'),
  delay: duration('50ms', 'Minimum one-way network delay.'),
  jitter: law({
    default: 'exponential(10ms)',
    unit: 's',
    doc: 'Extra network delay per packet; the total delay is never negative.',
  }),
  loss: share(0.01, 'Fraction of packets that the network loses.', { below: 1 }),
  playout: choice(['fixed', 'adaptive'], 'Whether the play-out delay is fixed or adapts to the measured delays.'),
  playoutDelay: duration('40ms', 'Fixed play-out delay (jitter buffer) on top of the minimum network delay, d.'),
  deviations: amount(4, '1', 'Safety margin of adaptive play-out, in mean deviations of the packet delay.'),
  weight: share(0.002, 'Weight of the latest packet in the delay estimates of adaptive play-out.', {
    above: 0,
    isShare: false,
  }),
  clockDrift: amount(
    0,
    '1',
    "Fraction by which the receiver's clock runs faster than the sender's; 0.0001 is 100 ppm.",
    { above: -1, isShare: true },
  ),
  bucket: choice(['none', 'policing', 'shaping'], 'Whether a token bucket drops excess packets or delays them.'),
  tokenRate: rate(50, 'Refill rate of the token bucket, r; tokens are evenly spaced.'),
  tokenDepth: count(5, 'tokens', 'Capacity of the token bucket, which starts full.'),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ interval, jitter }: Settings): string | undefined {
  if (!(interval.mean > 0)) return 'interval has a mean of 0: expected a positive time between packets.'
  // The total delay is clamped at 0, so the jitter may be negative.
  return durationProblem(jitter.name === 'normal' ? { interval } : { interval, jitter })
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  playoutDelay: { playout: 'fixed' },
  deviations: { playout: 'adaptive' },
  weight: { playout: 'adaptive' },
  tokenRate: { bucket: { not: 'none' } },
  tokenDepth: { bucket: { not: 'none' } },
}

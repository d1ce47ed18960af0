import { amount, choice, count, duration, durations, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  clients: count(50, 'clients', 'Number of clients, N; all start at time 0 and update the row once.', { max: 100_000 }),
  delay: durations('normal(10ms, 2ms)', 'One-way network delay; a negative sample is replaced by its absolute value.'),
  backoff: choice(['none', 'exponential'], {
    default: 'exponential',
    doc: 'Back-off after a rejected update. "none": retry at once; "exponential": wait backoffBase x backoffFactor^n after the n-th failure.',
  }),
  backoffBase: duration('5ms', 'Base delay of the exponential back-off, B.', { above: 0 }),
  backoffFactor: amount(2, '1', 'Multiplier of the back-off after each failure, b.', { min: 1 }),
  backoffCap: duration('unlimited', 'Maximum back-off delay.', { above: 0 }),
  jitter: choice(['none', 'full', 'equal', 'decorrelated'], {
    default: 'full',
    doc: 'Jitter of a back-off delay w. none: exactly w; full: uniform on [0, w]; equal: uniform on [w/2, w]; decorrelated: uniform on [backoffBase, 3 x previous delay], ignoring backoffFactor.',
  }),
}

export type OptimisticUpdate = Resolved<typeof parameters>

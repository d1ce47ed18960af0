import { withZeroForNone } from '../../framework/parameters/parameter.ts'
import type { Resolved } from '../../framework/model/declaration.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { amount, choice, count, duration } from '../../framework/model/definition.ts'
import { presets } from './presets.ts'

export const parameters = withPresets(
  {
    consumers: count(1, 'consumers', 'Number of consumers; each passes one message at a time to the next part.', {
      unlimited: true,
    }),
    visibility: duration('unlimited', 'Visibility time-out, after which an unfinished job is redelivered.', {
      above: 0,
    }),
    late: choice(['ignored', 'counts'], 'Whether an acknowledgement after the visibility time-out completes the job.'),
    deliveries: count('unlimited', 'deliveries', 'Maximum number of deliveries of a job before it is dead-lettered.'),
    pause: duration(
      '1s',
      'Time until a failed job is redelivered; unlimited: only when the visibility time-out expires.',
      { unlimited: true },
    ),
    order: choice(['none', 'key'], 'Ordering guarantee: none, or jobs with the same key run one at a time, in order.'),
    room: count('unlimited', 'jobs', 'Capacity of the queue, including jobs in progress; further jobs are rejected.'),
    starts: count(0, 'jobs', 'Initial backlog: number of jobs in the queue at the start.', {
      min: 0,
      max: 100_000_000,
    }),
    backoffFactor: amount(1, '1', 'Multiplier of the pause from one failure of a job to the next.', { min: 1 }),
    backoffCap: duration('unlimited', 'Maximum pause before a failed job is redelivered.', { above: 0 }),
    requeue: choice(
      ['back', 'original-position'],
      'Where a job that is to be redelivered rejoins the queue: at the back, or ahead of the jobs that came after it.',
    ),
    discipline: choice(['fifo', 'priority'], 'Order of delivery: oldest first, or by priority and then oldest first.'),
    prefetch: withZeroForNone(
      count(
        1,
        'jobs',
        'Maximum number of unacknowledged jobs that a consumer holds; it works on one of them at a time.',
        { unlimited: true },
      ),
    ),
    partitions: count(
      0,
      'partitions',
      'Number of partitions, chosen by the key of a job; one consumer processes each partition in order. 0: no partitions.',
      { max: 1_000_000 },
    ),
    whenFull: choice(
      ['reject', 'drop-oldest'],
      'What happens to a job that finds the queue full: it is rejected, or the job at the front is dead-lettered.',
    ),
  },
  presets,
)

/** The parameters of a queue, as its constructor reads them. */
export type Settings = Resolved<typeof parameters>

export function check({ pause, visibility, backoffFactor }: Settings): string | undefined {
  if (pause === 0 && backoffFactor > 1)
    return `backoffFactor is ${backoffFactor}, and pause is 0: expected a first pause above 0, such as pause: 1s.`
  if (pause < Infinity || visibility < Infinity) return undefined
  return 'pause and visibility are both unlimited: limit one of them, or a failed job is never redelivered.'
}

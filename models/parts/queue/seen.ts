import type { ClosingReport, Tally, TimeWeighted } from '../../../engine/index.ts'
import { RequestAccount } from '../../framework/metrics/account.ts'
import type { Remark } from '../../framework/metrics/remarks.ts'
import { onRunEnd } from '../../framework/metrics/run-end.ts'
import { largest } from '../../framework/values/extremes.ts'
import { meanCount, observations } from '../../framework/systems/calls/seen.ts'
import type { Message } from './delivery.ts'

export const metrics = {
  utilisation: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Time-average fraction of busy consumers; 0 if their number is unlimited.',
  },
  queueLength: { unit: 'jobs', best: 'smallest', doc: 'Time-average number of jobs waiting for a consumer (backlog).' },
  meanWait: { unit: 's', doc: 'Mean waiting time: from when a job is enqueued until a consumer first works on it.' },
  meanTime: { unit: 's', doc: 'Mean time in system: from when a job is enqueued until it is completed.' },
  done: { unit: '1/s', best: 'largest', doc: 'Jobs completed per second.' },
  tries: { unit: 'deliveries', best: 'smallest', doc: 'Mean number of deliveries per completed or dead-lettered job.' },
  dead: {
    unit: '1/s',
    best: 'smallest',
    doc: 'Jobs dead-lettered per second, after their last allowed delivery or to make room.',
  },
} as const

/** The statistics of a queue. */
export type QueueSeen = ReturnType<typeof observe>

export const observe = observations(
  (sim, name) => {
    const account = new RequestAccount(sim, name, {
      ofMessages: true,
      metrics: [`${name}.tries`, `${name}.dead`],
      statistics: { latency: `${name}.time`, succeeded: `${name}.done` },
    })
    const seen = {
      /** @internal The jobs, from their acceptance until they are completed or dead-lettered. */
      account,
      waiting: sim.timeWeighted(`${name}.queue`),
      /** Consumers that have a job. */
      busy: sim.timeWeighted(`${name}.busy`),
      waits: sim.tally(`${name}.wait`),
      times: account.latency,
      given: sim.tally(`${name}.deliveries`),
      finished: account.succeeded,
      letters: sim.counter(`${name}.dead`),
      /** In the whole run: the deliveries that a consumer has begun, and those that it has finished after the visibility time-out. */
      deliveries: { begun: 0, expired: 0 },
      /** Consumers of all copies that have been made, and over time those of the present ones, unless they are unlimited. */
      consumers: 0,
      present: sim.timeWeighted(`${name}.present`),
      /** Their number over time, if an autoscaler sets it. */
      scaled: undefined as TimeWeighted | undefined,
      members: [] as { untouched(): Iterable<Message> }[],
    }
    const untouched = (): Message[] => seen.members.flatMap((member) => [...member.untouched()])
    sim.inspected({ inspect: (report) => reportWaits(report, sim.now, seen.waits, untouched()) })
    onRunEnd(sim, { remarks: () => lateDeliveries(name, seen.deliveries) })
    return seen
  },
  {
    utilisation: ({ busy, consumers, present, scaled }) =>
      busy.mean / (scaled?.mean ?? (consumers < Infinity ? meanCount(present) : Infinity)),
    queueLength: ({ waiting }) => waiting.mean,
    meanWait: ({ waits }) => waits.mean,
    /** Longest time from the acceptance of a job until a consumer has it for the first time, s. */
    longestWait: ({ waits }) => waits.max,
    meanTime: ({ times }) => times.mean,
    done: ({ finished }) => finished.rate,
    tries: ({ given }) => given.mean,
    dead: ({ letters }) => letters.rate,
  },
)

function lateDeliveries(name: string, { begun, expired }: { begun: number; expired: number }): Remark[] {
  if (expired < 10 || 2 * expired < begun) return []
  const text = `Most deliveries of ${name} outlast its visibility time-out, so their jobs are delivered again, and more consumers do not prevent that. Raise ${name}.visibility above the time that a job takes.`
  return [{ kind: 'risk', subject: `${name}.visibility`, text }]
}

/** The statistics of one class of requests in a queue. */
export type ClassSeen = ReturnType<typeof observeClass>

export const observeClass = observations(
  (sim, name) => ({
    waits: sim.tally(`${name}.wait`),
    times: sim.tally(`${name}.time`),
    finished: sim.counter(`${name}.done`),
    letters: sim.counter(`${name}.dead`),
  }),
  {
    meanWait: ({ waits }) => waits.mean,
    meanTime: ({ times }) => times.mean,
    done: ({ finished }) => finished.rate,
    dead: ({ letters }) => letters.rate,
  },
)

/**
 * Counts a job of a class that is over.
 * @param time from its acceptance to its completion, s; undefined if it is dead-lettered
 */
export function recordEnd({ finished, times, letters }: ClassSeen, time: number | undefined): void {
  if (time === undefined) return letters.increment()
  finished.increment()
  times.record(time)
}

/** Reports the jobs that no consumer has started, which the mean wait omits. */
function reportWaits(
  { censored }: ClosingReport,
  now: number,
  { name: statistic, count: observed }: Tally,
  jobs: readonly Message[],
): void {
  const longest = largest(jobs.map(({ acceptedAt }) => now - acceptedAt))
  if (jobs.length > 0) censored.push({ statistic, waiting: jobs.length, observed, longest })
}

import {
  arrivals,
  type EventHandle,
  ProcessorSharing,
  Resource,
  type Simulation,
  type TimeWeighted,
} from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { meanIfRegular } from '../../framework/values/durations.ts'
import { parameters, type Sharing } from './parameters.ts'
import { formulas, load } from './theory.ts'

export default defineModel({
  name: 'queueing/processor-sharing',
  title: 'Processor sharing and other scheduling disciplines',
  source:
    'Kleinrock, Queueing Systems vol. 2 (1976), ch. 4; Kelly, Reversibility and Stochastic Networks (1979), ch. 3',
  labels: `shortSlowdown: Slowdown of short jobs; longSlowdown: Slowdown of long jobs`,
  parameters,
  dependsOn: { quantum: { discipline: 'round-robin' } },
  metrics: {
    meanTimeInSystem: { unit: 's', doc: 'Mean time from arrival to departure, T.' },
    p99TimeInSystem: { unit: 's', doc: '99th percentile of the time in system.', quantile: 0.99 },
    meanSlowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Mean slowdown (time in system over service demand, T / S) of jobs with S > 0.',
    },
    p99Slowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      quantile: 0.99,
      onRequest: true,
      doc: '99th percentile of the slowdown of jobs with S > 0.',
    },
    shortSlowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Slowdown of jobs no larger than the mean size: their total time in system divided by their total service demand.',
    },
    longSlowdown: {
      unit: '1',
      min: 1,
      kind: 'number',
      best: 'smallest',
      doc: 'Slowdown of jobs larger than the mean size: their total time in system divided by their total service demand.',
    },
    meanJobs: { unit: 'jobs', best: 'smallest', doc: 'Time-average number of jobs in the system.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy processors.' },
    throughput: { unit: '1/s', best: 'largest', doc: 'Jobs completed per second.' },
  },
  theory: formulas,
  laws: {
    load,
    // All disciplines conserve work, so the unfinished work is that of the same queue.
    queues: (p) => [{ rate: p.arrivalRate, service: p.work, servers: p.processors }],
    little: [{ number: 'meanJobs', rate: 'throughput', time: 'meanTimeInSystem' }],
    utilisation: [{ serviceTime: (p) => meanIfRegular(p.work), servers: (p) => p.processors }],
    flow: [{ arrivals: (p) => p.arrivalRate, departures: 'throughput' }],
  },
  run: { warmUp: 200, horizon: 10_200, replications: 10 },
  check: ({ discipline, processors }) =>
    processors > 1 && discipline !== 'processor-sharing' && discipline !== 'fcfs'
      ? `${discipline} supports only one processor: set processors to 1.`
      : undefined,
  build(sim, p) {
    const interarrival = sim.stream('interarrival')
    const works = sim.stream('work')
    const seen = {
      meanTimeInSystem: sim.tally('time in system'),
      p99TimeInSystem: sim.quantiles('time in system'),
      meanSlowdown: sim.tally('slowdown'),
      p99Slowdown: sim.quantiles('slowdown'),
      meanJobs: sim.timeWeighted('inside'),
      throughput: sim.counter('done'),
    }
    const classes = ['short', 'long'].map((size) => ({
      time: sim.tally(`${size}.time`),
      work: sim.tally(`${size}.work`),
    }))
    const { busy, serve } = server(sim, p)

    arrivals(sim, { rate: p.arrivalRate, stream: interarrival }, () => {
      const arrivedAt = sim.now
      const work = p.work.sample(works)
      seen.meanJobs.add(1)
      serve(work, () => {
        const took = sim.now - arrivedAt
        seen.meanJobs.add(-1)
        seen.throughput.increment()
        seen.meanTimeInSystem.record(took)
        seen.p99TimeInSystem.record(took)
        if (work > 0) {
          seen.meanSlowdown.record(took / work)
          seen.p99Slowdown.record(took / work)
        }
        const size = classes[work <= p.work.mean ? 0 : 1]!
        size.time.record(took)
        size.work.record(work)
      })
    })

    return () => ({
      ...seen,
      shortSlowdown: classes[0]!.time.mean / classes[0]!.work.mean,
      longSlowdown: classes[1]!.time.mean / classes[1]!.work.mean,
      utilisation: busy.mean / p.processors,
    })
  },
})

/** A server under some discipline: a function to submit a job with a completion callback, and its utilisation. */
interface Server {
  readonly busy: TimeWeighted
  readonly serve: (work: number, onDone: () => void) => void
}

function server(sim: Simulation, { discipline, processors, quantum }: Sharing): Server {
  if (discipline === 'processor-sharing') {
    const shared = new ProcessorSharing(sim, { name: 'processors', cores: processors })
    return { busy: shared.busy, serve: (work, onDone) => shared.run(work, onDone) }
  }
  if (discipline === 'fcfs') {
    const servers = new Resource(sim, { name: 'processors', capacity: processors })
    const visit = function* (work: number, onDone: () => void) {
      yield* servers.serve(work)
      onDone()
    }
    return { busy: servers.busy, serve: (work, onDone) => void sim.spawn(visit(work, onDone)) }
  }
  const one = oneAtATime(sim, discipline, quantum)
  return { busy: one.busy, serve: (work, onDone) => one.submit({ left: work, onDone }) }
}

/** A job on its way through the processor. */
interface Job {
  /** Remaining work, s. */
  left: number
  /** Called when the job completes. */
  readonly onDone: () => void
}

/** How a processor that serves one job at a time picks the next. */
export type Choice = 'round-robin' | 'lcfs-preemptive' | 'shortest-remaining'

/**
 * One processor that serves one job at a time and switches at no cost: after a time slice (round robin), at every
 * arrival (last come, first served), or when a job arrives with less work than remains (shortest remaining).
 * @param slice its length under round robin, s, > 0
 */
export function oneAtATime(sim: Simulation, choice: Choice, slice: number) {
  const quantum = choice === 'round-robin' ? slice : Infinity
  /** 1 while the processor works. */
  const busy = sim.timeWeighted('busy')
  /** Waiting jobs, the next one last. */
  const waiting: Job[] = []
  let current: Job | undefined
  let since = 0
  let end: EventHandle | undefined

  function submit(job: Job): void {
    if (current === undefined) {
      busy.set(1)
      return start(job)
    }
    const left = current.left - (sim.now - since)
    if (choice === 'lcfs-preemptive' || (choice === 'shortest-remaining' && job.left < left)) {
      sim.cancel(end!)
      current.left = Math.max(0, left)
      waiting.push(current)
      start(job)
    } else queue(job)
  }

  function queue(job: Job): void {
    if (choice === 'round-robin') waiting.unshift(job)
    else {
      let place = waiting.length
      // Ties are broken in order of arrival.
      while (place > 0 && waiting[place - 1]!.left <= job.left) place--
      waiting.splice(place, 0, job)
    }
  }

  function start(job: Job): void {
    current = job
    since = sim.now
    end = sim.schedule(Math.min(job.left, quantum), stop)
  }

  function stop(): void {
    const job = current!
    // Without round robin the quantum is Infinity: the job has run to its end.
    job.left -= quantum
    const done = !(job.left > 0)
    // The callback runs last: a job that arrives at this instant finds this one gone and queues behind the others.
    if (!done) waiting.unshift(job)
    const next = waiting.pop()
    if (next === undefined) {
      current = undefined
      busy.set(0)
    } else start(next)
    if (done) job.onDone()
  }

  return { busy, submit }
}

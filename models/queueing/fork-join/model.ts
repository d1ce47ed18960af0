import { arrivals, type ProcessBody, Resource } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { meanIfRegular } from '../../framework/values/durations.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'queueing/fork-join',
  title: 'Fork-join and barrier',
  source: 'Nelson and Tantawi, IEEE Transactions on Computers 37(6), 1988',
  labels: `task: Task time; branches: Parallel tasks; meanSyncDelay: Mean synchronisation delay`,
  parameters,
  dependsOn: { arrivalRate: { load: 'open' } },
  metrics: {
    meanResponse: { unit: 's', doc: 'Mean response time of a job, from fork to join, R.' },
    p99Response: { unit: 's', doc: '99th percentile of the response time.', quantile: 0.99 },
    meanTaskTime: { unit: 's', doc: 'Mean time from the fork to the end of a single task.' },
    meanSyncDelay: { unit: 's', doc: 'Mean time that a finished task waits for the other tasks of its job.' },
    utilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Time-average fraction of busy servers; the parallel efficiency if load = barrier.',
    },
    throughput: { unit: '1/s', best: 'largest', doc: 'Jobs completed per second.' },
  },
  theory: formulas,
  laws: {
    load: (p) => (p.load === 'open' ? p.arrivalRate * p.task.mean : 0),
    queues: (p) => (p.load === 'open' ? [{ rate: p.arrivalRate, service: p.task, servers: 1 }] : []),
    utilisation: [{ serviceTime: (p) => meanIfRegular(p.task), servers: () => 1 }],
    flow: [{ arrivals: (p) => (p.load === 'open' ? p.arrivalRate : NaN), departures: 'throughput' }],
  },
  run: { warmUp: 100, horizon: 5100, replications: 10 },
  build(sim, p) {
    const interarrival = sim.stream('interarrival')
    const times = sim.stream('task')
    const branch = (i: number): Resource => new Resource(sim, { name: `branch ${i + 1}`, capacity: 1 })
    const servers = Array.from({ length: p.branches }, (_, i) => branch(i))
    const seen = {
      meanResponse: sim.tally('response'),
      p99Response: sim.quantiles('response'),
      meanTaskTime: sim.tally('task time'),
      throughput: sim.counter('joined'),
    }

    function* task(server: Resource, work: number): ProcessBody {
      const forkedAt = sim.now
      yield* server.serve(work)
      seen.meanTaskTime.record(sim.now - forkedAt)
    }

    function* job(): ProcessBody {
      const forkedAt = sim.now
      // Drawn in branch order, so that adding branches leaves the work of the first ones unchanged.
      const tasks = servers.map((server) => sim.spawn(task(server, p.task.sample(times))))
      yield* sim.allOf(tasks)
      const took = sim.now - forkedAt
      seen.meanResponse.record(took)
      seen.p99Response.record(took)
      seen.throughput.increment()
    }

    function* phases(): ProcessBody {
      for (;;) yield* job()
    }

    if (p.load === 'barrier') sim.spawn(phases())
    else arrivals(sim, { rate: p.arrivalRate, stream: interarrival }, () => sim.spawn(job()))
    return () => ({
      ...seen,
      meanSyncDelay: seen.meanResponse.mean - seen.meanTaskTime.mean,
      utilisation: servers.reduce((sum, { busy }) => sum + busy.mean, 0) / p.branches,
    })
  },
})

import { type Law, ProcessorSharing, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { longThinking, rounds } from '../../framework/run-length/slow-times.ts'
import { parameters } from './parameters.ts'
import { formulas, networkOf } from './theory.ts'
import { largest } from '../../framework/values/extremes.ts'

export default defineModel({
  name: 'queueing/closed-network',
  title: 'Closed network of stations, with mean value analysis',
  source:
    'Reiser and Lavenberg, JACM 27(2), 1980; Gunther, Analyzing Computer System Performance with Perl::PDQ (2011)',
  labels: `population: Customers`,
  parameters,
  dependsOn: { branches: { branch: { not: 'deterministic(0)' } } },
  metrics: {
    throughput: { unit: '1/s', best: 'largest', doc: 'Requests completed per second, X.' },
    meanResponse: { unit: 's', doc: 'Mean time from sending a request to receiving its response, R.' },
    throughputBound: {
      unit: '1/s',
      best: 'none',
      doc: 'Asymptotic upper bound on throughput from the service demands, min(N / (D + Z), 1 / Dmax).',
    },
    bottleneckUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the bottleneck, the station with the largest service demand.',
    },
    meanWaiting: {
      unit: 'customers',
      best: 'smallest',
      doc: 'Time-average number of customers queued or in service, not thinking.',
    },
    knee: {
      unit: 'customers',
      best: 'none',
      doc: 'Number of customers at which throughput saturates: (total service demand + think time) / bottleneck demand, from measured values.',
    },
  },
  theory: formulas,
  laws: {
    slow(p) {
      const cycle = rounds(networkOf(p))
      return [cycle, ...longThinking(p.think, cycle.lasts)]
    },
    little: [{ number: 'meanWaiting', rate: 'throughput', time: 'meanResponse' }],
  },
  run: { warmUp: 500, horizon: 5500, replications: 10 },
  check: ({ cpu, disk, database, branch }) =>
    cpu.mean + disk.mean + database.mean + branch.mean === 0 ? 'all stations have a service time of 0.' : undefined,
  build(sim, p) {
    const thinkTimes = sim.stream('think')
    const pick = sim.stream('branch')
    const names = (['cpu', 'disk', 'database'] as const).filter((name) => p[name].mean > 0)
    const row = names.map((name) => openStation(sim, p.discipline, name, p[name]))
    const spread = Array.from({ length: p.branch.mean > 0 ? p.branches : 0 }, (_, i) =>
      openStation(sim, p.discipline, `branch ${i + 1}`, p.branch),
    )
    const asked = [...names.map((name) => p[name].mean), p.branch.mean / p.branches]
    const busiest = asked.indexOf(largest(asked))
    const thinking = sim.timeWeighted('thinking')
    const thought = sim.tally('think')
    const response = sim.tally('response')
    const answered = sim.counter('answered')

    function* customer(): ProcessBody {
      for (;;) {
        const time = p.think.sample(thinkTimes)
        thinking.add(1)
        yield* sim.delay(time)
        thinking.add(-1)
        thought.record(time)
        const sentAt = sim.now
        for (const each of row) yield* each.visit()
        if (spread.length > 0) yield* spread[spread.length === 1 ? 0 : pick.integer(0, spread.length - 1)]!.visit()
        response.record(sim.now - sentAt)
        answered.increment()
      }
    }

    for (let i = 0; i < p.population; i++) sim.spawn(customer())
    return () => {
      // Operational analysis: demand = busy time / completions. The branches are identical, so use their mean: their
      // maximum would be biased.
      const branchesBusy = spread.reduce((sum, each) => sum + each.busy.mean, 0)
      const busy = [...row.map((each) => each.busy.mean), branchesBusy / p.branches]
      const total = busy.reduce((sum, fraction, i) => sum + fraction * (i < row.length ? 1 : p.branches), 0)
      return {
        throughput: answered,
        meanResponse: response,
        throughputBound: formulas.throughputBound(p),
        bottleneckUtilisation: busy[busiest],
        meanWaiting: p.population - thinking.mean,
        knee: answered.count === 0 ? undefined : (total + answered.rate * thought.mean) / busy[busiest]!,
      }
    }
  },
})

/** A service station: a function to visit it, and its utilisation. */
function openStation(sim: Simulation, discipline: 'processor-sharing' | 'fcfs', name: string, service: Law) {
  const times = sim.stream(`${name} service`)
  const server =
    discipline === 'fcfs' ? new Resource(sim, { name, capacity: 1 }) : new ProcessorSharing(sim, { name, cores: 1 })
  return { visit: () => server.serve(service.sample(times)), busy: server.busy }
}

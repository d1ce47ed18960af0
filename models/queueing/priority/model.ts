import { arrivals, type ProcessBody, Resource, type Tally } from '../../../engine/index.ts'
import { choice, count, defineModel, rate, type Resolved, times } from '../../framework/model/definition.ts'
import { sharedQueue } from '../../framework/run-length/open-queue.ts'
import {
  load,
  meanWait,
  type PriorityQueue,
  queueing,
  timeInSystem,
  weightedWait,
} from '../../algorithms/formulas/priority.ts'

const arriving = (name: string, value: number, more = '') =>
  rate(value, `Poisson arrival rate of ${name} customers${more}.`, { min: 0 })
const service = (name: string) => times('exponential(1s)', `Service time distribution of ${name} customers.`)

const parameters = {
  discipline: choice(['fifo', 'non-preemptive', 'preemptive-resume'], {
    default: 'non-preemptive',
    doc: 'Scheduling discipline: FIFO, non-preemptive priority or preemptive-resume priority.',
  }),
  servers: count(1, 'servers', 'Number of identical servers, c.', { max: 100_000 }),
  urgentRate: arriving('highest-priority (urgent)', 0.2),
  normalRate: arriving('middle-priority (normal)', 0.3),
  bulkRate: arriving('lowest-priority (bulk)', 0.3, '; 0 removes this class'),
  urgentService: service('highest-priority (urgent)'),
  normalService: service('middle-priority (normal)'),
  bulkService: service('lowest-priority (bulk)'),
}

type Given = Resolved<typeof parameters>

const queueOf = (p: Given): PriorityQueue => ({
  discipline: p.discipline,
  servers: p.servers,
  classes: [
    { rate: p.urgentRate, service: p.urgentService },
    { rate: p.normalRate, service: p.normalService },
    { rate: p.bulkRate, service: p.bulkService },
  ],
})

export default defineModel({
  name: 'queueing/priority',
  title: 'Priorities, with and without preemption',
  source: 'Cobham, Operations Research 2(1), 1954; Kleinrock, Queueing Systems vol. 2 (1976), ch. 3',
  labels: `bulkRate: Bulk arrival rate; normalRate: Normal arrival rate; urgentRate: Urgent arrival rate`,
  parameters,
  dependsOn: { bulkService: { bulkRate: { not: 0 } } },
  metrics: {
    urgentWait: { unit: 's', doc: 'Mean waiting time of urgent customers.' },
    normalWait: { unit: 's', doc: 'Mean waiting time of normal customers, including time spent preempted.' },
    bulkWait: { unit: 's', doc: 'Mean waiting time of bulk customers, including time spent preempted.' },
    urgentTimeInSystem: { unit: 's', doc: 'Mean time from arrival to departure of urgent customers.' },
    normalTimeInSystem: { unit: 's', doc: 'Mean time from arrival to departure of normal customers.' },
    bulkTimeInSystem: { unit: 's', doc: 'Mean time from arrival to departure of bulk customers.' },
    weightedWait: { unit: 's', doc: 'Mean waiting time over the priority classes, weighted by their loads.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy servers.' },
  },
  theory: {
    urgentWait: (p) => meanWait(queueOf(p), 0),
    normalWait: (p) => meanWait(queueOf(p), 1),
    bulkWait: (p) => meanWait(queueOf(p), 2),
    urgentTimeInSystem: (p) => timeInSystem(queueOf(p), 0),
    normalTimeInSystem: (p) => timeInSystem(queueOf(p), 1),
    bulkTimeInSystem: (p) => timeInSystem(queueOf(p), 2),
    weightedWait: (p) => weightedWait(queueOf(p)),
    utilisation: (p) => Math.min(1, load(queueOf(p))),
  },
  laws: { load: (p) => load(queueOf(p)), queues: (p) => [sharedQueue(queueOf(p).classes, p.servers)] },
  run: { warmUp: 200, horizon: 10_200, replications: 10 },
  check: (p) => (p.urgentRate + p.normalRate + p.bulkRate === 0 ? 'all arrival rates are 0.' : undefined),
  build(sim, p) {
    const { classes } = queueOf(p)
    const servers = new Resource(sim, { name: 'servers', capacity: p.servers, discipline: queueing[p.discipline] })
    const measured = classes.map((of, priority) => {
      const name = ['urgent', 'normal', 'bulk'][priority]!
      const wait = sim.tally(`${name} wait`)
      const time = sim.tally(`${name} time in system`)
      const services = sim.stream(`${name} service`)
      arrivals(sim, { rate: of.rate, stream: sim.stream(`${name} interarrival`) }, () =>
        sim.spawn(customer(of.service.sample(services), p.discipline === 'fifo' ? 0 : priority, wait, time)),
      )
      return { wait, time }
    })

    function* customer(work: number, priority: number, wait: Tally, time: Tally): ProcessBody {
      const arrivedAt = sim.now
      const { waited } = yield* servers.serve(work, { priority })
      wait.record(waited)
      time.record(sim.now - arrivedAt)
    }

    return () => {
      const urgent = measured[0]!
      const normal = measured[1]!
      const bulk = measured[2]!
      const loads = classes.map((of) => of.rate * of.service.mean)
      const total = loads.reduce((sum, each) => sum + each, 0)
      const weighted = loads.reduce((sum, each, k) => (each === 0 ? sum : sum + each * measured[k]!.wait.mean), 0)
      return {
        urgentWait: urgent.wait,
        normalWait: normal.wait,
        bulkWait: bulk.wait,
        urgentTimeInSystem: urgent.time,
        normalTimeInSystem: normal.time,
        bulkTimeInSystem: bulk.time,
        weightedWait: total === 0 ? undefined : weighted / total,
        utilisation: servers.busy.mean / p.servers,
      }
    }
  },
})

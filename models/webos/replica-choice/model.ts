import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Balancer, type Job, OpenClients, type Outcome, Station } from '../../parts/index.ts'
import { reported } from '../../algorithms/balancing/reported.ts'
import { dependsOn, eachFor, parameters } from './parameters.ts'
import { largest } from '../../framework/values/extremes.ts'
import { formulas, queues, ratesOf, slow, sharesOf } from './theory.ts'

const policies = {
  'least-loaded': 'least-loaded',
  'round-robin': 'round-robin',
  random: 'random',
  'by-capacity': 'random',
  'optimal-split': 'random',
} as const

export default defineModel({
  name: 'webos/replica-choice',
  title: 'Replica selection policies',
  source: 'Yoshikawa et al., Using smart clients to build scalable services, USENIX 1997',
  labels: `choice: Replica selection; serverTime: Time at the replica; reports: Load reports per second`,
  parameters,
  dependsOn,
  eachFor,
  metrics: {
    serverTime: { unit: 's', doc: 'Mean time that a request spends at its replica, waiting and in service.' },
    throughput: { unit: '1/s', best: 'largest', doc: 'Requests completed per second.' },
    busiestShare: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of requests served by the busiest replica.',
    },
    loadAge: { unit: 's', doc: "Mean age of piggybacked load data: the time since a client's last response." },
    reports: {
      unit: '1/s',
      best: 'smallest',
      doc: 'Total number of load reports per second if choice = least-loaded.',
    },
  },
  theory: formulas,
  laws: { queues, slow },
  run: { warmUp: 10, horizon: 60, replications: 10 },
  build(sim, p) {
    const rates = ratesOf(p)
    const replicas = rates.map((rate, i) => {
      const station = new Station(sim, { name: `replicas.${i + 1}`, work: p.service })
      station.slowness = 1 / (rate * p.service.mean)
      return station
    })
    const reports = sim.counter('reports')
    const onReport = (): void => reports.increment(p.replicas * p.pickers)
    const known = p.choice === 'least-loaded' ? reported(sim, replicas, p.loadPeriod, onReport) : replicas
    const weights = p.choice === 'by-capacity' || p.choice === 'optimal-split' ? sharesOf(p) : [1]
    const balancer = new Balancer(sim, { name: 'choice', policy: policies[p.choice], weights, calls: known })

    const loadAge = sim.tally('age of the load')
    const pickers = sim.stream('pickers')
    const answeredAt = new Map<number, number>()
    function* call(job: Job): ProcessBody<Outcome> {
      const picker = pickers.integer(0, p.pickers - 1)
      const before = answeredAt.get(picker)
      if (before !== undefined) loadAge.record(sim.now - before)
      const outcome = yield* balancer.call(job)
      answeredAt.set(picker, sim.now)
      return outcome
    }
    const calls = { name: 'pickers', inside: 0, call }
    const users = new OpenClients(sim, { name: 'users', rate: p.arrivalRate, calls })

    return () => {
      const served = replicas.map(({ servers }) => servers.wait.count)
      return {
        // Copies share their statistics, so this is the mean over all replicas.
        serverTime: replicas[0]!.seen.meanTime,
        throughput: users.seen.throughput,
        busiestShare: largest(served) / served.reduce((sum, count) => sum + count, 0),
        loadAge: loadAge.mean,
        reports: reports.rate,
      }
    }
  },
})

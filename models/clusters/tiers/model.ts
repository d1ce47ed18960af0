import { defineModel } from '../../definition.ts'
import { rounds } from '../../contract/run-length/slow-times.ts'
import { ClosedClients } from '../../parts/index.ts'
import { parameters } from './parameters.ts'
import { demandsOf, formulas } from './theory.ts'
import { tiersOf } from './tiers.ts'

export default defineModel({
  name: 'clusters/tiers',
  title: 'Web application on one, two or three tiers',
  source: 'Gunther, Analyzing Computer System Performance with Perl::PDQ (2nd ed. 2011): the e-business example',
  parameters,
  metrics: {
    throughput: { unit: '1/s', doc: 'Number of requests completed per second, X.' },
    meanTime: { unit: 's', doc: 'Mean response time, R.' },
    p99Time: { unit: 's', doc: '99th percentile of the response time.', quantile: 0.99 },
    frontBusy: { unit: '1', doc: 'Utilisation of the dispatcher in front of the tiers.' },
    webBusy: { unit: '1', doc: 'Utilisation of the web tier: time-average fraction of busy cores.' },
    applicationBusy: { unit: '1', doc: 'Utilisation of the application tier, if it has a machine of its own.' },
    databaseBusy: { unit: '1', doc: 'Utilisation of the database, if it has a machine of its own.' },
    waitingThreads: { unit: 'threads', doc: 'Time-average number of threads blocked on the next tier.' },
  },
  theory: formulas,
  laws: { slow: (p) => [rounds({ population: p.clients, think: p.think.mean, demands: demandsOf(p) })] },
  run: { warmUp: 5, horizon: 35, replications: 10 },
  check: (p) =>
    demandsOf(p).reduce((sum, demand) => sum + demand, p.think.mean) === 0
      ? 'all service and think times are 0: give a tier some work.'
      : undefined,
  build(sim, p) {
    const tiers = tiersOf(sim, p)
    const { seen } = new ClosedClients(sim, { name: 'users', number: p.clients, think: p.think, calls: tiers })
    const { front, machines } = tiers
    return () => ({
      throughput: seen.throughput,
      meanTime: seen.meanLatency,
      p99Time: seen.p99Latency,
      frontBusy: front.utilisation(),
      webBusy: machines.get('web')?.utilisation(),
      applicationBusy: machines.get('application')?.utilisation(),
      databaseBusy: machines.get('database')?.utilisation(),
      waitingThreads: [...machines.values()].reduce((sum, { waiting }) => sum + waiting(), 0),
    })
  },
})

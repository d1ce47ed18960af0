import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { dependsOn, parameters } from './parameters.ts'
import { makeService } from './service.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'p2p/client-server-distribution',
  title: 'File distribution by servers alone',
  source: 'Kurose and Ross, Computer Networking, 6th ed. (2013), section 2.6',
  parameters,
  dependsOn,
  metrics: {
    meanDownload: { unit: 's', doc: 'Mean time from arrival to the last bit.' },
    typicalTime: { unit: 's', doc: 'That of typical clients.' },
    fastTime: { unit: 's', doc: 'That of fast clients.' },
    makespan: { unit: 's', doc: 'Time until all of a flash crowd have the file; none while there are clients.' },
    lowerBound: { unit: 's', doc: 'No schedule of the servers has a shorter makespan: max(N F / us, F / dmin).' },
    meanClients: { unit: 'clients', doc: 'Time-average number of clients that wait or receive.' },
    uploadUse: { unit: '1', doc: 'Fraction of the uplinks of the servers in use.' },
    completed: { unit: 'clients', doc: 'Clients that have received the file.' },
  },
  theory: {
    meanDownload: theory.meanDownload,
    makespan: theory.makespan,
    meanClients: (p) => {
      const time = p.arrivals === 'poisson' ? theory.meanDownload(p) : undefined
      return time === undefined ? undefined : p.arrivalRate * time
    },
  },
  laws: { slow: theory.slow },
  run: { horizon: 100_000, replications: 5 },
  build(sim, p) {
    const classes = sim.stream('classes')
    const times = [sim.tally('typical'), sim.tally('fast')] as const
    const present = sim.timeWeighted('clients')
    let left = p.arrivals === 'flash-crowd' ? p.clients : Infinity
    let lastEnd: number | undefined
    const service = makeService(sim, p, (since, fast) => {
      times[fast].record(sim.now - since)
      present.add(-1)
      lastEnd = sim.now
      if (--left === 0) sim.stop()
    })
    const arrive = (): void => {
      present.add(1)
      service.request(classes.uniform01() < p.fastShare ? 1 : 0)
    }
    if (p.arrivals === 'flash-crowd') for (let i = 0; i < p.clients; i++) arrive()
    else arrivals(sim, { rate: p.arrivalRate, stream: sim.stream('arrivals'), nextFirst: true }, arrive)
    return () => {
      const [typical, fast] = times
      const completed = typical.count + fast.count
      return {
        meanDownload: (typical.sum + fast.sum) / completed,
        typicalTime: typical,
        fastTime: fast,
        makespan: left === 0 ? lastEnd : undefined,
        lowerBound: p.arrivals === 'flash-crowd' ? theory.distributionBound(p) : undefined,
        meanClients: present,
        uploadUse: service.utilisation(),
        completed,
      }
    }
  },
})

import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { dependsOn, parameters } from './parameters.ts'
import { makeService } from './service.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'p2p/client-server-distribution',
  title: 'Client-server file distribution',
  source: 'Kurose and Ross, Computer Networking, 6th ed. (2013), section 2.6',
  parameters,
  dependsOn,
  metrics: {
    meanDownload: { unit: 's', doc: 'Mean download time, from the arrival of a client until it has the file.' },
    typicalTime: { unit: 's', doc: 'Mean download time of clients with the typical downlink.' },
    fastTime: { unit: 's', doc: 'Mean download time of clients with the fast downlink.' },
    makespan: { unit: 's', doc: 'Time until the whole flash crowd has the file; no value while clients remain.' },
    lowerBound: { unit: 's', doc: 'Lower bound on the time to serve a flash crowd: max(N F / us, F / dmin).' },
    meanClients: { unit: 'clients', doc: 'Time-average number of clients waiting or downloading.' },
    uploadUse: { unit: '1', doc: 'Utilisation of the upload bandwidth of the servers.' },
    completed: { unit: 'clients', doc: 'Number of clients that completed the download.' },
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

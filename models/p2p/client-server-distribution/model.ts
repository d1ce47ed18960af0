import { arrivals, Fluid, Resource, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, type Distribution, parameters } from './parameters.ts'
import * as theory from './theory.ts'

export default defineModel({
  name: 'p2p/client-server-distribution',
  title: 'Client-server file distribution',
  source: 'Kurose and Ross, Computer Networking, 6th ed. (2013), section 2.6',
  labels: `slots: Concurrent downloads`,
  parameters,
  dependsOn,
  metrics: {
    meanDownload: { unit: 's', doc: 'Mean download time, from the arrival of a client until it has the file.' },
    typicalTime: { unit: 's', doc: 'Mean download time of clients with the typical downlink.' },
    fastTime: { unit: 's', doc: 'Mean download time of clients with the fast downlink.' },
    makespan: { unit: 's', doc: 'Time until the whole flash crowd has the file; no value while clients remain.' },
    lowerBound: {
      unit: 's',
      best: 'none',
      doc: 'Lower bound on the time to serve a flash crowd: max(N F / us, F / dmin).',
    },
    meanClients: { unit: 'clients', best: 'smallest', doc: 'Time-average number of clients waiting or downloading.' },
    uploadUse: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the upload bandwidth of the servers.',
    },
    completed: { unit: 'clients', best: 'largest', doc: 'Number of clients that completed the download.' },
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

/**
 * Uplinks that clients share max-min fairly, none faster than its downlink; with slots, clients queue for them.
 * @param done called when a client has the file, with its arrival time and whether it is fast
 */
function makeService(sim: Simulation, p: Distribution, done: (since: number, fast: 0 | 1) => void) {
  /** Independent uplinks, each with a queue of its own, and the capacity of each, bit/s. */
  const pools = p.striping ? 1 : p.servers
  const capacity = (p.servers * p.serverUpload) / pools
  const choices = sim.stream('server')
  const fluid = new Fluid(sim)
  for (let pool = 0; pool < pools; pool++) fluid.addConstraint(capacity)
  const slots = Array.from(
    { length: pools },
    (_, pool) => new Resource(sim, { name: `uplink ${pool}`, capacity: p.slots, observe: false }),
  )

  /** A client wants the file from any uplink. */
  function request(fast: 0 | 1): void {
    const pool = pools === 1 ? 0 : choices.integer(0, pools - 1)
    const since = sim.now
    slots[pool]!.request((slot) => {
      fluid.start(
        { constraints: [pool], amount: 8 * p.fileSize, bound: fast === 1 ? p.fastDownload : p.download },
        () => {
          slot.release()
          done(since, fast)
        },
      )
    })
  }

  /** Fraction of all uplinks in use since the start or the end of the warm-up. */
  const utilisation = (): number => slots.reduce((sum, _, pool) => sum + fluid.meter.utilisation(pool), 0) / pools
  return { request, utilisation }
}

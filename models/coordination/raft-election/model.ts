import { Datagrams, FaultLayer, latencies, LatencyNetwork } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Observer } from './observer.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { Server, type Cluster, type Message } from './server.ts'
import { availability, meanDowntime, splitShare } from './theory.ts'

export default defineModel({
  name: 'coordination/raft-election',
  title: 'Leader election in Raft',
  source: 'Ongaro and Ousterhout, In search of an understandable consensus algorithm, USENIX ATC 2014',
  labels: `minTimeout: Shortest time-out; maxTimeout: Longest time-out; heartbeat: Heartbeat interval
    crashAfter: Time until a leader crashes; splitShare: Share of split votes`,
  parameters,
  network: { roles: { servers: 'servers' }, optional: true, replaces: { delay: 'latency' }, only: ['messageSize'] },
  dependsOn: { intensity: { faults: { not: 'none' } } },
  metrics: {
    meanDowntime: { unit: 's', doc: 'Mean length of an outage: a period in which no majority follows a live leader.' },
    p50Downtime: { unit: 's', doc: 'Median length of an outage.', quantile: 0.5 },
    splitShare: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of outages that last more than one term, as after a split vote.',
    },
    availability: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time that a majority follows a live leader.',
    },
  },
  theory: { meanDowntime, splitShare, availability },
  run: { warmUp: 5, horizon: 105, replications: 10 },
  check: parameterProblem,
  build(sim, p, carrier) {
    const latency = latencies.perMessage(p.delay, sim.stream('delays'))
    const layer = new FaultLayer(carrier ?? new LatencyNetwork(sim, { hosts: p.servers, latency }))
    const { machines } = layer
    const network = new Datagrams<Message>(layer)
    const cluster: Cluster = {
      p,
      network,
      machines,
      record: carrier?.record,
      onChange: (server) => observer.update(server),
    }
    const servers = Array.from({ length: p.servers }, (_, id) => new Server(cluster, id))
    const observer = new Observer(machines, servers, replaceVictim)

    // The benchmark of section 9.3: crash each leader, and restart it once it has a successor.
    const phases = sim.stream('crashes')
    let victim: number | undefined
    function replaceVictim(leader: Server): void {
      const previous = victim
      const { term } = leader
      victim = undefined
      if (previous !== undefined) machines.restart(previous)
      if (p.crashAfter === Infinity) return
      sim.schedule(p.crashAfter + phases.uniform(0, p.heartbeat), () => {
        if (observer.leader === leader && leader.term === term) machines.crash((victim = leader.id))
      })
    }

    for (const server of servers) server.start()
    machines.onCrash((id) => observer.update(servers[id]!))
    machines.onRestart((id) => servers[id]!.start())
    carrier?.machines.onCrash((id) => machines.crash(id))
    carrier?.machines.onRestart((id) => machines.restart(id))
    layer.install(p.faults, { intensity: p.intensity })

    return () => ({
      meanDowntime: observer.downtime,
      p50Downtime: observer.downtimes,
      splitShare: observer.splits,
      availability: observer.available,
    })
  },
})

import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { keptFor } from '../../contract/run-length/slow-times.ts'
import { makeClients } from './clients.ts'
import { parameterProblem, dependsOn, parameters } from './parameters.ts'
import { crash } from './recovery.ts'
import { scan } from './scanner.ts'
import { makeServer } from './server.ts'
import { keepSoftState } from './soft-state.ts'
import { formulas, over } from './theory.ts'

export default defineModel({
  name: 'servers/state',
  title: 'Stateless and stateful servers, leases, soft state',
  source:
    'Gray and Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency", SOSP 1989',
  parameters,
  dependsOn,
  metrics: {
    consistencyLoad: { unit: '1/s', doc: 'Cache consistency messages per second at the server.' },
    relativeLoad: {
      unit: '1',
      doc: 'Consistency traffic relative to validating on every read (two messages per read).',
    },
    relativeTotal: { unit: '1', doc: 'Total server traffic relative to validating the cache on every read.' },
    aboveUnlimited: {
      unit: '1',
      doc: 'Ratio of lease renewal messages to all other messages. It measures the extra traffic compared with leases that never expire.',
    },
    addedDelay: { unit: 's', doc: 'Mean delay that cache consistency adds to a read or write.' },
    writeWait: { unit: 's', doc: 'Mean time that a write waits at the server for approvals or lease expiry.' },
    staleReads: { unit: '1', doc: 'Fraction of reads that return a stale version.' },
    records: { unit: 'records', doc: 'Time-average number of leases or callbacks that the server tracks.' },
    writeShare: { unit: '1', doc: 'Fraction of writes that go to the server.' },
    serverBusy: { unit: '1', doc: 'Fraction of time that the server is busy.' },
    scanRate: { unit: '1/s', doc: 'Blocks read per second by each client that scans a file.' },
    lastRecovered: { unit: 's', doc: "Time from the server's restart until the last file is reopened." },
    meanRecovered: { unit: 's', doc: "Mean time from the server's restart until a file is reopened." },
    falseExpiry: {
      unit: '1',
      doc: 'Probability that the server wrongly drops a live client after a soft-state refresh, because the next `missedRefreshes` refreshes are all lost.',
    },
    orphanTime: { unit: 's', doc: 'Mean time that the server keeps the state of a dead client.' },
  },
  theory: formulas,
  laws: { slow: (p) => [keptFor('the term of leases', p.term)] },
  run: { warmUp: 100, horizon: 1100, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const clients = makeClients(sim, p)
    const server = makeServer(sim, p, clients)
    const softState = keepSoftState(sim, p)
    const blocks = sim.counter('blocks')
    const recovery = crash(sim, p, server, clients)
    clients.begin(server)
    for (let i = 0; i < p.scanners; i++) sim.spawn(scan(sim, p, server, blocks))

    const other = sim.counter('other messages')
    arrivals(sim, { rate: p.clients * p.otherTraffic, stream: sim.stream('other traffic') }, () => other.increment())

    return () => {
      const messages = server.consistency.count
      const extensions = server.extensions.count
      const reads = clients.reads.count
      return {
        consistencyLoad: server.consistency,
        relativeLoad: over(messages, 2 * reads),
        relativeTotal: over(other.count + messages, other.count + 2 * reads),
        aboveUnlimited: over(extensions, other.count + messages - extensions),
        addedDelay: clients.addedDelay,
        writeWait: clients.writeWait,
        staleReads: over(clients.stale.count, reads),
        records: server.records,
        writeShare: over(clients.flushes.count, clients.writes.count),
        serverBusy: server.processor.busy,
        scanRate: p.scanners > 0 ? blocks.rate / p.scanners : undefined,
        ...recovery,
        falseExpiry: over(softState.falseExpiries.count, softState.received.count),
        orphanTime: softState.orphaned,
      }
    }
  },
})

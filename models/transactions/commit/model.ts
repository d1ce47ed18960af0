import type { ProcessBody, Simulation, Waitable } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { LogDisk } from '../../algorithms/log/log-disk.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'
import { costs, disk, perByte, record } from './costs.ts'

export default defineModel({
  name: 'transactions/commit',
  title: 'Transactions as a general recovery mechanism (QuickSilver)',
  source: 'Haskin, Malachi, Sawdon and Chan, "Recovery management in QuickSilver", ACM TOCS 6(1), 1988',
  labels: `time: Transaction time; writes: Log writes`,
  parameters,
  dependsOn: {
    revolution: { log: 'disk' },
    logBlock: { log: 'disk' },
    log: { protocol: 'recoverable' },
    remoteIpc: { place: 'elsewhere' },
  },
  metrics: {
    time: { unit: 's', doc: 'Mean time from the start of a transaction until its client knows the outcome.' },
    localCalls: {
      unit: 'calls',
      best: 'smallest',
      doc: 'Local IPC calls per transaction to begin and commit it, excluding operations.',
    },
    forces: {
      unit: 'records',
      best: 'smallest',
      doc: 'Forced (synchronous) log writes by the coordinator per transaction.',
    },
    writes: {
      unit: 'records',
      best: 'smallest',
      doc: 'Unforced (asynchronous) log writes by the coordinator per transaction.',
    },
  },
  theory: formulas,
  run: { warmUp: 1, horizon: 21, replications: 10 },
  build(sim, p) {
    const transact = transactionsOf(sim, p)
    const time = sim.tally('time')
    const ended: Counts[] = []
    function* client(): ProcessBody {
      for (;;) {
        const since = sim.now
        const counts = { localCalls: 0, forces: 0, writes: 0 }
        yield* transact(counts)
        time.record(sim.now - since)
        ended.push(counts)
      }
    }
    sim.spawn(client())
    return () => {
      // The remote machine may not yet know the outcome of the last transaction.
      const whole = ended.at(-2)
      return { time, localCalls: whole?.localCalls, forces: whole?.forces, writes: whole?.writes }
    }
  },
})

/** The costs of one transaction. */
interface Counts {
  /** Calls within a computer that begin and end it. */
  localCalls: number
  /** Forced and unforced log writes of the client's transaction manager. */
  forces: number
  writes: number
}

/**
 * The managers that take part in transactions.
 * @returns what runs one
 */
function transactionsOf(sim: Simulation, p: Settings): (counts: Counts) => ProcessBody {
  const speed =
    p.log === 'none'
      ? { revolution: 0, pageTime: 0, command: 0 }
      : { revolution: p.revolution, pageTime: disk.blocks * p.logBlock, command: disk.command }
  const newLog = () => new LogDisk(sim, { name: 'log', page: disk.blocks * 512, longest: disk.longest, ...speed })
  const isHere = p.place === 'here'
  /** The log of the computer of the client, and that of the servers, which may be the same. */
  const own = newLog()
  const log = isHere ? own : newLog()
  const network = sim.stream('network')
  const isLogged = p.protocol === 'recoverable' && p.servers > 0

  /** From the start of a transaction until its client knows the outcome. */
  function* run(counts: Counts): ProcessBody {
    yield* call(counts, costs.transaction / 2)
    yield* operate()
    yield* call(counts, costs.transaction / 2)
    if (isHere) yield* tellServers(counts)
    else yield* sim.allOf(sim.spawn(prepare(counts)), sim.delay(isLogged ? costs.decision : 0))
    if (isLogged) {
      yield* sim.delay(isHere ? costs.decision : costs.votes)
      counts.forces++
      yield* own.force(record.decision)
      counts.writes++
      own.append(record.end)
    }
    // The other protocols have no second phase.
    if (p.protocol !== 'volatile' && p.protocol !== 'recoverable') return
    if (isHere) yield* tellServers(counts)
    else sim.spawn(end(counts))
  }

  /** Calls to the servers, which log what they write. */
  function* operate(): ProcessBody {
    const { write, remoteWrite } = costs
    let work: number = isLogged ? write.each + write.byte * p.size : costs.read
    if (!isHere) work += costs.remoteOperation
    if (!isHere && isLogged) work += remoteWrite.each + remoteWrite.byte * p.size
    const beyond = (p.size - 32) * (isHere ? perByte.local : perByte.remote)
    for (let i = 0; i < p.servers * p.operations; i++) {
      const ipc = isHere ? p.localIpc : p.remoteIpc.sample(network)
      yield* sim.delay(Math.max(0, ipc + beyond) + work)
      if (isLogged) log.append(p.size + record.operation)
    }
  }

  /** The first phase at the other computer. */
  function* prepare(counts: Counts): ProcessBody {
    yield* sim.delay(p.remoteIpc.sample(network) + costs.node + p.servers * costs.nodeServer)
    yield* tellServers(counts)
    if (!isLogged) return
    yield* sim.delay(costs.vote)
    yield* log.force(record.decision)
  }

  /** The remote second phase; the client does not wait for it. The next forced log write stores the decision. */
  function* end(counts: Counts): ProcessBody {
    yield* sim.delay(p.remoteIpc.sample(network))
    yield* tellServers(counts)
    if (isLogged) log.append(record.decision + record.end)
  }

  function* tellServers(counts: Counts): ProcessBody {
    for (let i = 0; i < p.servers; i++) yield* call(counts, costs.server)
  }

  function call(counts: Counts, work: number): Waitable<void> {
    counts.localCalls++
    return sim.delay(p.localIpc + work)
  }

  return run
}

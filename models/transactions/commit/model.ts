import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'
import { type Counts, transactionsOf } from './transaction.ts'

export default defineModel({
  name: 'transactions/commit',
  title: 'Transactions as a general recovery mechanism (QuickSilver)',
  source: 'Haskin, Malachi, Sawdon and Chan, "Recovery management in QuickSilver", ACM TOCS 6(1), 1988',
  parameters,
  dependsOn: { revolution: { log: 'disk' }, logBlock: { log: 'disk' } },
  metrics: {
    time: { unit: 's', doc: 'Mean time from the start of a transaction until its client knows the outcome.' },
    localCalls: { unit: 'calls', doc: 'Local IPC calls per transaction to begin and commit it, excluding operations.' },
    forces: { unit: 'records', doc: 'Forced (synchronous) log writes by the coordinator per transaction.' },
    writes: { unit: 'records', doc: 'Unforced (asynchronous) log writes by the coordinator per transaction.' },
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

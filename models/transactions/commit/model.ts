import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'
import { type Counts, transactionsOf } from './transaction.ts'

export default defineModel({
  name: 'transactions/commit',
  title: 'Transactions as the way to recover everything',
  source: 'Haskin, Malachi, Sawdon and Chan, "Recovery management in QuickSilver", ACM TOCS 6(1), 1988',
  parameters,
  dependsOn: { revolution: { log: 'disk' }, logBlock: { log: 'disk' } },
  metrics: {
    time: { unit: 's', doc: 'Mean time of a transaction, from its begin until its client knows the outcome.' },
    localCalls: { unit: 'calls', doc: 'Calls within a computer that begin and end a transaction, beside operations.' },
    forces: { unit: 'records', doc: 'Records for which the coordinator waits until they are on its disk.' },
    writes: { unit: 'records', doc: 'Records that it writes without waiting.' },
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
      // The other computer may not have heard yet how the last one has ended.
      const whole = ended.at(-2)
      return { time, localCalls: whole?.localCalls, forces: whole?.forces, writes: whole?.writes }
    }
  },
})

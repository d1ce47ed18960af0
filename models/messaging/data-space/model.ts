import { laws } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { OpenClients, type Service } from '../../parts/index.ts'
import { dataSpace } from './space.ts'
import { relaxationWithin } from '../../contract/open-queue.ts'
import { fading } from '../../contract/slow-times.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'messaging/data-space',
  title: 'A shared data space',
  source:
    'Gelernter, "Generative communication in Linda", ACM Transactions on Programming Languages and Systems 7(1), 1985',
  parameters,
  metrics: {
    matchRate: { unit: '1/s', doc: 'Tuples that are taken per second.' },
    meanWait: { unit: 's', doc: 'Mean time that a consumer waits for a tuple, of those who get one.' },
    blocked: { unit: '1', doc: 'Share of the consumers let in who find no match and wait.' },
    meanRead: { unit: 's', doc: 'Mean time that a reader waits for a tuple.' },
    stored: { unit: 'tuples', doc: 'Time-average number of tuples in the space.' },
    waiting: { unit: 'consumers', doc: 'Time-average number of consumers who wait.' },
    outRefused: { unit: '1', doc: 'Share of the tuples that find no room.' },
    inRefused: { unit: '1', doc: 'Share of the consumers who may not wait.' },
  },
  theory: formulas,
  laws: {
    slow: (p) => [fading('what is stored', relaxationWithin(p.room + p.places + 1, p.outRate, p.inRate))],
    little: [{ number: 'waiting', rate: 'matchRate', time: 'meanWait' }],
  },
  run: { warmUp: 1000, horizon: 51_000, replications: 10 },
  build(sim, p) {
    const space = dataSpace(sim, p)
    const asking = (name: string, rate: number, calls: Service): OpenClients =>
      new OpenClients(sim, { name, rate, keys: laws.zipf(p.kinds, 0), calls })
    const producers = asking('producers', p.outRate, space.out)
    const consumers = asking('consumers', p.inRate, space.in)
    const readers = asking('readers', p.rdRate, space.rd)
    return () => ({
      matchRate: consumers.seen.throughput,
      meanWait: consumers.seen.meanLatency,
      blocked: space.blocked.count / space.takers.count,
      meanRead: readers.seen.meanLatency,
      stored: space.stored.mean,
      waiting: space.waiting.mean,
      outRefused: 1 - producers.seen.success,
      inRefused: 1 - consumers.seen.success,
    })
  },
})

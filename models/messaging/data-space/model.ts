import { laws } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { OpenClients, type Service } from '../../parts/index.ts'
import { dataSpace } from './space.ts'
import { relaxationWithin } from '../../contract/run-length/open-queue.ts'
import { fading } from '../../contract/run-length/slow-times.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'messaging/data-space',
  title: 'Shared data space (Linda tuple space)',
  source:
    'Gelernter, "Generative communication in Linda", ACM Transactions on Programming Languages and Systems 7(1), 1985',
  parameters,
  metrics: {
    matchRate: { unit: '1/s', doc: 'Number of tuples taken by consumers per second.' },
    meanWait: { unit: 's', doc: 'Mean waiting time for a matching tuple, over the consumers that get one.' },
    blocked: { unit: '1', doc: 'Fraction of admitted consumers that find no matching tuple and block.' },
    meanRead: { unit: 's', doc: 'Mean time that a non-destructive read (rd) waits for a matching tuple.' },
    stored: { unit: 'tuples', doc: 'Time-average number of tuples in the space.' },
    waiting: { unit: 'consumers', doc: 'Time-average number of consumers waiting for a tuple.' },
    outRefused: { unit: '1', doc: 'Fraction of tuples rejected because the space is full.' },
    inRefused: { unit: '1', doc: 'Fraction of consumers rejected because too many are already waiting.' },
  },
  theory: formulas,
  laws: {
    slow: (p) => [fading('the number of stored tuples', relaxationWithin(p.room + p.places + 1, p.outRate, p.inRate))],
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

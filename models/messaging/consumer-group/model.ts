import { arrivals, type ProcessBody, Resource } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { failures } from '../../contract/slow-times.ts'
import { groupOf } from './group.ts'
import { parameters } from './parameters.ts'
import { formulas, load } from './theory.ts'
import { largest } from '../../contract/extremes.ts'

export default defineModel({
  name: 'messaging/consumer-group',
  title: 'A group of consumers that shares a log',
  source: 'Kreps, Narkhede, Rao, Kafka: a distributed messaging system for log processing, NetDB 2011',
  parameters,
  dependsOn: { rebalance: { life: { not: 'unlimited' } } },
  metrics: {
    written: { unit: '1/s', doc: 'Messages that the producer writes per second.' },
    throughput: { unit: '1/s', doc: 'Messages that the group processes per second, those again left out.' },
    largestShare: { unit: '1', doc: 'Share of the messages that the busiest member processes.' },
    lag: { unit: 'messages', doc: 'Messages of a partition that nobody has processed, on average.' },
    largestLag: { unit: 'messages', doc: 'Lag at the end of the run of the member that is farthest behind.' },
    catchUp: { unit: 's', doc: 'Time from the beginning until all that is written is processed.' },
    repeated: { unit: 'messages', doc: 'Messages that are processed again when a member has died, on average.' },
    mostRepeated: { unit: 'messages', doc: 'The most of them.' },
  },
  theory: formulas,
  laws: { load, slow: (p) => [failures('deaths of members', { up: p.life, down: p.rebalance, of: p.members })] },
  run: { warmUp: 20, horizon: 120, replications: 10 },
  build(sim, p) {
    const { members, write, seen } = groupOf(sim, p)
    const producer = new Resource(sim, { name: 'producer', capacity: 1 })
    const written = sim.counter('written')
    let requests = 0
    function* request(): ProcessBody {
      yield* producer.serve(p.perRequest + p.perMessage * p.batch)
      written.increment(p.batch)
      write(requests++ % p.partitions, p.batch)
    }
    function* withoutPause(): ProcessBody {
      for (;;) yield* request()
    }
    if (p.rate === Infinity) sim.spawn(withoutPause())
    else
      arrivals(sim, { rate: p.rate / p.batch, stream: sim.stream('requests.arrivals') }, () =>
        sim.begin(request(), undefined),
      )

    return () => ({
      written: written.rate,
      throughput: seen.processed.rate - seen.again.rate,
      largestShare: largest(members.map(({ count }) => count.count)) / seen.processed.count,
      lag: seen.lag.mean / p.partitions,
      largestLag: largest(members.map((one) => (one.written - one.read) / one.partitions)),
      catchUp: seen.caughtUpAt,
      repeated: seen.repeated.mean,
      mostRepeated: seen.repeated.max,
    })
  },
})

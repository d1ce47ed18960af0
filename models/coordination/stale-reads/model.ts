import type { ProcessBody, RandomStream } from '../../../engine/index.ts'
import { choice, count, defineModel, duration } from '../../framework/model/definition.ts'
import { Job, ReplicatedStore, type Service } from '../../parts/index.ts'

/** Writes per second, each followed by a read; replicas never queue. */
const pairs = 1000

export default defineModel({
  name: 'coordination/stale-reads',
  title: 'Stale reads with partial quorums',
  source: 'Bailis et al., Probabilistically bounded staleness for practical partial quorums, PVLDB 5(8), 2012',
  labels: `delays: Measured delays; after: Time from write to read; reads: Read quorum; writes: Write quorum`,
  parameters: {
    delays: choice(
      ['lnkd-disk', 'lnkd-ssd', 'ymmr', 'wan'],
      'Production system whose measured message delays are used: LinkedIn with hard disks, LinkedIn with SSDs, Yammer, or LinkedIn with each replica in a different data centre.',
    ),
    replicas: count(3, 'replicas', 'Number of replicas of each key, N.', { max: 100 }),
    reads: count(1, 'answers', 'Read quorum: number of replica responses that a read waits for, R.'),
    writes: count(1, 'answers', 'Write quorum: number of acknowledgements that a write waits for, W.'),
    after: duration(0, 'Time from the completion of a write to the start of the following read, t.'),
  },
  metrics: {
    staleReads: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of reads that miss the preceding write.' },
    p999ReadTime: { unit: 's', doc: '99.9th percentile of the read latency.', quantile: 0.999 },
    p999WriteTime: { unit: 's', doc: '99.9th percentile of the write latency.', quantile: 0.999 },
  },
  always: ({ replicas, reads, writes }) => (reads + writes > replicas ? { staleReads: 0 } : {}),
  run: { warmUp: 0, horizon: 20, replications: 10 },
  check({ replicas, reads, writes }) {
    for (const [name, answers] of Object.entries({ reads, writes }))
      if (answers > replicas) return `${name} = ${answers}: expected at most replicas = ${replicas}.`
    return undefined
  },
  build(sim, p) {
    const { replicas, reads, writes, after } = p
    const delays: Delays = measured[p.delays]
    const stream = sim.stream('delays')
    /** Writes start in each data centre in turn, and so do the reads that follow the writes of one data centre. */
    const begins = ({ key, write }: Job): number => (write ? key : Math.floor(key / replicas)) % replicas
    const replica = (place: number): Service => ({
      name: `replica${place}`,
      inside: 0,
      *call(job) {
        const way = begins(job) === place ? 0 : (delays.far ?? 0)
        yield* sim.delay(way + draw(job.write ? delays.write : delays.others, stream))
        job.served?.()
        yield* sim.delay(way + draw(delays.others, stream))
        return undefined
      },
    })
    const calls = Array.from({ length: replicas }, (_, place) => replica(place))
    const store = new ReplicatedStore(sim, { name: 'store', replicas, reads, writes, calls })
    const times = { read: sim.quantiles('read time'), write: sim.quantiles('write time') }

    function* request(key: number, kind: 'read' | 'write'): ProcessBody {
      const since = sim.now
      yield* store.call(Object.assign(new Job(key, since), { key, write: kind === 'write' }))
      times[kind].record(sim.now - since)
    }
    function* writeAndRead(key: number): ProcessBody {
      yield* request(key, 'write')
      yield* sim.delay(after)
      yield* request(key, 'read')
    }
    /** Each key is written and read once, so writes never interfere. */
    function* clients(): ProcessBody {
      for (let key = 0; ; key++) {
        sim.spawn(writeAndRead(key))
        yield* sim.delay(1 / pairs)
      }
    }
    sim.spawn(clients())

    return () => ({ staleReads: store.seen.staleReads, p999ReadTime: times.read, p999WriteTime: times.write })
  },
})

/** One-way message delay, s: a Pareto body mixed with an exponential tail. */
interface Fit {
  /** Fraction of messages drawn from the Pareto body. */
  readonly body: number
  /** Smallest time, s. */
  readonly least: number
  readonly shape: number
  /** Mean time of the tail, s. */
  readonly tail: number
}

/** How long the messages between a coordinator and a replica take. */
interface Delays {
  /** Until a replica has a write. */
  readonly write: Fit
  /** Delay of read requests, and of all responses. */
  readonly others: Fit
  /** Extra one-way delay to a replica in another data centre, s; undefined: a single data centre. */
  readonly far?: number
}

const ms = 1e-3
const network: Fit = { body: 0.9122, least: 0.235 * ms, shape: 10, tail: ms / 1.66 }
const disk: Fit = { body: 0.38, least: 1.05 * ms, shape: 1.51, tail: ms / 0.183 }

/**
 * Delays measured in production stores.
 * @source Bailis et al., Probabilistically bounded staleness for practical partial quorums, PVLDB 5(8), 2012: table 3, and section 5.5 for
 * `wan`, which is `lnkd-disk` with 75 ms between data centres.
 */
const measured = {
  'lnkd-ssd': { write: network, others: network },
  'lnkd-disk': { write: disk, others: network },
  ymmr: {
    write: { body: 0.939, least: 3 * ms, shape: 3.35, tail: ms / 0.0028 },
    others: { body: 0.982, least: 1.5 * ms, shape: 3.8, tail: ms / 0.0217 },
  },
  wan: { write: disk, others: network, far: 75 * ms },
} satisfies Record<string, Delays>

function draw({ body, least, shape, tail }: Fit, stream: RandomStream): number {
  return stream.uniform01() < body ? stream.pareto(shape, least) : stream.exponential(tail)
}

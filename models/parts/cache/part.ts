import type { Counter, ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import { Job } from '../../contract/parts/job.ts'
import { CalledPart, type Options } from '../../contract/parts/called-part.ts'
import { definePart } from '../../contract/parts/part.ts'
import { poolOf, observations } from '../../contract/parts/seen.ts'
import { answered, type Outcome, type Service } from '../../contract/parts/service.ts'
import { keptFor } from '../../contract/slow-times.ts'
import { orWord } from '../../contract/or-word.ts'
import { boolean, choice, count, duration, share } from '../../definition.ts'
import { SharedFetches } from '../../shared/fetching/shared-fetches.ts'
import { Contents, type Entry, policies } from './contents.ts'

const parameters = {
  size: count(1000, 'keys', 'Capacity of the cache in keys; 0 disables caching.', { min: 0, unlimited: true }),
  policy: choice(policies, {
    default: 'lru',
    doc: 'Eviction policy: LRU, FIFO, random or LFU.',
  }),
  timeToLive: duration('unlimited', 'Time to live (TTL) of a key after it is fetched or written.', { above: 0 }),
  renews: boolean('Whether a cache hit resets the time to live of its key (sliding expiration).'),
  starts: choice(['empty', 'full'], 'Initial state of the cache: cold, or filled with the keys 1, 2, 3 and so on.'),
  sharesFetch: boolean('Whether concurrent misses for the same key share one fetch (request coalescing).'),
  hitRatio: orWord(
    'by keys',
    share('90%', 'A fixed hit ratio of reads, or "by keys" to simulate which keys the cache holds.'),
  ),
  writes: choice(['through', 'back'], 'Write policy: write-through, or write-back when the key is evicted.'),
}

const metrics = {
  hits: { unit: '1', doc: 'Hit ratio: fraction of reads served from the cache.' },
  calls: { unit: '1/s', doc: 'Incoming reads and writes per second.' },
  fetches: { unit: '1/s', doc: 'Reads forwarded to the next service per second, after a cache miss.' },
  writesOn: { unit: '1/s', doc: 'Writes forwarded to the next service per second.' },
  kept: { unit: 'keys', doc: 'Number of keys in the cache at the end of the run, including expired ones.' },
}

const check = ({ starts, size }: Resolved<typeof parameters>): string | undefined =>
  starts === 'full' && size === Infinity
    ? 'starts is full but size is unlimited: expected a finite size to fill.'
    : undefined

const observe = observations(
  (sim, name) => ({
    members: [] as Contents[],
    asked: sim.counter(`${name}.calls`),
    reads: sim.counter(`${name}.reads`),
    found: sim.counter(`${name}.hits`),
    fetched: sim.counter(`${name}.fetches`),
    written: sim.counter(`${name}.writes`),
  }),
  {
    hits: ({ found, reads }) => found.count / reads.count,
    calls: ({ asked }) => asked.rate,
    fetches: ({ fetched }) => fetched.rate,
    writesOn: ({ written }) => written.rate,
    kept: ({ members }) => members.reduce((sum, { count }) => sum + count, 0),
  },
)

/** Serves hits itself, and fetches misses from the next service. */
export class Cache extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  readonly contents: Contents
  private readonly next: Service
  /** Draws hit or miss at a fixed ratio; undefined if the contents decide. */
  private readonly drawsHit: (() => boolean) | undefined
  private readonly fetches: SharedFetches<Outcome> | undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options, check)
    const { name } = options
    const { size, policy, timeToLive, starts, sharesFetch, hitRatio } = this.p
    this.next = calledBy(sim, options)
    const hits = sim.stream(`${poolOf(name)}.hits`)
    this.drawsHit = hitRatio === undefined ? undefined : () => hits.uniform01() < hitRatio
    this.fetches = sharesFetch ? new SharedFetches(sim) : undefined
    const stream = sim.stream(`${poolOf(name)}.contents`)
    this.contents = new Contents(size, policy, stream)
    // Random ages, so that the initial keys do not all expire at once.
    if (starts === 'full')
      this.contents.fill(() => sim.expiry(timeToLive === Infinity ? Infinity : timeToLive * stream.uniform01()))
    this.seen = observe(sim, name)
    this.seen.members.push(this.contents)
  }

  /** Empties the cache after a crash; writes not yet written back are lost. */
  restart(): void {
    this.contents.clear()
  }

  call(job: Job): ProcessBody<Outcome> {
    const { seen, sim } = this
    seen.asked.increment()
    const entry = this.contents.find(job.key)
    if (job.write) return this.p.writes === 'back' ? this.writeBack(job) : this.passOn(job, seen.written)
    seen.reads.increment()
    const has = entry !== undefined && (entry.until > sim.now || entry.writtenBy !== undefined)
    if (this.drawsHit?.() ?? has) {
      seen.found.increment()
      if (this.p.renews && entry !== undefined) entry.until = sim.expiry(this.p.timeToLive)
      return answered
    }
    if (this.fetches === undefined) return this.passOn(job, seen.fetched)
    return this.fetches.get(job.key, () => this.passOn(this.copyOf(job), seen.fetched))
  }

  /** Forwards a read or write, and caches the key if that succeeds. */
  private *passOn(job: Job, counter: Counter): ProcessBody<Outcome> {
    counter.increment()
    this.inside++
    try {
      const outcome = yield* this.next.call(job)
      if (outcome === undefined) this.keep(job.key)
      return outcome
    } finally {
      this.inside--
    }
  }

  private *writeBack(job: Job): ProcessBody<Outcome> {
    const entry = this.keep(job.key)
    if (entry === undefined) return yield* this.passOn(job, this.seen.written)
    entry.writtenBy = job
    return undefined
  }

  private keep(key: number): Entry | undefined {
    const { sim } = this
    return this.contents.put(key, sim.expiry(this.p.timeToLive), sim.now, this.onOut)
  }

  /** Writes an evicted dirty key back; no caller waits for that. */
  private readonly onOut = ({ writtenBy }: Entry): void => {
    if (writtenBy === undefined) return
    this.seen.written.increment()
    const write = this.copyOf(writtenBy)
    write.isOver = true
    this.sim.begin(this.next.call(write), undefined)
  }

  private copyOf(job: Job): Job {
    const copy = new Job(job.number, this.sim.now)
    copy.describeAs(job)
    return copy
  }
}

export default definePart({
  name: 'cache',
  title: 'Serves hits itself, and fetches misses from the next service',
  parameters,
  metrics,
  slow: ({ timeToLive }) => [keptFor('the time to live of the cache', timeToLive)],
  added: { hitRatio: 'by keys' },
  dependsOn: {
    size: { hitRatio: 'by keys' },
    policy: { size: { not: 'unlimited' } },
    timeToLive: { hitRatio: 'by keys' },
    renews: { timeToLive: { not: 'unlimited' } },
    starts: { hitRatio: 'by keys' },
  },
  looksAt: ({ writes, hitRatio }) => ({
    key: hitRatio === undefined ? 'nearly always hits, unless its hitRatio is set' : true,
    write: writes === 'back' ? 'has nothing to write back' : true,
  }),
  always: ({ hitRatio }) => (hitRatio === 0 || hitRatio === 1 ? { hits: hitRatio } : {}),
  signs: { hits: { below: 0.02, says: 'the hit ratio is near zero' } },
  flow: ({ size, hitRatio = size === 0 ? 0 : 1 }) => ({ passes: 1 - hitRatio }),
  calls: 'required',
  check,
  make: (sim, options) => new Cache(sim, options),
})

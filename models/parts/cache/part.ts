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
  size: count(1000, 'keys', 'Keys that it has room for; with 0 it keeps nothing, as if there were no cache.', {
    min: 0,
    unlimited: true,
  }),
  policy: choice(policies, {
    default: 'lru',
    doc: 'Eviction policy: LRU, FIFO, random or LFU.',
  }),
  timeToLive: duration('unlimited', 'How long a key may be used after it was fetched or written.', { above: 0 }),
  renews: boolean('Whether the time to live begins again when a key is asked for.'),
  starts: choice(
    ['empty', 'full'],
    'What it has at the beginning: nothing, or the keys from 1 on, as many as there is room for.',
  ),
  sharesFetch: boolean('Whether those who miss a key that is being fetched wait for that fetch.'),
  hitRatio: orWord('by keys', share('90%', 'Share of the reads that it answers; by keys: those of keys that it has.')),
  writes: choice(['through', 'back'], 'When a write is passed on: at once, or when its key makes room for another.'),
}

const metrics = {
  hits: { unit: '1', doc: 'Share of the reads that it answers itself.' },
  calls: { unit: '1/s', doc: 'Reads and writes that come per second.' },
  fetches: { unit: '1/s', doc: 'Reads that it passes on per second.' },
  writesOn: { unit: '1/s', doc: 'Writes that it passes on per second.' },
  kept: { unit: 'keys', doc: 'Keys inside at the end, those too that are too old.' },
}

const check = ({ starts, size }: Resolved<typeof parameters>): string | undefined =>
  starts === 'full' && size === Infinity
    ? 'starts is full and its size unlimited: expected a size that can be filled.'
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
  /** Draws whether it has what is asked for; undefined where its contents say so. */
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
    // Fetched at any time before: what is there at the beginning does not get too old all at once.
    if (starts === 'full')
      this.contents.fill(() => sim.expiry(timeToLive === Infinity ? Infinity : timeToLive * stream.uniform01()))
    this.seen = observe(sim, name)
    this.seen.members.push(this.contents)
  }

  /** After a crash it has nothing, and what only it had is lost. */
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

  /** Has what is behind it read or write, and keeps what was well. */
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

  /** Passes on what was written to a key that makes room: nobody waits for that. */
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
  slow: ({ timeToLive }) => [keptFor('the time for which keys are kept', timeToLive)],
  added: { hitRatio: 'by keys' },
  dependsOn: {
    size: { hitRatio: 'by keys' },
    policy: { size: { not: 'unlimited' } },
    timeToLive: { hitRatio: 'by keys' },
    renews: { timeToLive: { not: 'unlimited' } },
    starts: { hitRatio: 'by keys' },
  },
  looksAt: ({ writes, hitRatio }) => ({
    key: hitRatio === undefined ? 'has nearly always what is asked for, unless its hitRatio says how often' : true,
    write: writes === 'back' ? 'has no writes to keep back' : true,
  }),
  always: ({ hitRatio }) => (hitRatio === 0 || hitRatio === 1 ? { hits: hitRatio } : {}),
  signs: { hits: { below: 0.02, says: 'the hit ratio is near zero' } },
  flow: ({ size, hitRatio = size === 0 ? 0 : 1 }) => ({ passes: 1 - hitRatio }),
  calls: 'required',
  check,
  make: (sim, options) => new Cache(sim, options),
})

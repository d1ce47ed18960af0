import type { Process, ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Job } from '../../contract/parts/job.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import type { Outcome, Service } from '../../contract/parts/service.ts'
import { duration, type Resolved } from '../../definition.ts'

/**
 * How long an entry holds of a cache that begins to fetch, and of one that has the object, s.
 * @source Freedman, Freudenthal, Mazières, Democratizing content publication with Coral, NSDI 2004.
 */
const [whileFetching, whileKept] = [20, 3600]

const parameters = {
  delay: duration('500ms', 'Time until others see what a cache has entered.'),
  way: duration('50ms', 'Time from one cache to another and back.'),
}

/** Options of a `CacheIndex`. */
export type CacheIndexOptions = PartOptions<typeof parameters> & {
  readonly name: string
  /** Who has what no cache has. */
  readonly origin: Service
}

/** What the index asks of a cache: whether it has a key. */
interface Keeper {
  readonly contents: { has(key: number, now: number): boolean }
}

/** What others know of a cache that has an object, or is about to. */
interface Entry {
  readonly from: number
  readonly until: number
  readonly fetch: Process<Outcome>
}

/**
 * An index that says which cache has what, so that caches get from one another what they lack.
 *
 * @example
 * const index = new CacheIndex(sim, { name: 'index', way: '50ms', origin })
 * const cache = new Cache(sim, { name: 'cache', calls: { name: 'index', inside: 0, call: (job) => index.fetch(job, cache) } })
 */
export class CacheIndex {
  private readonly sim: Simulation
  private readonly origin: Service
  private readonly p: Resolved<typeof parameters>
  private readonly entries = new Map<number, Map<Keeper, Entry>>()

  constructor(sim: Simulation, options: CacheIndexOptions) {
    this.sim = sim
    this.origin = options.origin
    this.p = readOptions(options.name, parameters, options)
  }

  /** Gets what a cache does not have, from one that the index names or else from the origin. */
  *fetch(job: Job, cache: Keeper): ProcessBody<Outcome> {
    const other = this.find(job.key)
    const fetch = this.sim.spawn(other === undefined ? this.origin.call(job) : this.ask(other))
    this.enter(job.key, cache, whileFetching, fetch)
    const outcome = yield* fetch
    this.enter(job.key, cache, whileKept, fetch)
    return outcome
  }

  private enter(key: number, cache: Keeper, life: number, fetch: Process<Outcome>): void {
    const { now } = this.sim
    const caches = this.entries.get(key) ?? new Map<Keeper, Entry>()
    const known = caches.get(cache)
    const from = known !== undefined && known.until > now ? known.from : this.sim.expiry(this.p.delay)
    this.entries.set(key, caches.set(cache, { from, until: this.sim.expiry(life), fetch }))
  }

  /** The entry that can be seen for the longest time. Those that have become wrong are forgotten. */
  private find(key: number): Entry | undefined {
    const { now } = this.sim
    const caches = this.entries.get(key)
    for (const [cache, entry] of caches ?? []) {
      if (entry.until <= now || (entry.fetch.done && !cache.contents.has(key, now))) caches!.delete(cache)
      else if (entry.from <= now) return entry
    }
    return undefined
  }

  /** Who is asked for what is on its way to him answers when it has come. */
  private *ask({ fetch }: Entry): ProcessBody<Outcome> {
    const { way } = this.p
    yield* this.sim.delay(way / 2)
    const outcome = yield* fetch
    yield* this.sim.delay(way / 2)
    return outcome
  }
}

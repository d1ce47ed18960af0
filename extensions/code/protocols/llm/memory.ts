import type { Simulation } from '../../../../engine/index.ts'
import type { Fields } from './prompt.ts'

/** A map that forgets old entries, so that a long run does not fill the memory. */
export class Recent<K, V> {
  private readonly least: number
  private size = 0
  private young = new Map<K, V>()
  private old = new Map<K, V>()

  /** @param least total size of the newest entries that are guaranteed to be kept */
  constructor(least: number) {
    this.least = least
  }

  get(key: K): V | undefined {
    return this.young.get(key) ?? this.old.get(key)
  }

  /** Stores an entry. Once the young generation has reached `least`, it replaces the old one, which is forgotten. */
  set(key: K, value: V, size = 1): void {
    if (this.size >= this.least) [this.old, this.young, this.size] = [this.young, new Map(), 0]
    this.size += size
    this.young.set(key, value)
  }
}

/** A prefix that a request has written to the provider's cache, in tokens and seconds. */
export interface CacheEntry {
  readonly tokens: number
  readonly lifetime: number
  usedAt: number
}

/** State that the simulated language-model APIs keep between requests; there is one for each run. */
export class Memory {
  /** Conversations and items of the Responses API, and threads of Anthropic, by their ids. Sizes are bytes. */
  readonly stored = new Recent<string, readonly Fields[]>(100e6)
  /** The last answer that a server has generated for each key: a cache gives it again. */
  readonly generated = new Recent<number, { readonly seed: number; readonly output: number }>(100_000)
  /** The prefixes that requests have written at their breakpoints, by their hashes. */
  readonly cacheEntries = new Recent<number, CacheEntry>(1_000_000)
  /** Seeds the meaningless text of generated answers. */
  readonly seed: number
  /** Requests so far. The number of each gives its answer an id and a seed. */
  requests = 0

  constructor(sim: Simulation) {
    this.seed = sim.stream('code.llm').integer(0, 0x7fff_ffff)
  }
}

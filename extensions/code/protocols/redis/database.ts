import { ReplyError } from './resp.ts'
import { Stream } from './stream.ts'
import { countWhile } from '../../../../models/framework/formulas/bisection.ts'

/** The types of values, by the names that TYPE gives. */
export interface Values {
  string: string
  hash: Map<string, string>
  list: string[]
  set: Set<string>
  zset: SortedSet
  stream: Stream
}
export type Type = keyof Values

export interface Entry {
  readonly type: Type
  readonly value: Values[Type]
  /** ms since 1970; Infinity: never. */
  expiresAt: number
}

/** A client that waits for a key to hold a value of some type. */
export interface Waiter {
  readonly type: Type
  /** Runs its command again. */
  retry(): void
}

/** Sets of listeners, by name. */
export class Listeners<T> extends Map<string, Set<T>> {
  add(name: string, listener: T): void {
    if (this.get(name)?.add(listener) === undefined) this.set(name, new Set([listener]))
  }

  remove(name: string, listener: T): void {
    const all = this.get(name)
    if (all?.delete(listener) && all.size === 0) this.delete(name)
  }
}

const makers = {
  hash: () => new Map(),
  list: () => [],
  set: () => new Set(),
  zset: () => new SortedSet(),
  stream: () => new Stream(),
}

/** One of the numbered databases of a server: keys, their expiry, and who waits for them to change. */
export class Database {
  /** ms since 1970, with a fraction. */
  readonly now: () => number
  /** The clients that WATCH each key. */
  readonly watchers = new Listeners<{ isDirty: boolean }>()
  /** The clients that are blocked on each key, as by BLPOP. */
  readonly waiters = new Listeners<Waiter>()
  private readonly entries = new Map<string, Entry>()
  /** Keys with waiters that the present command has changed. */
  private readonly ready = new Set<string>()
  /** Number of keys at which the expired ones are next removed. Expiry needs no event, since nobody sees a key without asking. */
  private sweepAt = 1024

  constructor(now: () => number) {
    this.now = now
  }

  /** The entry of a key, of any type. An expired one is deleted here, and counts as missing. */
  entry(key: string): Entry | undefined {
    const entry = this.entries.get(key)
    if (entry === undefined || entry.expiresAt > this.now()) return entry
    this.entries.delete(key)
    this.changed(key)
    return undefined
  }

  /** @throws {ReplyError} if the key holds another type */
  get<T extends Type>(key: string, type: T): Values[T] | undefined {
    const entry = this.entry(key)
    if (entry === undefined || entry.type === type) return entry?.value as Values[T] | undefined
    throw new ReplyError('WRONGTYPE Operation against a key holding the wrong kind of value')
  }

  /** The same, but a missing key gets an empty collection, which the caller has to fill. */
  open<T extends keyof typeof makers>(key: string, type: T): Values[T] {
    const found = this.get(key, type)
    if (found !== undefined) return found
    const value = makers[type]() as Values[T]
    this.insert(key, { type, value, expiresAt: Infinity })
    return value
  }

  put(key: string, entry: Entry): void {
    this.insert(key, entry)
    this.changed(key)
  }

  private insert(key: string, entry: Entry): void {
    if (this.entries.size >= this.sweepAt) this.sweepAt = 2 * this.keys().length + 1024
    this.entries.set(key, entry)
  }

  delete(key: string): boolean {
    if (this.entry(key) === undefined) return false
    this.entries.delete(key)
    this.changed(key)
    return true
  }

  /** To be called after each change of a value. An empty collection loses its key. */
  changed(key: string): void {
    const value = this.entries.get(key)?.value
    const isCollection = typeof value === 'object' && !(value instanceof Stream)
    if (isCollection && (Array.isArray(value) ? value.length : value.size) === 0) this.entries.delete(key)
    for (const watcher of this.watchers.get(key) ?? []) watcher.isDirty = true
    if (this.waiters.has(key)) this.ready.add(key)
  }

  /**
   * The same, after so many changes, which may be none.
   * @returns their number
   */
  counted(key: string, changes: number): number {
    if (changes > 0) this.changed(key)
    return changes
  }

  keys(): string[] {
    return [...this.entries.keys()].filter((key) => this.entry(key) !== undefined)
  }

  clear(): void {
    for (const key of this.entries.keys()) this.delete(key)
  }

  /** Serves blocked clients, the longest waiting first. To be called after a whole command or transaction. */
  serveWaiters(): void {
    for (const key of this.ready) {
      this.ready.delete(key)
      for (const waiter of this.waiters.get(key) ?? []) {
        const entry = this.entry(key)
        if (entry === undefined) break
        if (entry.type === waiter.type) waiter.retry()
      }
    }
  }
}

export type Scored = readonly [member: string, score: number]

/** Members in the order of their scores; equal scores are in the order of the members' bytes. */
export class SortedSet {
  /** The same members twice: `scores` to look one up, and `ranked` in sorted order. */
  readonly scores = new Map<string, number>()
  readonly ranked: Scored[] = []

  get size(): number {
    return this.ranked.length
  }

  /** The number of members that come before a bound, by binary search. */
  countWhile(isBefore: (one: Scored) => boolean): number {
    return countWhile(this.ranked, isBefore)
  }

  /** The rank that a member with this score has, or would have. */
  rankOf(member: string, score: number): number {
    return this.countWhile((one) => one[1] < score || (one[1] === score && one[0] < member))
  }

  set(member: string, score: number): void {
    this.delete(member)
    this.scores.set(member, score)
    this.ranked.splice(this.rankOf(member, score), 0, [member, score])
  }

  delete(member: string): boolean {
    const score = this.scores.get(member)
    if (score === undefined) return false
    this.ranked.splice(this.rankOf(member, score), 1)
    return this.scores.delete(member)
  }

  /** Removes the ranks from `start` up to but not including `end`. */
  remove(start: number, end: number): Scored[] {
    const removed = this.ranked.splice(start, end - start)
    for (const [member] of removed) this.scores.delete(member)
    return removed
  }
}

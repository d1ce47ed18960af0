import { countWhile } from '../../../../models/framework/formulas/bisection.ts'

/** The two numbers of an ID, milliseconds and sequence, as the high and the low 64 bits of one. */
export type Id = bigint
export const lastSequence = 2n ** 64n - 1n
export const highestId = 2n ** 128n - 1n
export const idText = (id: Id): string => `${id >> 64n}-${id & lastSequence}`

export interface StreamEntry {
  readonly id: Id
  /** Names and values in turn. */
  readonly fields: readonly string[]
  /** Redis stores entries in nodes, and trimming with `~` removes only whole ones. */
  readonly node: { added: number }
}

/** An entry that has been delivered, and not yet acknowledged. */
export interface Pending {
  consumer: string
  /** ms since 1970. */
  deliveredAt: number
  deliveries: number
}

export interface ConsumerGroup {
  lastDelivered: Id
  readonly pending: Map<Id, Pending>
  readonly consumers: Set<string>
}

/** The default of `stream-node-max-entries`. */
export const entriesPerNode = 100

/** Entries in the order of their IDs. Unlike other collections, a stream keeps its key when it is empty. */
export class Stream {
  readonly entries: StreamEntry[] = []
  readonly groups = new Map<string, ConsumerGroup>()
  /** The highest that was ever added. */
  lastId: Id = 0n

  add(id: Id, fields: readonly string[]): void {
    const last = this.entries.at(-1)?.node
    const node = last !== undefined && last.added < entriesPerNode ? last : { added: 0 }
    node.added++
    this.entries.push({ id, fields, node })
    this.lastId = id
  }

  /** The number of entries with a lower ID, by binary search. */
  rankOf(id: Id): number {
    return countWhile(this.entries, (entry) => entry.id < id)
  }

  get(id: Id): StreamEntry | undefined {
    return this.range(id, id)[0]
  }

  /** At most `count` entries from `first` to `last`, both included. */
  range(first: Id, last: Id, count = Infinity, isReversed = false): StreamEntry[] {
    const start = this.rankOf(first)
    const end = this.rankOf(last + 1n)
    if (isReversed) return this.entries.slice(Math.max(start, end - count), end).toReversed()
    return this.entries.slice(start, Math.min(end, start + count))
  }

  delete(id: Id): boolean {
    return this.get(id) !== undefined && this.entries.splice(this.rankOf(id), 1).length > 0
  }

  /**
   * Removes at most so many of the oldest entries.
   * @returns how many
   */
  trim(count: number, keepsNodesWhole: boolean): number {
    const { entries } = this
    if (keepsNodesWhole) while (count > 0 && entries[count]?.node === entries[count - 1]!.node) count--
    return entries.splice(0, count).length
  }
}

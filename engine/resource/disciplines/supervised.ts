import { SimulationError } from '../../errors.ts'
import type { Queued, QueueDiscipline } from '../queue-discipline.ts'

/** A set in order of insertion. */
export type WaitingSet<Item> = Pick<Set<Item>, 'size' | 'has' | 'delete'> & Iterable<Item> & { add(item: Item): void }

/** A set of items that carry their position. It saves the hash that a `Set` would give each new item. */
export class PlacedSet<Item extends { supervisedAt: number }> implements WaitingSet<Item> {
  size = 0
  /** A deleted item leaves a hole. All from `end` on are holes. */
  private readonly items: (Item | undefined)[] = []
  private end = 0

  add(item: Item): void {
    if (this.end > 2 * this.size + 16) this.closeHoles()
    this.items[(item.supervisedAt = this.end++)] = item
    this.size++
  }

  has(item: Item): boolean {
    // A discipline may name anything.
    return typeof item?.supervisedAt === 'number' && this.items[item.supervisedAt] === item
  }

  delete(item: Item): boolean {
    if (!this.has(item)) return false
    this.items[item.supervisedAt] = undefined
    this.size--
    return true
  }

  *[Symbol.iterator](): Generator<Item, void, undefined> {
    for (let i = 0; i < this.end; i++) if (this.items[i] !== undefined) yield this.items[i]!
  }

  private closeHoles(): void {
    const { items, end } = this
    this.end = 0
    for (let i = 0; i < end; i++) {
      const item = items[i]
      items[i] = undefined
      if (item !== undefined) items[(item.supervisedAt = this.end++)] = item
    }
  }
}

/** Wraps a custom discipline, checks that it keeps its contract, and tracks the waiting items independently of it. */
export class Supervised<Item extends Queued> implements QueueDiscipline<Item>, Iterable<Item> {
  private readonly discipline: QueueDiscipline
  private readonly owner: string
  private readonly waiting: WaitingSet<Item>
  /** The item that `first` returned last, while it waits. */
  private named: Item | undefined = undefined

  /** @param owner begins error messages, such as `Resource "desk"` */
  constructor(owner: string, discipline: QueueDiscipline, waiting: WaitingSet<Item> = new Set()) {
    this.waiting = waiting
    this.owner = owner
    this.discipline = discipline
  }

  get length(): number {
    return this.waiting.size
  }

  get oldest(): Item | undefined {
    for (const item of this.waiting) return item
    return undefined
  }

  join(item: Item, now: number, idle: boolean): boolean {
    if (this.discipline.join(item, now, idle) === false) return false
    this.waiting.add(item)
    return true
  }

  first(now: number): Item | undefined {
    const { length } = this.discipline
    const { size } = this.waiting
    if (length !== size) {
      const remedy = 'join(item) must keep the item unless it returns false, and leave(item) must remove it'
      this.reject(now, `its length is ${length}, but ${size} are waiting`, remedy)
    }
    const item = this.discipline.first(now) as Item | undefined
    if (item !== undefined && !this.waiting.has(item)) {
      this.reject(now, 'first() returned an item that is not waiting', 'leave(item) must remove exactly that item')
    }
    this.named = item
    return item
  }

  leave(item: Item, now: number, served: boolean): void {
    if (!this.waiting.delete(item))
      this.reject(now, 'it dropped an item that is not waiting', 'drop(item) once, from first()')
    if (this.named === item) this.named = undefined
    this.discipline.leave(item, now, served)
  }

  readyAt(now: number): number {
    return this.discipline.readyAt?.(now) ?? Infinity
  }

  /** The item that `first` returned last, then the others in order of arrival. */
  *[Symbol.iterator](): Generator<Item, void, undefined> {
    const { named } = this
    if (named !== undefined) yield named
    for (const item of this.waiting) if (item !== named) yield item
  }

  private reject(now: number, what: string, remedy: string): never {
    const { name } = this.discipline.constructor
    throw new SimulationError(`${this.owner}, queue discipline ${name} at t=${now} s: ${what}: ${remedy}.`)
  }
}

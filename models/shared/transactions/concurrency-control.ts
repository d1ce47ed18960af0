import { Deadlock, type Lease, Locks, type ProcessBody, type Simulation, type Waitable } from '../../../engine/index.ts'
import { choice } from '../../contract/parameter.ts'

/**
 * Keeps transactions apart that read and write objects at the same time. A transaction is any object that stands for it, the same one whenever it
 * begins again; one that is told `false` has to give way.
 *
 * @example
 * const control = concurrencyControl(sim, 'locking')
 * control.begin(transaction)
 * const mayGoOn = (yield* control.read(transaction, 'stock', true)) && (yield* control.write(transaction, 'stock'))
 * if (mayGoOn && control.commit(transaction, ['stock'], ['stock'])) stock--
 * control.end(transaction)
 */
export interface ConcurrencyControl<T extends object, K> {
  /** Starts a transaction, or restarts it. */
  begin(transaction: T): void
  /** Before it reads an object. @param toWrite whether it will write it too */
  read(transaction: T, object: K, toWrite: boolean): ProcessBody<boolean>
  /** Before it prepares to write an object that it has read. */
  write(transaction: T, object: K): ProcessBody<boolean>
  /** Before its writes take place, all of them in this instant. @param read all that it has read @param written all that it writes */
  commit(transaction: T, read: readonly K[], written: readonly K[]): boolean
  /** It is over, or gives way. */
  end(transaction: T): void
  /** Time-average number of transactions that wait for others. */
  readonly waiting: number
}

/** The protocols of `concurrencyControl`. */
export type ControlKind = 'none' | 'locking' | 'optimistic' | 'timestamp'

/** The parameter that says what keeps transactions apart. */
export const controlKind = choice(['none', 'locking', 'optimistic', 'timestamp'], {
  default: 'locking',
  doc: 'What keeps transactions apart: nothing; locks until the end; a check at the end whether anybody has written meanwhile what was read; or the order in which they began.',
})

/**
 * Makes the concurrency control for transactions of type T on objects with keys of type K.
 * @param kind see `controlKind`
 * @param locksLate locking: whether a transaction keeps others from reading what it will write only when it writes, not from when it reads
 */
export function concurrencyControl<T extends object, K>(
  sim: Simulation,
  kind: ControlKind,
  locksLate = false,
): ConcurrencyControl<T, K> {
  if (kind === 'locking') return locking(sim, locksLate)
  if (kind === 'optimistic') return checkAtEnd()
  if (kind === 'timestamp') return inOrderOfBeginning()
  if (kind === 'none') return anything
  throw new RangeError(`concurrencyControl, kind = ${String(kind)}: expected none, locking, optimistic or timestamp.`)
}

/** When a transaction began. @throws RangeError when it has not */
function beginningOf<T extends object>(transaction: T, beginnings: WeakMap<T, number>): number {
  const began = beginnings.get(transaction)
  if (began !== undefined) return began
  throw new RangeError('A transaction reads or commits that has not begun: expected begin(transaction) before that.')
}

/** Whether a transaction may go on: at once, or when it has a lock. */
function* allowed(answer: boolean | Waitable<Lease>): ProcessBody<boolean> {
  if (typeof answer === 'boolean') return answer
  try {
    yield* answer
    return true
  } catch (error) {
    if (error instanceof Deadlock) return false
    throw error
  }
}

/** Lets everybody do everything. */
const anything: ConcurrencyControl<object, unknown> = {
  begin: () => {},
  read: () => allowed(true),
  write: () => allowed(true),
  commit: () => true,
  end: () => {},
  waiting: 0,
}

/** Many may read an object, or one may write it, until the transaction is over. */
function locking<T extends object, K>(sim: Simulation, locksLate: boolean): ConcurrencyControl<T, K> {
  /** Which transaction was the first to begin, and so on. One that begins again keeps its place, so that everybody gets through. */
  const places = new WeakMap<T, number>()
  let begun = 0
  const later = (one: T, other: T): T => (beginningOf(other, places) > beginningOf(one, places) ? other : one)
  // Of those who wait for one another the last to come gives way.
  const locks = new Locks<T, K>(sim, { name: 'locks', victim: (circle) => circle.reduce(later) })
  return {
    ...anything,
    begin: (transaction) => void (places.has(transaction) || places.set(transaction, begun++)),
    read: (transaction, object, toWrite) =>
      allowed(locks.acquire(transaction, object, { shared: !toWrite || locksLate })),
    write: (transaction, object) => allowed(locks.acquire(transaction, object)),
    end: (transaction) => locks.release(transaction),
    get waiting() {
      return locks.queue.mean
    },
  }
}

/**
 * Whoever has read what others have written since it began gives way at its end, be it that it read it only then.
 * @source Kung and Robinson, On optimistic methods for concurrency control, ACM TODS 6(2), 1981: serial validation
 */
function checkAtEnd<T extends object, K>(): ConcurrencyControl<T, K> {
  /** How many transactions had committed when each began, and when each object was written. */
  const [began, writing] = [new WeakMap<T, number>(), new Map<K, number>()]
  let commits = 0
  return {
    ...anything,
    begin: (transaction) => void began.set(transaction, commits),
    commit(transaction, read, written) {
      const since = beginningOf(transaction, began)
      if (read.some((object) => (writing.get(object) ?? 0) > since)) return false
      commits++
      for (const object of written) writing.set(object, commits)
      return true
    },
  }
}

/**
 * Has everything happen as if each transaction had been done whole when it began: who comes too late for that gives way.
 * @source Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems (1987), section 4.2
 */
function inOrderOfBeginning<T extends object, K>(): ConcurrencyControl<T, K> {
  const numbers = new WeakMap<T, number>()
  /** The latest transaction that has read each object, and that has written it. */
  const [reading, writing] = [new Map<K, number>(), new Map<K, number>()]
  const latest = (of: ReadonlyMap<K, number>, object: K): number => of.get(object) ?? 0
  let begun = 0
  return {
    ...anything,
    begin: (transaction) => void numbers.set(transaction, ++begun),
    read(transaction, object) {
      const number = beginningOf(transaction, numbers)
      if (number < latest(writing, object)) return allowed(false)
      reading.set(object, Math.max(number, latest(reading, object)))
      return allowed(true)
    },
    commit(transaction, _read, written) {
      const number = beginningOf(transaction, numbers)
      const isLate = (object: K): boolean => number < Math.max(latest(reading, object), latest(writing, object))
      if (written.some(isLate)) return false
      for (const object of written) writing.set(object, number)
      return true
    },
  }
}

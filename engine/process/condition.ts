import { ProcessFailed, SimulationError } from '../errors.ts'
import type { Scheduler } from '../time/scheduler.ts'
import {
  DelegateWaiter,
  isSingle,
  type Owner,
  type ProcessBody,
  settled,
  Wait,
  type Waitable,
  type Waiter,
} from './waitable.ts'
import type { Process } from './process.ts'

/** Starts a process for a part that is a generator. */
export type Spawn = (body: ProcessBody<unknown>) => Process<unknown>

/** What `anyOf` returns: the position of the waitable that came first, and its value; index -1 for an empty list. */
export interface First<T> {
  readonly index: number
  readonly value: T
}

/** A *part* is one of the waitables of an `anyOf` or `allOf` (a *combination*). This waits for it and reports back. */
class Part extends DelegateWaiter {
  /** The wait, until it is over. */
  wait: Wait | undefined = undefined
  /** The wait, once it is over. */
  ended: Wait | undefined = undefined
  /** The process that runs a part that is a generator. */
  process: Process<unknown> | undefined = undefined
  private readonly whole: Combination<unknown>
  private readonly index: number

  constructor(whole: Combination<unknown>, index: number) {
    super()
    this.whole = whole
    this.index = index
  }

  get owner(): Owner | undefined {
    return this.whole.owner
  }

  get scheduler(): Scheduler {
    return this.whole.scheduler
  }

  get mayLose(): boolean {
    return true
  }

  wake(value: unknown): void {
    this.ended = this.wait
    this.wait = undefined
    this.whole.partEnded(this.index, value)
  }

  fail(error: unknown): void {
    this.wait = undefined
    this.whole.partFailed(error)
  }

  /** Gives the part up if it is not over. */
  giveUp(): void {
    const { wait } = this
    this.wait = undefined
    if (wait === undefined) return
    wait.detach(this)
    if (this.process !== undefined) cancelPart(this.process)
  }
}

/** Waits for several waitables on behalf of one waiter. The first failure of a part is the failure of the whole. */
abstract class Combination<T> extends Wait<T> {
  protected waiter: Waiter | undefined = undefined
  private readonly waitables: readonly Waitable<unknown>[]
  readonly scheduler: Scheduler
  private readonly spawn: Spawn
  private readonly parts: Part[] = []

  constructor(scheduler: Scheduler, waitables: readonly Waitable<unknown>[], spawn: Spawn) {
    super()
    this.scheduler = scheduler
    this.waitables = waitables
    this.spawn = spawn
  }

  /** The process on whose behalf the parts wait. */
  get owner(): Owner | undefined {
    return this.waiter?.owner
  }

  /** Begins the parts in order, up to the first that settles the whole without waiting. */
  begin(): { over: boolean; value?: T } {
    try {
      let over = this.waitables.length === 0
      for (const [index, waitable] of this.waitables.entries()) {
        over = this.beginPart(index, waitable)
        if (over) break
      }
      if (!over) return { over }
      this.giveUpParts()
      return { over, value: this.collect() }
    } catch (error) {
      // A part could not begin, at a full queue for instance: the others are given up with it.
      this.detach()
      throw error
    }
  }

  /** Parts began when the iterator was made, so the waiter only has to be noted. */
  attach(waiter: Waiter): void {
    this.waiter = waiter
  }

  /** Nobody will get the values. */
  detach(): void {
    this.giveUpParts()
    this.undo()
  }

  override undo(): void {
    for (const [index, value] of this.held()) undo(this.parts[index]!.ended, value)
  }

  /** Takes the value of one part. If that ends the whole, it gives up the other parts and wakes the waiter. */
  partEnded(index: number, value: unknown): void {
    if (!this.settle(index, value)) return
    this.giveUpParts()
    this.waiter?.wake(this.collect())
  }

  partFailed(error: unknown): void {
    this.detach()
    this.waiter?.fail(error)
  }

  override describe(): string {
    const waits = this.parts.flatMap((part) => (part.wait === undefined ? [] : [part.wait.describe(part)]))
    return `${this.word} of (${waits.join(', ')})`
  }

  private giveUpParts(): void {
    for (const part of this.parts) part.giveUp()
  }

  private beginPart(index: number, waitable: Waitable<unknown>): boolean {
    const part = new Part(this as Combination<unknown>, index)
    this.parts.push(part)
    if (!isWaitable(waitable)) refuseWaitable(`${this.word}Of, part ${index + 1}`, waitable)
    this.scheduler.skipNone()
    const iterator = waitable[Symbol.iterator]()
    if (!isSingle(iterator)) part.process = this.spawn(iterator)
    const first = (part.process?.[Symbol.iterator]() ?? iterator).next()
    if (first.done) return this.settle(index, first.value)
    const wait = first.value as unknown as Wait
    wait.attach(part)
    part.wait = wait
    return false
  }

  /** `any` or `all`, for messages. */
  protected abstract readonly word: string
  /** Notes the end of one part; true when the whole is over. */
  protected abstract settle(index: number, value: unknown): boolean
  /** The result of the whole, once it is over. */
  protected abstract collect(): T
  /** Values of parts that have ended, each with its position. */
  protected abstract held(): Iterable<readonly [index: number, value: unknown]>
}

class AnyOf<T> extends Combination<First<T>> {
  protected readonly word = 'any'
  private first: First<T> | undefined = undefined

  protected settle(index: number, value: unknown): boolean {
    this.first = { index, value: value as T }
    return true
  }

  protected collect(): First<T> {
    return this.first ?? { index: -1, value: undefined as T }
  }

  protected held(): (readonly [number, T])[] {
    return this.first === undefined ? [] : [[this.first.index, this.first.value]]
  }
}

class AllOf<T> extends Combination<T[]> {
  protected readonly word = 'all'
  private readonly values: T[] = []
  private missing: number

  constructor(scheduler: Scheduler, waitables: readonly Waitable<unknown>[], spawn: Spawn) {
    super(scheduler, waitables, spawn)
    this.missing = waitables.length
  }

  protected settle(index: number, value: unknown): boolean {
    this.values[index] = value as T
    return --this.missing === 0
  }

  protected collect(): T[] {
    return this.values
  }

  protected held(): Iterable<readonly [number, T]> {
    return this.values.entries()
  }
}

/** Ends with the first of the waitables to end; the others are given up: requests leave queues, delays are cancelled. */
export function anyOf<T>(scheduler: Scheduler, waitables: readonly Waitable<T>[], spawn: Spawn): Waitable<First<T>> {
  return combined(() => new AnyOf<T>(scheduler, waitables, spawn))
}

/** Ends when all have ended, with their values in the order given. */
export function allOf<T>(scheduler: Scheduler, waitables: readonly Waitable<T>[], spawn: Spawn): Waitable<T[]> {
  return combined(() => new AllOf<T>(scheduler, waitables, spawn))
}

function combined<T>(create: () => Combination<T>): Waitable<T> {
  return {
    [Symbol.iterator]() {
      const combination = create()
      const { over, value } = combination.begin()
      return over ? settled(value as T) : combination[Symbol.iterator]()
    },
  }
}

export const isWaitable = (given: unknown): boolean =>
  typeof (given as Partial<Waitable<unknown>> | undefined)?.[Symbol.iterator] === 'function' && !Array.isArray(given)

/** @throws SimulationError that says what was expected */
export function refuseWaitable(where: string, given: unknown): never {
  const hint = typeof given === 'function' ? ', not the function that makes it: call it' : ''
  throw new SimulationError(`${where}: expected something to wait for${hint}.`)
}

/**
 * Cancels the process of a generator that is no longer waited for.
 * @throws ProcessFailed when one of its `finally` blocks throws
 */
export function cancelPart(process: Process<unknown>): void {
  try {
    process.cancel()
  } catch (error) {
    throw error instanceof ProcessFailed ? error : new ProcessFailed(process.name, process.scheduler.now, error)
  }
}

/** Takes back what a wait has brought: an item returns to its store, a lease to its resource. */
export function undo(ended: Wait | undefined, value: unknown): void {
  if (ended?.undo !== undefined) ended.undo()
  else if (isDisposable(value)) value[Symbol.dispose]()
}

function isDisposable(value: unknown): value is Disposable {
  return typeof value === 'object' && value !== null && Symbol.dispose in value
}

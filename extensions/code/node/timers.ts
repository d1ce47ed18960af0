import { AsyncResource } from 'node:async_hooks'
import { promisify } from 'node:util'
import type { EventHandle } from '../../../engine/index.ts'
import type { CodeProcess } from './code-process.ts'

type Callback = (...given: unknown[]) => void
/** The longest delay that Node accepts, ms. It treats a longer one as 1 ms. */
const longest = 2 ** 31 - 1

/** What `setTimeout`, `setInterval` and `setImmediate` return. */
export class Timeout {
  /** Its number, once somebody has asked for it. */
  private id = 0
  private readonly timers: Timers
  private readonly action: () => void
  /** ms; 0 for an immediate. */
  private readonly delay: number
  private readonly repeats: boolean
  private handle: EventHandle | undefined = undefined
  private isRef = true
  private isClosed = false
  private hasRepeated = false
  /** The id that links the start and the end of this timer in the trace. */
  private wait = 0

  constructor(timers: Timers, callback: Callback, given: readonly unknown[], delay: number, repeats: boolean) {
    if (typeof callback !== 'function') throw new TypeError('The "callback" argument must be of type function.')
    // The code's own AsyncLocalStorage keeps its value across timers.
    const scope = timers.keepsContext ? new AsyncResource('Timeout') : undefined
    this.timers = timers
    this.action = () =>
      scope === undefined ? callback.apply(this, given as unknown[]) : scope.runInAsyncScope(callback, this, ...given)
    this.delay = delay
    this.repeats = repeats
    this.arm()
  }

  private arm(): void {
    const { host } = this.timers
    // It may be cleared while it waits for the event loop.
    const fire = (): void => (this.handle === handle ? this.fire() : undefined)
    const handle = host.later(this.delay / 1000, () => host.inTurn(this.delay === 0 ? 'check' : 'timers', fire))
    this.handle = handle
    this.count(1)
    if (host.isTraced) this.wait = host.trace('timer', `${this.delay} ms`)
  }

  /** Updates the process's count of pending waits. Unreferenced timers and intervals that have fired do not count. */
  private count(change: number): void {
    if (this.isRef && !this.hasRepeated && this.handle !== undefined) this.timers.host.waits += change
  }

  private disarm(how: 'fired' | 'cleared'): void {
    const { host } = this.timers
    if (this.handle === undefined) return
    if (how === 'cleared') host.sim.cancel(this.handle)
    if (host.isTraced) host.trace(how, `${this.delay} ms`, this.wait)
    this.count(-1)
    this.handle = undefined
  }

  private fire(): void {
    this.disarm('fired')
    this.hasRepeated = this.repeats
    if (this.repeats) this.arm()
    else this.timers.byNumber.delete(this.id)
    this.action()
  }

  close(): this {
    this.disarm('cleared')
    this.isClosed = true
    this.timers.byNumber.delete(this.id)
    return this
  }

  refresh(): this {
    this.disarm('cleared')
    if (!this.isClosed) this.arm()
    return this
  }

  ref(): this {
    return this.keepsAlive(true)
  }

  unref(): this {
    return this.keepsAlive(false)
  }

  private keepsAlive(isRef: boolean): this {
    this.count(-1)
    this.isRef = isRef
    this.count(1)
    return this
  }

  hasRef(): boolean {
    return this.isRef
  }

  [Symbol.toPrimitive](): number {
    if (this.id === 0) this.timers.byNumber.set((this.id = ++this.timers.numbered), this)
    return this.id
  }

  [Symbol.dispose](): void {
    this.close()
  }
}

interface WaitOptions {
  readonly signal?: AbortSignal
  readonly ref?: boolean
}

/** The timers of one process, on the clock of the simulation. */
export class Timers {
  readonly host: CodeProcess
  /** The timers that the code has converted to numbers, so that `clearTimeout` can find them by those. */
  readonly byNumber = new Map<number, Timeout>()
  /** The last number that was given to a timer. */
  numbered = 0
  /** Whether timers restore the async context. builtins.ts sets it when the code makes an AsyncLocalStorage or hook. */
  keepsContext = false

  constructor(host: CodeProcess) {
    this.host = host
  }

  /** As in Node, a delay is a whole number of milliseconds, and at least 1. */
  start(callback: Callback, delay: unknown, given: readonly unknown[] = [], repeats = false): Timeout {
    const ms = Number(delay)
    return new Timeout(this, callback, given, ms >= 1 && ms <= longest ? Math.trunc(ms) : 1, repeats)
  }

  immediate(callback: Callback, given: readonly unknown[] = []): Timeout {
    return new Timeout(this, callback, given, 0, false)
  }

  /** `node:timers`, which are also globals. */
  readonly module = (() => {
    const clear = (timer: unknown): void =>
      void (timer instanceof Timeout ? timer : this.byNumber.get(Number(timer)))?.close()
    const promises = this.promises()
    const setTimeout = (callback: Callback, delay?: number, ...given: unknown[]): Timeout =>
      this.start(callback, delay, given)
    const setImmediate = (callback: Callback, ...given: unknown[]): Timeout => this.immediate(callback, given)
    return {
      setTimeout: Object.assign(setTimeout, { [promisify.custom]: promises.setTimeout }),
      setImmediate: Object.assign(setImmediate, { [promisify.custom]: promises.setImmediate }),
      setInterval: (callback: Callback, delay?: number, ...given: unknown[]): Timeout =>
        this.start(callback, delay, given, true),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
      promises,
    }
  })()

  /** `node:timers/promises`. */
  private promises(): Record<'setTimeout' | 'setImmediate' | 'setInterval' | 'scheduler', object> {
    const waiting = <T>(
      start: (done: () => void) => Timeout,
      value: T,
      { signal, ref }: WaitOptions = {},
    ): Promise<T> =>
      new Promise((resolve, reject) => {
        if (signal?.aborted) return reject(abortError(signal))
        const abort = (): void => (timer.close(), reject(abortError(signal!)))
        const timer = start(() => (signal?.removeEventListener('abort', abort), resolve(value)))
        if (ref === false) timer.unref()
        signal?.addEventListener('abort', abort, { once: true })
      })
    const setTimeout = <T>(delay?: number, value?: T, options?: WaitOptions): Promise<T | undefined> =>
      waiting((done) => this.start(done, delay), value, options)
    const setImmediate = <T>(value?: T, options?: WaitOptions): Promise<T | undefined> =>
      waiting((done) => this.immediate(done), value, options)
    const every = (tick: () => void, delay: unknown): Timeout => this.start(tick, delay, [], true)
    async function* setInterval<T>(
      delay?: number,
      value?: T,
      { signal }: WaitOptions = {},
    ): AsyncGenerator<T | undefined> {
      let due = 0
      let wake: (() => void) | undefined
      const timer = every(() => (due++, wake?.()), delay)
      signal?.addEventListener('abort', () => wake?.(), { once: true })
      try {
        for (; ; due--) {
          if (due === 0 && !signal?.aborted) await new Promise<void>((resolve) => (wake = resolve))
          if (signal?.aborted) throw abortError(signal)
          yield value
        }
      } finally {
        timer.close()
      }
    }
    const wait = (delay?: number, options?: WaitOptions): Promise<unknown> => setTimeout(delay, undefined, options)
    return { setTimeout, setImmediate, setInterval, scheduler: { wait, yield: () => setImmediate() } }
  }
}

function abortError({ reason }: AbortSignal): Error {
  return Object.assign(new Error('The operation was aborted', { cause: reason }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  })
}

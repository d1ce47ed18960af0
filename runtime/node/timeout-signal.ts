import type { Timers } from './timers.ts'

/** What `fetch` needs of an `AbortSignal`. */
export interface Abortable {
  readonly aborted: boolean
  readonly reason: unknown
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** The key under which the proxy of a signal returns its `TimeOut`. */
const behind = Symbol('time-out')

/**
 * The state of `AbortSignal.timeout` in simulated time. Creating a real signal takes longer than all the rest of a
 * call, so one is made only if something other than the simulated `fetch` uses it.
 */
class TimeOut implements Abortable {
  aborted = false
  readonly reason: unknown
  private listeners: (() => void)[] = []
  private controller: AbortController | undefined = undefined

  constructor(reason: unknown) {
    this.reason = reason
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.listeners.push(listener)
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.listeners = this.listeners.filter((one) => one !== listener)
  }

  readonly abort = (): void => {
    this.aborted = true
    for (const listener of this.listeners) listener()
    this.controller?.abort(this.reason)
  }

  get real(): AbortSignal {
    this.controller ??= new AbortController()
    if (this.aborted) this.controller.abort(this.reason)
    return this.controller.signal
  }
}

/** Makes a `TimeOut` look like an `AbortSignal`, by forwarding to the real one. */
const asSignal: ProxyHandler<TimeOut> = {
  get(state, key) {
    if (key === behind) return state
    const member = Reflect.get(state.real, key) as unknown
    return typeof member === 'function' && key !== 'constructor' ? member.bind(state.real) : member
  },
  set: ({ real }, key, value) => Reflect.set(real, key, value),
  has: ({ real }, key) => key in real,
  getPrototypeOf: () => AbortSignal.prototype,
  ownKeys: () => [],
}

/** A signal in the form that is quickest to listen to. */
export const abortableOf = (signal: AbortSignal | null | undefined): Abortable | undefined =>
  signal === null || signal === undefined ? undefined : ((Reflect.get(signal, behind) as TimeOut | undefined) ?? signal)

/** The `AbortSignal` of a process, whose `timeout` runs on its timers. */
export function abortSignalOf(timers: Timers): object {
  // One for all: making its stack is slow too, and shows nothing but a timer.
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
  const statics: Readonly<Record<PropertyKey, unknown>> = {
    __proto__: null,
    timeout(delay: number): object {
      const state = new TimeOut(reason)
      timers.start(state.abort, delay).unref()
      return new Proxy(state, asSignal)
    },
    // Node holds the sources of such a signal by weak references.
    any: (signals: Iterable<AbortSignal>) =>
      AbortSignal.any(Array.from(signals, (one) => (Reflect.get(one, behind) as TimeOut | undefined)?.real ?? one)),
  }
  return new Proxy(AbortSignal, { get: (real, key) => statics[key] ?? (Reflect.get(real, key) as unknown) })
}

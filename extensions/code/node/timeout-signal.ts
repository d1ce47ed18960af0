import type { Timers } from './timers.ts'

/** The `AbortSignal` of a process, whose `timeout` runs on its timers. */
export function abortSignalOf(timers: Timers): object {
  // All signals share this error: making its stack is slow, and shows nothing but a timer.
  const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
  const timeout = (delay: number): AbortSignal => {
    const controller = new AbortController()
    timers.start(() => controller.abort(reason), delay).unref()
    return controller.signal
  }
  return new Proxy(AbortSignal, {
    get: (real, key) => (key === 'timeout' ? timeout : (Reflect.get(real, key) as unknown)),
  })
}

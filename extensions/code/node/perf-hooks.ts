import perfHooks, { type RecordableHistogram } from 'node:perf_hooks'
import { changed } from './changed.ts'
import type { Clocks } from './clock.ts'
import type { Timeout, Timers } from './timers.ts'
import { doubtful, warn } from './warnings.ts'

class PerformanceEntry {
  readonly name: string
  readonly entryType: string
  /** These two in ms. */
  readonly startTime: number
  readonly duration: number
  readonly detail: unknown

  constructor(name: string, entryType: string, start: number, end: number, detail: unknown = null) {
    this.name = name
    this.entryType = entryType
    this.startTime = start
    this.duration = end - start
    this.detail = detail
  }

  toJSON(): object {
    return Object.assign({}, this)
  }
}

class PerformanceMeasure extends PerformanceEntry {}

class PerformanceObserverEntryList {
  private readonly entries: readonly PerformanceEntry[]

  constructor(entries: readonly PerformanceEntry[]) {
    this.entries = entries
  }

  getEntries(): PerformanceEntry[] {
    return this.getEntriesByName()
  }

  getEntriesByType(type: string): PerformanceEntry[] {
    return this.getEntriesByName(undefined, type)
  }

  getEntriesByName(name?: string, type?: string): PerformanceEntry[] {
    return this.entries.filter((one) => matches(one, name, type)).toSorted((a, b) => a.startTime - b.startTime)
  }
}

const matches = (entry: PerformanceEntry, name = entry.name, type = entry.entryType): boolean =>
  entry.name === name && entry.entryType === type

/** The types of the entries that code makes. Node itself makes the others, such as `gc` and `http`. */
const simulatedTypes = ['function', 'mark', 'measure']

/** The entries of one process, and their observers. */
function timelineOf(timers: Timers) {
  let entries: PerformanceEntry[] = []
  const observers = new Set<PerformanceObserver>()
  const checkTypes = (types: readonly string[]): void => {
    const others = types.filter((type) => !simulatedTypes.includes(type)).join(', ')
    if (others !== '')
      warn(timers.host, `observes performance entries (${others}), and gets none: they are not simulated`)
  }
  class PerformanceObserver {
    static readonly supportedEntryTypes = [...simulatedTypes]
    #types: readonly string[] = []
    readonly #pending: PerformanceEntry[] = []
    readonly #deliver: () => void

    constructor(callback: (list: PerformanceObserverEntryList, observer: PerformanceObserver) => void) {
      this.#deliver = () =>
        this.#pending.length > 0 && callback.call(this, new PerformanceObserverEntryList(this.takeRecords()), this)
    }

    observe({
      type = '',
      entryTypes,
      buffered,
    }: { type?: string; entryTypes?: string[]; buffered?: boolean } = {}): void {
      checkTypes(entryTypes ?? [type])
      this.#types = entryTypes ?? [...this.#types, type]
      observers.add(this)
      if (buffered) for (const entry of entries) if (entry.entryType === type) this.offer(entry)
    }

    offer(entry: PerformanceEntry): void {
      if (this.#types.includes(entry.entryType) && this.#pending.push(entry) === 1) timers.immediate(this.#deliver)
    }

    takeRecords(): PerformanceEntry[] {
      return this.#pending.splice(0)
    }

    disconnect(): void {
      observers.delete(this)
      this.#types = []
      this.#pending.length = 0
    }
  }
  return {
    PerformanceObserver,
    add(entry: PerformanceEntry): PerformanceEntry {
      if (entry.entryType !== 'function') entries.push(entry)
      for (const observer of observers) observer.offer(entry)
      return entry
    },
    find(name?: string, type?: string): PerformanceEntry[] {
      if (type !== undefined) checkTypes([type])
      return new PerformanceObserverEntryList(entries).getEntriesByName(name, type)
    },
    latestMark: (name: unknown) => entries.findLast((one) => one.name === name && one.entryType === 'mark'),
    clear: (name: string | undefined, type: string) =>
      void (entries = entries.filter((one) => !matches(one, name, type))),
  }
}

/** What `eventLoopUtilization` returns. Times in ms. */
interface Utilisation {
  readonly idle: number
  readonly active: number
  readonly utilization: number
}

const utilisation = (idle: number, active: number): Utilisation => ({
  idle,
  active,
  utilization: active / (idle + active) || 0,
})

/** `performance` with its classes, and `node:perf_hooks`, of a process that starts now. */
export function performanceOf(timers: Timers, { age: now, Date }: Clocks): { globals: object; module: () => object } {
  const { host } = timers
  const startedAt = host.sim.now
  const { PerformanceObserver, add, find, latestMark, clear } = timelineOf(timers)
  const timeOf = (mark: unknown, usual: number): number =>
    typeof mark === 'number' ? mark : (latestMark(mark)?.startTime ?? usual)
  class PerformanceMark extends PerformanceEntry {
    constructor(name: string, options?: { startTime?: number; detail?: unknown }) {
      const time = options?.startTime ?? now()
      super(name, 'mark', time, time, options?.detail)
    }
  }
  /** Since the start, since `earlier`, or from `earliest` to `earlier`. */
  function eventLoopUtilization(earlier?: Utilisation, earliest?: Utilisation): Utilisation {
    const present = utilisation(1000 * (host.sim.now - startedAt - host.busyTime), 1000 * host.busyTime)
    const [to, from] = earliest === undefined ? [present, earlier] : [earlier!, earliest]
    return from === undefined ? to : utilisation(to.idle - from.idle, to.active - from.active)
  }
  function timerify(timed: (...given: unknown[]) => unknown, options?: { histogram?: RecordableHistogram }): unknown {
    const timing = <T>(given: unknown[], call: () => T): T => {
      const start = now()
      const end = (): void => {
        options?.histogram?.record(nanoseconds(now() - start))
        add(Object.assign(new PerformanceEntry(timed.name, 'function', start, now(), given), given))
      }
      const result = call() as T & Partial<Promise<unknown>>
      return typeof result?.finally === 'function' ? (result.finally(end) as T) : (end(), result)
    }
    return new Proxy(timed, {
      apply: (_, self, given) => timing(given, () => timed.apply(self, given)),
      construct: (_, given, subclass) => timing(given, () => Reflect.construct(timed, given, subclass) as object),
    })
  }
  const timeOrigin = Date.now() - now()
  const nodeTiming = {
    name: 'node',
    entryType: 'node',
    startTime: 0,
    nodeStart: 0,
    v8Start: 0,
    environment: 0,
    bootstrapComplete: now(),
    loopStart: now(),
    loopExit: -1,
    get duration() {
      return now()
    },
    get idleTime() {
      return eventLoopUtilization().idle
    },
  }
  class Performance extends EventTarget {}
  const performance = Object.assign(new Performance(), {
    now,
    timeOrigin,
    nodeTiming,
    timerify,
    eventLoopUtilization,
    mark: (name: string, options?: object) => add(new PerformanceMark(name, options)),
    measure(
      name: string,
      from?: string | { start?: unknown; end?: unknown; duration?: number; detail?: unknown },
      to?: string,
    ) {
      const { start, end = to, duration, detail } = typeof from === 'string' ? { start: from } : (from ?? {})
      const last = timeOf(end, duration === undefined ? now() : timeOf(start, 0) + duration)
      const first = timeOf(start, duration === undefined ? 0 : last - duration)
      return add(new PerformanceMeasure(name, 'measure', first, last, detail))
    },
    getEntries: () => find(),
    getEntriesByName: find,
    getEntriesByType: (type: string) => find(undefined, type),
    clearMarks: (name?: string) => clear(name, 'mark'),
    clearMeasures: (name?: string) => clear(name, 'measure'),
    // undici marks each of its requests, so the warning comes when such entries are read.
    markResourceTiming() {},
    clearResourceTimings() {},
    setResourceTimingBufferSize() {},
    toJSON: () => ({ nodeTiming, timeOrigin, eventLoopUtilization: eventLoopUtilization() }),
  })
  const globals = {
    performance,
    Performance,
    PerformanceEntry,
    PerformanceMark,
    PerformanceMeasure,
    PerformanceObserver,
    PerformanceObserverEntryList,
  }
  const module = (): object =>
    changed(perfHooks, {
      ...globals,
      ...doubtful(host, 'perf_hooks', perfHooks, 'createSlidingWindowHistogram importHistogram'),
      timerify,
      eventLoopUtilization,
      createHistogram: (options?: object) => histogramOn(now, options),
      monitorEventLoopDelay: ({ resolution = 10 } = {}) => delayMonitor(timers, resolution),
    })
  return { globals, module }
}

/** A histogram of Node takes no value below 1. */
const nanoseconds = (ms: number): number => Math.max(1, Math.round(1e6 * ms))

/**
 * A histogram whose `recordDelta` reads a given clock.
 * @param now ms
 */
function histogramOn(now: () => number, options?: object): RecordableHistogram {
  const histogram = perfHooks.createHistogram(options)
  const reset = histogram.reset.bind(histogram)
  let last: number | undefined
  return Object.assign(histogram, {
    recordDelta() {
      if (last !== undefined) histogram.record(nanoseconds(now() - last))
      last = now()
    },
    reset: () => ((last = undefined), reset()),
  })
}

/** As in Node, it records the time between two ticks of a timer, in ns. That includes the `resolution`, in ms. */
function delayMonitor(timers: Timers, resolution: number): object {
  const histogram = histogramOn(() => 1000 * timers.host.sim.now)
  let timer: Timeout | undefined
  const switchTo = (isOn: boolean): boolean => {
    if (isOn === (timer !== undefined)) return false
    timer?.close()
    timer = isOn ? timers.start(histogram.recordDelta, resolution, [], true).unref() : undefined
    return true
  }
  return Object.assign(histogram, {
    enable: () => switchTo(true),
    disable: () => switchTo(false),
    [Symbol.dispose]: () => switchTo(false),
  })
}

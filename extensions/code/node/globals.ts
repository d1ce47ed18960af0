import { EventEmitter } from 'node:events'
import { changed } from './changed.ts'
import type { CodeProcess } from './code-process.ts'
import { localeOf, localReplacements } from './locale.ts'
import { machine } from './node-process.ts'
import type { Timers } from './timers.ts'
import { doubtful } from './warnings.ts'

/** A `WeakRef` that never loses its target: garbage collection would make runs differ. */
class KeptRef<T extends object> {
  private readonly target: T

  constructor(target: T) {
    this.target = target
  }

  deref(): T {
    return this.target
  }
}

/** A `FinalizationRegistry` that never calls back, for the same reason. */
class SilentRegistry {
  register(): void {}

  unregister(): boolean {
    return false
  }
}

/** Globals of the language and of the web whose behaviour depends on real time, on other threads or on chance. */
export function languageGlobals(host: CodeProcess, timers: Timers, age: () => number): Record<string, unknown> {
  const stream = host.sim.stream(`${host.name}.random`)
  const refused = (name: string, remedy: string) =>
    function (): never {
      return host.refuse(`uses ${name}, which is not simulated`, remedy)
    }
  const { WebAssembly: wasm } = globalThis as unknown as {
    WebAssembly: Record<'Module' | 'Instance', new (...given: unknown[]) => object>
  }
  const stamped = (original: typeof Event | typeof CustomEvent): unknown =>
    new Proxy(original, {
      construct: (...given) => Object.defineProperty(Reflect.construct(...given), 'timeStamp', { value: age() }),
    })
  return {
    Math: changed(Math, { random: () => stream.uniform01() }),
    // reflect-metadata keeps its state there.
    Reflect: changed(Reflect),
    AbortSignal: abortSignalOf(timers),
    queueMicrotask: (callback: () => void) =>
      queueMicrotask(() => {
        try {
          host.step()
          callback()
        } catch (error) {
          host.uncaught(error)
        }
      }),
    navigator: {
      hardwareConcurrency: machine.cores,
      language: localeOf(host.env),
      platform: 'linux',
      userAgent: 'Node.js',
    },
    Event: stamped(Event),
    CustomEvent: stamped(CustomEvent),
    File: new Proxy(File, {
      construct: (target, [bits, name, options], subclass) =>
        Reflect.construct(
          target,
          [bits, name, { ...options, lastModified: options?.lastModified ?? host.Date.now() }],
          subclass,
        ),
    }),
    WeakRef: KeptRef,
    FinalizationRegistry: SilentRegistry,
    Atomics: changed(Atomics, {
      wait: refused('Atomics.wait', 'Wait with a timer'),
      ...doubtful(host, 'Atomics', Atomics, 'waitAsync'),
    }),
    WebAssembly: changed(wasm, {
      compile: async (bytes: unknown) => new wasm.Module(bytes),
      async instantiate(source: unknown, imports: unknown) {
        if (source instanceof wasm.Module) return new wasm.Instance(source, imports)
        const module = new wasm.Module(source)
        return { module, instance: new wasm.Instance(module, imports) }
      },
    }),
    WebSocket: refused('WebSocket', 'Exchange messages by fetch, node:http or node:net'),
    EventSource: refused('EventSource', 'Exchange messages by fetch, node:http or node:net'),
    CompressionStream: refused('CompressionStream', 'Use node:zlib'),
    DecompressionStream: refused('DecompressionStream', 'Use node:zlib'),
    MessageChannel: refused('MessageChannel', 'Use setImmediate, or an EventEmitter'),
    BroadcastChannel: refused('BroadcastChannel', 'Use an EventEmitter'),
  }
}

/**
 * `globalThis` of one process: the real one with some members replaced. What the code adds, such as a client that it keeps there, is seen by this
 * process alone. It is also put on the real one until the process ends, since only there a bare name finds it.
 */
export function globalObjectOf(host: CodeProcess, members: Record<string, unknown>): object {
  const globals: Record<PropertyKey, unknown> = Object.assign(Object.create(null), members)
  // Under symbols, Node and packages keep state, such as the real connections of `fetch`.
  const isShared = (key: PropertyKey): boolean =>
    typeof key === 'string' && !Object.hasOwn(globals, key) && !addedByCode.has(key) && key in globalThis
  const publish = (key: PropertyKey, value: unknown): void => {
    if (typeof key !== 'string' || Object.hasOwn(members, key) || (key in globalThis && !addedByCode.has(key))) return
    addedByCode.add(key)
    Reflect.set(globalThis, key, value)
    host.held.add(withdrawal(key))
  }
  const object = new Proxy(globals, {
    get: (_, key) => (isShared(key) ? (Reflect.get(globalThis, key) as unknown) : globals[key]),
    has: (_, key) => key in globals || isShared(key),
    set: (_, key, value) => (publish(key, value), Reflect.set(globals, key, value)),
    defineProperty: (_, key, descriptor) => (
      publish(key, descriptor.value),
      Reflect.defineProperty(globals, key, descriptor)
    ),
  })
  globals['globalThis'] = globals['global'] = object
  return object
}

/** Keys of the real global object that simulated code has added. */
const addedByCode = new Set<PropertyKey>()

const withdrawal = (key: string): { release(): void } => ({
  release() {
    if (addedByCode.delete(key)) Reflect.deleteProperty(globalThis, key)
  },
})

/** Members of objects that all code of a thread shares, and that packages or the simulation set. */
const shared: readonly (readonly [object, string])[] = [
  [Error, 'stackTraceLimit'],
  [Error, 'prepareStackTrace'],
  [EventEmitter, 'defaultMaxListeners'],
  [Blob.prototype, 'stream'],
  ...localReplacements.map(([prototype, key]) => [prototype, key] as const),
]

let processes = 0
let saved: unknown[] = []
let globalsBefore = new Set<string>()

/** The stream of a blob waits for the real event loop. `fetch` reads forms with files through it. */
function stream(this: Blob): ReadableStream {
  return new ReadableStream({
    type: 'bytes',
    start: async (controller) => {
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()))
      controller.close()
      controller.byobRequest?.respond(0)
    },
  })
}

/** Saves the members in `shared` when the first simulated process starts, and restores them when the last one ends. */
export function lendSharedState(host: CodeProcess): void {
  if (processes++ === 0) {
    saved = shared.map(([object, key]) => Reflect.get(object, key) as unknown)
    globalsBefore = new Set(Object.keys(globalThis))
    Blob.prototype.stream = stream
    for (const [prototype, key, method] of localReplacements) Reflect.set(prototype, key, method)
  }
  host.held.add({
    release() {
      if (--processes > 0) return
      shared.forEach(([object, key], i) => Reflect.set(object, key, saved[i]))
      // Sloppy code makes a global when it assigns to a variable that it has not declared.
      for (const key of Object.keys(globalThis)) if (!globalsBefore.has(key)) Reflect.deleteProperty(globalThis, key)
    },
  })
}

/** The `AbortSignal` of a process, whose `timeout` runs on its timers. */
function abortSignalOf(timers: Timers): object {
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

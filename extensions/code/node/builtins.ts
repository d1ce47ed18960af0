import asyncHooks from 'node:async_hooks'
import channels from 'node:diagnostics_channel'
import { createRequire } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { Readable, Writable } from 'node:stream'
import util from 'node:util'
import v8 from 'node:v8'
import vm from 'node:vm'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { appFolder } from '../bundle/bundle.ts'
import { changed, constructorOf } from './changed.ts'
import type { CodeProcess } from './code-process.ts'
import { machine, outputOf } from './node-process.ts'
import type { Timers } from './timers.ts'
import { constant, doubtful, ignored, unusable, warn, watched } from './warnings.ts'

const realRequire = createRequire(import.meta.url)

/** Modules of Node that neither tell the time nor reach outside the process. */
const harmless =
  /^(assert|buffer|constants|events|path|punycode|querystring|readline|stream|string_decoder|url|util|_http_common|_stream_\w+)(\/|$)/

/** Modules that can be imported but not used: what their functions do, and what to do instead. Others are refused in general words. */
const outOfReach: Readonly<Record<string, readonly [what: string, remedy: string]>> = {
  child_process: ['starts a child process', 'Model that program with a part, and call the part'],
  worker_threads: ['starts a worker thread', 'Model the workers with a station, and call that'],
  cluster: ['forks a cluster', 'Run the code of one worker, and give the box "copies"'],
  dgram: ['opens a UDP socket', 'Only TCP reaches the parts: switch this client off, for instance under "env"'],
  sqlite: ['uses node:sqlite', 'Model the database with a station, and call that'],
  http2: ['uses HTTP/2', 'Only HTTP/1.1 is simulated: use fetch or node:http, also in place of gRPC'],
}

/** Makes a module when it is first required. */
export type Modules = Readonly<Record<string, () => unknown>>

/**
 * Gives a process the modules of Node by their names.
 * @param simulated those that it has of its own
 */
export function builtinsOf(host: CodeProcess, timers: Timers, simulated: Modules): (name: string) => unknown {
  const modules: Modules = { ...adapted(host, timers), ...simulated }
  const made = new Map<string, unknown>()
  function builtin(given: string): unknown {
    const name = given.replace(/^node:/, '')
    if (!made.has(name)) made.set(name, Object.hasOwn(modules, name) ? modules[name]!() : other(given, name))
    return made.get(name)
  }
  function other(given: string, name: string): unknown {
    const real = realRequire(given) as object
    if (!harmless.test(name)) return refusing(host, name, real)
    return typeof real === 'function' ? real : changed(real)
  }
  return builtin
}

/** A module whose functions and classes end the run when they are called. Many packages import one, and never use it. */
function refusing(host: CodeProcess, name: string, real: object): object {
  const [what, remedy] = outOfReach[name] ?? [
    `uses node:${name}, which is not simulated`,
    'Switch this use off, for instance under "env"',
  ]
  const isRefused = (key: string): boolean =>
    key !== 'markAsUncloneable' && typeof Object.getOwnPropertyDescriptor(real, key)!.value === 'function'
  const refused = Object.keys(real)
    .filter(isRefused)
    .map((key) => [
      key,
      function (): never {
        return host.refuse(what, remedy)
      },
    ])
  // The simulation may itself be in a worker thread.
  const alone = {
    isMainThread: true,
    parentPort: null,
    workerData: null,
    threadId: 0,
    isPrimary: true,
    isMaster: true,
    isWorker: false,
    ...('locks' in real && { locks: unusable(host, 'locks', real.locks as object, 'request query') }),
  }
  return changed(real, { ...Object.fromEntries(refused), ...(/^(worker_threads|cluster)$/.test(name) && alone) })
}

/** Modules of Node that work as they are, but for what they say of the machine or keep beyond the run. */
function adapted(host: CodeProcess, timers: Timers): Modules {
  const times = constant(host, 'the times of os.cpus', { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 })
  const core = {
    model: 'simulated',
    speed: 0,
    get times() {
      return times()
    },
  }
  const held = <T extends { disable(): unknown }>(one: T): T => {
    timers.keepsContext = true
    host.held.add({ release: () => one.disable() })
    return one
  }
  return {
    os: () =>
      changed(os, {
        hostname: () => host.name,
        platform: () => 'linux',
        arch: () => 'x64',
        type: () => 'Linux',
        release: () => '6.0.0',
        version: () => '#1 SMP',
        machine: () => 'x86_64',
        getPriority: () => 0,
        ...ignored(host, 'os', os, 'setPriority'),
        homedir: () => appFolder,
        tmpdir: () => '/tmp',
        cpus: () => Array.from({ length: machine.cores }, () => core),
        availableParallelism: () => machine.cores,
        totalmem: () => machine.memory,
        freemem: constant(host, 'os.freemem', machine.memory / 2),
        loadavg: constant(host, 'os.loadavg', [0, 0, 0]),
        uptime: () => host.sim.now,
        networkInterfaces: () => ({}),
        userInfo: () => ({ username: 'node', homedir: appFolder, uid: 1000, gid: 1000, shell: null }),
      }),
    path: () => changed(path.posix, { resolve: (...paths: string[]) => path.posix.resolve(appFolder, ...paths) }),
    // Loading the real one would change every EventEmitter of the thread.
    domain: () => refusing(host, 'domain', { create() {} }),
    tty: () => ({
      isatty: () => false,
      ReadStream: constructorOf('ReadStream', Readable.prototype, (stream) =>
        Reflect.apply(Readable, stream, [{ read() {} }]),
      ),
      WriteStream: constructorOf('WriteStream', Writable.prototype, (stream) =>
        Reflect.apply(Writable, stream, [{ write: outputOf(host)._write }]),
      ),
    }),
    util: () =>
      changed(util, {
        ...doubtful(host, 'util', util, 'log debounce throttle'),
        ...ignored(host, 'util', util, 'setTraceSigInt'),
      }),
    vm: () => {
      const check = ([source]: unknown[]): void => {
        const name = /\b(Date|Temporal|performance|hrtime|set(Timeout|Interval|Immediate)|Math\.random)\b/.exec(
          String(source),
        )?.[0]
        if (name !== undefined)
          warn(
            host,
            `gives node:vm code with ${name}, which is not simulated there unless its context has that of the box`,
          )
      }
      const compilers = [
        'Script',
        'createScript',
        'compileFunction',
        'runInContext',
        'runInNewContext',
        'runInThisContext',
      ]
      return changed(vm, {
        ...Object.fromEntries(compilers.map((name) => [name, watched(Reflect.get(vm, name) as object, check)])),
        ...doubtful(host, 'vm', vm, 'measureMemory'),
      })
    },
    v8: () => {
      const heap = {
        used_heap_size: machine.heap,
        total_heap_size: 2 * machine.heap,
        heap_size_limit: machine.memory / 2,
      }
      return changed(v8, {
        ...ignored(
          host,
          'v8',
          v8,
          `setFlagsFromString takeCoverage stopCoverage writeHeapSnapshot
          setHeapSnapshotNearHeapLimit setHeapProfileNearHeapLimit`,
        ),
        ...unusable(host, 'v8', v8, 'GCProfiler getHeapSnapshot queryObjects startCpuProfile startHeapProfile'),
        promiseHooks: ignored(host, 'v8.promiseHooks', v8.promiseHooks, 'createHook onInit onBefore onAfter onSettled'),
        getHeapCodeStatistics: constant(host, 'v8.getHeapCodeStatistics', {}),
        getCppHeapStatistics: constant(host, 'v8.getCppHeapStatistics', {}),
        getHeapStatistics: constant(host, 'v8.getHeapStatistics', heap),
        getHeapSpaceStatistics: constant(host, 'v8.getHeapSpaceStatistics', []),
      })
    },
    async_hooks: () =>
      changed(asyncHooks, {
        AsyncLocalStorage: class extends asyncHooks.AsyncLocalStorage<unknown> {
          readonly held = held(this)
        },
        createHook: (callbacks: object) => held(asyncHooks.createHook(callbacks)),
      }),
    diagnostics_channel: () => channelsOf(host),
  }
}

/** The channels on which Node and its `fetch` publish. */
const channelsOfNode = /^(tracing:)?(http2?|net|udp|undici|module|console|process|child_process|worker_threads)([.:]|$)/

type Subscriber = (...given: unknown[]) => unknown

/** `node:diagnostics_channel` with channels for one process: a subscriber of Node's own would hear all copies, and outlast the run. */
function channelsOf(host: CodeProcess): object {
  const byName = new Map<string | symbol, channels.Channel>()
  const guards = new Map<Subscriber, Subscriber>()
  /** Node would end the real process for an exception. */
  const guarded = (subscriber: Subscriber): Subscriber =>
    getOrInsert(guards, subscriber, () => {
      const guard: Subscriber = (...given) => {
        try {
          return subscriber(...given)
        } catch (error) {
          return host.uncaught(error)
        }
      }
      // Node subscribes the first subscriber of a channel in a second call.
      guards.set(guard, guard)
      return guard
    })
  const create = (name: string | symbol): channels.Channel => {
    const simulated = channels.channel(Symbol('simulated'))
    const method =
      (key: string) =>
      (...given: unknown[]): unknown => {
        if (channelsOfNode.test(String(name)))
          warn(host, 'subscribes to a diagnostics channel of Node, and gets no messages: they are not simulated')
        // A channel changes its prototype with its first subscriber.
        return Reflect.apply(
          Object.getPrototypeOf(simulated)[key],
          simulated,
          given.map((one) => (typeof one === 'function' ? guarded(one as Subscriber) : one)),
        )
      }
    for (const key of ['subscribe', 'unsubscribe', 'bindStore']) Reflect.set(simulated, key, method(key))
    return Object.assign(simulated, { name })
  }
  const channel = (name: string | symbol): channels.Channel => getOrInsert(byName, name, () => create(name))
  const events = ['start', 'end', 'asyncStart', 'asyncEnd', 'error']
  const group =
    (key: string) =>
    (name: string | object): unknown =>
      Reflect.get(
        channels,
        key,
      )(
        typeof name === 'string'
          ? Object.fromEntries(events.map((event) => [event, channel(`tracing:${name}:${event}`)]))
          : name,
      )
  return changed(channels, {
    channel,
    subscribe: (name: string, subscriber: Subscriber) => channel(name).subscribe(subscriber),
    unsubscribe: (name: string, subscriber: Subscriber) => channel(name).unsubscribe(subscriber),
    hasSubscribers: (name: string) => channel(name).hasSubscribers,
    tracingChannel: group('tracingChannel'),
    ...('boundedChannel' in channels && { boundedChannel: group('boundedChannel') }),
  })
}

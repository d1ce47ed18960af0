import { Console } from 'node:console'
import { posix } from 'node:path'
import { Readable, Writable } from 'node:stream'
import { appFolder } from '../bundle/bundle.ts'
import { constructorOf } from './changed.ts'
import type { Clocks } from './clock.ts'
import { insteadOfAddOn } from './code-error.ts'
import type { CodeProcess } from './code-process.ts'
import { constant, ignored, unusable } from './warnings.ts'

/** Figures of a machine, the same on all: code that sizes a pool or sheds load by them gives the same results everywhere. */
export const machine = { cores: 4, memory: 8 * 2 ** 30, heap: 64 * 2 ** 20 } as const

/** The standard output and error of a process: lines of the trace, and otherwise dropped. */
export function outputOf(host: CodeProcess): Writable {
  const write = (chunk: Buffer, _: string, done: () => void): void => {
    if (host.isLogged) host.trace('log', chunk.toString().trimEnd())
    done()
  }
  return Object.assign(new Writable({ write }), { fd: 1, isTTY: false })
}

/** `console`. Without a trace it does not even format its arguments. */
export function consoleOf(host: CodeProcess, output: Writable): object {
  const OwnConsole = constructorOf('Console', Console.prototype as Console, (self, ...given: unknown[]) => {
    // Node's constructor needs `new`, and binds the methods to what it makes.
    const real = Reflect.construct(Console, given, self.constructor) as Console
    Object.defineProperties(self, Object.getOwnPropertyDescriptors(real))
    Object.assign(self, stopwatches(host, self))
  })
  const printing = OwnConsole({ stdout: output, stderr: output, colorMode: false })
  const methods = Object.entries(printing).map(([name, print]) => [name, host.isLogged ? print : (): void => {}])
  // As in Node without an inspector.
  const inspecting = {
    profile() {},
    profileEnd() {},
    timeStamp() {},
    createTask: () => ({ run: (task: () => unknown) => task() }),
    context: () => members,
  }
  const members: object = {
    ...Object.fromEntries(methods),
    ...inspecting,
    Console: OwnConsole,
    _stdout: output,
    _stderr: output,
  }
  return members
}

/** `time`, `timeLog` and `timeEnd` of a console. */
function stopwatches({ sim }: CodeProcess, printing: Console): object {
  const starts = new Map<string, number>()
  const timeLog = (label = 'default', ...more: unknown[]): void => {
    if (starts.has(label)) printing.log('%s: %dms', label, (1000 * (sim.now - starts.get(label)!)).toFixed(3), ...more)
  }
  return {
    time: (label = 'default') => void starts.set(label, starts.get(label) ?? sim.now),
    timeLog,
    timeEnd: (label = 'default') => void (timeLog(label), starts.delete(label)),
  }
}

/** The fields of `process.resourceUsage` that are 0. */
const unusedResources = `systemCPUTime sharedMemorySize unsharedDataSize unsharedStackSize minorPageFault majorPageFault
  swappedOut fsRead fsWrite ipcSent ipcReceived signalsCount voluntaryContextSwitches involuntaryContextSwitches`.split(
  /\s+/,
)

/** The SDKs of language models do not start without these. */
const apiKeys = { OPENAI_API_KEY: 'simulated', ANTHROPIC_API_KEY: 'simulated' }

/**
 * All environment variables of a copy.
 * @param env of its box
 */
export function environmentOf({ name }: CodeProcess, env: Readonly<Record<string, string>>): Record<string, string> {
  return { NODE_ENV: 'production', HOSTNAME: name, ...apiKeys, ...env }
}

interface Setting {
  readonly clocks: Clocks
  readonly output: Writable
  readonly require: (name: string) => unknown
}

/** `process`. It has the environment of the box and not that of the machine, which would make results differ and could hold secrets. */
export function processOf(host: CodeProcess, { clocks, output, require }: Setting): object {
  const { version, versions, release, features, config, allowedNodeEnvironmentFlags } = process
  const { heap } = machine
  const exit = (code: unknown = 0): never =>
    host.refuse(
      `calls process.exit(${String(code)})`,
      host.withCause(
        code !== 0 && host.sim.now === 0
          ? 'If it starts in Node, check "env" and "files" of the box. "meanwhile run --trace-code -" shows what it logs'
          : 'A box runs until the end of the run: to stop one, inject a fault of the kind crash',
      ),
    )
  const memory = { rss: 2 * heap, heapTotal: 2 * heap, heapUsed: heap, external: 0, arrayBuffers: 0 }
  const cpuUsage = ({ user = 0 } = {}): NodeJS.CpuUsage => ({ user: Math.round(1e6 * host.busyTime) - user, system: 0 })
  const resources = constant(host, 'process.resourceUsage apart from its processor time', {
    ...Object.fromEntries(unusedResources.map((name) => [name, 0])),
    maxRSS: memory.rss / 1024,
  })
  return Object.assign(host.events, {
    ...ignored(
      host,
      'process',
      process,
      `setuid setgid seteuid setegid setgroups initgroups ref unref loadEnvFile
      setUncaughtExceptionCaptureCallback addUncaughtExceptionCaptureCallback`,
    ),
    ...unusable(host, 'process', process, 'assert chdir execve openStdin'),
    [Symbol.toStringTag]: 'process',
    version,
    versions,
    release,
    features,
    config,
    allowedNodeEnvironmentFlags,
    argv0: 'node',
    platform: 'linux',
    arch: 'x64',
    title: 'node',
    pid: 100,
    ppid: 1,
    execPath: '/usr/bin/node',
    execArgv: [],
    argv: ['/usr/bin/node', posix.join(appFolder, host.bundle.entry)],
    env: host.env,
    stdout: output,
    stderr: output,
    stdin: new Readable({ read() {} }),
    cwd: () => appFolder,
    umask: () => 0o22,
    hrtime: clocks.hrtime,
    uptime: clocks.uptime,
    // Not bound: the real one is guarded only while code runs.
    nextTick: (callback: () => void, ...given: unknown[]) => (host.step(), process.nextTick(callback, ...given)),
    memoryUsage: Object.assign(constant(host, 'process.memoryUsage', memory), {
      rss: constant(host, 'process.memoryUsage', memory.rss),
    }),
    cpuUsage,
    threadCpuUsage: cpuUsage,
    resourceUsage: () => ({ ...resources(), userCPUTime: cpuUsage().user }),
    availableMemory: constant(host, 'process.availableMemory', machine.memory / 2),
    constrainedMemory: () => machine.memory,
    hasUncaughtExceptionCaptureCallback: () => false,
    // Messages show the places in the sources anyway.
    setSourceMapsEnabled() {},
    geteuid: () => 1000,
    getegid: () => 1000,
    getgroups: () => [1000],
    getuid: () => 1000,
    getgid: () => 1000,
    // Packages with add-ons ask for the C library here, and else start a child process.
    report: { getReport: () => ({ header: { glibcVersionRuntime: '2.36' }, sharedObjects: [] }) },
    getActiveResourcesInfo: constant(host, 'process.getActiveResourcesInfo', []),
    getBuiltinModule: require,
    emitWarning: (warning: unknown) => void output.write(`Warning: ${String(warning)}`),
    exit,
    abort: exit,
    kill: exit,
    dlopen: () => host.refuse('loads a native add-on', insteadOfAddOn()),
  })
}

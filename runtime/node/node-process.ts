import { Console } from 'node:console'
import { posix } from 'node:path'
import { Readable, Writable } from 'node:stream'
import { appFolder } from '../bundle/bundle.ts'
import type { Clocks } from './clock.ts'
import { insteadOfAddOn } from './code-error.ts'
import type { CodeProcess } from './code-process.ts'
import { constant } from './warnings.ts'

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
  const printing = new Console({ stdout: output, stderr: output, colorMode: false })
  // Timings by the real clock would make traces differ.
  const isSilent = (name: string): boolean => !host.isLogged || name.startsWith('time')
  const methods = Object.entries(printing).map(([name, print]) => [name, isSilent(name) ? (): void => {} : print])
  return { ...Object.fromEntries(methods), Console, _stdout: output, _stderr: output }
}

/** The SDKs of language models do not start without these. */
const apiKeys = ['OPENAI_API_KEY', 'ANTHROPIC_API_KEY']

/** All environment variables of a copy. Code that names the key of a provider gets a placeholder. @param env of its box */
export function environmentOf({ name, bundle }: CodeProcess, env: Setting['env']): Record<string, string> {
  const keys = apiKeys.filter((key) => bundle.text.includes(key)).map((key) => [key, 'simulated'])
  return { NODE_ENV: 'production', HOSTNAME: name, ...Object.fromEntries(keys), ...env }
}

interface Setting {
  readonly env: Readonly<Record<string, string>>
  readonly clocks: Clocks
  readonly output: Writable
  readonly require: (name: string) => unknown
}

/** `process`. It has the environment of the box and not that of the machine, which would make results differ and could hold secrets. */
export function processOf(host: CodeProcess, { env, clocks, output, require }: Setting): object {
  const { version, versions, release, features, config } = process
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
  return Object.assign(host.events, {
    [Symbol.toStringTag]: 'process',
    version,
    versions,
    release,
    features,
    config,
    platform: 'linux',
    arch: 'x64',
    title: 'node',
    pid: 100,
    ppid: 1,
    execPath: '/usr/bin/node',
    execArgv: [],
    argv: ['/usr/bin/node', posix.join(appFolder, host.bundle.entry)],
    env: environmentOf(host, env),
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
    cpuUsage: ({ user = 0 } = {}) => ({ user: Math.round(1e6 * host.busyTime) - user, system: 0 }),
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

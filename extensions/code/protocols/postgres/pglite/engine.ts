import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { compileFunction } from 'node:vm'
import { gunzipSync } from 'node:zlib'
import { changed } from '../../../node/changed.ts'
import { epoch } from '../../../node/clock.ts'
import { checkDraining } from '../../../node/drain.ts'
import { Reply } from './reply.ts'
import { message } from '../wire.ts'
import { hookImport, type Hooks, withHooks } from './hooks.ts'
import { findPglite } from './installed.ts'

/** Files by their paths; undefined for a folder. */
export type Files = ReadonlyMap<string, Uint8Array | undefined>

/** What is used of Emscripten's module, and of PGlite. */
interface Module {
  readonly HEAPU8: Uint8Array
  UTF8ToString(address: number): string
  readonly FS: {
    readdir(path: string): string[]
    stat(path: string): { mode: number }
    isDir(mode: number): boolean
    readFile(path: string): Uint8Array
    writeFile(path: string, bytes: Uint8Array): void
    mkdirTree(path: string): void
    unlink(path: string): void
    createDevice(folder: string, name: string, read: () => number): void
  }
}
interface PGlite {
  readonly Module: Module
  execProtocolRawStream(bytes: Buffer, options: { syncToFs: false; onRawData(bytes: Uint8Array): void }): unknown
  close(): Promise<void>
}
type Exports = Record<string, ((...given: number[]) => number) & { value: number }>
type Imports = Record<string, object>
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object, imports: Imports) => { exports: Exports }
}

const RealDate = Date
const root = '/pglite'

/** Each uncommitted slice of a transaction is a prepared transaction, for which the lock tables have room in advance. */
const settings = [
  'max_prepared_transactions=2000',
  'max_locks_per_transaction=16',
  'max_pred_locks_per_transaction=10',
  'shared_buffers=32MB',
  'timezone=UTC',
  'log_min_messages=panic',
]

/** The result of a promise that waits for nothing but other promises: a run cannot await. */
function settled<T>(promise: Promise<T>): T {
  let outcome = (): T => {
    throw new Error('PGlite waits for something outside the simulation')
  }
  promise.then(
    (value) => (outcome = () => value),
    (error: unknown) =>
      (outcome = () => {
        throw error
      }),
  )
  checkDraining()
  return outcome()
}

/** The regular files of a tar archive, below `root`. */
function* untar(tar: Buffer): Generator<[string, Buffer]> {
  const field = (start: number, length: number): string => tar.toString('latin1', start, start + length).split('\0')[0]!
  for (let at = 0, size = 0; tar[at]; at += 512 + 512 * Math.ceil(size / 512)) {
    size = Number.parseInt(field(at + 124, 12), 8)
    if (field(at + 156, 1) === '0') yield [`${root}/${field(at, 100)}`, tar.subarray(at + 512, at + 512 + size)]
  }
}

/** Reads and compiles PGlite with its extensions. */
function load() {
  const folder = findPglite()
  // By default V8 optimises so much of PostgreSQL that this takes a quarter of the processor time of a short study.
  setFlagsFromString('--wasm-tiering-budget=50000000')
  const read = (name: string): Buffer => readFileSync(join(folder, name))
  const data = new Uint8Array(read('pglite.data'))
  // A dynamic import would wait for the real event loop.
  const text = String(read('index.cjs')).replaceAll('await import(', 'await outerRequire(')
  const file = join(folder, 'index.cjs')
  const require = createRequire(file)
  const archives = readdirSync(folder).filter((name) => name.endsWith('.tar.gz'))
  return {
    /** Evaluates it anew, with some globals replaced. */
    classWith(globals: object): { create(options: object): Promise<PGlite>; defaultStartParams: string[] } {
      const module = { exports: {} }
      const given = { ...globals, module, exports: module.exports, require, outerRequire: require, __filename: file }
      compileFunction(text, Object.keys(given))(...Object.values(given))
      return Reflect.get(module.exports, 'PGlite')
    },
    extensions: archives.flatMap((name) => [...untar(gunzipSync(read(name)))]),
    options: {
      pgliteWasmModule: new WebAssembly.Module(withHooks(read('pglite.wasm'))),
      initdbWasmModule: new WebAssembly.Module(read('initdb.wasm')),
      fsBundle: { arrayBuffer: async () => data.buffer },
    },
  }
}
let loaded: ReturnType<typeof load> | undefined

/** One PostgreSQL with its single session, which answers at once. Its clock and its random numbers are given to it. */
export class Engine {
  /** What its clock says, ms since 1970. */
  now = epoch
  /** PostgreSQL's own functions, and the addresses of its variables, by their names in C. */
  c!: Exports
  hooks: Hooks | undefined = undefined
  private readonly pglite: PGlite

  /**
   * Not to be called from within the user's code.
   * @param files of the data directory; without any, initdb makes it
   */
  constructor(files: Files, randomByte: () => number) {
    const { classWith, extensions, options } = (loaded ??= load())
    let memory: Module
    const replaced = {
      ...hookImport(() => this.hooks),
      random_get(address: number, size: number): void {
        for (let i = 0; i < size; i++) memory.HEAPU8[address + i] = randomByte()
      },
      _setitimer_js: () => 0,
    }
    const instantiate = async (module: object, imports: Imports): Promise<object> => {
      // The instances that initdb starts keep the real random numbers, which no query sees.
      const isOwn = this.c === undefined
      const env = { ...imports['env'], ...(isOwn ? replaced : hookImport(() => undefined)) }
      const instance = new WebAssembly.Instance(module, { ...imports, env, wasi_snapshot_preview1: env })
      if (isOwn) this.c = instance.exports
      return instance
    }
    const prepare = (module: Module): void => {
      const { FS } = (memory = module)
      FS.unlink('/dev/urandom')
      FS.createDevice('/dev', 'urandom', randomByte)
      for (const [path, bytes] of [...extensions, ...files]) {
        FS.mkdirTree(bytes === undefined ? path : dirname(path))
        if (bytes !== undefined) FS.writeFile(path, bytes)
      }
    }
    const setup = async (_: unknown, given: { preRun: unknown[] }): Promise<object> => ({
      emscriptenOpts: { ...given, preRun: [...given.preRun, prepare] },
    })
    let drawn = 1
    const PGlite = classWith({
      WebAssembly: changed(WebAssembly, { instantiate }),
      Date: new Proxy(RealDate, {
        construct: (_, given) => Reflect.construct(RealDate, given.length === 0 ? [this.now] : given),
        get: (_, key) => (key === 'now' ? () => this.now : Reflect.get(RealDate, key)),
      }),
      performance: { now: () => this.now - epoch },
      // Emscripten only makes unique names of these.
      Math: changed(Math, { random: () => 1 / ++drawn }),
    })
    const startParams = [...PGlite.defaultStartParams, ...settings.flatMap((setting) => ['-c', setting])]
    this.pglite = keepingExitCode(() => PGlite.create({ ...options, startParams, extensions: { files: { setup } } }))
  }

  get memory(): Module {
    return this.pglite.Module
  }

  /** The 32-bit word at an address. */
  word(address: number): number {
    const bytes = this.memory.HEAPU8
    return (
      (bytes[address]! | (bytes[address + 1]! << 8) | (bytes[address + 2]! << 16) | (bytes[address + 3]! << 24)) >>> 0
    )
  }

  /** Sends messages of the wire protocol, the last of which is a Query or a Sync. */
  send(bytes: Buffer): Reply {
    const chunks: Buffer[] = []
    this.pglite.execProtocolRawStream(bytes, { syncToFs: false, onRawData: (one) => chunks.push(Buffer.from(one)) })
    return new Reply(Buffer.concat(chunks))
  }

  /**
   * Runs SQL of our own.
   * @throws if it fails
   */
  run(sql: string): Reply {
    const reply = this.send(message('Q', [sql]))
    if (reply.error === undefined) return reply
    throw new Error(reply.error.message)
  }

  /** From within a hook: ends the running statement with an error. */
  interrupt(): void {
    for (const flag of ['InterruptPending', 'QueryCancelPending']) this.memory.HEAPU8[this.c[flag]!.value] = 1
    this.c['ProcessInterrupts']!()
  }

  /**
   * Shuts it down.
   * @returns its data directory
   */
  stop(): Files {
    const { FS } = this.memory
    keepingExitCode(() => this.pglite.close())
    const files = new Map<string, Uint8Array | undefined>([[`${root}/data`, undefined]])
    for (const [folder, bytes] of files)
      for (const name of bytes === undefined ? FS.readdir(folder).filter((one) => !one.startsWith('.')) : []) {
        const path = `${folder}/${name}`
        files.set(path, FS.isDir(FS.stat(path).mode) ? undefined : FS.readFile(path))
      }
    return files
  }
}

/** Emscripten takes the exit code of PostgreSQL for that of Node. */
function keepingExitCode<T>(action: () => Promise<T>): T {
  const { exitCode } = process
  try {
    return settled(action())
  } finally {
    process.exitCode = exitCode
  }
}

import fs from 'node:fs'
import { posix } from 'node:path'
import { promisify } from 'node:util'
import { Readable, Writable } from 'node:stream'
import { appFolder } from '../bundle/bundle.ts'
import { changed } from './changed.ts'
import { systemError } from './code-error.ts'
import type { CodeProcess } from './code-process.ts'
import { withCallbacks } from './thread-pool.ts'
import type { Timers } from './timers.ts'

type Path = string | URL | Buffer | number
type Encoding =
  | BufferEncoding
  | { readonly encoding?: BufferEncoding | null; readonly start?: number; readonly end?: number }
  | null

/** The files of one process, in memory: at first those of its bundle. Nothing is read from the disk, or written to it. */
class Files {
  private readonly host: CodeProcess
  private readonly contents = new Map<string, Buffer[]>()
  private readonly folders = new Set([appFolder, '/tmp'])
  /** Paths by file descriptor; 0 to 2 are the standard streams. */
  private readonly open = ['', '', '']

  constructor(host: CodeProcess) {
    this.host = host
    for (const [path, bytes] of Object.entries(host.bundle.files))
      this.contents.set(this.pathOf(path), [Buffer.from(bytes, 'base64')])
  }

  private pathOf(path: Path): string {
    if (typeof path === 'number') return this.open[path] ?? ''
    return posix.resolve(appFolder, path instanceof URL ? decodeURIComponent(path.pathname) : String(path))
  }

  private missing(path: Path, syscall: string): never {
    const remedy = 'if simulated code has to read it, list it under "files" of its box'
    throw systemError('ENOENT', `ENOENT: no such file or directory, ${syscall} '${this.pathOf(path)}' (${remedy})`, {
      syscall,
      path,
    })
  }

  private namesIn(path: Path): string[] | undefined {
    const folder = this.pathOf(path).replace(/\/?$/, '/')
    const inside = [...this.contents.keys(), ...this.folders].filter((one) => one.startsWith(folder))
    if (inside.length === 0 && !this.folders.has(this.pathOf(path))) return undefined
    return [...new Set(inside.map((one) => one.slice(folder.length).split('/')[0]!))].toSorted()
  }

  private stat(path: Path, options?: { throwIfNoEntry?: boolean }): object | undefined {
    const chunks = this.contents.get(this.pathOf(path))
    if (chunks === undefined && this.namesIn(path) === undefined)
      return options?.throwIfNoEntry === false ? undefined : this.missing(path, 'stat')
    const size = chunks?.reduce((sum, { length }) => sum + length, 0) ?? 0
    const times = { mtime: new Date(0), ctime: new Date(0), mtimeMs: 0, ino: 1 }
    return {
      size,
      ...times,
      isFile: () => chunks !== undefined,
      isDirectory: () => chunks === undefined,
      isSymbolicLink: () => false,
    }
  }

  read(path: Path, options?: Encoding): Buffer | string {
    const bytes = Buffer.concat(this.contents.get(this.pathOf(path)) ?? this.missing(path, 'open'))
    const {
      encoding,
      start = 0,
      end = Infinity,
    } = typeof options === 'string' ? { encoding: options } : (options ?? {})
    return encoding ? bytes.subarray(start, end + 1).toString(encoding) : bytes.subarray(start, end + 1)
  }

  append(path: Path, data: string | Uint8Array): number {
    const bytes = Buffer.from(data)
    // Standard output and standard error go to the log.
    if (path === 1 || path === 2) {
      if (this.host.isLogged) this.host.trace('log', bytes.toString().trimEnd())
    } else if (this.contents.get(this.pathOf(path))?.push(bytes) === undefined)
      this.contents.set(this.pathOf(path), [bytes])
    return bytes.length
  }

  /** The synchronous functions of `node:fs` that there are. */
  readonly functions = {
    readFileSync: (path: Path, options?: Encoding) => this.read(path, options),
    existsSync: (path: Path) => this.stat(path, { throwIfNoEntry: false }) !== undefined,
    accessSync: (path: Path) => void this.stat(path),
    statSync: (path: Path, options?: object) => this.stat(path, options),
    lstatSync: (path: Path, options?: object) => this.stat(path, options),
    fstatSync: (path: Path) => (Number(path) < 3 ? this.stat(appFolder) : this.stat(path)),
    realpathSync: (path: Path) => (this.stat(path), this.pathOf(path)),
    readdirSync: (path: Path, options?: { withFileTypes?: boolean }) =>
      (this.namesIn(path) ?? this.missing(path, 'scandir')).map((name) =>
        options?.withFileTypes ? { name, ...this.stat(posix.join(this.pathOf(path), name)) } : name,
      ),
    mkdirSync: (path: Path) => void this.folders.add(this.pathOf(path)),
    writeFileSync: (path: Path, data: string | Uint8Array) =>
      void (path === 1 || path === 2
        ? this.append(path, data)
        : this.contents.set(this.pathOf(path), [Buffer.from(data)])),
    appendFileSync: (path: Path, data: string | Uint8Array) => void this.append(path, data),
    unlinkSync: (path: Path) => void (this.contents.delete(this.pathOf(path)) || this.missing(path, 'unlink')),
    rmSync: (path: Path) => void this.contents.delete(this.pathOf(path)),
    renameSync: (from: Path, to: Path) => {
      this.functions.writeFileSync(to, this.read(from))
      this.functions.unlinkSync(from)
    },
    openSync: (path: Path, flags: unknown = 'r') => {
      if (String(flags).includes('w')) this.functions.writeFileSync(path, '')
      else if (String(flags).includes('a')) this.append(path, '')
      else this.read(path)
      return this.open.push(this.pathOf(path)) - 1
    },
    writeSync: (path: Path, data: string | Uint8Array) => this.append(path, data),
    fsyncSync: () => undefined,
    closeSync: () => undefined,
  }
}

/** `node:fs`, with `promises`. */
export function fsOf(host: CodeProcess, timers: Timers): typeof fs {
  const files = new Files(host)
  const { functions } = files
  const refused = (module: object, prefix: string): object => {
    const names = Object.keys(module).filter((name) => !/^(promises|constants|Stats|Dirent|\w_OK)$/.test(name))
    const refuse = (name: string) =>
      function (): never {
        return host.refuse(
          `calls ${prefix}.${name}, which simulated files do not have`,
          'Read and write whole files or streams',
        )
      }
    return Object.fromEntries(names.map((name) => [name, refuse(name)]))
  }
  const callbacks = withCallbacks(functions, timers, true)
  const promising = Object.entries(callbacks).flatMap(([name, call]) => {
    return name in fs.promises && name !== 'open' ? [[name, promisify(call)]] : []
  })
  return changed(fs, {
    ...refused(fs, 'fs'),
    ...functions,
    ...callbacks,
    realpath: Object.assign(callbacks['realpath']!, { native: callbacks['realpath'] }),
    exists: (path: Path, done: () => void) => void timers.immediate(done, [functions.existsSync(path)]),
    ...fileStreams({
      open: functions.openSync,
      read: functions.readFileSync,
      append: (path, bytes) => files.append(path, bytes),
    }),
    promises: { ...refused(fs.promises, 'fs.promises'), ...Object.fromEntries(promising), constants: fs.constants },
  })
}

/** What streams need of the files of a process. */
interface StreamedFiles {
  /** @returns the descriptor */
  open(path: string, flags: string): number
  read(path: string, options: object): Buffer | string
  append(path: string | number, bytes: Buffer): number
}

type Options = string | { readonly fd?: number; readonly flags?: string; readonly encoding?: string }

/** The streams of `node:fs`. They are no classes, because graceful-fs inherits from them in the old way. */
function fileStreams(files: StreamedFiles): object {
  const opening = (path: string, { fd, flags }: { fd?: number; flags: string }) =>
    function (this: Readable | Writable, done: (error?: Error) => void): void {
      try {
        fd ??= files.open(path, flags)
      } catch (error) {
        return done(error as Error)
      }
      done()
      this.emit('open', fd)
      this.emit('ready')
    }
  function ReadStream(this: Readable, path: string, given: Options = {}): void {
    const options = typeof given === 'string' ? { encoding: given } : given
    const read = (): void => {
      this.push(files.read(path, { ...options, encoding: undefined }))
      this.push(null)
    }
    const construct = opening(path, { flags: 'r' })
    Reflect.apply(Readable, Object.assign(this, { path }), [{ encoding: options.encoding, construct, read }])
  }
  function WriteStream(this: Writable, path: string, given: Options = {}): void {
    const options = { flags: 'w', ...(typeof given === 'object' && given) }
    const stream = Object.assign(this, { path, bytesWritten: 0, close: (done?: () => void) => void this.end(done) })
    const write = (bytes: Buffer, _: string, done: () => void): void => {
      stream.bytesWritten += files.append(options.fd ?? path, bytes)
      done()
    }
    Reflect.apply(Writable, stream, [{ construct: opening(path, options), write }])
  }
  Object.setPrototypeOf(ReadStream.prototype, Readable.prototype)
  Object.setPrototypeOf(WriteStream.prototype, Writable.prototype)
  return {
    ReadStream,
    WriteStream,
    createReadStream: (...given: unknown[]): unknown => Reflect.construct(ReadStream, given),
    createWriteStream: (...given: unknown[]): unknown => Reflect.construct(WriteStream, given),
  }
}

import fs from 'node:fs'
import { posix } from 'node:path'
import { promisify } from 'node:util'
import { Readable, Writable } from 'node:stream'
import { appFolder } from '../bundle/bundle.ts'
import { changed, constructorOf } from './changed.ts'
import { systemError } from './code-error.ts'
import type { CodeProcess } from './code-process.ts'
import { hasTemporal } from './locale.ts'
import { inApp, Resolver } from './resolver.ts'
import { withCallbacks } from './thread-pool.ts'
import type { Timers } from './timers.ts'
import { warn } from './warnings.ts'

type Path = string | URL | Buffer | number
type Encoding =
  | BufferEncoding
  | { readonly encoding?: BufferEncoding | null; readonly start?: number; readonly end?: number }
  | null

interface Range {
  readonly offset?: number
  readonly length?: number | undefined
  readonly position?: number | bigint | null | undefined
}

const no = (): boolean => false

/** The methods that `Stats` and `Dirent` share. */
const kindOf = (isFile: boolean): object => ({
  isFile: () => isFile,
  isDirectory: () => !isFile,
  isSymbolicLink: no,
  isBlockDevice: no,
  isCharacterDevice: no,
  isFIFO: no,
  isSocket: no,
})

/** The files of one process, in memory: at first those of its bundle. Nothing is written to the disk. */
class Files {
  private readonly host: CodeProcess
  /** A file of the bundle is in base64 until it is read. One that is null is listed in its folder, and its content is not in the bundle. */
  private readonly contents = new Map<string, Buffer[] | string | null>()
  /** The names in each folder. */
  private readonly folders = new Map<string, Set<string>>([['/', new Set()]])
  /** When the code last wrote to each file, ms since 1970. */
  private readonly written = new Map<string, number>()
  /** Paths by file descriptor; 0 to 2 are the standard streams. */
  private readonly open = ['', '', '']
  /** Where the next read of a descriptor begins. */
  private readonly positions: number[] = []

  constructor(host: CodeProcess) {
    this.host = host
    const { filenames, files, graph } = Resolver.of(host.bundle)
    for (const folder of [appFolder, '/tmp']) this.makeFolder(folder)
    for (const path of [...filenames, ...graph.leftOut]) this.put(inApp(path), null)
    for (const [path, bytes] of Object.entries(files)) this.put(path, bytes)
  }

  /** @returns the names in it */
  private makeFolder(path: string): Set<string> {
    if (!this.folders.has(path)) {
      this.folders.set(path, new Set())
      this.makeFolder(posix.dirname(path)).add(posix.basename(path))
    }
    return this.folders.get(path)!
  }

  private put(path: string, content: Buffer[] | string | null): void {
    if (!this.contents.has(path)) this.makeFolder(posix.dirname(path)).add(posix.basename(path))
    this.contents.set(path, content)
    if (Array.isArray(content)) this.written.set(path, this.host.Date.now())
  }

  private remove(path: string): boolean {
    return this.contents.delete(path) && this.folders.get(posix.dirname(path))!.delete(posix.basename(path))
  }

  private chunksOf(path: Path): Buffer[] | undefined {
    const content = this.contents.get(this.pathOf(path))
    if (typeof content !== 'string') return content ?? undefined
    const chunks = [Buffer.from(content, 'base64')]
    this.contents.set(this.pathOf(path), chunks)
    return chunks
  }

  private pathOf(path: Path): string {
    if (typeof path === 'number') return this.open[path] ?? ''
    return posix.resolve(appFolder, path instanceof URL ? decodeURIComponent(path.pathname) : String(path))
  }

  private missing(path: Path, syscall: string): never {
    const file = posix.relative(appFolder, this.pathOf(path))
    if (this.contents.get(this.pathOf(path)) === null)
      warn(
        this.host,
        `did not find ${file}, which exists and is not in its bundle. If it needs the file, list it under "files"`,
      )
    const remedy = 'if simulated code has to read it, list it under "files" of its box'
    throw systemError('ENOENT', `ENOENT: no such file or directory, ${syscall} '${this.pathOf(path)}' (${remedy})`, {
      syscall,
      path,
    })
  }

  private list(path: Path, options?: { withFileTypes?: boolean; recursive?: boolean }): unknown[] {
    const below = (folder: string): string[] =>
      [...(this.folders.get(folder) ?? [])].toSorted().flatMap((name) => {
        const inside = options?.recursive ? below(posix.join(folder, name)) : []
        return [name, ...inside.map((one) => `${name}/${one}`)]
      })
    if (!this.folders.has(this.pathOf(path))) this.missing(path, 'scandir')
    return below(this.pathOf(path)).map((name) => {
      if (!options?.withFileTypes) return name
      const { dir, base } = posix.parse(posix.join(this.pathOf(path), name))
      return { name: base, parentPath: dir, path: dir, ...kindOf(!this.folders.has(posix.join(dir, base))) }
    })
  }

  private stat(path: Path, options?: { throwIfNoEntry?: boolean }): object | undefined {
    const isFile = this.contents.has(this.pathOf(path))
    if (!isFile && !this.folders.has(this.pathOf(path)))
      return options?.throwIfNoEntry === false ? undefined : this.missing(path, 'stat')
    const size = this.chunksOf(path)?.reduce((sum, { length }) => sum + length, 0) ?? 0
    const ms = this.written.get(this.pathOf(path)) ?? 0
    const instant = hasTemporal ? Temporal.Instant.fromEpochMilliseconds(Math.floor(ms)) : undefined
    const times = { mtime: new Date(ms), ctime: new Date(ms), mtimeMs: ms, ctimeMs: ms }
    return { size, ...times, mtimeInstant: instant, ctimeInstant: instant, ino: 1, ...kindOf(isFile) }
  }

  read(path: Path, options?: Encoding): Buffer | string {
    const bytes = Buffer.concat(this.chunksOf(path) ?? this.missing(path, 'open'))
    const {
      encoding,
      start = 0,
      end = Infinity,
    } = typeof options === 'string' ? { encoding: options } : (options ?? {})
    return encoding ? bytes.subarray(start, end + 1).toString(encoding) : bytes.subarray(start, end + 1)
  }

  private readInto(fd: number, buffer: Uint8Array, given: Range): number {
    const { offset = 0, length = buffer.length - offset, position } = given
    const isAtCurrent = Number(position ?? -1) < 0
    const start = isAtCurrent ? (this.positions[fd] ?? 0) : Number(position)
    const bytes = this.read(fd, { start, end: start + length - 1 }) as Buffer
    if (isAtCurrent) this.positions[fd] = start + bytes.length
    buffer.set(bytes, offset)
    return bytes.length
  }

  append(path: Path, data: string | Uint8Array): number {
    const bytes = Buffer.from(data)
    // Standard output and standard error go to the log.
    if (path === 1 || path === 2) {
      if (this.host.isLogged) this.host.trace('log', bytes.toString().trimEnd())
    } else {
      const chunks = this.chunksOf(path) ?? []
      chunks.push(bytes)
      this.put(this.pathOf(path), chunks)
    }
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
    readdirSync: (path: Path, options?: object) => this.list(path, options),
    mkdirSync: (path: Path) => void this.makeFolder(this.pathOf(path)),
    readSync: (fd: number, buffer: Uint8Array, offset?: number | Range, length?: number, position?: number) =>
      this.readInto(fd, buffer, typeof offset === 'number' ? { offset, length, position } : (offset ?? {})),
    writeFileSync: (path: Path, data: string | Uint8Array) =>
      void (path === 1 || path === 2 ? this.append(path, data) : this.put(this.pathOf(path), [Buffer.from(data)])),
    appendFileSync: (path: Path, data: string | Uint8Array) => void this.append(path, data),
    unlinkSync: (path: Path) => void (this.remove(this.pathOf(path)) || this.missing(path, 'unlink')),
    rmSync: (path: Path) => void this.remove(this.pathOf(path)),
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
          'Use readFile, writeFile, readdir or streams',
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
    realpathSync: Object.assign(functions.realpathSync, { native: functions.realpathSync }),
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

/** The streams of `node:fs`. */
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
  const ReadStream = constructorOf('ReadStream', Readable.prototype, (self, path: string, given: Options = {}) => {
    const options = typeof given === 'string' ? { encoding: given } : given
    const read = (): void => {
      self.push(files.read(path, { ...options, encoding: undefined }))
      self.push(null)
    }
    const construct = opening(path, { flags: 'r' })
    Reflect.apply(Readable, Object.assign(self, { path }), [{ encoding: options.encoding, construct, read }])
  })
  const WriteStream = constructorOf('WriteStream', Writable.prototype, (self, path: string, given: Options = {}) => {
    const options = { flags: 'w', ...(typeof given === 'object' && given) }
    const stream = Object.assign(self, { path, bytesWritten: 0, close: (done?: () => void) => void self.end(done) })
    const write = (bytes: Buffer, _: string, done: () => void): void => {
      stream.bytesWritten += files.append(options.fd ?? path, bytes)
      done()
    }
    Reflect.apply(Writable, stream, [{ construct: opening(path, options), write }])
  })
  return {
    ReadStream,
    WriteStream,
    FileReadStream: ReadStream,
    FileWriteStream: WriteStream,
    createReadStream: ReadStream,
    createWriteStream: WriteStream,
  }
}

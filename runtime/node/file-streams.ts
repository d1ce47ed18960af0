import { Readable, Writable } from 'node:stream'

/** What streams need of the files of a process. */
export interface StreamedFiles {
  /** @returns the descriptor */
  open(path: string, flags: string): number
  read(path: string, options: object): Buffer | string
  append(path: string | number, bytes: Buffer): number
}

type Options = string | { readonly fd?: number; readonly flags?: string; readonly encoding?: string }

/** The streams of `node:fs`. They are no classes, because graceful-fs inherits from them in the old way. */
export function fileStreams(files: StreamedFiles): object {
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

import { closeSync, constants, fdatasyncSync, fstatSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs'
import { hostname } from 'node:os'
import { dirname } from 'node:path'
import type { Settings } from '../../../analysis/command-line.ts'
import { fileError, refuseNewerFormat } from '../../../analysis/errors.ts'
import { fromJson, toJson } from '../../../analysis/json.ts'
import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { runId } from '../../study/design/run-id.ts'
import type { RunCode } from './code-hash.ts'
import { type IdRule, renaming } from './id-rule.ts'
import { partsIn } from '../../../analysis/upgrade/folder.ts'
import { upgradedHeader, upgradedRecord } from '../../../analysis/upgrade/sources.ts'

/** Whose results a folder holds. */
export interface JournalIdentity {
  readonly study: string
  readonly model: string
  /** What `sweep --set` gave to parameters; absent when it gave nothing. */
  readonly set?: Settings | undefined
  /** Present where its runs are real ones. */
  readonly real?: true | undefined
}

/** Two versions of the code, by their hashes, that gave the same results in a sample of runs. */
export type SameCode = readonly [before: string, now: string]

/** A line of a journal: its first, a change of code, what was found out about two versions of it, or a run. */
export type Entry =
  | { readonly kind: 'header'; readonly identity: Partial<JournalIdentity> | undefined }
  | { readonly kind: 'code'; readonly code: RunCode }
  | { readonly kind: 'same'; readonly codes: SameCode }
  | {
      readonly kind: 'run'
      readonly id: string
      /** The id as it is written in the record. It differs from `id` if it was made by an older rule: see `IdRule`. */
      readonly writtenId: string
      /** Present if it was saved with other free factors: its id with those. */
      readonly movedFrom?: string
      /** Hash of the code that made it; undefined in journals that do not tell. */
      readonly code: string | undefined
      readonly ok: boolean
      readonly offset: number
      readonly length: number
      /** The record as JSON, to be read before the next entry is asked for. */
      readonly bytes: Buffer
    }

/** The journal format written. Format 1 included the code in run ids; those are mapped to input-based ids. */
const format = 3
const closingBrace = 0x7d
/** Milliseconds of work that a power cut may cost; a killed process loses nothing that was appended. */
const syncInterval = 1000

/** An append-only file: a header, then a line per run and per change of code. One writer, concurrent readers. */
export class JournalFile {
  readonly path: string
  /**
   * Undefined for the file of another writer. That is opened for each read, because there may be more such files than a
   * process can keep open.
   */
  readonly #fd: number | undefined
  #end = 0
  #unsynced = false
  #lastSync = performance.now()
  #code: string | undefined
  /** The reader's rule for run ids; undefined: use them as written. */
  readonly #rule: IdRule | undefined
  /** Makes the ids of the runs to come; undefined where they are as written. */
  #idOf: ((run: RunRecord) => string) | undefined
  /**
   * Whether `#idOf` is to be found from the next run that is read. Set after the header and after each change of code,
   * since another version of the model may have had other parameters, and so other ids.
   */
  #asksForNames = false
  /** The format of the lines read last. In a file of an earlier format, a line `{"journal":3}` precedes the new runs. */
  #format = format
  /** The runs before this offset are in an earlier format, and pass through the migration. */
  #olderUntil = 0
  /** What the migration needs to know of a system. */
  #parts: StudyDescription['parts']

  private constructor(path: string, rule?: IdRule, fd?: number) {
    this.path = path
    this.#rule = rule
    this.#fd = fd
  }

  /** Opens or creates a file for reading and writing. Append mode is avoided: Windows cannot truncate a file in it. */
  static write(path: string, rule?: IdRule): JournalFile {
    return new JournalFile(path, rule, openSync(path, constants.O_RDWR | constants.O_CREAT))
  }

  /** Names a file of another writer. */
  static read(path: string, rule?: IdRule): JournalFile {
    return new JournalFile(path, rule)
  }

  /** The entries since the last call. Damaged lines are skipped, so their runs are repeated. */
  *news(): Generator<Entry> {
    const fd = this.#fd ?? openSync(this.path, 'r')
    try {
      yield* this.#newsFrom(fd)
    } finally {
      if (this.#fd === undefined) closeSync(fd)
    }
  }

  *#newsFrom(fd: number): Generator<Entry> {
    for (const { bytes: stored, offset, length } of completeLines(fd, this.#end)) {
      this.#end = offset + length + 1
      const isOlder = this.#format < format
      if (isOlder) this.#olderUntil = this.#end
      const bytes = isOlder ? upgradedLine(stored, this.#parts) : stored
      const mayMove = this.#rule?.moved !== undefined && (this.#rule.mayAllMove === true || bytes.includes('"free":['))
      const plain = mayMove || this.#asksForNames || this.#idOf !== undefined ? undefined : plainRun(bytes)
      if (plain !== undefined) {
        yield { kind: 'run', id: plain, writtenId: plain, code: this.#code, ok: true, offset, length, bytes }
        continue
      }
      const data = tryParse(bytes.toString())
      if (offset === 0) {
        refuseNewerFormat(this.path, data?.['journal'], format)
        this.#enterFormat(Number(data?.['journal'] ?? format))
        if (this.#format < format) this.#parts = partsIn(dirname(this.path))
        const identity = data as Partial<JournalIdentity> | undefined
        yield { kind: 'header', identity: identity && this.#format < format ? upgradedHeader(identity) : identity }
      } else if (typeof data?.['journal'] === 'number') {
        refuseNewerFormat(this.path, data['journal'], format)
        this.#enterFormat(data['journal'])
      } else if (typeof data?.['id'] === 'string') {
        const writtenId = data['id']
        const named = this.#nameOf(writtenId, bytes)
        // Infinities are still text here, which gives the same ids.
        const id = mayMove ? this.#rule.moved({ ...(data as unknown as RunRecord), id: named }).id : named
        const ok = data['stop'] !== 'error'
        yield {
          kind: 'run',
          id,
          writtenId,
          ...(id !== named && { movedFrom: named }),
          code: this.#code,
          ok,
          offset,
          length,
          bytes,
        }
      } else if (isCode(data?.['code'])) {
        this.#code = data['code'].hash
        this.#enterFormat(this.#format)
        yield { kind: 'code', code: data['code'] }
      } else if (Array.isArray(data?.['same'])) yield { kind: 'same', codes: data['same'] as unknown as SameCode }
    }
  }

  /** Chooses how the runs that follow get their ids. */
  #enterFormat(found: number): void {
    const rule = this.#rule
    this.#format = found
    // Only an id tells which data files a run had. Without any, the record has all inputs.
    const isOfRecord = found === 1 || (found < format && rule !== undefined && rule.data === undefined)
    this.#idOf = isOfRecord ? (run) => runId({ ...run, added: rule?.added }) : undefined
    this.#asksForNames = rule !== undefined && !isOfRecord
  }

  #nameOf(writtenId: string, bytes: Buffer): string {
    if (!this.#asksForNames && this.#idOf === undefined) return writtenId
    const record = decodeRecord(bytes)
    if (this.#asksForNames) this.#idOf = renaming(record, this.#rule!)
    this.#asksForNames = false
    return this.#idOf?.(record) ?? writtenId
  }

  /** Cuts off what a crash left behind the last whole line; to be called by the writer when all has been read. */
  cutTorn(): void {
    const fd = this.#writable()
    if (fstatSync(fd).size > this.#end) ftruncateSync(fd, this.#end)
  }

  /** Whether nothing has been read or written. */
  get empty(): boolean {
    return this.#end === 0
  }

  writeHeader({ study, model, set, real }: JournalIdentity): void {
    this.#write(JSON.stringify({ journal: format, study, model, set, real }))
  }

  /** Saves a finished run with a single write, and before it, once, the code that made it. */
  append(record: RunRecord, code: RunCode | undefined): { offset: number; length: number } {
    if (this.#format < format) {
      this.#write(JSON.stringify({ journal: format }))
      this.#enterFormat(format)
    }
    if (code !== undefined && code.hash !== this.#code) {
      this.#write(JSON.stringify({ code }))
      this.#code = code.hash
    }
    const place = this.#write(toJson(record, 0))
    if (performance.now() - this.#lastSync > syncInterval) this.sync()
    return place
  }

  /** Notes that two versions of the code give the same results. */
  appendSame(codes: SameCode): void {
    this.#write(JSON.stringify({ same: codes }))
  }

  /** Reads one run, at the position that `news` or `append` gave for it. */
  record({ offset, length }: { offset: number; length: number }): RunRecord {
    const buffer = Buffer.allocUnsafe(length)
    const fd = this.#fd ?? openSync(this.path, 'r')
    try {
      readSync(fd, buffer, 0, length, offset)
    } finally {
      if (this.#fd === undefined) closeSync(fd)
    }
    return decodeRecord(offset < this.#olderUntil ? upgradedLine(buffer, this.#parts) : buffer)
  }

  /** Waits until all that was appended is on the disk. */
  sync(): void {
    if (this.#unsynced) fdatasyncSync(this.#writable())
    this.#unsynced = false
    this.#lastSync = performance.now()
  }

  close(): void {
    try {
      this.sync()
    } finally {
      if (this.#fd !== undefined) closeSync(this.#fd)
    }
  }

  #writable(): number {
    if (this.#fd === undefined) throw new Error(`${this.path} belongs to another writer.`)
    return this.#fd
  }

  #write(line: string): { offset: number; length: number } {
    const bytes = Buffer.from(`${line}\n`)
    const fd = this.#writable()
    try {
      if (writeSync(fd, bytes, 0, bytes.length, this.#end) < bytes.length) {
        // A part of a line, were anything written behind it, would make a damaged one of both.
        ftruncateSync(fd, this.#end)
        throw Object.assign(new Error('the write was incomplete'), { code: 'ENOSPC' })
      }
    } catch (error) {
      throw fileError(`Cannot save a run in ${this.path}`, error)
    }
    const offset = this.#end
    this.#end += bytes.length
    this.#unsynced = true
    return { offset, length: bytes.length - 1 }
  }
}

/** The id in a complete line of a successful run, else undefined. Avoids parsing, which would dominate a resume. */
function plainRun(bytes: Buffer): string | undefined {
  const [, id] = /^\{"id":"([0-9a-f]+)",/.exec(bytes.toString('latin1', 0, 32)) ?? []
  // A second `{"id":` means that a line was cut off and the next record was written directly after it.
  const whole = bytes.at(-1) === closingBrace && bytes.indexOf('{"id":', 1) < 0 && bytes.indexOf('"error"') < 0
  return whole ? id : undefined
}

/** A part of a file name that no other process has had: such files need no locks, which network file systems do not keep well. */
export function uniqueName(): string {
  return `${hostname().replace(/[^\w-]/g, '_')}.${process.pid}.${Date.now().toString(36)}`
}

/** A line of an earlier format, as it would be written now. */
function upgradedLine(line: Buffer, parts: StudyDescription['parts']): Buffer {
  const isRun = tryParse(line.toString())?.['parameters'] !== undefined
  return isRun ? Buffer.from(toJson(upgradedRecord(decodeRecord(line), parts), 0)) : line
}

export function decodeRecord(line: Buffer): RunRecord {
  const text = line.toString()
  // Looking at every value for the texts that stand for infinities takes five times as long as reading the rest.
  return (/"(?:-?Infinity|NaN)"/.test(text) ? fromJson(text) : JSON.parse(text)) as RunRecord
}

function tryParse(text: string): Record<string, unknown> | undefined {
  try {
    const data = JSON.parse(text) as unknown
    return typeof data === 'object' && data !== null ? (data as Record<string, unknown>) : undefined
  } catch {
    return undefined
  }
}

function isCode(data: unknown): data is RunCode {
  return typeof data === 'object' && data !== null && 'hash' in data && 'parts' in data
}

/** A line of a file, without its newline. */
interface Line {
  /** To be read before the next line is asked for. */
  readonly bytes: Buffer
  /** In bytes from the start of the file. */
  readonly offset: number
  /** In bytes. */
  readonly length: number
}

const newline = 0x0a
const chunkSize = 1 << 20

/** The lines of a file that end in a newline, from a place on, read in pieces. What a crash left unfinished is no line. */
function* completeLines(fd: number, from = 0): Generator<Line> {
  let pending = Buffer.alloc(0)
  let offset = from
  const chunk = Buffer.allocUnsafe(chunkSize)
  for (;;) {
    const count = readSync(fd, chunk, 0, chunkSize, offset + pending.length)
    if (count === 0) return
    const bytes = Buffer.concat([pending, chunk.subarray(0, count)])
    let start = 0
    for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
      yield { bytes: bytes.subarray(start, end), offset: offset + start, length: end - start }
      start = end + 1
    }
    pending = bytes.subarray(start)
    offset += start
  }
}

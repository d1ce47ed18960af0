/**
 * Gives the text of a file in chunks, unpacked and decoded, so that a log may be larger than memory. A zip and a pipe
 * are held whole. Servers log the bytes that clients send, so bytes that are no Unicode are replaced, not refused.
 * @module
 */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { StringDecoder } from 'node:string_decoder'
import { Gunzip } from 'fflate'
import { noteInput } from '../../../../analysis/write-guard.ts'
import { tellOfFile } from '../../../../models/framework/parameters/data/input-texts.ts'
import { utf16Of } from '../../../../analysis/text-of-file.ts'
import { beginningOf, type LogText } from '../logs/lines.ts'
import { MeasurementError } from '../measured-load.ts'
import { checkedAsTable, checkPacking, dataFiles, firstBytes, hasSignature, onlyData } from './data-texts.ts'

/** A file, or a member of an archive. */
export interface FileText extends LogText {
  /** Its name in the archive; empty for the file itself. */
  readonly member: string
  /**
   * The whole content, for a file that is not a log.
   * @throws as `fileTexts` does
   */
  bytes(): Buffer
}

const chunkBytes = 65_536
/** Most zero bytes at the start of a file. */
const largestHole = 1e9

/**
 * @param path for messages
 * @throws Error such as "it is a workbook", to which the caller adds the name of the file
 */
export function fileTexts(file: string, path: string): FileText[] {
  noteInput(file)
  const { size, mtimeMs } = statSync(file)
  // A pipe has no size, and can be read only once.
  const start = size > 0 ? firstBytes(file) : undefined
  if (start === undefined || hasSignature(start, 'PK\x03\x04'))
    return dataFiles(file).map(({ member, bytes }) => ({
      member,
      chunks: () => decoded(slices(bytes)),
      bytes: () => checkedAsTable(bytes),
    }))
  const content = (): Iterable<Uint8Array> =>
    afterHole(hasSignature(start, '\x1f\x8b') ? gunzipped(read(file), path) : read(file))
  const [first = Buffer.alloc(0)] = content()
  checkPacking(Buffer.from(first))
  const version = `${file} ${size} ${mtimeMs}`
  return [{ member: '', version, chunks: () => decoded(content()), bytes: () => onlyData([file]) }]
}

/** The texts that are not empty, each once: a rotated log may have been copied before it was packed. */
export function distinctTexts(texts: readonly LogText[]): LogText[] {
  const starts = texts.map(beginningOf)
  const isCopy = (text: LogText, i: number): boolean =>
    texts.slice(0, i).some((other, j) => starts[j] === starts[i] && lengthOf(other) === lengthOf(text))
  return texts.filter((text, i) => starts[i] !== '' && !isCopy(text, i))
}

function lengthOf(text: LogText): number {
  let length = 0
  for (const chunk of text.chunks()) length += chunk.length
  return length
}

function* slices(bytes: Uint8Array): Iterable<Uint8Array> {
  for (let from = 0; from < bytes.length; from += chunkBytes) yield bytes.subarray(from, from + chunkBytes)
}

/** Each chunk overwrites the one before. */
function* read(file: string): Iterable<Buffer> {
  const descriptor = openSync(file, 'r')
  const bytes = Buffer.alloc(chunkBytes)
  try {
    for (let size; (size = readSync(descriptor, bytes)) > 0;) yield bytes.subarray(0, size)
  } finally {
    closeSync(descriptor)
  }
}

/** Skips the chunks of zero bytes that begin a log which was truncated while its server kept writing. */
function* afterHole(chunks: Iterable<Uint8Array>): Iterable<Uint8Array> {
  const zeros = Buffer.alloc(chunkBytes)
  let hole = 0
  let hasData = false
  for (const bytes of chunks) {
    hasData ||= !zeros.subarray(0, bytes.length).equals(bytes)
    if (hasData) yield bytes
    else if ((hole += bytes.length) > largestHole)
      throw new Error(
        `it begins with more than ${largestHole / 1e9} GB of zero bytes, which is the limit; remove them with tr -d '\\0'`,
      )
  }
  if (hole > 0 && !hasData) throw new Error('it holds only zero bytes')
}

/** Node's zlib has no synchronous stream, and fflate does not check the checksum. */
function* gunzipped(chunks: Iterable<Buffer>, path: string): Iterable<Uint8Array> {
  const { crc32 } = createRequire(import.meta.url)('node:zlib') as typeof import('node:zlib')
  const damaged = (cause: string): Error =>
    new MeasurementError(path, `cannot be read: it is damaged gzip (${cause}); copy it again`)
  const ready: Uint8Array[] = []
  let sum = 0
  let size = 0
  let end = Buffer.alloc(8)
  const gunzip = new Gunzip((bytes) => {
    if (bytes.length === 0) return
    ready.push(bytes)
    ;[sum, size] = [crc32(bytes, sum), size + bytes.length]
  })
  gunzip.onmember = () => void ([sum, size] = [0, 0])
  for (const chunk of chunks) {
    end = Buffer.concat([end, chunk.subarray(-8)]).subarray(-8)
    try {
      gunzip.push(Uint8Array.from(chunk))
    } catch (error) {
      throw damaged((error as Error).message)
    }
    for (const bytes of ready.splice(0)) yield* slices(bytes)
  }
  // A load tester that is stopped leaves its output without an end. One with an end has a size near the true one.
  const hasEnd = Math.abs(end.readUInt32LE(4) - (size % 2 ** 32)) < chunkBytes && end.readUInt32LE(4) > 0
  if (!hasEnd && size > 0)
    tellOfFile(`${path} is gzip without an end, so it may be cut short. It is read as far as it goes.`)
  if (hasEnd && end.readUInt32LE(0) !== sum) throw damaged('incorrect data check')
}

function* decoded(chunks: Iterable<Uint8Array>): Iterable<string> {
  let decode: ((bytes: Uint8Array) => string) | undefined
  for (const bytes of chunks) yield (decode ??= decoderOf(bytes))(bytes)
}

function decoderOf(start: Uint8Array): (bytes: Uint8Array) => string {
  const encoding = utf16Of(start)
  const utf8 = new StringDecoder()
  const utf16 = new TextDecoder(encoding)
  return (bytes) => (encoding === undefined ? utf8.write(bytes) : utf16.decode(bytes, { stream: true }))
}

/**
 * Reads whole data files from disk: unpacks gzip and zip, and rejects what would not fit in memory. Error messages
 * begin with "it", because the caller puts the name of the file before them.
 * @module
 */
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { getHeapStatistics } from 'node:v8'
import { noteInput } from '../../../../analysis/write-guard.ts'
import { unzipSync } from 'fflate'

/** Most bytes of a file, and of all files in an archive, when unpacked. A text in Node holds little more. */
const mostBytes = 500_000_000

/** A file, or a member of an archive. */
export interface Unpacked {
  /** Its name in the archive; empty for the file itself. */
  readonly member: string
  readonly bytes: Buffer
}

/** Formats that are not read, by their first bytes in Latin-1. */
const unsupportedFormats: readonly (readonly [signature: string, offset: number, name: string])[] = [
  ['BZh91AY', 0, 'bzip2'],
  ['\xfd7zXZ', 0, 'xz'],
  ['\x28\xb5\x2f\xfd', 0, 'zstd'],
  ['7z\xbc\xaf', 0, '7-Zip'],
  ['ustar', 257, 'tar'],
]

/** Whether the bytes at an offset are the signature (magic number) of a format, given in Latin-1. */
export const hasSignature = (bytes: Buffer, signature: string, offset = 0): boolean =>
  bytes.toString('latin1', offset, offset + signature.length) === signature

function isPacked(start: Buffer): boolean {
  return hasSignature(start, '\x1f\x8b') || hasSignature(start, 'PK\x03\x04')
}

const tooLarge = (what: string): Error =>
  new Error(`it ${what}; expected at most ${mostBytes / 1e6} MB. Only a log, plain or as gzip, may be larger`)

/**
 * The content of gzip, the files in a zip, or else the bytes themselves.
 * @throws Error that says what is wrong with "it"
 */
function unpacked(bytes: Buffer): Unpacked[] {
  const files = hasSignature(bytes, 'PK\x03\x04') ? unzipped(bytes) : [{ member: '', bytes }]
  return files.map(({ member, bytes: packed }) => {
    const content = hasSignature(packed, '\x1f\x8b') ? gunzipped(packed) : packed
    checkPacking(content)
    return { member, bytes: content }
  })
}

/** @throws Error for the first bytes of an archive that is not read */
export function checkPacking(start: Buffer): void {
  const format = unsupportedFormats.find(([signature, offset]) => hasSignature(start, signature, offset))
  if (format !== undefined) throw new Error(`it is packed with ${format[2]}; unpack it, or use gzip or zip`)
}

function gunzipped(bytes: Buffer): Buffer {
  const { constants, gunzipSync } = createRequire(import.meta.url)('node:zlib') as typeof import('node:zlib')
  try {
    // A load tester that is stopped leaves its output without an end.
    return gunzipSync(bytes, { maxOutputLength: mostBytes, finishFlush: constants.Z_SYNC_FLUSH, chunkSize: 1 << 20 })
  } catch (error) {
    if (error instanceof RangeError) throw tooLarge('is too large when unpacked')
    throw new Error(`it is damaged gzip (${(error as Error).message}); copy it again`, { cause: error })
  }
}

function unzipped(bytes: Buffer): Unpacked[] {
  let size = 0
  let files: Record<string, Uint8Array>
  try {
    // Not folders, and not what macOS adds.
    files = unzipSync(bytes, {
      filter: ({ name, originalSize }) =>
        !/\/$|(?:^|\/)(?:\.|__MACOSX)/.test(name) && (size += originalSize) <= mostBytes,
    })
  } catch (error) {
    throw new Error(`it is a damaged zip (${(error as Error).message}); copy it again`, { cause: error })
  }
  if (size > mostBytes) throw tooLarge('is too large when unpacked')
  if ('[Content_Types].xml' in files || 'content.xml' in files)
    throw new Error('it is a workbook; save the sheet as CSV')
  return Object.entries(files).map(([member, { buffer, byteOffset, length }]) => ({
    member,
    bytes: Buffer.from(buffer, byteOffset, length),
  }))
}

/**
 * The content of a file of data, or of the files in a zip.
 * @throws Error that says what is wrong with "it", at once where it is too large
 */
export function dataFiles(file: string): Unpacked[] {
  noteInput(file)
  const { size } = statSync(file)
  // A pipe has no size, and can be read only once.
  const start = size > 0 ? firstBytes(file) : Buffer.alloc(0)
  const problem = isPacked(start) ? undefined : roomProblem(file)
  if (problem !== undefined) throw new Error(`it ${problem}`)
  if (size > mostBytes) throw tooLarge(`has ${Math.floor(size / 1e6)} MB`)
  return unpacked(readFileSync(file))
}

/**
 * Returns the same bytes, after a check that they fit in memory as a table, which needs far more than a log.
 * @throws Error if they would not fit
 */
export function checkedAsTable(bytes: Buffer): Buffer {
  const problem = tableProblem(bytes.length, bytes.subarray(0, 65_536))
  if (problem !== undefined) throw new Error(`unpacked, it ${problem}`)
  return bytes
}

/**
 * The content of the only non-empty file among these files and their zip members; identical copies are allowed.
 * @throws Error that says what is wrong with "it"
 */
export function onlyData(files: readonly string[]): Buffer {
  let only: Buffer = Buffer.alloc(0)
  for (const file of files) {
    for (const { bytes } of dataFiles(file)) {
      if (only.length === 0) only = checkedAsTable(bytes)
      else if (bytes.length > 0 && !only.equals(bytes))
        throw new Error('it stands for several files, and only logs of one format are joined; name a single file')
    }
  }
  return only
}

/** Files up to this size, in bytes, are read without an estimate of the memory that they need. */
const small = 50_000_000
/** Most characters that a text can have in Node, which are as many bytes of most files. */
const longestText = 2 ** 29 - 25
/** Bytes of memory that a row of a table takes while it is read, beside those of each of its cells. Measured. */
const bytesPerRow = 140
const bytesPerCell = 125

/**
 * Why a table would not fit in memory, judged by its size and first rows (better than crashing later); or undefined.
 */
export function roomProblem(file: string, room = getHeapStatistics().heap_size_limit): string | undefined {
  // A missing file is reported by its reader.
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
  const problem = size <= small ? undefined : tableProblem(size, firstBytes(file), room)
  return problem && `${problem}: head -n 1000000 "${file}" > part.csv`
}

/** As `roomProblem`, of a table with this size and beginning. */
function tableProblem(size: number, beginning: Buffer, room = getHeapStatistics().heap_size_limit): string | undefined {
  if (size <= small) return undefined
  const start = beginning.toString('latin1')
  const rows = start.split('\n').length
  const cells = start.split(/[,;\t\n]/).length
  const most = Math.min(longestText, (room * start.length) / (rows * bytesPerRow + cells * bytesPerCell))
  if (size <= most) return undefined
  const mega = (bytes: number): string => `${Math.floor(bytes / 1e6)} MB`
  return `has ${mega(size)}; expected at most ${mega(most)} of such rows. A sample of a million rows is enough`
}

export function firstBytes(path: string): Buffer {
  const bytes = Buffer.alloc(65_536)
  const file = openSync(path, 'r')
  try {
    return bytes.subarray(0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}

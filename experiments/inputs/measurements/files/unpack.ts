import { createRequire } from 'node:module'
import { unzipSync } from 'fflate'

/** Most bytes of a file, and of all files in an archive, when unpacked. A text in Node holds little more. */
export const mostBytes = 500_000_000

/** A file, or a member of an archive. */
export interface Unpacked {
  /** Its name in the archive; empty for the file itself. */
  readonly member: string
  readonly bytes: Buffer
}

/** Formats that are not read, by their first bytes in Latin-1. */
const others: readonly (readonly [begins: string, offset: number, name: string])[] = [
  ['BZh91AY', 0, 'bzip2'],
  ['\xfd7zXZ', 0, 'xz'],
  ['\x28\xb5\x2f\xfd', 0, 'zstd'],
  ['7z\xbc\xaf', 0, '7-Zip'],
  ['ustar', 257, 'tar'],
]

const has = (bytes: Buffer, begins: string, offset = 0): boolean =>
  bytes.toString('latin1', offset, offset + begins.length) === begins

export function isPacked(start: Buffer): boolean {
  return has(start, '\x1f\x8b') || has(start, 'PK\x03\x04')
}

export const tooLarge = (what: string): Error =>
  new Error(
    `it ${what}; expected at most ${mostBytes / 1e6} MB. Keep a part of its lines; of k6's output, those with http_req_duration, vus and dropped_iterations are enough`,
  )

/**
 * The content of gzip, the files in a zip, or else the bytes themselves.
 * @throws Error that says what is wrong with "it"
 */
export function unpacked(bytes: Buffer): Unpacked[] {
  const files = has(bytes, 'PK\x03\x04') ? unzipped(bytes) : [{ member: '', bytes }]
  return files.map(({ member, bytes: packed }) => {
    const content = has(packed, '\x1f\x8b') ? gunzipped(packed) : packed
    const other = others.find(([begins, offset]) => has(content, begins, offset))
    if (other !== undefined) throw new Error(`it is packed with ${other[2]}; unpack it, or use gzip or zip`)
    return { member, bytes: content }
  })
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

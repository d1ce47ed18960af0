import { isUtf8 } from 'node:buffer'
import { readFileSync, statSync } from 'node:fs'
import { type Fail, textOfFile } from '../../../../analysis/text-of-file.ts'
import { logFormatOf } from '../logs/read-log.ts'
import { beginningOf, roomProblem, tableProblem } from './room.ts'
import { isPacked, mostBytes, tooLarge, type Unpacked, unpacked } from './unpack.ts'

const isLog = (bytes: Buffer): boolean => logFormatOf(bytes.toString('utf8', 0, 65_536)) !== undefined

/**
 * The content of a file of data, or of the files in a zip.
 * @param mayBeLog false where it is read as a table, whatever it is
 * @throws Error that says what is wrong with "it", at once where it is too large
 */
export function dataFiles(file: string, mayBeLog = true): Unpacked[] {
  const { size } = statSync(file)
  // A pipe has no size, and can be read only once.
  const start = size > 0 ? beginningOf(file) : Buffer.alloc(0)
  // Logs are read line by line, and need far less memory than tables.
  const problem = isPacked(start) || (mayBeLog && isLog(start)) ? undefined : roomProblem(file)
  if (problem !== undefined) throw new Error(`it ${problem}`)
  if (size > mostBytes) throw tooLarge(`has ${Math.floor(size / 1e6)} MB`)
  const files = unpacked(readFileSync(file))
  for (const { bytes } of isPacked(start) ? files : []) {
    const found = mayBeLog && isLog(bytes) ? undefined : tableProblem(bytes.length, bytes.subarray(0, 65_536))
    if (found !== undefined) throw new Error(`unpacked, it ${found}`)
  }
  return files
}

/** Servers log the bytes that clients send, in any encoding. Other files are refused unless they are Unicode. */
export function dataText(bytes: Buffer, fail: Fail): string {
  return !isUtf8(bytes) && isLog(bytes) ? bytes.toString('latin1') : textOfFile(bytes, fail)
}

/**
 * The content of one file, or of the parts of a rotated log one after another.
 * @throws Error that says what is wrong with "it"
 */
export function joinedData(files: readonly string[], mayBeLog: boolean): Buffer {
  const parts: Buffer[] = []
  let size = 0
  for (const file of files) {
    for (const { bytes } of dataFiles(file, mayBeLog)) {
      size += bytes.length
      if (size > mostBytes) throw tooLarge('stands for files that are too large together')
      // A rotated log may have been copied before it was packed.
      if (bytes.length > 0 && !parts.some((part) => part.equals(bytes))) parts.push(bytes)
    }
  }
  if (parts.length <= 1) return parts[0] ?? Buffer.alloc(0)
  const formats = new Set(parts.map((part) => logFormatOf(part.toString('utf8', 0, 65_536))?.kind))
  if (!mayBeLog || formats.size > 1 || formats.has(undefined))
    throw new Error(`it stands for ${parts.length} files, and only logs of one format are joined; name a single file`)
  return Buffer.concat(parts.flatMap((part) => (part.at(-1) === 10 ? [part] : [part, Buffer.from('\n')])))
}

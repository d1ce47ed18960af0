import { isUtf8 } from 'node:buffer'
import { readFileSync, statSync } from 'node:fs'
import { type Fail, textOfFile } from '../../../analysis/text-of-file.ts'
import { logFormatOf } from '../logs/read-log.ts'
import { beginningOf, roomProblem, tableProblem } from './room.ts'
import { isPacked, mostBytes, tooLarge, type Unpacked, unpacked } from './unpack.ts'

const isLog = (bytes: Buffer): boolean => logFormatOf(bytes.toString('utf8', 0, 65_536)) !== undefined

/**
 * The content of a file of data, or of the files in a zip.
 * @throws Error that says what is wrong with "it", at once where it is too large
 */
export function dataFiles(file: string): Unpacked[] {
  const { size } = statSync(file)
  // A pipe has no size, and can be read only once.
  const start = size > 0 ? beginningOf(file) : Buffer.alloc(0)
  // Logs are read line by line, and need far less memory than tables.
  const problem = isPacked(start) || isLog(start) ? undefined : roomProblem(file)
  if (problem !== undefined) throw new Error(`it ${problem}`)
  if (size > mostBytes) throw tooLarge(`has ${Math.floor(size / 1e6)} MB`)
  const files = unpacked(readFileSync(file))
  for (const { bytes } of isPacked(start) ? files : []) {
    const found = isLog(bytes) ? undefined : tableProblem(bytes.length, bytes.subarray(0, 65_536))
    if (found !== undefined) throw new Error(`unpacked, it ${found}`)
  }
  return files
}

/** Servers log the bytes that clients send, in any encoding. Other files are refused unless they are Unicode. */
export function dataText(bytes: Buffer, fail: Fail): string {
  return !isUtf8(bytes) && isLog(bytes) ? bytes.toString('latin1') : textOfFile(bytes, fail)
}

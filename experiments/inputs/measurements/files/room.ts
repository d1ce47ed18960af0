import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { getHeapStatistics } from 'node:v8'

/** Smaller files are read without a look at them, bytes. */
const small = 50_000_000
/** Most characters that a text can have in Node, which are as many bytes of most files. */
const longestText = 2 ** 29 - 25
/** Bytes of memory that a row of a table takes while it is read, beside those of each of its cells. Measured. */
const ofRow = 140
const ofCell = 125

/**
 * Why a table would not fit in memory, judged by its size and first rows (better than crashing later); or undefined.
 */
export function roomProblem(file: string, room = getHeapStatistics().heap_size_limit): string | undefined {
  // A missing file is reported by its reader.
  const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0
  const problem = size <= small ? undefined : tableProblem(size, beginningOf(file), room)
  return problem && `${problem}: head -n 1000000 "${file}" > part.csv`
}

/** As `roomProblem`, of a table with this size and beginning. */
export function tableProblem(
  size: number,
  beginning: Buffer,
  room = getHeapStatistics().heap_size_limit,
): string | undefined {
  if (size <= small) return undefined
  const start = beginning.toString('latin1')
  const rows = start.split('\n').length
  const cells = start.split(/[,;\t\n]/).length
  const most = Math.min(longestText, (room * start.length) / (rows * ofRow + cells * ofCell))
  if (size <= most) return undefined
  const mega = (bytes: number): string => `${Math.floor(bytes / 1e6)} MB`
  return `has ${mega(size)}; expected at most ${mega(most)} of such rows. A sample of a million rows is enough`
}

export function beginningOf(path: string): Buffer {
  const bytes = Buffer.alloc(65_536)
  const file = openSync(path, 'r')
  try {
    return bytes.subarray(0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}

import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileError } from '../../../../analysis/errors.ts'
import { shortHash } from '../../../../models/contract/values/hash.ts'
import type { Model } from '../../../../models/definition.ts'
import { codeOf, runCodeHash } from '../../../run/store/code-hash.ts'
import { lockFolder } from '../../../run/store/lock.ts'
import type { ResultCache } from './ask.ts'
import { workerModule } from './workers.ts'

/** The results of finished tasks in a folder. */
export interface TaskJournal extends ResultCache {
  /** Hash of the code that the results depend on; those of other code are not used. */
  readonly code: string
  close(): void
}

/** JSON has no infinities. */
const written = (_: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isFinite(value) ? { number: String(value) } : value
const read = (_: string, value: unknown): unknown =>
  typeof (value as { number?: unknown } | null)?.number === 'string'
    ? Number((value as { number: string }).number)
    : value

/**
 * Keeps results in a folder, one a line, so that a command can be resumed. A line that a crash has cut off is ignored.
 * @param fresh whether to delete those that are there
 * @throws when the folder cannot be written, or is in use
 */
export function openJournal(folder: string, { name, program }: Model, fresh: boolean): TaskJournal {
  const code = shortHash(runCodeHash(name, program) + codeOf([workerModule]).hash, 16)
  const file = join(folder, 'journal.jsonl')
  try {
    mkdirSync(resolve(folder), { recursive: true })
  } catch (cause) {
    throw fileError(`Cannot create ${folder}`, cause)
  }
  const close = lockFolder(folder)
  if (fresh) rmSync(file, { force: true })
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  const known = new Map(text.split('\n').flatMap((line) => entriesOf(line, code)))
  if (text !== '' && !text.endsWith('\n')) appendFileSync(file, '\n')
  return {
    get: (key) => known.get(key),
    set(key, result) {
      known.set(key, result)
      appendFileSync(file, `${JSON.stringify({ code, key, result }, written)}\n`)
    },
    code,
    close,
  }
}

function entriesOf(line: string, wanted: string): [key: string, result: unknown][] {
  try {
    const { code, key, result } = JSON.parse(line, read) as { code: string; key: string; result: unknown }
    return code === wanted ? [[key, result]] : []
  } catch {
    return []
  }
}

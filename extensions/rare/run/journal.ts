import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { refuseNewerFormat } from '../../../analysis/errors.ts'
import { checkResults, claimFolder } from '../../../analysis/write-guard.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { codeOf, runCodeHash } from '../../../experiments/run/store/code-hash.ts'
import { lockFolder } from '../../../experiments/run/store/lock.ts'
import type { ResultCache } from './ask.ts'
import { workerModule } from './workers.ts'

/** The format of journal.jsonl and rare.json. It is the first key of both; files without it have format 1. */
export const rareFormat = 1

/** The files of the charts that answers may have. */
export const rareCharts = ['probability', 'mean-time'].flatMap((id) =>
  ['svg', 'png', 'pdf', 'txt'].map((format) => `${id}.${format}`),
)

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
 * @throws when the folder cannot be written, is in use, or has a newer format
 */
export function openJournal(folder: string, { name, program }: Model, fresh: boolean): TaskJournal {
  const code = shortHash(runCodeHash(name, program) + codeOf([workerModule]).hash, 16)
  const file = join(folder, 'journal.jsonl')
  if (!fresh) for (const path of [file, join(folder, 'rare.json')]) refuseNewerFormat(path, formatOf(path), rareFormat)
  checkResults(folder, ['rare.csv', 'rare.json', ...rareCharts])
  claimFolder(folder)
  const close = lockFolder(folder)
  if (fresh) rmSync(file, { force: true })
  const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
  const known = new Map(text.split('\n').flatMap((line) => entriesOf(line, code)))
  if (text === '') appendFileSync(file, `${JSON.stringify({ format: rareFormat })}\n`)
  else if (!text.endsWith('\n')) appendFileSync(file, '\n')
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

function formatOf(path: string): string | undefined {
  return existsSync(path) ? /^\s*\{\s*"format":\s*(\d+)/.exec(readFileSync(path, 'utf8'))?.[1] : undefined
}

function entriesOf(line: string, wanted: string): [key: string, result: unknown][] {
  try {
    const { code, key, result } = JSON.parse(line, read) as { code: string; key: string; result: unknown }
    return code === wanted ? [[key, result]] : []
  } catch {
    return []
  }
}

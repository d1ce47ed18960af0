/**
 * Remembers the outcome of slow work, such as drawing a chart or checking types, so that it is repeated only after a
 * change. The records are in the user's cache folder, and never among the results. A record that is missing, broken or
 * cannot be written only costs the work.
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { inspect } from 'node:util'

/** Milliseconds after which a record is deleted. */
const lifetime = 30 * 24 * 3600 * 1000

const hashOf = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex')

/** Unlike JSON, this tells NaN from Infinity, and shows what is in a Map. */
const whole = { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: Infinity, sorted: true }

/** The folder for one kind of record in the user's cache. */
export const cacheFolder = (kind: string): string =>
  join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'meanwhile', kind)

/** The record of one piece of work. Its outcome lists the `files` that were written or read. */
export class CacheRecord<Outcome extends { readonly files: readonly string[] }> {
  readonly #cache: string
  readonly #folder: string
  readonly #path: string
  readonly #inputs: string

  /**
   * @param folder Where the relative paths of `files` start.
   * @param name Tells the work from other work in the folder.
   * @param inputs All else that the outcome depends on, the code included.
   */
  constructor(kind: 'charts' | 'programs' | 'types', folder: string, name: string, inputs: unknown) {
    this.#cache = cacheFolder(kind)
    this.#folder = folder
    this.#path = join(this.#cache, `${hashOf(resolve(folder, name))}.json`)
    this.#inputs = hashOf(inspect(inputs, whole))
  }

  /** The last outcome, if it had the same inputs and its files are unchanged. */
  recall(): Outcome | undefined {
    try {
      const { outcome, seal } = JSON.parse(readFileSync(this.#path, 'utf8')) as { outcome: Outcome; seal: string }
      return seal === this.#seal(outcome) ? outcome : undefined
    } catch {
      return undefined
    }
  }

  remember(outcome: Outcome): void {
    try {
      mkdirSync(this.#cache, { recursive: true })
      if (!existsSync(this.#path)) forgetOld(this.#cache)
      writeFileSync(this.#path, JSON.stringify({ outcome, seal: this.#seal(outcome) }))
    } catch {
      return
    }
  }

  #seal(outcome: Outcome): string {
    const files = outcome.files.map((file) => hashOf(readFileSync(resolve(this.#folder, file))))
    return hashOf(JSON.stringify([this.#inputs, outcome, files]))
  }
}

function forgetOld(folder: string): void {
  for (const path of readdirSync(folder).map((name) => join(folder, name)))
    if (statSync(path).mtimeMs < Date.now() - lifetime) rmSync(path, { force: true })
}

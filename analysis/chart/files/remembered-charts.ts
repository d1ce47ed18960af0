/**
 * Remembers what the files of a chart were drawn from, so that an unchanged chart is not drawn again. The records are in
 * the user's cache folder, one for each chart, and never among the results. A record that is missing, broken or cannot be
 * written only costs a drawing.
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { inspect } from 'node:util'

/** What drawing a chart gave. */
export interface Remembered {
  /** Relative to the output folder. */
  readonly files: readonly string[]
  readonly text: string
  readonly warnings: readonly string[]
}

/** Milliseconds after which a record is deleted. */
const lifetime = 30 * 24 * 3600 * 1000

const cacheFolder = (): string => join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'meanwhile/charts')

const hashOf = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('hex')

/** Unlike JSON, this tells NaN from Infinity, and shows what is in a Map. */
const whole = { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: Infinity, sorted: true }

/** The record of one chart in one output folder. */
export class ChartRecord {
  readonly #out: string
  readonly #name: string
  readonly #inputs: string

  /**
   * @param name Tells the chart from the others in the folder.
   * @param inputs All that its files depend on, the code included.
   */
  constructor(out: string, name: string, inputs: unknown) {
    this.#out = out
    this.#name = `${hashOf(resolve(out, name))}.json`
    this.#inputs = hashOf(inspect(inputs, whole))
  }

  /** The last drawing, if it had the same inputs and its files are as they were written. */
  recall(): Remembered | undefined {
    try {
      const { drawn, seal } = JSON.parse(readFileSync(join(cacheFolder(), this.#name), 'utf8')) as {
        drawn: Remembered
        seal: string
      }
      return seal === this.#seal(drawn) ? drawn : undefined
    } catch {
      return undefined
    }
  }

  remember(drawn: Remembered): void {
    try {
      const folder = cacheFolder()
      mkdirSync(folder, { recursive: true })
      if (!existsSync(join(folder, this.#name))) forgetOld(folder)
      writeFileSync(join(folder, this.#name), JSON.stringify({ drawn, seal: this.#seal(drawn) }))
    } catch {
      return
    }
  }

  #seal(drawn: Remembered): string {
    const files = drawn.files.map((file) => hashOf(readFileSync(join(this.#out, file))))
    return hashOf(JSON.stringify([this.#inputs, drawn, files]))
  }
}

function forgetOld(folder: string): void {
  for (const path of readdirSync(folder).map((name) => join(folder, name)))
    if (statSync(path).mtimeMs < Date.now() - lifetime) rmSync(path, { force: true })
}

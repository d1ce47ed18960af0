import type { Redis } from 'ioredis'
import { textOfValue } from '../../../../models/contract/data/input-texts.ts'
import { resultLife } from './protocol.ts'

/** Where Redis holds a file, such as recorded data, by the value that stands for it in the parameters of runs. */
const fileKey = (value: string): string => `meanwhile:file:${value}`

/** Milliseconds after which a sweep says again that it needs its files: another one that had them too may be over. */
const renewal = 20_000

/** The files that the runs of a sweep need: each is sent to Redis once, and not with every job. */
export class SharedFiles {
  readonly #redis: Redis
  readonly #keys = new Set<string>()
  #timer: NodeJS.Timeout | undefined

  constructor(redis: Redis) {
    this.#redis = redis
  }

  /** @throws when Redis does not take them */
  async send(files: Readonly<Record<string, string>>): Promise<void> {
    for (const [value, text] of Object.entries(files)) {
      const key = fileKey(value)
      if (this.#keys.has(key)) continue
      if ((await this.#redis.expire(key, resultLife.unclaimed)) === 0)
        await this.#redis.set(key, text, 'EX', resultLife.unclaimed)
      this.#keys.add(key)
    }
    if (this.#keys.size > 0) this.#timer ??= setInterval(() => void this.#keep(resultLife.unclaimed), renewal).unref()
  }

  /** Lets Redis forget them soon: a worker may just be about to read them. */
  async release(): Promise<void> {
    clearInterval(this.#timer)
    await this.#keep(resultLife.claimed)
  }

  async #keep(seconds: number): Promise<void> {
    const pipeline = this.#redis.pipeline()
    for (const key of this.#keys) pipeline.expire(key, seconds)
    await pipeline.exec().catch(() => null)
  }
}

/**
 * Files that a job names; those that this worker knows already are not fetched again.
 * @throws when Redis does not have one any more
 */
export async function fetchFiles(redis: Redis, values: readonly string[] = []): Promise<Record<string, string>> {
  const files: Record<string, string> = {}
  for (const value of values) {
    const text = textOfValue(value) ?? (await redis.get(fileKey(value)))
    if (text === null) throw new Error(`Redis no longer has the file ${value}`)
    files[value] = text
  }
  return files
}

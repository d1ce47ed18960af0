import { setTimeout } from 'node:timers/promises'
import { Redis, type RedisOptions } from 'ioredis'
import { publicUrl } from './public-url.ts'
import { lastingRefusal, serverProblem, withoutPassword } from './refusals.ts'

/** Milliseconds that Redis has for an answer when the user wants to leave, and until it is asked once more. */
const answerTime = 700

/**
 * Connects to Redis. Once connected, a lost connection is made again for as long as it takes.
 * @param notice called once when the connection is lost
 * @param signal when aborted, a lost connection stays lost: what Redis was asked for fails instead of waiting
 * @throws when there is no Redis at the address, or it cannot be used
 */
export async function connect(url: string, notice: (text: string) => void, signal?: AbortSignal): Promise<Redis> {
  let connected = false
  let lost = false
  const redis = parsed(url, {
    lazyConnect: true,
    // Blocking commands of the queue wait for ever; a limit would make them fail.
    maxRetriesPerRequest: null,
    disconnectTimeout: 200,
    retryStrategy: (attempt) => (connected && signal?.aborted !== true ? Math.min(500, attempt * 100) : null),
  })
  let reason: Error | undefined
  redis.on('error', (error: Error) => {
    reason = error
    if (connected && !lost)
      notice(`The connection to Redis at ${publicUrl(url)} was lost (${error.message}); retrying.`)
    lost = connected
  })
  redis.on('ready', () => {
    lost = false
  })
  try {
    await redis.connect()
    const problem = serverProblem(await redis.info())
    if (problem !== undefined) throw new Error(`Redis at ${publicUrl(url)} cannot be used: ${problem}`)
    await redis.client('LIST')
  } catch (error) {
    redis.disconnect()
    throw connectionProblem(url, error, reason)
  }
  connected = true
  return redis
}

/** @throws when the address cannot be read */
function parsed(url: string, options: RedisOptions): Redis {
  const shown = publicUrl(url)
  if (!/^rediss?:\/\//.test(url))
    throw new Error(`--redis ${shown}: expected an address such as redis://localhost:6379.`)
  const encode = 'In a password, write % as %25, # as %23, / as %2F and ? as %3F.'
  // An @ behind what ends the host belongs to a password that was cut there.
  if (/^\w+:\/\/[^@/?#]*[/?#][^=]*@/.test(url)) throw new Error(`--redis ${shown}: invalid address. ${encode}`)
  try {
    return new Redis(url, options)
  } catch (cause) {
    throw new Error(`--redis ${shown}: invalid address (${(cause as Error).message}). ${encode}`, { cause })
  }
}

/** @param event what the connection said before it was closed, where the error only says that it was */
function connectionProblem(url: string, error: unknown, event: Error | undefined): Error {
  const refused = lastingRefusal(error, url) ?? lastingRefusal(event, url)
  if (refused !== undefined) return refused
  if (event === undefined && error instanceof Error && !/closed/i.test(error.message)) return error
  const place = publicUrl(url)
  const text =
    event === undefined
      ? `Redis at ${place} closed the connection. ${withoutPassword} With TLS, the address begins with rediss.`
      : `Cannot reach Redis at ${place}: ${event.message}. Start one (redis-server), or give its address with --redis.`
  return new Error(text, { cause: error })
}

/** Settles as soon as Redis does not answer: for those who want to leave, and cannot wait until it is there again. */
export async function absence(redis: Redis): Promise<void> {
  for (;;) {
    const answer = redis.ping().then(
      () => true,
      () => false,
    )
    if (!(await Promise.race([answer, setTimeout(answerTime, false, { ref: false })]))) return
    await setTimeout(answerTime, undefined, { ref: false })
  }
}

import { publicUrl } from './public-url.ts'

/** What to do about a Redis that answers nobody from elsewhere. */
export const withoutPassword =
  'Without a password Redis accepts only local connections: start it with --requirepass and put the password in the address.'

/** What Redis says when it refuses for good, by how it begins, and what to do about it. */
const lasting: readonly (readonly [RegExp, string])[] = [
  [
    /^(NOAUTH|WRONGPASS|ERR invalid password)/,
    'Give its password: MEANWHILE_REDIS=redis://:password@host:6379, or redis://user:password@host:6379.',
  ],
  [/^DENIED/, withoutPassword],
  [
    /^NOPERM|ACL failure/,
    'The Redis user needs +@all -@dangerous +info +client, and the keys bull:meanwhile:* and meanwhile:*.',
  ],
  [/^(CROSSSLOT|MOVED|CLUSTERDOWN)|keys.+same slot/, 'Redis in cluster mode is not supported: start one without it.'],
]

/** An answer of Redis itself, and no trouble on the way there; without the script that was refused. */
function refusal(error: unknown): string | undefined {
  if (!(error instanceof Error) || error.name !== 'ReplyError') return undefined
  return error.message.replace(/\.? script: .*/s, '').replace(/\.$/, '')
}

/** The error in words that help where Redis has refused for good; undefined for any other. */
export function lastingRefusal(error: unknown, url: string): Error | undefined {
  const said = refusal(error)
  const advice = lasting.find(([begins]) => said !== undefined && begins.test(said))?.[1]
  if (advice === undefined) return undefined
  return new Error(`Redis at ${publicUrl(url)} rejected the request: ${said}. ${advice}`, { cause: error })
}

/** Whether Redis has refused what it may take later: its memory or disk is full, or another takes its place. */
export function mayPass(error: unknown, url: string): boolean {
  return refusal(error) !== undefined && lastingRefusal(error, url) === undefined
}

/** What listens to the errors of a queue. The connection tells by itself when it is lost. */
export interface RefusalListener {
  readonly hear: (error: unknown) => void
  /** Redis takes again what it is given: the next refusal is news. */
  readonly over: () => void
}

/**
 * Tells the user, once, what Redis refuses for now.
 * @param broken called when it refuses for good
 */
export function listenForRefusals(
  url: string,
  notice: (text: string) => void,
  broken: (error: Error) => void,
): RefusalListener {
  let told: string | undefined
  const hear = (error: unknown): void => {
    const lasts = lastingRefusal(error, url)
    if (lasts !== undefined) return broken(lasts)
    const said = refusal(error)
    if (said === undefined || said === told) return
    notice(`Redis at ${publicUrl(url)} is temporarily rejecting requests: ${said}. Retrying; finished runs are kept.`)
    told = said
  }
  return { hear, over: () => (told = undefined) }
}

/** What keeps a server from doing the work of a queue, by its answer to INFO; undefined when nothing does. */
export function serverProblem(info: string): string | undefined {
  const value = (name: string): string | undefined => new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(info)?.[1]
  if (value('cluster_enabled') === '1') return 'it is in cluster mode, which is not supported. Start one without it.'
  const version = value('redis_version')
  if (version === undefined || Number.parseInt(version, 10) >= 5) return undefined
  return `it is version ${version}; 5.0 or newer is required.`
}

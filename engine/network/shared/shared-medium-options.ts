import { requireLimit, requireNumber } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { RandomStream } from '../../random/stream.ts'
import { requireOption } from '../packet/require.ts'

interface AnyMediumOptions {
  /** Name used in reports, and in the name of the stream `<name>.backoff`. */
  name: string
  /** Bits per second, > 0. */
  bandwidth: number
}

/** Options of all access methods under which frames can collide. */
export interface ContentionOptions extends AnyMediumOptions {
  /**
   * Backoff in seconds, as a function of the number of failed attempts (from 1). Default `binary`: a random one of the
   * next 2^i slots after the i-th failure, capped at 1024. Under `aloha` and `csma` a slot is as long as the longest
   * frame so far, or `slotTime`.
   */
  backoff?: 'binary' | ((tries: number) => number)
  /** Number of failed attempts after which a frame is dropped, an integer >= 1 or Infinity; default 16. */
  attemptLimit?: number
  /** Stream for backoff times; default: the stream `<name>.backoff`. */
  stream?: RandomStream
}

/** ALOHA: a station transmits immediately, and retransmits after a collision. */
export interface AlohaOptions extends ContentionOptions {
  access: 'aloha'
  /** Slot length for slotted ALOHA, seconds; frames must fit into a slot. Default: unslotted. */
  slotTime?: number
}

/** CSMA: a station senses the medium before it transmits. Collisions are not detected before the frame ends. */
export interface CsmaOptions extends ContentionOptions {
  access: 'csma'
  /** Time until the other stations sense the start or the end of a transmission, seconds, >= 0. */
  latency: number
  /**
   * What a station does if it senses the medium busy (even with the end of its own frame): transmit as soon as it is
   * free, or back off as after a collision. Default: `1-persistent`.
   */
  persistence?: '1-persistent' | 'non-persistent'
  /**
   * Whether frames start at any time (default) or in slots of one latency; then a station senses the medium at the end
   * of the slot, or also when its frame is ready.
   */
  sensing?: 'unslotted' | 'at-slot-end' | 'when-ready'
}

/** CSMA/CD, as in classic Ethernet: stations defer to a frame in progress and abort on a collision. */
export interface CsmaCdOptions extends Omit<ContentionOptions, 'backoff'> {
  access: 'csma-cd'
  /**
   * End-to-end propagation delay, seconds, > 0. The slot time is twice that, long enough for all to detect a collision;
   * shorter frames are padded. Default: 256 bit times, as in Ethernet at 10 and 100 Mb/s.
   */
  latency?: number
  /** `known`: each of n ready stations transmits with probability 1/n per free slot, which is nearly optimal. */
  backoff?: ContentionOptions['backoff'] | 'known'
}

/** Token ring: a token visits the stations in joining order; its holder may transmit. Give `sim.run` a horizon. */
export interface TokenRingOptions extends AnyMediumOptions {
  access: 'token-ring'
  /** Time that the token takes to the next station, seconds, > 0. */
  latency: number
  /** Maximum number of frames that a station sends per visit of the token, an integer >= 1 or Infinity; default 1. */
  framesPerToken?: number
}

/** Options of a shared medium: the access method and its settings. */
export type SharedMediumOptions = AlohaOptions | CsmaOptions | CsmaCdOptions | TokenRingOptions

const any: OptionNames<AnyMediumOptions & { access: unknown }> = { name: true, access: true, bandwidth: true }
const contention: OptionNames<ContentionOptions & { access: unknown }> = {
  ...any,
  backoff: true,
  attemptLimit: true,
  stream: true,
}
/** What each rule takes. */
const taken: {
  readonly [A in SharedMediumOptions['access']]: OptionNames<Extract<SharedMediumOptions, { access: A }>>
} = {
  aloha: { ...contention, slotTime: true },
  csma: { ...contention, latency: true, persistence: true, sensing: true },
  'csma-cd': { ...contention, latency: true },
  'token-ring': { ...any, latency: true, framesPerToken: true },
}
/** Options that are words. */
const words = {
  persistence: ['1-persistent', 'non-persistent'],
  sensing: ['unslotted', 'at-slot-end', 'when-ready'],
}

/** @throws SimulationError when a value is invalid, or options do not go together */
export function checkSharedMediumOptions(options: SharedMediumOptions): void {
  const all = { ...taken.aloha, ...taken.csma, ...taken['token-ring'] }
  const { name, access, bandwidth } = checkOptions('Shared medium', options, all)
  const owner = `Shared medium "${name}"`
  const given: Readonly<Record<string, unknown>> = { ...options }
  requireOption(Object.hasOwn(taken, access), owner, 'access', access, `one of ${Object.keys(taken).join(', ')}`)
  checkOptions(`${owner}, access = ${access}`, options, taken[access] as OptionNames<SharedMediumOptions>)
  requireNumber(bandwidth > 0 && bandwidth < Infinity, owner, 'bandwidth', bandwidth, 'a number of bits per second > 0')
  for (const option of ['attemptLimit', 'framesPerToken']) requireLimit(owner, option, (given[option] ?? 1) as number)
  for (const [option, known] of Object.entries(words)) {
    const value = given[option] ?? known[0]
    requireOption(known.includes(value as string), owner, option, value, known.join(' or '))
  }
  const { backoff = 'binary' } = given
  const isKnown = backoff === 'binary' || typeof backoff === 'function' || (backoff === 'known' && access === 'csma-cd')
  requireOption(isKnown, owner, 'backoff', backoff, `binary${access === 'csma-cd' ? ', known' : ''} or a function`)
  checkTimes(options, owner)
}

function checkTimes(options: SharedMediumOptions, owner: string): void {
  const check = (option: string, time: number, least = '> 0'): void =>
    requireNumber(time > 0 && time < Infinity, owner, option, time, `a finite number of seconds ${least}`)
  if (options.access === 'aloha') return check('slotTime', options.slotTime ?? 1)
  if (options.access === 'csma-cd') return check('latency', options.latency ?? 1)
  if (options.access === 'token-ring') return check('latency', options.latency)
  const { latency, sensing = 'unslotted' } = options
  if (latency !== 0) return check('latency', latency, '>= 0')
  requireOption(sensing === 'unslotted', owner, 'sensing', sensing, 'a latency > 0 s, because it is the slot length')
}

import { requireLimit, requireNumber } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { RandomStream } from '../../random/stream.ts'
import { requireOption } from '../packet/require.ts'

interface AnyMediumOptions {
  /** For reports, and in the name of the stream `<name>.backoff`. */
  name: string
  /** Bits per second, > 0. */
  bandwidth: number
}

/** Options of all rules under which frames may meet. */
export interface ContentionOptions extends AnyMediumOptions {
  /**
   * How long a station waits before it tries again, seconds, by how often it has tried to send its frame in vain, from 1 on. Default
   * `binary`: until any of the next 2^i slots after the i-th time, of 1024 at most. Under `aloha` and `csma` a slot is as long as the longest frame so
   * far, or the `slotTime`.
   */
  backoff?: 'binary' | ((tries: number) => number)
  /** How often a station tries in vain until it gives its frame up, an integer >= 1 or Infinity; default 16. */
  attemptLimit?: number
  /** Where waits are drawn from; default: the stream `<name>.backoff`. */
  stream?: RandomStream
}

/** Who has a frame sends at once, and has to send it again if another one is on the medium meanwhile. */
export interface AlohaOptions extends ContentionOptions {
  access: 'aloha'
  /** Slotted ALOHA: frames begin with slots of so many seconds, and have to fit. Default: they begin at any time. */
  slotTime?: number
}

/** Who has a frame listens first. Nobody notices a collision before the end of the frame. */
export interface CsmaOptions extends ContentionOptions {
  access: 'csma'
  /** Time until all others hear that a station sends, or has ended, seconds, >= 0. */
  latency: number
  /**
   * Who hears the medium busy, be it with the end of its own frame, sends as soon as it is free, or tries again later, as after a collision. Default:
   * `1-persistent`.
   */
  persistence?: '1-persistent' | 'non-persistent'
  /**
   * Frames begin at any time, the default, or with slots of a latency: who has a frame listens at the end of the slot, or when the frame is ready
   * as well.
   */
  sensing?: 'unslotted' | 'at-slot-end' | 'when-ready'
}

/** Ethernet with one cable: who hears another one waits for the end of its frame, and collisions are broken off. */
export interface CsmaCdOptions extends Omit<ContentionOptions, 'backoff'> {
  access: 'csma-cd'
  /**
   * From one end of the cable to the other, seconds, > 0. A slot is twice as long: then a collision has been noticed by all. Shorter frames are
   * filled up. Default: the time of 256 bits, as of Ethernet with 10 and 100 Mb/s.
   */
  latency?: number
  /** `known`: each of n stations with a frame sends with probability 1/n per free slot, as if it knew n: hardly any rule does better. */
  backoff?: ContentionOptions['backoff'] | 'known'
}

/** A token visits the stations in the order in which they have joined, and who has it may send. It never rests: give `sim.run` an end. */
export interface TokenRingOptions extends AnyMediumOptions {
  access: 'token-ring'
  /** Time that the token takes to the next station, seconds, > 0. */
  latency: number
  /** Frames that a station sends at most before it passes the token on, an integer >= 1 or Infinity; default 1. */
  framesPerToken?: number
}

/** Options of a shared medium: who may send when, and what that rule takes. */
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

/** @throws SimulationError when a value makes no sense, or options do not go together */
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
  requireOption(sensing === 'unslotted', owner, 'sensing', sensing, 'a latency > 0 s, for slots are as long')
}

import { SimulationError } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { RandomStream } from '../../random/stream.ts'
import { Supervised } from '../../resource/disciplines/supervised.ts'
import {
  makeDiscipline,
  type DisciplineMaker,
  type QueueDiscipline,
  type QueueOwner,
} from '../../resource/queue-discipline.ts'
import { CoDel, type CoDelOptions } from './disciplines/codel.ts'
import { DropTail, type DropTailOptions } from './disciplines/drop-tail.ts'
import { RandomEarlyDetection, type RedOptions } from './disciplines/red.ts'
import { TokenBucket, type TokenBucketOptions } from './disciplines/token-bucket.ts'
import type { Packet } from './packet.ts'

/** The queue discipline of a link, by name, with its settings. All of them serve in FIFO order. */
export type QueueOptions = DropTailOptions | RedOptions | CoDelOptions | TokenBucketOptions

const limits = { kind: true, packets: true, bytes: true } as const
const settings: { readonly [K in QueueOptions['kind']]: OptionNames<Extract<QueueOptions, { kind: K }>> } = {
  'drop-tail': limits,
  red: { ...limits, minThreshold: true, maxThreshold: true, maxProbability: true, weight: true },
  codel: { ...limits, target: true, interval: true },
  'token-bucket': { ...limits, rate: true, burst: true },
}

/** Packets that wait for a link; the one in transmission does not. */
export interface LinkQueue extends QueueDiscipline<Packet>, Iterable<Packet> {
  /** Who has waited longest. */
  readonly oldest: Packet | undefined
}

/** What a discipline by name may need of its link. */
export interface QueueOfLink extends QueueOwner<Packet> {
  /** How long the link transmits a packet of that size, seconds. */
  transmissionTime(bytes: number): number
  /** Asked for only when there is something to draw. */
  stream(): RandomStream
}

/** @throws SimulationError when a setting is invalid */
export function linkQueue(options: QueueOptions | DisciplineMaker, link: QueueOfLink): LinkQueue {
  const { name } = link
  if (typeof options === 'function') {
    return new Supervised<Packet>(name, makeDiscipline(options, link, 'options with a `kind`'))
  }
  if (Object.hasOwn(settings, options.kind))
    checkOptions(`${name}, queue of kind ${options.kind}`, options, settings[options.kind] as OptionNames<QueueOptions>)
  switch (options.kind) {
    case 'drop-tail':
      return new DropTail(options, name)
    case 'red':
      return new RandomEarlyDetection(options, name, link.stream(), (bytes) => link.transmissionTime(bytes))
    case 'codel':
      return new CoDel(options, link)
    case 'token-bucket':
      return new TokenBucket(options, name)
    default:
      throw new SimulationError(
        `${name}, queue.kind = "${(options as { kind: string }).kind}": expected drop-tail, red, codel or token-bucket.`,
      )
  }
}

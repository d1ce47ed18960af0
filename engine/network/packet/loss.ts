import { requireProbability } from '../../errors.ts'
import { checkOptions } from '../../options.ts'
import type { RandomStream } from '../../random/stream.ts'

/**
 * Gilbert-Elliott burst losses: a channel that switches between a good and a bad state after each packet, with the
 * given probabilities. In the long run it is bad for a fraction `goodToBad / (goodToBad + badToGood)` of the packets,
 * and bad periods last `1 / badToGood` packets on average.
 * @source E. N. Gilbert, "Capacity of a burst-noise channel", BSTJ 39 (1960); E. O. Elliott, BSTJ 42 (1963)
 */
export interface GilbertElliott {
  /** Probability that the channel turns bad after a packet in the good state. */
  goodToBad: number
  /** Probability that it turns good after a packet in the bad state. */
  badToGood: number
  /** Probability that a packet is lost in the good state; default 0. */
  lossGood?: number
  /** Probability that a packet is lost in the bad state; default 1. */
  lossBad?: number
}

/** Called once for each packet of a link, in order; returns whether that packet is lost. */
export type LossProcess = () => boolean

/** Always draws two random numbers per packet, so that runs that are compared see the same channel states. */
function bursts(channel: Required<GilbertElliott>, stream: RandomStream): LossProcess {
  const { goodToBad, badToGood, lossGood, lossBad } = channel
  // From the long-run mixture, so that no warm-up is needed; a channel that never changes is good.
  let bad = stream.uniform01() * (goodToBad + badToGood) < goodToBad
  return () => {
    const lost = stream.bernoulli(bad ? lossBad : lossGood)
    if (stream.bernoulli(bad ? badToGood : goodToBad)) bad = !bad
    return lost
  }
}

/**
 * @param owner begins error messages, such as `Link "a"`
 * @param stream asked for only when there are losses to draw
 * @returns undefined when nothing is ever lost
 * @throws SimulationError when a probability is not from 0 to 1
 */
export function lossProcess(
  loss: number | GilbertElliott,
  owner: string,
  stream: () => RandomStream,
): LossProcess | undefined {
  if (typeof loss !== 'object') {
    requireProbability(owner, 'loss', loss)
    if (loss === 0) return undefined
    const draws = stream()
    return () => draws.bernoulli(loss)
  }
  const names = { goodToBad: true, badToGood: true, lossGood: true, lossBad: true } as const
  const channel = { lossGood: 0, lossBad: 1, ...checkOptions(`${owner}, loss`, loss, names) }
  for (const [option, value] of Object.entries(channel)) requireProbability(owner, `loss.${option}`, value)
  return bursts(channel, stream())
}

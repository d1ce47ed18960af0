import type { LinkOptions } from '../../../engine/index.ts'
import {
  amount,
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  duration,
  law,
  rate,
  type Resolved,
  share,
} from '../../framework/model/definition.ts'

/** What the model takes; see the README for the table. */
export const parameters = {
  packetRate: rate(100, 'Arrival rate of packets (Poisson), lambda.'),
  size: law({ default: 'exponential(1000B)', unit: 'B', doc: 'Size of a packet, excluding its header.' }),
  headerBytes: bytes(0, 'Size of the header added to each packet.'),
  bandwidth: bandwidth('1Mbps', 'Bandwidth of each link, B.'),
  latency: duration('10ms', 'Propagation delay of each link, d.'),
  hops: count(1, 'links', 'Number of links in the chain, H.', { max: 100 }),
  redraw: boolean("Whether a packet's size is resampled at each link (Kleinrock's independence assumption)."),
  room: count('unlimited', 'packets', 'Link buffer K, including the packet being sent.'),
  roomBytes: bytes('unlimited', 'Link buffer in bytes, excluding the packet being sent.', { min: 1 }),
  queue: choice(['drop-tail', 'red', 'codel'], 'Queue management: drop when full, or drop early with RED or CoDel.'),
  redMin: amount(5, 'packets', 'RED minimum threshold: average queue length at which drops start.'),
  redMax: amount(15, 'packets', 'RED maximum threshold: mean queue length at which all arrivals are dropped.', {
    above: 0,
  }),
  redProbability: share(0.1, 'RED drop probability just below the maximum threshold, redMax.'),
  redWeight: share(0.002, "Weight of the newest sample in RED's moving average of the queue length.", {
    above: 0,
    isShare: false,
  }),
  codelTarget: duration('5ms', 'CoDel target: the acceptable standing queueing delay.', { above: 0 }),
  codelInterval: duration('100ms', 'CoDel interval: how long queueing delay may exceed the target.', { above: 0 }),
  loss: share(0, 'Fraction of packets lost in transmission on each link, p.'),
  lossBurst: amount(1, 'packets', 'Mean length of a loss burst (Gilbert-Elliott); 1: independent losses.', { min: 1 }),
}

/** The parameters as the model receives them. */
export type LinkChain = Resolved<typeof parameters>

/** What is wrong with the combination, if anything. */
export function parametersProblem(p: LinkChain): string | undefined {
  if (p.size.mean < 0 || p.size.name === 'normal')
    return `size is ${String(p.size)}: expected a distribution of sizes >= 0`
  if (p.queue === 'red' && p.redMax <= p.redMin) return `redMax is ${p.redMax}: expected more than redMin = ${p.redMin}`
  if (p.lossBurst > 1 && p.loss / p.lossBurst > 1 - p.loss) {
    return `loss = ${p.loss} in bursts of ${p.lossBurst}: expected bursts of at least loss / (1 - loss) packets`
  }
  return undefined
}

/** The queue of a link as the engine takes it. */
export function queueOf(p: LinkChain): NonNullable<LinkOptions['queue']> {
  const limits = { packets: p.room - 1, bytes: p.roomBytes }
  if (p.queue === 'red') {
    const { redMin: minThreshold, redMax: maxThreshold, redProbability: maxProbability, redWeight: weight } = p
    return { kind: 'red', minThreshold, maxThreshold, maxProbability, weight, ...limits }
  }
  if (p.queue === 'codel') return { kind: 'codel', target: p.codelTarget, interval: p.codelInterval, ...limits }
  return { kind: 'drop-tail', ...limits }
}

/** The losses of a link as the engine takes them: in the long run a fraction `loss`, in bursts of mean `lossBurst`. */
export function lossOf({ loss, lossBurst }: LinkChain): number | { goodToBad: number; badToGood: number } {
  if (lossBurst === 1 || loss === 0 || loss === 1) return loss
  return { goodToBad: loss / (lossBurst * (1 - loss)), badToGood: 1 / lossBurst }
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  redMin: { queue: 'red' },
  redMax: { queue: 'red' },
  redProbability: { queue: 'red' },
  redWeight: { queue: 'red' },
  codelTarget: { queue: 'codel' },
  codelInterval: { queue: 'codel' },
  lossBurst: { loss: { not: 0 } },
  redraw: { hops: { not: 1 } },
}

import { math } from '../../../engine/index.ts'
import { type OpenQueue, timeOf } from '../../framework/run-length/open-queue.ts'
import { whereKnown } from '../../algorithms/formulas/where-known.ts'
import type { LinkChain } from './parameters.ts'

/** The closed forms of the metrics. */
export const formulas = whereKnown({
  meanWait: (p: LinkChain) => firstLink(p).wait,
  meanQueueLength: (p: LinkChain) => firstLink(p).queue,
  /** Without limits an overloaded link always transmits. */
  utilisation: (p: LinkChain) => (hasNoLimit(p) ? Math.min(1, load(p)) : firstLink(p).busy),
  meanDelay,
  p99Delay,
  queueDrops,
  wireLoss,
  lossRatio,
  throughput,
})

/** Mean time that a packet occupies a link, S, s. */
function transmissionTime({ size, headerBytes, bandwidth }: LinkChain): number {
  return (8 * (size.mean + headerBytes)) / bandwidth
}

/** Utilisation that the packets would need, lambda S. */
function load(p: LinkChain): number {
  return p.packetRate * transmissionTime(p)
}

/** Whether packets are never dropped, however many wait. */
function hasNoLimit(p: LinkChain): boolean {
  return p.queue === 'drop-tail' && p.room === Infinity && p.roomBytes === Infinity
}

/** The first link, if its buffer is unlimited; later links are offered no more load than it is. */
export function openQueues(p: LinkChain): OpenQueue[] {
  const { mean, variance } = p.size
  const onWire = { mean: mean + p.headerBytes, variance }
  return hasNoLimit(p) ? [{ rate: p.packetRate, service: timeOf(onWire, 8 / p.bandwidth), servers: 1 }] : []
}

const unknown = { wait: NaN, queue: NaN, busy: NaN, drops: NaN }

/**
 * The first link as a queue: waiting time of admitted packets (s), queue length, utilisation and fraction dropped.
 * Unknown where there is no closed form: queues that drop early or count bytes, no steady state, or a finite queue
 * with sizes that are neither constant nor exponential (with their headers).
 * @source Pollaczek and Khinchin; Kleinrock, Queueing Systems vol. 1 (1975), section 5.6: Wq = lambda E[S^2] / (2 (1
 *   - rho)); M/G/1/K as in `finiteQueue`
 */
function firstLink(p: LinkChain): typeof unknown {
  if (p.queue !== 'drop-tail' || p.roomBytes < Infinity) return unknown
  const rho = load(p)
  if (p.room === Infinity) {
    if (rho >= 1 || !Number.isFinite(p.size.variance)) return unknown
    const mean = transmissionTime(p)
    const perByte = 8 / p.bandwidth
    const secondMoment = p.size.variance * perByte * perByte + mean * mean
    const wait = (p.packetRate * secondMoment) / (2 * (1 - rho))
    return { wait, queue: p.packetRate * wait, busy: rho, drops: 0 }
  }
  if (p.size.variance > 0 && !isExponential(p)) return unknown
  const arrivals = p.size.variance === 0 ? duringConstant(rho) : duringExponential(rho)
  const { blocking, waiting, busy } = finiteQueue(rho, p.room, arrivals)
  return { wait: waiting / (p.packetRate * (1 - blocking)), queue: waiting, busy, drops: blocking }
}

/**
 * Fraction of the packets that queues drop. In a chain with packets of one size only the first link ever queues: they
 * leave it at least a transmission apart.
 */
function queueDrops(p: LinkChain): number {
  if (hasNoLimit(p)) return 0
  return onlyFirstQueues(p) ? firstLink(p).drops : NaN
}

/** Fraction of the packets that get lost on a wire: each is exposed to every link it reaches. */
function wireLoss(p: LinkChain): number {
  return (1 - queueDrops(p)) * (1 - math.pow(1 - p.loss, p.hops))
}

/** Fraction of the packets that do not arrive, for whatever reason. */
function lossRatio(p: LinkChain): number {
  return queueDrops(p) + wireLoss(p)
}

/** Payload that arrives, bit/s; an overloaded link without a limit delivers what it can. */
function throughput(p: LinkChain): number {
  const taken = hasNoLimit(p) ? Math.min(p.packetRate, 1 / transmissionTime(p)) : p.packetRate
  return taken * (1 - lossRatio(p)) * p.size.mean * 8
}

/**
 * Mean time from sending to the last bit at the far end, of the packets that arrive, s. Known for one link; for a
 * chain with packets of one size, which wait at the first link only: Wq + H (S + d); and for a chain of M/M/1 queues
 * with sizes resampled at each, whose arrivals are Poisson and thinned by losses.
 * @source Kleinrock, Communication Nets (1964), for the independence assumption; Jackson, Operations Research 5
 *   (1957)
 */
function meanDelay(p: LinkChain): number {
  const { wait } = firstLink(p)
  if (onlyFirstQueues(p)) return wait + p.hops * (transmissionTime(p) + p.latency)
  if (Number.isNaN(wait) || !(p.redraw && isExponential(p) && p.room === Infinity && p.lossBurst === 1)) return NaN
  let sum = p.hops * p.latency
  let rate = p.packetRate
  for (let hop = 0; hop < p.hops; hop++, rate *= 1 - p.loss) sum += 1 / (1 / transmissionTime(p) - rate)
  return sum
}

/** 99th percentile of the delay, s: known for one M/M/1 link, where the time in system is exponential. */
function p99Delay(p: LinkChain): number {
  if (p.hops > 1 || p.room < Infinity || !isExponential(p)) return NaN
  return p.latency + math.ln(100) * (firstLink(p).wait + transmissionTime(p))
}

function onlyFirstQueues(p: LinkChain): boolean {
  return p.hops === 1 || p.size.variance === 0
}

/** Exponential transmission times: a header would shift them. */
function isExponential(p: LinkChain): boolean {
  return p.size.name === 'exponential' && p.headerBytes === 0
}

/** An M/G/1/K queue in its steady state. */
interface FiniteQueue {
  /** Fraction of arrivals that are blocked, in [0, 1]. */
  readonly blocking: number
  /** Mean queue length, Lq. */
  readonly waiting: number
  /** Fraction of time that the server is busy. */
  readonly busy: number
}

/**
 * Solves an M/G/1/K queue by its embedded Markov chain at departures. Level crossing gives each probability from those
 * below it as a sum of positive terms, so that nothing cancels at any load.
 * @param load arrival rate times mean service time, > 0
 * @param room maximum number of customers in the system, the one in service included, K >= 1
 * @param arrivals probability that k customers arrive during a service, by k
 * @source Gross, Shortle, Thompson, Harris, Fundamentals of Queueing Theory (4th ed. 2008), section 5.1.7 (M/G/1/K)
 */
export function finiteQueue(load: number, room: number, arrivals: (k: number) => number): FiniteQueue {
  const exactly: number[] = []
  const moreThan: number[] = []
  let rest = 1
  for (let k = 0; k <= room; k++) {
    exactly.push(arrivals(k))
    rest -= exactly[k]!
    // Where all has been subtracted, what is left is rounding.
    moreThan.push(Math.max(0, rest))
  }
  // Left behind by a departure: 0 to K - 1 customers. Up over level n as often as down: p(n + 1) a(0) = ...
  const left = [1]
  for (let n = 0; n + 1 < room; n++) {
    let up = left[0]! * moreThan[n]!
    for (let i = 1; i <= n; i++) up += left[i]! * moreThan[n - i + 1]!
    left.push(up / exactly[0]!)
  }
  const total = left.reduce((sum, each) => sum + each, 0)
  const empty = left[0]! / total
  // At any time: p(n) = left(n) / (left(0) + load), and the rest is the full system.
  const scale = 1 / (empty + load)
  const blocking = Math.max(0, 1 - scale)
  const inSystem = left.reduce((sum, each, n) => sum + (n * each) / total, 0) * scale + room * blocking
  const busy = 1 - empty * scale
  return { blocking, waiting: inSystem - busy, busy }
}

/** k arrivals of a Poisson process during a constant service. */
export function duringConstant(load: number): (k: number) => number {
  let term = math.exp(-load)
  let next = 0
  return (k) => {
    // Terms are requested in order and computed recursively, because powers and factorials would overflow.
    for (; next < k; next++) term *= load / (next + 1)
    return term
  }
}

/** k arrivals of a Poisson process during an exponential service. */
export function duringExponential(load: number): (k: number) => number {
  let term = 1 / (1 + load)
  let next = 0
  return (k) => {
    for (; next < k; next++) term *= load / (1 + load)
    return term
  }
}

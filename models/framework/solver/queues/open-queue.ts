import { math } from '../../../../engine/index.ts'
import { erlangC } from '../../formulas/erlang.ts'
import { bisect } from '../../formulas/bisection.ts'
import { wholePower } from '../times/order.ts'

/** How jobs are spread over the copies of a queue: the number of copies of which the least loaded is taken, or in turn. */
export type Spread = number | 'round-robin'

/** Copies of a G/G/c queue without a limit, below their capacity. Times are in units of the mean service time. */
export interface OpenQueue {
  readonly copies: number
  /** Servers of each copy. */
  readonly servers: number
  /** Utilisation, in (0, 1). */
  readonly load: number
  /** Squared coefficients of variation: of the times between the arrivals at all copies, and of the service time. */
  readonly arrivalScv: number
  readonly serviceScv: number
  /** J of `serviceFactor`, for a number of servers: 1 for exponential service, 0 for constant service. */
  readonly shape: (servers: number) => number
  readonly spread: Spread
}

/** The wait in a queue. */
export interface Waiting {
  /** In units of the mean service time. */
  readonly mean: number
  /** The probability that a job has to wait. */
  readonly probability: number
}

/** Erlang's recursion takes a step for each server. More are scaled to this many by the square-root law of Halfin and Whitt. */
export const mostServers = 100_000

/** Erlang's C for any number of servers >= 1, interpolated between whole numbers. */
function waitProbability(servers: number, load: number): number {
  // So many servers never have a queue.
  if ((1 - load) * (1 - load) * servers > 200) return 0
  if (servers > mostServers) return waitProbability(mostServers, 1 - (1 - load) * Math.sqrt(servers / mostServers))
  const whole = Math.floor(servers)
  const part = servers % 1
  const below = erlangC(whole, load * whole)!
  return part === 0 || below === 0 ? below : below * math.pow(erlangC(whole + 1, load * (whole + 1))! / below, part)
}

/**
 * The mean wait of M/G/c over that of M/M/c: exact for one server, for exponential service, and in light and in heavy traffic.
 * @source Boxma, Cohen and Huffels, Operations Research 27(6), 1979, with M/D/c by Cosmetatos, INFOR 13(3), 1975.
 */
function serviceFactor(servers: number, { load, serviceScv, shape }: OpenQueue): number {
  if (servers === 1) return (1 + serviceScv) / 2
  const correction = ((1 - load) * (servers - 1) * (Math.sqrt(4 + 5 * servers) - 2)) / (16 * load * servers)
  const ofConstant = Math.min(servers / (servers + 1), (1 + correction) / 2)
  const j = shape(servers)
  return ((1 + serviceScv) * ofConstant) / (2 * j * ofConstant + 1 - j)
}

/**
 * One G/G/c queue: Allen and Cunneen's factor for the variability of the arrivals, and the probability of a wait of an M/M/c queue that is
 * larger by the inverse of their peakedness. The exponent is fitted to simulations of round robin.
 * @source Allen, Probability, Statistics, and Queueing Theory, 2nd ed. (1990), section 5.5; Whitt, Production and Operations Management 2(2), 1993.
 */
export function singleQueue(servers: number, arrivalScv: number, queue: OpenQueue): Waiting {
  const { load, serviceScv } = queue
  const ofPoisson = waitProbability(servers, load)
  const peakedness = Math.max(0.02, 1 + (Math.min(1, arrivalScv) - 1) / (1 + serviceScv))
  const isPlain = peakedness === 1 || ofPoisson === 0
  const fewer = isPlain ? 1 : waitProbability(servers / peakedness, load) / ofPoisson
  const probability =
    ofPoisson * (isPlain ? 1 : math.pow(fewer, 1 + 0.6 * Math.sqrt(Math.min(1, serviceScv) / servers)))
  const variability = (serviceFactor(servers, queue) * (arrivalScv + serviceScv)) / (1 + serviceScv)
  return { probability, mean: (probability * variability) / (servers * (1 - load)) }
}

/**
 * Join the shortest queue. A job waits only if all servers are busy, as in one queue for all of them, but then for the servers of one copy.
 * Fewer jobs wait than there, since a server can be free beside a queue: the factor for that is fitted to simulations of 2 to 60 copies.
 * @source Nelson and Philips, An approximation to the response time for shortest queue routing, SIGMETRICS 1989.
 */
function shortestQueue(queue: OpenQueue): Waiting {
  const { copies, servers, load, arrivalScv, serviceScv } = queue
  const pooled = singleQueue(copies * servers, arrivalScv, queue)
  if (pooled.probability === 0) return pooled
  const first = serviceFactor(servers, { ...queue, load: 1e-9 }) / servers
  const queued = (pooled.mean / pooled.probability) * copies * servers
  const deeper = queued > 1 ? wholePower(1 - 1 / queued, copies) : 0
  const rounds = (first + deeper / (servers * (1 - deeper))) / avoided(serviceScv, (0.2 * (1 - deeper)) / servers)
  const spare = (1 - load) * Math.sqrt(copies * servers) - 0.25 * Math.max(0, 1 - serviceScv)
  const probability = pooled.probability / (1 + 0.26 * (Math.sqrt(copies) - 1) * Math.min(1.3, Math.max(0, spare)))
  return { probability, mean: Math.max(pooled.mean, probability * rounds) }
}

/** A balancer that sees the queues sends fewer jobs after a very long one: the factor by which that shortens the wait. */
const avoided = (serviceScv: number, exponent: number): number => (serviceScv > 1 ? math.pow(serviceScv, exponent) : 1)

/**
 * The least loaded of d among infinitely many M/M/c queues.
 * @source Mitzenmacher, The power of two choices in randomized load balancing, IEEE TPDS 12(10), 2001, here for several servers.
 */
function meanField(servers: number, load: number, d: number): Waiting {
  const power = (x: number): number => wholePower(x, d)
  const root = (x: number): number => (d === 2 ? Math.sqrt(x) : math.pow(x, 1 / d))
  /** Whether the fraction of queues with at least 0 jobs stays below 1, given that with all servers busy. */
  const isTooSmall = (full: number): boolean => {
    let above = load * power(full)
    let tail = full
    for (let k = servers; k > 0 && tail < 1; k--)
      [above, tail] = [tail, root(power(tail) + (k * (tail - above)) / (load * servers))]
    return tail < 1
  }
  const full = servers === 1 ? load : bisect(0, 1, isTooSmall).low
  let waiting = 0
  for (let tail = load * power(full); tail > 1e-12 * waiting; tail = load * power(tail)) waiting += tail
  return { probability: power(full), mean: waiting / (load * servers) }
}

/** Between the shortest queue and the mean field. Rare waits are more frequent among few copies: that factor is fitted to simulations. */
function bestOf(d: number, queue: OpenQueue): Waiting {
  const { copies, servers, load, serviceScv } = queue
  const best = shortestQueue(queue)
  if (servers > mostServers || waitProbability(servers, load) < 1e-6) return best
  const many = meanField(servers, load, d)
  const rarity = Math.min(10, -math.ln(many.probability + 1e-30))
  const weight = (1 - d / copies) * (1 + (0.1 * rarity * rarity) / Math.sqrt(copies))
  return {
    probability: Math.min(1, best.probability + weight * many.probability * (1 - best.probability)),
    mean: best.mean + (weight * many.mean * serviceFactor(servers, queue)) / avoided(serviceScv, 0.25),
  }
}

/** The wait at the copies of a queue. */
export function openWaiting(queue: OpenQueue): Waiting {
  const { copies, servers, arrivalScv, spread } = queue
  if (spread === 'round-robin') return singleQueue(servers, arrivalScv / copies, queue)
  if (copies === 1 || spread === 1) return singleQueue(servers, 1 + (arrivalScv - 1) / copies, queue)
  return spread >= copies ? shortestQueue(queue) : bestOf(spread, queue)
}

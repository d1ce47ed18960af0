import { math } from '../../../engine/index.ts'
import { bisect } from '../../framework/formulas/bisection.ts'

/** A server with exponential service times, and clients that retry unanswered requests. */
export interface RetryingLoad {
  /** Calls per second, lambda. */
  readonly arrivalRate: number
  /** Requests per second that the server can execute, mu. */
  readonly serviceRate: number
  /** Time-out, T, s. */
  readonly timeout: number
  /** Maximum number of retries per call, R. */
  readonly retries: number
}

/** A self-sustaining request rate. */
export interface FixedPoint {
  /** Requests per second. */
  readonly rate: number
  /** Whether the rate returns after a small disturbance; an unstable point separates two stable ones. */
  readonly stable: boolean
}

/** Steps of the search between the smallest and the largest possible rate. */
const steps = 20_000

/**
 * The request rate that results from a given one: x = lambda (1 + P + ... + P^R), where P is the probability that the
 * time in an M/M/1 system with that arrival rate exceeds T (1 at or above mu).
 * @source Bronson, Aghayev, Charapko, Zhu, "Metastable failures in distributed systems", HotOS 2021, section 2.1; time in an
 * M/M/1 queue: Kleinrock, Queueing Systems vol. 1 (1975), section 5.6.
 */
export function requestsFrom(rate: number, { arrivalRate, serviceRate, timeout, retries }: RetryingLoad): number {
  const late = rate < serviceRate ? math.exp(-(serviceRate - rate) * timeout) : 1
  let sum = 1
  let again = 1
  for (let retry = 0; retry < retries; retry++) sum += again *= late
  return arrivalRate * sum
}

/** The self-sustaining request rates in ascending order, alternately stable and unstable. */
export function retryFixedPoints(load: RetryingLoad): FixedPoint[] {
  if (load.retries === 0) return [{ rate: load.arrivalRate, stable: true }]
  const most = load.arrivalRate * (1 + load.retries)
  const excess = (rate: number): number => requestsFrom(rate, load) - rate
  const points: FixedPoint[] = []
  const step = (most - load.arrivalRate) / steps
  let low = load.arrivalRate
  for (let i = 1; i <= steps; i++) {
    const high = i === steps ? most : load.arrivalRate + i * step
    const before = excess(low)
    const after = excess(high)
    if (before === 0) points.push({ rate: low, stable: after < 0 })
    else if (before * after < 0) points.push({ rate: root(excess, low, high), stable: before > 0 })
    low = high
  }
  // When every request times out, the rate is exactly this maximum.
  if (excess(most) === 0 && most >= load.serviceRate) points.push({ rate: most, stable: true })
  return points
}

function root(f: (x: number) => number, from: number, to: number): number {
  const rising = f(from) < 0
  const { low, high } = bisect(from, to, (x) => f(x) < 0 === rising)
  return (low + high) / 2
}

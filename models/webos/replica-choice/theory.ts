import { fading, type SlowTime } from '../../framework/run-length/slow-times.ts'
import type { OpenQueue } from '../../framework/run-length/open-queue.ts'
import { isExponential } from '../../framework/values/durations.ts'
import type { Settings } from './parameters.ts'

/** The closed forms of the metrics, each undefined where it does not apply. */
export const formulas = { serverTime, loadAge }

/** Capacity of each replica, requests per second. */
export function ratesOf({ replicas, capacity, service }: Settings): readonly number[] {
  return Array.from({ length: replicas }, (_, i) => capacity[i % capacity.length]! / (100 * service.mean))
}

/** Weights of the replicas: by capacity, or minimising the mean response time where that is possible. */
export function sharesOf(p: Settings): readonly number[] {
  const rates = ratesOf(p)
  const canAll = rates.reduce((sum, rate) => sum + rate, 0) > p.arrivalRate
  return p.choice === 'optimal-split' && canAll ? optimalSplit(rates, p.arrivalRate) : rates
}

/**
 * Rates at which to use M/M/1 queues so that the mean time is least; slow ones get nothing while the load is low.
 * @param rates of their service, with a sum above `load`
 * @source Lagrange: the derivative of the number inside, mu / (mu - x)^2, is the same for all that are used.
 */
export function optimalSplit(rates: readonly number[], load: number): number[] {
  const used = new Set(rates.keys())
  for (;;) {
    const spare = [...used].reduce((sum, i) => sum + rates[i]!, 0) - load
    const roots = [...used].reduce((sum, i) => sum + Math.sqrt(rates[i]!), 0)
    const split = rates.map((rate, i) => (used.has(i) ? rate - (Math.sqrt(rate) * spare) / roots : 0))
    const idle = split.findIndex((rate, i) => used.has(i) && rate <= 0)
    if (idle < 0) return split
    // The slowest first: what the others get changes with each that is left out.
    used.delete([...used].reduce((slowest, i) => (rates[i]! < rates[slowest]! ? i : slowest)))
  }
}

/** @source M/M/1 each: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2. A random choice leaves each a Poisson process. */
function serverTime(p: Settings): number | undefined {
  if (!isExponential(p.service) || p.choice === 'least-loaded' || p.choice === 'round-robin') return undefined
  const rates = ratesOf(p)
  const shares = p.choice === 'random' ? rates.map(() => 1) : sharesOf(p)
  const total = shares.reduce((sum, share) => sum + share, 0)
  const loads = shares.map((share) => (share / total) * p.arrivalRate)
  if (loads.some((load, i) => load >= rates[i]!)) return undefined
  return loads.reduce((sum, load, i) => sum + load / (rates[i]! - load), 0) / p.arrivalRate
}

/** @source Poisson process: the time since the last event is exponential. Answers have to be quick beside it. */
function loadAge({ pickers, arrivalRate, service }: Settings): number | undefined {
  const age = pickers / arrivalRate
  return age > 100 * service.mean ? age : undefined
}

/** The queue at each replica. Round robin and least-loaded are taken to split the load by capacity. */
export function queues(p: Settings): readonly OpenQueue[] {
  const rates = ratesOf(p)
  const shares = p.choice === 'random' ? rates.map(() => 1) : sharesOf(p)
  const total = shares.reduce((sum, share) => sum + share, 0)
  const relative = p.service.variance / (p.service.mean * p.service.mean)
  return rates.map((rate, i) => {
    const service = { mean: 1 / rate, variance: relative / (rate * rate) }
    return { rate: (p.arrivalRate * shares[i]!) / total, service, servers: 1 }
  })
}

/** A client has no age before its first pick, so long ages are missed at first: convergence takes twice the mean. */
export function slow({ pickers, arrivalRate }: Settings): readonly SlowTime[] {
  return [fading('the time between two requests of a client', (2 * pickers) / arrivalRate, 0)]
}

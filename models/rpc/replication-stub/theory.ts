import { math } from '../../../engine/index.ts'
import { isExponential } from '../../framework/values/durations.ts'
import { atLeast } from '../../framework/formulas/binomial.ts'
import { orderStatistic } from '../../algorithms/formulas/harmonic.ts'
import { shareUp } from '../../algorithms/formulas/availability.ts'
import { whereKnown } from '../../algorithms/formulas/where-known.ts'
import { type Settings, answersNeeded } from './parameters.ts'

/** The closed forms of the metrics, each undefined where no exact one is known. */
export const formulas = whereKnown({
  meanCall,
  success: (p: Settings) => (p.cacheTime === 0 ? fresh(p) : NaN),
  fresh,
  messages: (p: Settings) => {
    if (p.moveRate > 0) return NaN
    if (p.calling === 'all') return p.replicas
    return p.meanUp === Infinity && tooLate(p) === 0 ? 1 : NaN
  },
  rebindings: (p: Settings) => (p.moveRate === 0 ? 0 : rebindings(p)),
})

const availability = (p: Settings): number => shareUp({ up: p.meanUp, down: p.meanDown })
const tooLate = (p: Settings): number => laterThan(p.timeout, p)

/** Probability that a working replica has not replied within `patience`; NaN where it is not known. */
function laterThan(patience: number, { serviceTime, latency, queueing }: Settings): number {
  if (queueing === 'fifo') return NaN
  const rest = patience - 2 * latency
  if (serviceTime.variance === 0) {
    // When reply and time-out coincide, rounding decides which comes first.
    if (Math.abs(rest - serviceTime.mean) <= 1e-9 * rest) return NaN
    return serviceTime.mean < rest ? 0 : 1
  }
  if (!isExponential(serviceTime)) return NaN
  const late = rest > 0 ? math.exp(-rest / serviceTime.mean) : 1
  return late < 1e-9 ? 0 : late
}

/** Crashes during a call are ignored, so calls must be short compared with up and down times. */
function livesLong({ meanUp, meanDown, serviceTime, latency, timeout, calling, replicas }: Settings): boolean {
  if (meanUp === Infinity) return true
  const exposed = calling === 'one' ? replicas * timeout : latency + serviceTime.mean
  return exposed < 0.001 * Math.min(meanUp, meanDown)
}

function fresh(p: Settings): number {
  const late = tooLate(p)
  if (Number.isNaN(late) || !livesLong(p) || (p.moveRate > 0 && late > 0)) return NaN
  if (p.calling === 'all') return atLeast(p.replicas, answersNeeded(p), availability(p) * (1 - late))
  // A sticky stub gives the most time to the replica that is most likely to be up.
  if (p.rebinding === 'sticky' && late > 0 && availability(p) < 1) return NaN
  // Each replica has its own time-out and those of all that are tried after it.
  let nobody = 1
  for (let left = 1; left <= p.replicas; left++) nobody *= 1 - availability(p) * (1 - laterThan(left * p.timeout, p))
  return 1 - nobody
}

function meanCall(p: Settings): number {
  const trip = 2 * p.latency
  if (p.moveRate > 0 || p.queueing === 'fifo') return NaN
  if (tooLate(p) !== 0 || !livesLong(p)) return NaN
  const up = availability(p)
  if (p.calling === 'one') {
    if (up === 1) return trip + p.serviceTime.mean
    // A sticky stub begins at a replica that was up a moment ago.
    if (p.rebinding === 'sticky') return NaN
    return trip + p.serviceTime.mean + p.timeout * meanFailures(p.replicas, 1 - up)
  }
  const needed = answersNeeded(p)
  if (p.serviceTime.variance === 0) return trip + p.serviceTime.mean
  if (!isExponential(p.serviceTime)) return NaN
  let sum = 0
  let weights = 0
  for (let working = needed; working <= p.replicas; working++) {
    const weight = atLeast(p.replicas, working, up) - (working < p.replicas ? atLeast(p.replicas, working + 1, up) : 0)
    sum += weight * orderStatistic(working, needed)
    weights += weight
  }
  return weights === 0 ? NaN : trip + (p.serviceTime.mean * sum) / weights
}

/** Mean number of failures before the first success among n trials, given that there is one. */
function meanFailures(n: number, failure: number): number {
  let sum = 0
  let weight = 0
  let reached = 1
  for (let i = 0; i < n; i++) {
    sum += i * reached
    weight += reached
    reached *= failure
  }
  return sum / weight
}

/**
 * Redirects per call when calls are short: with Poisson calls, a replica has moved since the last call with probability m
 * / (lambda + m).
 */
function rebindings(p: Settings): number {
  const short = (4 * p.latency + 1e-12) * (p.arrivalRate + p.moveRate) < 0.005
  if (!short || p.meanUp < Infinity || tooLate(p) !== 0 || p.timeout < 10 * p.latency) return NaN
  return ((p.calling === 'all' ? p.replicas : 1) * p.moveRate) / (p.arrivalRate + p.moveRate)
}

import { type OpenQueue, timeOf } from '../../framework/run-length/open-queue.ts'
import { whereKnown } from '../../algorithms/formulas/where-known.ts'
import type { Sharing } from './parameters.ts'

/** The closed forms of the metrics. */
export const formulas = whereKnown({ meanTransferTime, slowdown, meanFlows, utilisation, shortRate, longRate })

/** Number of links on a route, except for the long route of a parking lot. */
const hops = { single: 1, 'parking-lot': 1, incast: 2, 'all-to-all': 2, dumbbell: 3 }

/** Load of the shared link, lambda E[S] / C. */
function load(p: Sharing): number {
  return (p.flowRate * p.size.mean * 8) / p.bandwidth
}

/** The shared link as a queue: flows with a rate limit r see C / r servers. */
export function openQueues(p: Sharing): OpenQueue[] {
  if (!isOneQueue(p)) return []
  const limit = Math.min(p.rateLimit, p.bandwidth)
  return [{ rate: p.flowRate, service: timeOf(p.size, 8 / limit), servers: p.bandwidth / limit }]
}

/**
 * Flows that share one link at a time in the long run, as a birth-death chain: n flows are served at min(n r, C)
 * together. It depends on the size distribution only through its mean. NaN where there is no steady state, where
 * other links hold flows back, or under other rules than max-min.
 * @source Kleinrock, Queueing Systems vol. 2 (1976), section 4.4 (processor sharing); Cohen, Acta Informatica 12
 *   (1979), for rates that depend on n; Ben Fredj et al., SIGCOMM 2001, for flows of rate r at most on a link of C
 */
function flowsSharing(p: Sharing): number {
  if (!isOneQueue(p)) return NaN
  const rho = load(p)
  if (rho >= 1) return NaN
  const limit = Math.min(p.rateLimit, p.bandwidth)
  const offered = (p.flowRate * p.size.mean * 8) / limit
  let weight = 1
  let total = 1
  let sum = 0
  let n = 1
  // While every flow gets its limit; beyond that each state is rho times as likely as the one before.
  for (; n * limit <= p.bandwidth; n++) {
    weight *= offered / n
    total += weight
    sum += n * weight
    // Only their ratios count, and the weights grow like e^offered.
    if (total > 1e200) [weight, total, sum] = [weight / total, 1, sum / total]
  }
  const beyond = weight * rho
  total += beyond / (1 - rho)
  sum += beyond * (n / (1 - rho) + rho / ((1 - rho) * (1 - rho)))
  return sum / total
}

/** Mean number of flows in progress, those in their latency included. */
function meanFlows(p: Sharing): number {
  return flowsSharing(p) + p.flowRate * hops[p.pattern] * p.latency
}

/** Mean time from start to end of a flow, s. Of flows that arrive: by Little's law. Of a batch: by their common rate. */
function meanTransferTime(p: Sharing): number {
  if (p.load === 'arrivals') return meanFlows(p) / p.flowRate
  return hops[p.pattern] * p.latency + (p.size.mean * 8) / commonRate(p)
}

/** The rate of all flows of a batch from start to end, bit/s; NaN unless their sizes and routes are alike. */
function commonRate(p: Sharing): number {
  return p.pattern === 'parking-lot' || p.size.variance > 0 ? NaN : shortRate(p)
}

/**
 * Mean slowdown of a flow, which is the same for flows of any size.
 * @source Kleinrock, Queueing Systems vol. 2 (1976), section 4.4: T(x) is proportional to x
 */
function slowdown(p: Sharing): number {
  if (p.load === 'batch') return aloneRate(p) / commonRate(p)
  const alone = (p.size.mean * 8) / Math.min(p.rateLimit, p.bandwidth)
  return flowsSharing(p) / p.flowRate / alone
}

/** Fraction of the shared link's bandwidth in use in the long run; overloaded, all of it. */
function utilisation(p: Sharing): number {
  return isOneQueue(p) ? Math.min(1, load(p)) : NaN
}

/**
 * Rate of a flow on a short route of a batch while all flows are active, bit/s. In a parking lot it is the mean over
 * all one-link routes, since the first link may have another bandwidth than the rest.
 * @source Bertsekas and Gallager, Data Networks (2nd ed. 1992), section 6.5.2: max-min fair rates by bottlenecks
 */
function shortRate(p: Sharing): number {
  if (p.load !== 'batch' || p.preset !== 'max-min' || endsBeforeLong(p)) return NaN
  const { width, flows, bandwidth, otherBandwidth } = p
  const limit = p.rateLimit
  switch (p.pattern) {
    case 'single':
      return Math.min(limit, bandwidth / flows)
    case 'incast':
      return Math.min(limit, bandwidth / (width * flows))
    case 'all-to-all':
      // In a half-duplex link as many flows come as go.
      return Math.min(limit, bandwidth / (width * flows * (p.duplex === 'half' ? 2 : 1)))
    case 'dumbbell':
      return Math.min(limit, otherBandwidth / flows, bandwidth / (width * flows))
    case 'parking-lot': {
      const rest = (link: number): number => (link - p.longFlows * longRate(p)) / flows
      const first = Math.min(limit, rest(bandwidth))
      return (first + (width - 1) * Math.min(limit, rest(otherBandwidth))) / width
    }
  }
}

/** Rate of a flow on the long route of a parking lot while all are active, bit/s: its share of the narrowest link. */
function longRate(p: Sharing): number {
  if (p.load !== 'batch' || p.preset !== 'max-min' || p.pattern !== 'parking-lot' || endsBeforeLong(p)) return NaN
  const scarcest = p.width === 1 ? p.bandwidth : Math.min(p.bandwidth, p.otherBandwidth)
  return Math.min(p.rateLimit, scarcest / (p.longFlows + p.flows))
}

/** Whether the short flows of a parking lot end before the long ones start, so that all are never active together. */
function endsBeforeLong(p: Sharing): boolean {
  const { pattern, width, size, latency, flows, bandwidth, otherBandwidth } = p
  if (pattern !== 'parking-lot' || width === 1 || latency === 0 || size.variance > 0) return false
  const fastest = Math.min(p.rateLimit, Math.max(bandwidth, otherBandwidth) / flows)
  return (size.mean * 8) / fastest <= (width - 1) * latency
}

/** Rate of a flow that has its route to itself, bit/s. */
export function aloneRate(p: Sharing, long = false): number {
  const crossesOthers = p.pattern === 'dumbbell' || (long && p.width > 1)
  return Math.min(p.rateLimit, p.bandwidth, crossesOthers ? p.otherBandwidth : Infinity)
}

/** Whether flows arrive and share by max-min, and no link but the shared one ever holds one back. */
function isOneQueue(p: Sharing): boolean {
  if (p.load !== 'arrivals' || p.preset !== 'max-min') return false
  return p.pattern === 'dumbbell' ? p.otherBandwidth >= p.bandwidth : p.pattern === 'single' || p.pattern === 'incast'
}

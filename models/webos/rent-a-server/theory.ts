import type { SlowTime } from '../../framework/run-length/slow-times.ts'
import type { Settings } from './parameters.ts'

/** The closed forms of the metrics; fluid, so that they hold where the backlog is large. Undefined where the load does not only grow. */
export const formulas = { overloadAfter, peakBacklog, catchUp }

/** Load when the first server is ordered; undefined when none is. */
function atOrder({ rate, growth, threshold, servers, capacity, maxServers, peak }: Settings): number | undefined {
  const limit = threshold * servers * capacity
  const isOrdered = maxServers > servers && (rate >= limit || growth > 0)
  return isOrdered && peak === Infinity ? Math.max(rate, limit) : undefined
}

/** @source Arithmetic: the spare capacity over the growth. */
function overloadAfter(p: Settings): number | undefined {
  const load = atOrder(p)
  if (load === undefined) return undefined
  const spare = p.servers * p.capacity - load
  const after = spare <= 0 ? 0 : p.growth === 0 ? Infinity : spare / p.growth
  return after < p.startDelay ? after : undefined
}

/**
 * Backlog when the first ordered server starts, and the spare capacity then, 1/s. Undefined if that is not enough to
 * drain the backlog while the load keeps growing.
 */
function atStart(p: Settings): { readonly backlog: number; readonly spare: number } | undefined {
  const load = atOrder(p)
  if (load === undefined) return undefined
  const { growth, startDelay, servers, capacity } = p
  const lasts = startDelay - (overloadAfter(p) ?? startDelay)
  const backlog = lasts * (Math.max(0, load - servers * capacity) + (growth * lasts) / 2)
  const spare = (servers + 1) * capacity - load - growth * startDelay
  // Random arrivals wait a little in any case.
  if (p.arrivals === 'poisson' && backlog < 100) return undefined
  return spare > 0 && spare * spare >= 2 * growth * backlog ? { backlog, spare } : undefined
}

/** A run must last until the first rented server has started and drained the backlog. */
export function slow(p: Settings): SlowTime[] {
  if (!peakBacklog(p)) return []
  const orderedAt = p.growth === 0 ? 0 : (atOrder(p)! - p.rate) / p.growth
  // Random arrivals can leave a larger backlog than the fluid one, so they get twice its time.
  const drainTime = (p.arrivals === 'poisson' ? 2 : 1) * catchUp(p)!
  const lasts = orderedAt + p.startDelay + drainTime
  return [{ what: 'the backlog that the first rented server drains', lasts, settle: 0, measure: lasts }]
}

function peakBacklog(p: Settings): number | undefined {
  return atStart(p)?.backlog
}

/** Time to drain the backlog: the smaller root t of spare t - growth t^2 / 2 = backlog. */
function catchUp(p: Settings): number | undefined {
  const then = atStart(p)
  if (then === undefined || then.backlog === 0) return undefined
  const { backlog, spare } = then
  return (2 * backlog) / (spare + Math.sqrt(spare * spare - 2 * p.growth * backlog))
}

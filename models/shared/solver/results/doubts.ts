import { math } from '../../../../engine/index.ts'
import { type Inflow, rateOf, total, visitsOf } from '../system/network.ts'
import { serviceOf } from '../system/waits.ts'
import { scvOf } from '../times/time.ts'

/** What makes the wait of an inflow approximate, each as a number that is 0 where it does not apply. */
export function featuresOf(inflow: Inflow, isSmooth: boolean): Record<string, number> {
  const { queue, limit, visits } = inflow
  const all = visitsOf(queue)
  const { spread = 1, copies } = queue
  const service = serviceOf(all)
  const unlike = Math.min(2, Math.abs(math.ln(Math.max(scvOf(service), 0.1))))
  const excess = total(all, (visit) => visit.rate * visit.excess) / rateOf(all)
  const isLimited = queue.inflows.some((one) => one.limit !== undefined)
  const own = serviceOf(visits).mean
  const mixed =
    total(all, (visit) => visit.rate * Math.abs(serviceOf([visit]).mean - service.mean)) / rateOf(all) / service.mean
  const when = (holds: boolean, value = 1): number => (holds ? value : 0)
  return {
    always: 1,
    service: when(queue.servers > 1 || queue.room < Infinity, unlike),
    arrivals: when(!isSmooth),
    irregular: when(!isSmooth, Math.min(2, Math.abs(excess) / (1 + excess + scvOf(service) + 0.1))),
    constant: when(!isSmooth || spread !== 1, Math.max(0, 1 - 2 * scvOf(service))),
    inTurn: when(copies > 1 && spread === 'round-robin'),
    compared: when(copies > 1 && spread !== 1 && spread !== 'round-robin'),
    misled: when(
      copies > 1 &&
        spread !== 1 &&
        spread !== 'round-robin' &&
        !queue.holds &&
        all.some(({ calls }) => calls.length > 0),
    ),
    holding: when(queue.limit !== undefined),
    limited: when(isLimited, unlike),
    shared: when(isLimited && queue.inflows.length > 1),
    mixed: when(isLimited, Math.min(2, mixed + Math.abs(own / service.mean - 1))),
    parallel: when(limit !== undefined, 1 - total(visits, ({ serialRate }) => serialRate) / rateOf(visits)),
  }
}

export const weights: Record<string, number> = {
  always: 0.03,
  service: 0.04,
  arrivals: 0.08,
  irregular: 0.4,
  constant: 0.3,
  inTurn: 0.1,
  compared: 0.15,
  misled: 0.5,
  holding: 0.15,
  limited: 0.08,
  shared: 0.1,
  mixed: 0.3,
  parallel: 0.3,
}

/** The relative error of the mean wait of an inflow that no theorem covers. */
export function doubtOf(inflow: Inflow, isSmooth: boolean): number {
  const doubt = total(Object.entries(featuresOf(inflow, isSmooth)), ([name, value]) => weights[name]! * value)
  return doubt * rarityOf(inflow) * dampingOf(inflow)
}

/** The approximations are relatively worse for waits that are rare. */
export const rarityOf = ({ waitProbability }: Inflow): number =>
  1 + 0.25 * Math.min(12, -math.ln(Math.max(waitProbability, 1e-9)))

/** At a saturated queue the wait of closed-loop clients follows from their number. */
export function dampingOf({ queue, limit }: Inflow): number {
  const isClosed = limit !== undefined && limit.queue === undefined
  return isClosed ? 1 - 0.8 * math.pow(Math.min(1, queue.load), 16) : 1
}

import { type Law, math } from '../../../engine/index.ts'
import { heldBy, type Inflow, rateOf, total, type Visit, visitsOf } from '../system/network.ts'
import { serviceOf } from '../system/waits.ts'
import { scvOf } from '../times/time.ts'
import { weights } from './weights.ts'

/**
 * The relative error of the mean wait of an inflow that no theorem covers: a term for each way in which its queue departs from one.
 * @param isSmooth whether the arrivals are those of a product-form network
 */
export function doubtOf(inflow: Inflow, isSmooth: boolean): number {
  const { queue, limit, visits, waitProbability } = inflow
  const { spread = 1, copies, inflows } = queue
  const all = visitsOf(queue)
  const meanOf = (value: (visit: Visit) => number): number =>
    total(all, (visit) => visit.rate * value(visit)) / rateOf(all)
  const service = serviceOf(all)
  const scv = scvOf(service)
  const unlike = Math.min(2, Math.abs(math.ln(Math.max(scv, 0.1))))
  const excess = meanOf((visit) => visit.excess)
  const isLimited = inflows.some((one) => one.limit !== undefined)
  const isCompared = copies > 1 && spread !== 1 && spread !== 'round-robin'
  const mixed =
    meanOf((visit) => Math.abs(heldBy(visit).mean / service.mean - 1)) +
    Math.abs(serviceOf(visits).mean / service.mean - 1)
  // Copies that hold their servers count as independent, though closed-loop clients cannot fill all at once.
  const isFromCopies = (limit?.queue?.copies ?? 1) > 1
  const when = (holds: boolean, value: number): number => (holds ? value : 0)
  const doubt =
    weights.always +
    when(queue.servers > 1 || queue.room < Infinity, weights.service * unlike) +
    when(
      !isSmooth,
      weights.arrivals + weights.irregular * (isLimited ? 2 : 1) * Math.min(2, Math.abs(excess) / (1.1 + excess + scv)),
    ) +
    when(!isSmooth || spread !== 1, weights.constant * Math.max(0, 1 - 2 * scv)) +
    when(copies > 1 && spread === 'round-robin', weights.inTurn) +
    when(isCompared, weights.compared) +
    when(queue.isMisled, weights.misled) +
    when(isFromCopies && all.some(({ request }) => request.values['number'] !== undefined), weights.closedCopies) +
    when(queue.limit !== undefined, weights.holding + when(copies > 1, weights.heldCopies)) +
    when(
      isLimited,
      weights.limited * unlike + when(inflows.length > 1, weights.shared) + weights.mixed * Math.min(2, mixed),
    ) +
    when(limit !== undefined, weights.parallel * (1 - total(visits, ({ serialRate }) => serialRate) / rateOf(visits))) +
    weights.inStep * unlike * memoryOf(inflow, service.mean) +
    weights.repeated *
      Math.min(
        3,
        meanOf(({ repeats }) => repeats),
      )
  // The approximations are relatively worse for waits that are rare.
  const rarity = 1 + weights.rarity * Math.min(12, -math.ln(Math.max(waitProbability, 1e-9)))
  // At a saturated queue the wait of closed-loop clients follows from their number.
  const saturation = limit !== undefined && limit.queue === undefined ? math.pow(Math.min(1, queue.load), 16) : 0
  return doubt * rarity * (1 - (1 - weights.saturated) * saturation)
}

/** How far the clients come back in the order in which they left, from 0 to 1: their think time is long, and varies less than their stay. */
function memoryOf({ visits, wait }: Inflow, service: number): number {
  const stay = wait.mean + service
  return (
    total(visits, ({ rate, request: { values } }) => {
      const think = values['number'] === undefined ? undefined : (values['think'] as Law)
      if (think === undefined || think.mean === 0) return 0
      const deviation = Math.sqrt(think.variance)
      return (
        (rate * Math.max(0, 1 - deviation / think.mean) * stay * think.mean) / (stay + deviation) / (stay + think.mean)
      )
    }) / rateOf(visits)
  )
}

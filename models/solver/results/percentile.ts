import { behind, total, type Visit } from '../system/network.ts'
import { quantileOf } from '../times/histogram.ts'
import { hasShape, mixture } from '../times/time.ts'
import type { Errors, Solved } from './errors.ts'
import { weights } from './weights.ts'

/** Percentiles nearer to 0 or 1 are not resolved. */
const outermost = 1e-4

/**
 * A percentile of the latency of the successful requests of some clients, with its error, s; undefined where the distribution is not known.
 * The times in different queues count as independent.
 */
export function percentileOf(
  visits: readonly Visit[],
  q: number,
  solved: Solved,
  errors: ReadonlyMap<Visit, Errors>,
): { value: number; error: number } | undefined {
  const weight = ({ rate, response }: Visit): number => rate * response.success
  const time = mixture(visits.map((visit) => [weight(visit), visit.response.ok]))
  const idle = mixture(visits.map((visit) => [weight(visit), visit.idleOk]))
  const all = [...new Set(visits.flatMap((visit) => [...behind(visit)]))]
  const guarded = total(all, (visit) => solved.checks.get(visit)?.probability ?? 0)
  if (!hasShape(time) || !hasShape(idle) || Math.min(q, 1 - q) < outermost * 0.999 || guarded > 0.3 * (1 - q))
    return undefined
  const histogram = time.histogram()
  const value = quantileOf(histogram, q)
  const ofMean = total(visits, (visit) => weight(visit) * errors.get(visit)!.response) / total(visits, weight)
  const waited = time.mean - idle.mean
  const queued = all.filter(({ inflow, wait }) => inflow !== undefined && wait.mean > 0.01 * waited)
  const queues = new Set(queued.map(({ inflow }) => inflow!.queue))
  const repeats = solved.network.hasCycles || queued.some((visit) => visit.repeats > 0)
  const isSingle =
    queues.size === 1 && ['M/M/c', 'Pollaczek-Khinchine'].includes(solved.theorems.get([...queues][0]!) ?? '')
  const ofShape = (isSingle ? 0.01 : weights.tail) + (repeats ? weights.repeatedTail : 0)
  const fromWaits = waited > 0 ? Math.max(value - quantileOf(idle.histogram(), q), waited) : 0
  // Where the distribution has a gap, a slightly different fraction of slow requests moves the percentile across it.
  const slip = Math.min(q, 1 - q) * (0.02 + guarded / (1 - q) + Math.min(0.3, ofMean / time.mean || 0))
  const gap = Math.max(quantileOf(histogram, q + slip) - value, value - quantileOf(histogram, q - slip))
  const error =
    (value < time.mean / 2 ? 0.06 : 0.01) * value +
    fromWaits * (ofShape + weights.meanInTail * Math.min(1.5, waited > 0 ? ofMean / waited : 0)) +
    ofMean
  return { value, error: Math.max(error, gap) }
}

/**
 * A load that comes in cycles, such as bursts. Its peak is the likeliest cause of a rare event, so paths must begin all over the cycle, and
 * enough of them must meet the peak: see `faults.ts`.
 */
import { largest } from '../../../../analysis/extremes.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import { type ArrivalPattern, isPattern } from '../../../../models/contract/arrivals/arrival-kinds.ts'
import { shownDuration, shownLevel } from '../levels/shown.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { fewestOccurrences, leastShare } from './faults.ts'

/** Rates from this share of the highest one count as the peak. */
const nearPeak = 0.9

interface Cycles {
  /** Excursions in the longest cycle; 0 if the load has none. */
  readonly excursions: number
  /** Present if too few paths would meet a peak: why, and what to ask instead. */
  readonly missedPeak?: string
}

/** @param starts when the excursions of a plain run began, s */
export function cyclesOf({ resolved }: Vocabulary, starts: readonly number[]): Cycles {
  const loads = Object.entries(resolved).flatMap(([name, value]) =>
    isPattern(value) && !value.isPoisson && value.rates.changes.length > 1 && value.rates.period < Infinity
      ? { name, pattern: value }
      : [],
  )
  const longest = largest([0, ...loads.map(({ pattern }) => pattern.rates.period)])
  const excursions = Math.round((longest * starts.length) / (starts.at(-1)! - starts[0]!))
  const missed = loads.find(({ pattern }) => shareAtPeak(pattern, starts) < leastShare)
  if (missed === undefined) return { excursions }
  const { name, pattern } = missed
  const missedPeak = `${name} has a cycle of ${shownDuration(pattern.rates.period)}, and too few paths would meet its peak. Ask about each rate by itself, above all --set ${name}=${shownLevel(pattern.peak().rate, '1/s')}, and weight the rates of episodes by their shares of the time.`
  return { excursions, missedPeak }
}

/** A low estimate of the share of the excursions that meet the peak. Those in the peak are taken to be the longest of each cycle. */
function shareAtPeak(pattern: ArrivalPattern, starts: readonly number[]): number {
  const { changes, period } = pattern.rates
  const cycles = (starts.at(-1)! - starts[0]!) / period
  if (cycles < fewestOccurrences) return 0
  const high = nearPeak * pattern.peak().rate
  const atPeak = changes.reduce(
    (sum, [from, rate], i) => sum + (rate < high ? 0 : (changes[i + 1]?.[0] ?? period) - from),
    0,
  )
  const lengths = starts.slice(1).map((start, i) => start - starts[i]!)
  const longest = average(lengths.sort((a, b) => b - a).slice(0, Math.round(cycles)))
  return (Math.max(1, atPeak / longest) * cycles) / starts.length
}

/* When requests were traced, and at which rate. */
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { sum } from '../../../analysis/statistics/matrix.ts'
import type { Request } from './call-trees.ts'
import { sampleOf } from './endpoints.ts'
import { timeText } from './times.ts'
import { percent } from '../../../models/framework/values/numbers.ts'

export interface Recording {
  /** Seconds since 1970, from which the other times count. */
  readonly origin: number
  readonly stretches: readonly (readonly [from: number, to: number])[]
  readonly duration: number
  /** The same with the short pauses, in which the load may have stopped. */
  readonly extent: number
  /** How many requests each traced one stands for. */
  readonly weight: number
}

/** The share of the requests that were traced, or else the true rate of all, 1/s. */
export interface Sampling {
  readonly sampling?: number | undefined
  readonly rate?: number | undefined
}

/** A gap between exports is longer than the first time, s, and certainly if it is longer than the second. */
function pausesOf(gaps: readonly number[]): [number, number] {
  const usual = sampleQuantile(sampleOf(gaps, 1000), 0.9)
  // With Poisson arrivals, one gap in 10^10 is ten times the 90th percentile.
  const short = Math.max(2, 10 * usual)
  const long = Math.max(30, 100 * usual)
  const busy = gaps.filter((gap) => gap <= short)
  const stretches = gaps.length - busy.length + 1
  // Short bursts are the load itself.
  return [busy.length >= 20 * stretches && sum(busy) >= 5 * stretches ? short : long, long]
}

/** @returns also where the rate came from */
export function recordingOf(
  requests: readonly Request[],
  origin: number,
  { sampling, rate }: Sampling,
  notes: string[],
): [Recording, string] {
  const { length } = requests
  if (length === 0) throw new RangeError('No trace has its root span. Export whole traces.')
  const starts = requests.map(({ call }) => call.start)
  const gaps = starts.slice(1).map((start, i) => start - starts[i]!)
  const [pause, certain] = pausesOf(gaps)
  const doubtful = sum(gaps.filter((gap) => gap > pause && gap <= certain))
  const ends = [-1, ...gaps.flatMap((gap, i) => (gap > pause ? i : [])), length - 1]
  const stretches = ends.slice(1).map((end, i) => [starts[ends[i]! + 1]!, starts[end]!] as const)
  const duration = (sum(stretches.map(([from, to]) => to - from)) * length) / (length - stretches.length)
  if (!(duration > 0)) {
    if (rate === undefined)
      throw new RangeError(
        'The traces show no rate, since they have only one start. Export more of them, or state it: --rate 10/s',
      )
    return [{ origin, stretches, duration: length / rate, extent: length / rate, weight: 1 }, 'stated']
  }
  if (stretches.length > 1)
    notes.push(`Pauses: the rate leaves out ${stretches.length - 1} of more than ${timeText(pause)}.`)
  const fifths = [0, 1, 2, 3, 4].map((k) =>
    sum(gaps.slice((k * length) / 5, ((k + 1) * length) / 5).filter((gap) => gap <= pause)),
  )
  if (length >= 250 && largest(fifths) > 2 * smallest(fifths))
    notes.push('The rate changes more than twofold within the traces. The study has its mean, and no peak.')
  const stated = rate === undefined ? sampling && 1 / sampling : (rate * duration) / length
  const weights = requests.flatMap(({ weight }) => weight ?? [])
  const weight = stated ?? (sum(weights) + length - weights.length) / length
  if (weights.length > 0 && largest(weights) > 1.5 * (weights.length < length ? 1 : smallest(weights)))
    notes.push(
      'Sampling: the probability differs among the traces. The mix and the times are those of the sample, and may be biased.',
    )
  if (stated === undefined)
    notes.push(
      weights.length > 0
        ? `Sampling: the spans say that ${percent(1 / weight, 3)} of the requests were traced.`
        : 'Sampling: assumed that every request was traced. If not, give --sampling or --rate.',
    )
  const source =
    rate !== undefined
      ? 'stated'
      : `measured, with ${percent(1 / weight, 3)} ${stated === undefined && weights.length === 0 ? 'assumed' : 'stated'} to be traced`
  return [{ origin, stretches, duration, extent: duration + doubtful, weight }, source]
}

import { chanceOf, type MakeLaw } from './chance.ts'
import { type Candidate, candidates, continuous, counting } from './choose-law.ts'
import { type Doubt, doubtsOfOrder, doubtsOfShape, oddDoubt, outlierAmong } from './warnings.ts'
import { evenly } from './evenly.ts'
import { withoutOddValues } from './odd-values.ts'
import { recordingOf } from './recorded.ts'
import { type Ends, makeSample, type Sample } from './sample.ts'

/** Below this no law can be told from another. */
export const fewestValues = 10
/** Values that are looked at: they tell a mean to 1 % of the standard deviation, and take a second. */
const mostValues = 10_000
/** Chance below which the values are taken to follow another law. */
const unlikely = 0.01
/** What a law that is not that of the values may be off by: the distribution function, and shares of mean and standard deviation. */
const close = { kolmogorovSmirnov: 0.05, mean: 0.05, sd: 0.2 }

/** Whether the law may be that of the values, is another but close to it, or is neither. */
export type Verdict = 'fits' | 'close' | 'none'

export interface Fit {
  /** The best first: the likeliest or, where that does not fit, the nearest. Never empty. */
  readonly candidates: readonly Candidate[]
  readonly verdict: Verdict
  /** Probability that values of the best law lie as far from what is fitted to them. */
  readonly chance: number
  readonly doubts: readonly Doubt[]
  /** What the study draws from: that to which the laws were fitted, or all values where one makes much of the variance. Of very many a part. */
  readonly sample: Sample
}

export interface FitOptions {
  /** Ends of what can be, where they are known. */
  readonly ends?: Ends | undefined
  /** Whether whole numbers are counts, and not durations in whole milliseconds. */
  readonly mayCount: boolean
  readonly make: MakeLaw
}

/**
 * The laws that may have given some values.
 * @param values In the order in which they were recorded; at least ten, not all equal.
 */
export function fitLaws(values: Float64Array, { ends, mayCount, make }: FitOptions): Fit {
  const looked = evenly(values, mostValues)
  const { fitted, odd } = withoutOddValues(looked, (some) => {
    const recording = recordingOf(some)
    const sample = makeSample(recording.prepare(some), ends)
    const areCounts = mayCount && recording.step !== undefined && some.every(Number.isInteger)
    const families = areCounts ? [...counting, ...continuous] : continuous
    return { recording, sample, areCounts, candidates: candidates(families, sample) }
  })
  const { recording, sample, areCounts, candidates: found } = fitted
  // What makes much of the variance is no slip to be passed over: nobody but the user knows whether it belongs to the values.
  const outlier = odd.some((value) => value >= 0) ? outlierAmong(odd, looked) : undefined
  const judged = judge(
    found,
    sample,
    (candidate) => chanceOf(candidate, sample.values.length, recording, ends, make),
    make,
  )
  // Of two values any law would fit that is as coarse as the distance between them.
  const isTwoValued = new Set(looked).size === 2
  const verdict = outlier === undefined && !isTwoValued ? judged.verdict : 'none'
  const { step = 0 } = recording
  const isCoarse = !areCounts && step * step > sample.variance / 4
  const doubts: Doubt[] = [
    ...doubtsOfOrder(values),
    ...(isCoarse ? [{ kind: 'coarse', step } as const] : []),
    ...(outlier !== undefined ? [outlier] : verdict === 'none' ? doubtsOfShape(looked) : []),
    ...(verdict !== 'none' && odd.length > 0 ? [oddDoubt(odd)] : []),
  ]
  const shown = outlier === undefined ? sample : makeSample(looked, ends)
  return { candidates: judged.candidates, verdict, chance: judged.chance, doubts, sample: shown }
}

/** Puts the best law first: the likeliest or, where that does not fit, the nearest. */
function judge(
  found: readonly Candidate[],
  sample: Sample,
  chance: (candidate: Candidate) => number,
  make: MakeLaw,
): Pick<Fit, 'candidates' | 'verdict' | 'chance'> {
  const ofLikeliest = chance(found[0]!)
  if (ofLikeliest >= unlikely) return { candidates: found, verdict: 'fits', chance: ofLikeliest }
  // Of wrong laws the likeliest is the one that an odd value surprises least. What matters is how near they are.
  const nearest = found.toSorted((a, b) => a.andersonDarling - b.andersonDarling)
  const ofNearest = chance(nearest[0]!)
  const verdict = !isClose(nearest[0]!, sample, make) ? 'none' : ofNearest >= unlikely ? 'fits' : 'close'
  return { candidates: nearest, verdict, chance: ofNearest }
}

function isClose({ family, law, kolmogorovSmirnov }: Candidate, sample: Sample, make: MakeLaw): boolean {
  const { mean, variance } = make(family.name, law)
  const sd = Math.sqrt(sample.variance)
  return (
    kolmogorovSmirnov <= close.kolmogorovSmirnov &&
    Math.abs(mean - sample.mean) <= close.mean * Math.max(sd, Math.abs(sample.mean)) &&
    Math.abs(Math.sqrt(variance) - sd) <= close.sd * sd
  )
}

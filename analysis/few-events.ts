import ln from '@stdlib/math-base-special-ln'
import type { Estimate } from './estimate.ts'
import type { MetricDescription, RunRecord } from './record.ts'
import { fewestForInterval } from './statistics/mean-interval.ts'
import { average } from './statistics/moments.ts'
import { boundOfNone } from './statistics/proportion.ts'

/** Events below which Student's interval over some ten runs is too often too short: their number alone has a skewness of 1 / sqrt(n) or more. */
const fewest = 20

/** What is known of a metric beside its responses. */
interface Known {
  /** Whether it lies between 0 and 1. */
  readonly isShare: boolean
  /** Independent observations in all runs together. */
  readonly observations: number
  /** Of the bound. */
  readonly confidence: number
  /** Undefined where there is none. */
  readonly closedForm: number | undefined
}

/** What the interval of a mean does not tell, because it rests on too few events. */
export interface FewEvents {
  /** `AT-MOST=x` and `AT-LEAST=x`, the bound that is known, or `FEW-EVENTS`; none where the interval can be trusted. */
  readonly flags: readonly string[]
  /** How far the mean may be from what all runs have given; 0 where they differ, or nothing else is possible. */
  readonly unseen: number
}

/** @param found the estimate of the metric from these runs, none of which has failed */
export function fewEventsOf(
  { name, unit }: MetricDescription,
  runs: readonly RunRecord[],
  { method, infinite }: Estimate,
  { confidence, closedForm }: Pick<Known, 'confidence' | 'closedForm'>,
): FewEvents {
  // These have intervals that are sound without any event.
  if (infinite > 0 || method === 'wilson' || method === 'pooled+jackknife-t') return { flags: [], unseen: 0 }
  const seen = runs.filter(({ responses }) => Number.isFinite(responses[name] ?? NaN))
  const observations = seen.reduce((sum, { looks = 1, looksBy }) => sum + (looksBy?.[name] ?? looks), 0)
  const responses = seen.map((run) => run.responses[name]!)
  return fewEvents(responses, { isShare: unit === '1', observations, confidence, closedForm })
}

/**
 * Where no event has happened all runs give 0, or all give 1, and an interval of no width says nothing. `FEW-EVENTS`: the runs differ so much, or
 * so many have none, that there were hardly any, or the runs are all equal although the closed form is another number.
 * @param responses one from each run
 */
export function fewEvents(responses: readonly number[], { isShare, closedForm, ...known }: Known): FewEvents {
  const [first = NaN] = responses
  if (responses.length < fewestForInterval) return { flags: [], unseen: 0 }
  if (responses.every((value) => value === first)) {
    const missed = closedForm === undefined ? 0 : Math.abs(closedForm - first)
    if (closedForm !== undefined && missed <= 1e-9 * Math.abs(first)) return { flags: [], unseen: 0 }
    if (isShare && (first === 0 || first === 1)) return bound(first, known)
    return { flags: closedForm === undefined ? [] : ['FEW-EVENTS'], unseen: missed }
  }
  const sides = isShare ? [responses, responses.map((value) => 1 - value)] : [responses]
  return { flags: sides.some((side) => mostEvents(side) < fewest) ? ['FEW-EVENTS'] : [], unseen: 0 }
}

/**
 * How many events all runs together can have seen, where each adds something to what is 0 without any: by the runs that have none, and by how
 * much the runs differ, which is more the fewer there are. Infinity for what can be negative.
 */
function mostEvents(responses: readonly number[]): number {
  if (responses.some((value) => value < 0)) return Infinity
  const runs = responses.length
  const without = responses.filter((value) => value === 0).length
  const mean = average(responses)
  const variance = responses.reduce((sum, value) => sum + (value - mean) ** 2, 0) / (runs - 1)
  // By the law of Poisson.
  const byNone = runs * ln(runs / without)
  // Events of exponential size make the variance twice as large as equal ones. A few runs can differ by half their mean by chance.
  return variance > mean * mean ? Math.min(byNone, (2 * runs * mean * mean) / variance) : byNone
}

function bound(edge: number, { observations, confidence }: Pick<Known, 'observations' | 'confidence'>): FewEvents {
  const unseen = boundOfNone(observations, confidence)
  const most = Number(unseen.toPrecision(2))
  // Subtraction alone gives 0.8200000000000001.
  const least = Number((1 - most).toFixed(15))
  return { flags: [edge === 0 ? `AT-MOST=${most}` : `AT-LEAST=${least}`], unseen }
}

/** What is known of something that no run has seen, or all have: `at most 0.003`. */
export function boundIn(flags: readonly string[]): string | undefined {
  const [, side, bound] = flags.map((flag) => /^AT-(MOST|LEAST)=(.*)$/.exec(flag)).find((found) => found !== null) ?? []
  return side && `at ${side.toLowerCase()} ${bound}`
}

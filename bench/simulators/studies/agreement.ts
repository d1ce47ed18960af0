// Tests whether two programs find the same means. They draw different random numbers.
import { holm } from '../../../analysis/statistics/holm.ts'
import { average, moments } from '../../../analysis/statistics/moments.ts'
import { studentTail } from '../../../analysis/statistics/student-t.ts'
import type { PointRuns } from './report.ts'

/** The relative difference that counts as none: the width of a histogram's bucket, 2^-9. */
const margin = 0.002

/** The values of one quantity on both sides, by replication. */
export interface Comparison {
  readonly name: string
  readonly ours: readonly number[]
  readonly theirs: readonly number[]
}

/**
 * Compares each metric of the other program at each design point, and averaged over all points. The average finds a
 * small bias that no single point shows. It is taken in each replication, since our points share random numbers.
 * @throws Error unless both sides have the same design points and numbers of replications
 */
export function comparisons(label: string, ours: readonly PointRuns[], theirs: readonly PointRuns[]): Comparison[] {
  if (ours.length !== theirs.length) throw new Error(`${label}: ${theirs.length} design points against ${ours.length}.`)
  const pairs = theirs.map(({ point, runs }) => {
    const levels = Object.entries(point)
    const where = levels.map((level) => level.join(' = ')).join(', ')
    const own = ours.find((one) => levels.every(([factor, level]) => one.point[factor] === level))?.runs
    if (own?.length !== runs.length) throw new Error(`${label}: our study lacks ${runs.length} runs at ${where}.`)
    return { where, own, runs }
  })
  return Object.keys(theirs[0]!.runs[0]!).flatMap((metric) => {
    const each = pairs.map(({ where, own, runs }) => ({
      name: `${label}, ${metric} at ${where}`,
      ours: own.map((run) => run[metric] ?? NaN),
      theirs: runs.map((run) => run[metric] ?? NaN),
    }))
    return [...each, averageOf(`${label}, ${metric} over all points`, each)]
  })
}

/** Each point is weighted by the inverse of its standard deviation, over the runs of both sides together. */
function averageOf(name: string, each: readonly Comparison[]): Comparison {
  const weights = each.map(({ ours, theirs }) => {
    const { mean, variance } = moments([...ours, ...theirs])
    return 1 / (Math.max(Math.sqrt(variance), margin * Math.abs(mean)) || Infinity)
  })
  const of = (side: 'ours' | 'theirs'): number[] =>
    each[0]![side].map((_, replication) => average(each.map((one, i) => weights[i]! * one[side][replication]!)))
  return { name, ours: of('ours'), theirs: of('theirs') }
}

/**
 * The two-sided p-value for means that differ by at most the margin. It is 0 if a value is missing.
 * @source Welch, The generalization of Student's problem, Biometrika 34 (1947).
 */
function pValue({ ours, theirs }: Comparison): number {
  const a = moments(ours)
  const b = moments(theirs)
  const excess = Math.abs(a.mean - b.mean) - margin * Math.abs(a.mean)
  if (excess <= 0) return 1
  const variance = a.variance + b.variance
  if (!(variance > 0)) return 0
  const degrees = ((a.count - 1) * variance ** 2) / (a.variance ** 2 + b.variance ** 2)
  return 2 * studentTail(excess / Math.sqrt(variance / a.count), degrees)
}

/**
 * Describes the comparisons whose means differ.
 * @param level the family-wise error rate
 */
export function disagreements(all: readonly Comparison[], level: number): string[] {
  const adjusted = holm(all.map(pValue))
  const mean = (values: readonly number[]): string => average(values).toPrecision(4)
  return all
    .filter((_, i) => adjusted[i]! < level)
    .map(({ name, ours, theirs }) => `${name}: ${mean(theirs)} against our ${mean(ours)}`)
}

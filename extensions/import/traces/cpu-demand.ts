/**
 * The CPU time of a call, from the usage of a service and the rates of its endpoints.
 * @source The utilisation law as a regression: Rolia and Vetland, Parameter estimation for performance models of distributed
 * application systems, CASCON 1995
 */
import { largest } from '../../../models/framework/values/extremes.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { UsageSample } from '../cluster/cluster.ts'
import { workloadOf } from '../../../experiments/inputs/measurements/traces/workload-names.ts'
import { firstFrom } from '../../../experiments/inputs/measurements/loads/request-loads.ts'
import { Cholesky, dot, type Matrix, sum, type Vector } from '../../../analysis/statistics/matrix.ts'
import type { Endpoint } from './endpoints.ts'
import type { Recording } from './recording.ts'

export interface CpuDemand {
  /** For each endpoint, s. */
  readonly perCall: Vector
  /** Cores of one pod: without any request, as far as that shows, and on average. */
  readonly idle: number
  readonly usage: number
  /** The number of pods that served requests, and the usage of the busiest pod divided by their mean usage. */
  readonly pods: number
  readonly skew: number
  /** The other pods, and whether each is still running. */
  readonly unused: ReadonlyMap<string, boolean>
  /** Where the numbers came from. */
  readonly source: string
}

/** A pod with less of the usage of the busiest is idle. */
const idleShare = 0.1

const totalOf = ({ pods }: UsageSample): number => sum([...pods.values()])

/** The usage and the number of the pods that served, in each sample. */
function servingPods(samples: readonly UsageSample[], all: readonly UsageSample[]) {
  // A range query repeats the last counter of a deleted pod for five minutes.
  const running = samples.map((one) => [...one.pods].filter(([, cores]) => cores > 0 || totalOf(one) === 0))
  const values = running.flatMap((pods, at) => pods.map(([pod, cores]) => ({ pod, cores, at })))
  const byPod = Map.groupBy(values, ({ pod }) => pod)
  /** The usage of a pod over that of another series, while it runs. */
  const over = (pod: string, other: readonly number[]): number =>
    sum(byPod.get(pod)!.map(({ cores }) => cores)) / sum(byPod.get(pod)!.map(({ at }) => other[at]!))
  const highest = running.map((pods) => largest(pods.map(([, cores]) => cores)))
  const serving = new Set([...byPod.keys()].filter((pod) => !(over(pod, highest) < idleShare)))
  // After a deploy, rate() fades out for the old pods. Only one ReplicaSet of that workload counts then.
  const fades = (pod: string): boolean => (all.at(-1)!.pods.get(pod) ?? 0) < 0.7 * (all[0]!.pods.get(pod) ?? 0)
  const most = Array.from(Map.groupBy(serving, workloadOf).values(), (pods) => {
    const sets = [...Map.groupBy(pods, (pod) => pod.replace(/[-_][^-_]+$/, '')).values()]
    return sets.some((set) => set.every(fades)) ? largest(sets.map(({ length }) => length)) : pods.length
  })
  const served = running.map((pods) => pods.flatMap(([pod, cores]) => (serving.has(pod) ? cores : [])))
  const counts = served.map(({ length }) => Math.max(1, Math.min(length, sum(most))))
  const means = served.map((cores, at) => sum(cores) / counts[at]!)
  // A pod that is there for a moment may be starting. A hot spot may also move, but in single samples a small one is noise.
  const lasting = [...serving].filter((pod) => byPod.get(pod)!.length >= samples.length / 3)
  const moving = median(highest.map((cores, at) => cores / means[at]! || 1))
  const unused = samples.flatMap(({ pods }) => [...pods.keys()]).filter((pod) => !serving.has(pod))
  return {
    cores: served.map(sum),
    counts,
    skew: largest([moving > 1.4 ? moving : 1, ...lasting.map((pod) => over(pod, means) || 1)]),
    unused: new Map(unused.map((pod) => [pod, byPod.get(pod)?.length === samples.length])),
  }
}

/**
 * @param weights in which the endpoints share the CPU time, unless their rates tell them apart
 * @returns undefined if no sample is from the time of the traces
 */
export function cpuDemand(
  all: readonly UsageSample[],
  endpoints: readonly Pick<Endpoint, 'calls'>[],
  weights: Vector,
  { origin, stretches, extent, weight }: Recording,
): CpuDemand | undefined {
  const traced = ({ from, to }: UsageSample): number =>
    sum(stretches.map(([begin, end]) => Math.max(0, Math.min(to - origin, end) - Math.max(from - origin, begin)))) /
    (to - from)
  const within = all.filter((sample) => traced(sample) > 0.95)
  const samples = within.length > 0 ? within : all.filter((sample) => traced(sample) !== 0)
  if (samples.length === 0) return undefined
  // A sample that reaches beyond the traces stands for them only if the usage was the same before and after.
  const around = [all[all.indexOf(samples[0]!) - 1], ...samples, all[all.indexOf(samples.at(-1)!) + 1]]
  const isSteady = around.every((sample) => sample && Math.abs(totalOf(sample) / totalOf(samples[0]!) - 1) < 0.3)
  if (within.length === 0 && !isSteady && !Number.isNaN(samples[0]!.from)) return undefined
  const starts = endpoints.map(({ calls }) => Float64Array.from(calls, ({ start }) => start).sort())
  const rates = samples.map((sample) =>
    starts.map((times) =>
      within.length === 0
        ? (weight * times.length) / extent
        : (weight * (firstFrom(times, sample.to - origin) - firstFrom(times, sample.from - origin))) /
          (traced(sample) * (sample.to - sample.from)),
    ),
  )
  const { cores, counts, ...spread } = servingPods(samples, all)
  const pods = Math.floor(median(counts))
  const found = (perCall: Vector, idle: number, source: string): CpuDemand => ({
    perCall,
    idle,
    usage: average(cores) / pods,
    pods,
    ...spread,
    source,
  })
  const byEndpoint = regression(
    rates.map((row, i) => [counts[i]!, ...row]),
    cores,
  )
  if (byEndpoint !== undefined)
    return found(byEndpoint.slice(1), byEndpoint[0]!, 'measured, by regression of CPU usage on the rates')
  const loads = rates.map((row) => dot(row, weights))
  if (sum(loads) === 0) return undefined
  const fitted = regression(
    loads.map((load, i) => [counts[i]!, load]),
    cores,
  )
  const [idle = 0, factor = sum(cores) / sum(loads)] = fitted ?? []
  const source = [
    fitted ? 'measured, by regression of CPU usage on the rate' : 'measured, as CPU usage over the rate',
    ...(within.length > 0 ? [] : ['assumed to be from the traced load']),
    ...(endpoints.length > 1 ? ['assumed to divide among the endpoints as their times do'] : []),
  ]
  return found(
    weights.map((one) => factor * one),
    idle,
    source.join('; '),
  )
}

/**
 * Least squares, whose first column is for the idle usage. Noise in the rates moves usage into that, and would overstate the capacity.
 * @returns undefined unless it explains 90 % of the variance, and gives each endpoint's part of the usage to 5 % of the whole
 */
function regression(rows: Matrix, usage: Vector): Vector | undefined {
  const columns = rows[0]!.map((_, k) => rows.map((row) => row[k]!))
  if (rows.length < 3 * columns.length) return undefined
  const mean = average(usage)
  const squares = (of: (i: number) => number): number => sum(usage.map((value, i) => (value - of(i)) * (value - of(i))))
  for (const skipped of [0, 1]) {
    const used = columns.slice(skipped)
    const normal = new Cholesky(used.length, (i, j) => dot(used[i]!, used[j]!))
    const found = [...(skipped === 1 ? [0] : []), ...normal.solve(used.map((column) => dot(column, usage)))]
    const residual = squares((i) => dot(rows[i]!, found))
    const variance = Math.max(residual / (rows.length - used.length), 1e-6 * mean * mean)
    const isPrecise = normal
      .inverse()
      .every((row, k) => Math.sqrt(variance * row[k]!) * average(used[k]!) < 0.05 * mean)
    if (isPrecise && residual < 0.1 * squares(() => mean) && found.every((value) => value >= 0)) return found
  }
  return undefined
}

/**
 * The CPU time of a call, from the usage of a service and the rates of its endpoints.
 * @source The utilisation law as a regression: Rolia and Vetland, Parameter estimation for performance models of distributed
 * application systems, CASCON 1995
 */
import { average } from '../../../analysis/statistics/moments.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { UsageSample } from '../../inputs/measurements/cluster/cluster.ts'
import { firstFrom } from '../../inputs/measurements/loads/request-loads.ts'
import { Cholesky, dot, type Matrix, sum, type Vector } from '../calibrate/matrix.ts'
import type { Endpoint } from './endpoints.ts'

/** When requests were traced, and how many each stands for. */
export interface Recording {
  /** Seconds since 1970, from which the other times count. */
  readonly origin: number
  readonly stretches: readonly (readonly [from: number, to: number])[]
  readonly duration: number
  readonly weight: number
}

export interface CpuDemand {
  /** For each endpoint, s. */
  readonly perCall: Vector
  /** Cores of one pod: without any request, as far as that shows, and on average. */
  readonly idle: number
  readonly usage: number
  readonly pods: number
  /** Where the numbers came from. */
  readonly source: string
}

/**
 * @param weights in which the endpoints share the CPU time, unless their rates tell them apart
 * @returns undefined if no sample is from the time of the traces
 */
export function cpuDemand(
  all: readonly UsageSample[],
  endpoints: readonly Endpoint[],
  weights: Vector,
  { origin, stretches, duration, weight }: Recording,
): CpuDemand | undefined {
  const traced = ({ from, to }: UsageSample): number =>
    sum(stretches.map(([begin, end]) => Math.max(0, Math.min(to - origin, end) - Math.max(from - origin, begin)))) /
    (to - from)
  const within = all.filter((sample) => traced(sample) > 0.95)
  const samples = within.length > 0 ? within : all.filter((sample) => traced(sample) !== 0)
  if (samples.length === 0) return undefined
  // A sample that reaches beyond the traces stands for them only if the usage was the same before and after.
  const around = [all[all.indexOf(samples[0]!) - 1], ...samples, all[all.indexOf(samples.at(-1)!) + 1]]
  const isSteady = around.every((sample) => Math.abs((sample?.cores ?? NaN) / samples[0]!.cores - 1) < 0.3)
  if (within.length === 0 && !isSteady && !Number.isNaN(samples[0]!.from)) return undefined
  const starts = endpoints.map(({ calls }) => Float64Array.from(calls, ({ start }) => start).sort())
  const rates = samples.map((sample) =>
    starts.map((times) =>
      within.length === 0
        ? (weight * times.length) / duration
        : (weight * (firstFrom(times, sample.to - origin) - firstFrom(times, sample.from - origin))) /
          (traced(sample) * (sample.to - sample.from)),
    ),
  )
  const cores = samples.map((sample) => sample.cores)
  const pods = Math.round(median(samples.map((sample) => sample.pods)))
  const found = (perCall: Vector, idle: number, source: string): CpuDemand => ({
    perCall,
    idle,
    usage: average(cores) / pods,
    pods,
    source,
  })
  const byEndpoint = regression(
    rates.map((row, i) => [samples[i]!.pods, ...row]),
    cores,
  )
  if (byEndpoint !== undefined)
    return found(byEndpoint.slice(1), byEndpoint[0]!, 'measured, by regression of CPU usage on the rates')
  const loads = rates.map((row) => dot(row, weights))
  if (sum(loads) === 0) return undefined
  const fitted = regression(
    loads.map((load, i) => [samples[i]!.pods, load]),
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

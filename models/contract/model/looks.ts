import { Counter, type Simulation, Tally } from '../../../engine/index.ts'
import { largest } from '../values/extremes.ts'
import type { Metric } from '../metrics/metric.ts'
import type { Model } from './declaration.ts'
import { relaxationTime } from '../run-length/open-queue.ts'
import type { Window } from '../run-length/sufficient-window.ts'

/** Whether a fraction is exactly 0 or 1: the run saw no event of one kind, so it shows no variance. */
export function isNone({ unit, quantile, proportion }: Metric, value: number | null): boolean {
  return unit === '1' && quantile === undefined && proportion !== true && (value === 0 || value === 1)
}

/**
 * The "looks" of a run: its effective number of independent observations, at least 1, which is its length over its
 * slowest time scale. The slowest time is that of the model's `slow` times and queues, or else the longest among its
 * parameters, and in any case that between two arrivals.
 * @param timeless names of parameters that do not count
 */
export function looksOf(
  { laws, parameters }: Model,
  p: Readonly<Record<string, unknown>>,
  { warmUp, horizon }: Window,
  timeless: readonly string[] = [],
): number {
  // One that ends by itself is a single observation.
  if (horizon === Infinity || laws?.ends?.(p as never) === true) return 1
  const slow = laws?.slow?.(p as never).map(({ lasts }) => lasts)
  const [names, ignored] = [Object.keys(parameters), new Set(timeless)]
  const inUnit = (unit: string): number[] =>
    names.filter((name) => parameters[name]!.unit === unit && !ignored.has(name)).map((name) => meanOf(p[name]))
  const times = [
    ...(slow === undefined || slow.length === 0 ? inUnit('s') : slow),
    relaxationTime(laws?.queues?.(p as never) ?? []) ?? 0,
    ...inUnit('1/s').map((rate) => 1 / rate),
  ].filter((time) => time > 0 && time < Infinity)
  return times.length === 0 ? 1 : Math.max(1, (horizon - warmUp) / largest(times))
}

/**
 * The shares of a system that rest on fewer jobs than the run has independent observations, each with that number: those of a rare
 * class, or of a part that is seldom called. The jobs of `clients.pay.success` are the most that a statistic `clients.pay.*` has counted.
 */
export function fewerLooks({ monitors }: Simulation, shares: readonly string[], looks: number): Record<string, number> {
  const ownerOf = (name: string): string => name.slice(0, name.lastIndexOf('.'))
  const jobs = new Map<string, number>()
  for (const monitor of monitors) {
    if (!(monitor instanceof Counter || monitor instanceof Tally)) continue
    const owner = ownerOf(monitor.name)
    jobs.set(owner, Math.max(jobs.get(owner) ?? 1, monitor.count))
  }
  const counted = shares.map((name) => [name, jobs.get(ownerOf(name)) ?? Infinity] as const)
  return Object.fromEntries(counted.filter(([, count]) => count < looks))
}

/** Of a number, a distribution or an arrival pattern; NaN of anything else. */
function meanOf(value: unknown): number {
  if (typeof value === 'number') return value
  const { mean, rate } = (value ?? {}) as { mean?: unknown; rate?: unknown }
  return Number(mean ?? rate ?? NaN)
}

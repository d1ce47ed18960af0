import { moments } from '../../../../analysis/statistics/moments.ts'
import type { MeasuredLoad, MeasuredValue } from '../measured-load.ts'

/** Loads in ascending order, with repetitions of one load averaged. Open loops come first. */
export function distinctLoads(loads: readonly MeasuredLoad[]): MeasuredLoad[] {
  const groups = new Map<string, MeasuredLoad[]>()
  for (const load of loads) {
    const key = `${load.clients} ${load.rate}`
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(load)
  }
  return Array.from(groups.values(), averaged).sort(
    (a, b) => (a.clients ?? 0) - (b.clients ?? 0) || (a.rate ?? 0) - (b.rate ?? 0),
  )
}

function averaged(loads: readonly MeasuredLoad[]): MeasuredLoad {
  const first = loads[0]!
  if (loads.length === 1) return first
  const total = (key: 'duration' | 'requests'): Partial<MeasuredLoad> =>
    first[key] === undefined ? {} : { [key]: loads.reduce((sum, load) => sum + (load[key] ?? 0), 0) }
  const names = [...new Set(loads.flatMap(({ metrics }) => Object.keys(metrics)))]
  const metrics = names.map((name) => [name, meanOf(loads.flatMap((load) => load.metrics[name] ?? []))])
  return {
    ...first,
    ...total('duration'),
    ...total('requests'),
    metrics: Object.fromEntries(metrics),
    place: `${first.place} and ${loads.length - 1} more`,
  }
}

function meanOf(values: readonly MeasuredValue[]): MeasuredValue {
  const { count, mean, variance } = moments(values.map(({ value }) => value))
  return count === 1 ? values[0]! : { value: mean, standardError: Math.sqrt(variance / count) }
}

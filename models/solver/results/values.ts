import type { Metrics } from '../../contract/metrics/metric.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import { percentilesAmong } from '../../contract/metrics/percentiles.ts'
import type { FormulaValue } from '../answer.ts'
import type { Visit } from '../system/network.ts'
import type { Unknown } from '../system/unknown.ts'
import { errorsOf, type Solved } from './errors.ts'
import { isOwnMetric, metricsByKind } from './metrics.ts'
import { percentileOf } from './percentile.ts'
import { stated, Totals } from './totals.ts'

/** What is known of a part's response: all, nothing, or that some of its jobs never end because of an overload. */
export type Sight = (visit: Visit) => 'all' | 'own' | 'stalled' | 'nothing'

/** Under overload these have a long-run value: of the overloaded part itself, and of the clients. */
const underOverload = ['utilisation', 'working', 'busiest', 'throughput']

/**
 * The values of the metrics of a solved network, by their full names.
 * @param doubted the parts that depend on a queue outside the scope of the approximations: they keep their exact values
 * @param metrics those of the model @param percentiles names of further percentiles
 */
export function valuesOf(
  solved: Solved,
  sight: Sight,
  doubted: Unknown,
  metrics: Metrics,
  percentiles: readonly string[],
): Record<string, FormulaValue> {
  const errors = errorsOf(solved)
  const groups = new Map<string, Visit[]>()
  for (const visit of solved.network.visits) {
    const { part, request, rate } = visit
    if (!(rate > 0)) continue
    getOrInsert(groups, part.name, () => []).push(visit)
    if (request.className !== '') getOrInsert(groups, `${part.name}.${request.className}`, () => []).push(visit)
  }
  const further = percentilesAmong(metrics, percentiles)
  const values: Record<string, FormulaValue> = {}
  for (const [name, visits] of groups) {
    const sights = new Set(visits.map(sight))
    if (sights.has('nothing')) continue
    const totals = new Totals(visits, solved, errors)
    const isOverloaded = visits[0]!.inflow?.queue.isOverloaded === true
    const isKnown = (metric: string): boolean => {
      if (!sights.has('own') && !sights.has('stalled')) return true
      if (!isOverloaded && isOwnMetric(metric, totals)) return true
      return !sights.has('own') && underOverload.includes(metric) && (isOverloaded || metric === 'throughput')
    }
    const part = visits[0]!.part.name
    const isDoubted = (metric: string): boolean =>
      doubted.load.has(part) || (doubted.response.has(part) && !isOwnMetric(metric, totals))
    for (const [metric, valueOf] of Object.entries(metricsByKind[visits[0]!.part.kind.name]!)) {
      const value = Object.hasOwn(metrics, `${name}.${metric}`) && isKnown(metric) ? valueOf(totals) : undefined
      if (value === undefined || (!value.isExact && isDoubted(metric))) continue
      if (Number.isFinite(value.value) && Number.isFinite(value.high)) values[`${name}.${metric}`] = value
    }
    const declared = `${name}.p99Latency`
    if (!Object.hasOwn(metrics, declared) || !isKnown('p99Latency') || isDoubted('p99Latency')) continue
    for (const { name: full, quantile } of [
      { name: declared, quantile: 0.99 },
      ...further.filter(({ of }) => of === declared),
    ]) {
      const found = percentileOf(visits, quantile, solved, errors)
      if (found !== undefined && Number.isFinite(found.value + found.error))
        values[full] = stated(found.value, found.error, totals.methodOfTime)
    }
  }
  return values
}

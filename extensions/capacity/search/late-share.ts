/**
 * A latency covers only the requests that were answered, so rejecting requests improves it. In an objective that states no success
 * rate, a failed request therefore counts as too slow: each limit on a latency implies one on a share of all requests.
 * For `p99Latency <= 200ms`, at most 1 % may fail or take longer than 200 ms. For a mean, at most 1 % may fail.
 */
import { toleratedFailures, unansweredIn } from '../../../analysis/metric-kind.ts'
import type { MetricDescription, RunRecord } from '../../../analysis/record.ts'
import { countWhere, parseSketch } from '../../../analysis/statistics/sketch.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

export interface LateShare {
  /** Its name is the subject of the judge's sentences. */
  readonly metric: MetricDescription
  readonly latency: MetricDescription
  readonly atMost: number
  valueIn(run: RunRecord): number
}

/** @param limit the latency above which an answer is late, s; Infinity if the objective gives no such number */
export function lateShareOf(latency: MetricDescription, limit: number): LateShare {
  const { name, quantile, pooledWith = name, of = pooledWith } = latency
  const slow = quantile === undefined || limit === Infinity ? '' : ` or above ${toDigits(limit, 4)} s`
  return {
    metric: {
      name: `the share of requests that are missing from ${name}${slow}`,
      unit: '1',
      best: 'smallest',
      doc: '',
    },
    latency,
    atMost: toleratedFailures(latency),
    valueIn(run) {
      const failed = unansweredIn(latency, [run])
      const text = run.sketches?.[of]
      if (text === undefined) return failed
      const sketch = parseSketch(text)
      return failed + (1 - failed) * (countWhere(sketch, (low) => low > limit) / sketch.count || 0)
    },
  }
}

import { defineModel } from '../../framework/model/definition.ts'
import { type Job, OpenClients, type Outcome } from '../../parts/index.ts'
import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { answersNeeded, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/fan-out',
  title: 'Fan-out and tail latency',
  source: 'Dean and Barroso, The tail at scale, Communications of the ACM 56(2), 2013',
  labels: `leaves: Leaf servers; hedgeAfter: Hedging delay; needed: Replies needed; slowFrom: Slow query threshold
    slow: Share of slow queries; extraRequests: Hedged requests per leaf request`,
  parameters,
  metrics: {
    meanTime: { unit: 's', doc: 'Mean response time of a query.' },
    p50Time: { unit: 's', doc: 'Median response time.', quantile: 0.5 },
    p99Time: { unit: 's', doc: '99th percentile of the response time.', quantile: 0.99 },
    p999Time: { unit: 's', doc: '99.9th percentile of the response time.', quantile: 0.999 },
    slow: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of queries whose response time exceeds `slowFrom`.',
    },
    extraRequests: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Number of hedged (duplicate) requests per original leaf request.',
    },
    harvest: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of the leaf servers whose data is included in a response.',
    },
  },
  theory: formulas,
  run: { warmUp: 2, horizon: 52, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const { ask, requests, repeats } = rootOf(sim, p)
    const slow = sim.tally('slow')
    function* call(job: Job): ProcessBody<Outcome> {
      yield* sim.delay(ask())
      slow.record(sim.now - job.enteredAt > p.slowFrom ? 1 : 0)
      return undefined
    }
    const { seen } = new OpenClients(sim, { name: 'users', rate: p.rate, calls: { name: 'query', inside: 0, call } })
    // Every percentile is taken from the same observations.
    const times = seen.p99Latency

    return () => ({
      meanTime: seen.meanLatency,
      p50Time: times,
      p99Time: times,
      p999Time: times,
      slow,
      extraRequests: repeats.count / requests.count,
      harvest: answersNeeded(p) / p.leaves,
    })
  },
})

/**
 * Queries all leaves in parallel, hedges the slow ones, and responds once enough have. Requests never queue, so leaf times are drawn with
 * the query and need no events of their own, which makes a million rare events affordable.
 */
function rootOf(sim: Simulation, p: Settings) {
  const needed = answersNeeded(p)
  const first = sim.stream('leaf times')
  const second = sim.stream('hedged times')
  const requests = sim.counter('requests')
  const repeats = sim.counter('hedged requests')
  const times = new Float64Array(p.leaves)

  /** @returns time until enough leaves have answered, s */
  function ask(): number {
    const { leaves, leafTime, hedgeAfter } = p
    let longest = 0
    let late = 0
    for (let i = 0; i < leaves; i++) {
      let time = leafTime.sample(first)
      if (time > hedgeAfter) {
        late++
        time = Math.min(time, hedgeAfter + leafTime.sample(second))
      }
      times[i] = time
      if (time > longest) longest = time
    }
    const end = needed === leaves ? longest : times.toSorted()[needed - 1]!
    requests.increment(leaves)
    // No hedged requests are sent after the root has responded.
    if (end > hedgeAfter) repeats.increment(late)
    return end
  }
  return { ask, requests, repeats }
}

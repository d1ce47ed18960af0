import { defineModel } from '../../framework/model/definition.ts'
import { startBackoff } from '../../algorithms/retry/backoff.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'
import { failure } from '../../framework/systems/calls/service.ts'

export default defineModel({
  name: 'rpc/optimistic-update',
  title: 'Optimistic updates of one row with back-off and jitter',
  source: 'Brooker, "Exponential backoff and jitter", AWS Architecture Blog (2015)',
  labels: `jitter: Jitter|# jitter; calls: Total attempts`,
  parameters,
  dependsOn: {
    backoffBase: { backoff: 'exponential' },
    backoffCap: { backoff: 'exponential' },
    jitter: { backoff: 'exponential' },
    backoffFactor: { jitter: { not: 'decorrelated' } },
  },
  metrics: {
    calls: {
      unit: 'calls',
      best: 'smallest',
      doc: 'Total number of update attempts until all clients have succeeded.',
    },
    refused: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of update attempts rejected because the row had changed.',
    },
    completion: { unit: 's', doc: 'Time until the last client has completed its update.' },
    meanCompletion: { unit: 's', doc: 'Mean time until a client has completed its update.' },
  },
  theory: formulas,
  run: { horizon: Infinity, replications: 20 },
  check(p) {
    if (p.delay.mean === Infinity) return 'delay has no finite mean.'
    const short = p.backoffCap < p.backoffBase
    return short ? 'backoffCap is below backoffBase: expected at least the base.' : undefined
  },
  build(sim, p) {
    const delays = sim.stream('delay')
    // The n-th failure is followed by B b^n, so the first back-off is already one step above the base.
    const first = p.jitter === 'decorrelated' ? p.backoffBase : p.backoffBase * p.backoffFactor
    const { next } = startBackoff(sim, 'backoff', { ...p, backoffBase: Math.min(first, p.backoffCap) })
    const conflict = failure('server', 'refused')
    const done = sim.tally('done')
    const competing = sim.timeWeighted('competing clients')
    let version = 0
    let calls = 0
    let completion: number | undefined
    const message = (action: () => void, after = 0): void =>
      void sim.schedule(after + Math.abs(p.delay.sample(delays)), action)

    const begin = (): void => {
      competing.add(1)
      const client = { backoff: 0 }
      const read = (): void => {
        const seen = version
        // The reply to the read travels to the client, and then its update to the server.
        message(() => message(() => write(seen)))
      }
      const write = (seen: number): void => {
        calls++
        const current = seen === version
        if (current) version++
        message(() => {
          if (!current) message(read, next(client, conflict))
          else {
            competing.add(-1)
            done.record(sim.now)
            if (done.count === p.clients) completion = sim.now
          }
        })
      }
      message(read)
    }

    for (let client = 0; client < p.clients; client++) begin()
    return () => ({
      calls: completion === undefined ? undefined : calls,
      refused: completion === undefined ? undefined : 1 - p.clients / calls,
      completion,
      meanCompletion: completion === undefined ? undefined : done.mean,
    })
  },
})

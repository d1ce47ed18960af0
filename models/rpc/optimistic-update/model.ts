import { defineModel } from '../../definition.ts'
import { backoffLaw } from '../../shared/retry/backoff.ts'
import { parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'rpc/optimistic-update',
  title: 'Optimistic updates of one row, and who backs off how',
  source: 'Brooker, "Exponential backoff and jitter", AWS Architecture Blog (2015)',
  parameters,
  metrics: {
    calls: { unit: 'calls', doc: 'Updates that the server was asked for until all clients were done.' },
    refused: { unit: '1', doc: 'Fraction of these that were refused because the row had changed.' },
    completion: { unit: 's', doc: 'Time until the last client was done.' },
    meanCompletion: { unit: 's', doc: 'Mean time until a client was done.' },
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
    // The n-th failure is followed by B b^n: the first pause of the law is one step up.
    const first = p.jitter === 'decorrelated' ? p.backoffBase : p.backoffBase * p.backoffFactor
    const pause = backoffLaw(sim.stream('backoff'), { ...p, backoffBase: Math.min(first, p.backoffCap) })
    const done = sim.tally('done')
    let version = 0
    let calls = 0
    let completion: number | undefined
    const message = (action: () => void, after = 0): void =>
      void sim.schedule(after + Math.abs(p.delay.sample(delays)), action)

    const begin = (): void => {
      const client = { backoff: 0 }
      const read = (): void => {
        const seen = version
        message(() => message(() => write(seen)))
      }
      const write = (seen: number): void => {
        calls++
        const current = seen === version
        if (current) version++
        message(() => {
          if (!current) message(read, pause(client))
          else {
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

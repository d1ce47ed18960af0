import type { ProcessBody, Simulation } from '../../../../engine/index.ts'
import { defineModel } from '../../../../models/framework/model/definition.ts'
import type { Gauge, RareQuestion } from '../question.ts'

const empty = defineModel({
  name: 'test/empty',
  title: 'Nothing',
  source: 'none',
  parameters: {},
  metrics: { none: { unit: '1', doc: 'Always 0.' } },
  run: { horizon: 1, replications: 3 },
  build: () => () => ({ none: 0 }),
})

/** A question about what a function builds. */
export function questionAbout(target: number, observe: (sim: Simulation) => Gauge): RareQuestion {
  return { model: empty, parameters: {}, warmUp: 0, horizon: Infinity, target, observe }
}

/** Are all machines down before all are up again, or within a time? Each draws its time to failure in advance; repairs take 1 s on average. */
export function machines(count: number, meanUp: number, within?: number): RareQuestion {
  const question = questionAbout(count, (sim) => {
    let down = 0
    function* machine(): ProcessBody {
      for (const stream = sim.stream('machines'); ; down--) {
        yield* sim.delay(stream.exponential(meanUp))
        down++
        yield* sim.delay(stream.exponential(1))
      }
    }
    for (let i = 0; i < count; i++) sim.spawn(machine())
    return { level: () => down, stops: () => within === undefined && down === 0 }
  })
  return { ...question, horizon: within ?? Infinity }
}

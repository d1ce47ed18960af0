import { closeRun } from '../../../../models/contract/metrics/run-end.ts'
import type { Built } from '../levels/quantity.ts'
import { SurveySimulation, type Vocabulary, watchParts } from '../levels/vocabulary.ts'

/** The course of a level in one plain run: its value at the start, and after each change. */
export interface Course {
  readonly times: readonly number[]
  readonly values: readonly number[]
  /** Time at which the run was ended, s. */
  readonly end: number
  /** Including the warm-up. */
  readonly events: number
  /** Whether the model ended by itself. */
  readonly hasEnded: boolean
}

/** What a plain run is to observe. */
export interface SurveyOptions {
  readonly seed: string
  readonly warmUp: number
  readonly bind: (built: Built) => () => number
  /** Asked after each instant, with the values so far. */
  readonly isEnough: (events: number, values: readonly number[]) => boolean
}

/** Makes a plain run, and notes the course of a level after its warm-up. */
export function survey({ model, resolved }: Vocabulary, { seed, warmUp, bind, isEnough }: SurveyOptions): Course {
  const sim = new SurveySimulation({ seed: `${seed}/survey` })
  try {
    const builtOf = watchParts(model, sim)
    const level = bind(builtOf(model.build(sim, resolved)))
    let hasEnded = warmUp > 0 && sim.run(warmUp) !== 'horizon'
    if (warmUp > 0) sim.endWarmUp()
    const [times, values]: [number[], number[]] = [[], []]
    for (;;) {
      const value = level()
      if (!Number.isNaN(value) && value !== values.at(-1)) {
        times.push(sim.now)
        values.push(value)
      }
      if (hasEnded || isEnough(sim.executed, values)) break
      hasEnded = sim.runInstant(Infinity) !== undefined
    }
    return { times, values, end: sim.now, events: sim.executed, hasEnded }
  } finally {
    closeRun(sim)
  }
}

import { Quantiles, Simulation } from '../../../engine/index.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { closeRun } from '../../../models/framework/metrics/run-end.ts'
import { showTo } from '../../../models/framework/model/spectator.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import { ofMonitors } from './of-monitors.ts'
import { ofParts } from './of-parts.ts'
import type { Built, Quantity } from './quantity.ts'

/**
 * What the names in the expressions of a rare-event question can stand for, at one design point of a model. The chief
 * expression is the level: the value that has to reach a target, such as the length of a queue.
 */
export interface Vocabulary {
  readonly model: Model
  /** Every parameter. */
  readonly values: Readonly<Record<string, PlainValue>>
  /** The same as `build` receives them. */
  readonly resolved: Parameters<Model['build']>[1]
  readonly quantities: readonly Quantity[]
}

/** A plain run in which a model behaves as in a path of splitting, where it may show steps that it otherwise skips. */
export class SurveySimulation extends Simulation {
  override get isSplit(): boolean {
    return true
  }
}

/** Events after which a model is taken to have made its monitors: some are made by a process, not by `build`. */
const firstEvents = 500

/** Finds what can be a level. Where two have one name, a part comes before a monitor, and that before a metric. */
export function vocabularyOf(model: Model, parameters: Readonly<Record<string, PlainValue>>): Vocabulary {
  const { values, resolved } = resolveParameters(model, parameters)
  const sim = new SurveySimulation({ seed: 'names' })
  try {
    const builtOf = watchParts(model, sim)
    const built = builtOf(model.build(sim, resolved))
    const ofSystem = ofParts(model, values, built)
    while (sim.executed < firstEvents && sim.runInstant(Infinity) === undefined) continue
    const byName = new Map<string, Quantity>()
    for (const one of [...ofSystem, ...ofMonitors(built), ...ofMetrics(model)])
      if (!byName.has(one.name)) byName.set(one.name, one)
    return { model, values, resolved, quantities: [...byName.values()] }
  } finally {
    closeRun(sim)
  }
}

/**
 * Captures the parts that a system creates, so call it before `build`.
 * @returns a function that joins those parts and the result of `build` into a `Built`
 */
export function watchParts(model: Model, sim: Simulation): (read: Built['read']) => Built {
  let parts: Built['parts'] = []
  if (model.system !== undefined) showTo(sim, { parts: (made: Built['parts']) => (parts = made) })
  return (read) => ({ sim, parts, read })
}

function ofMetrics({ metrics }: Model): Quantity[] {
  return Object.entries(metrics)
    .filter(([, { by }]) => by === undefined)
    .map(([name, { unit, quantile }]) => ({
      name,
      doc: 'the value of the metric so far',
      kind: 'metric',
      unit,
      bind:
        ({ read }) =>
        () => {
          const value = read()[name]
          return value instanceof Quantiles ? value.quantile(quantile!) : (value ?? NaN)
        },
    }))
}

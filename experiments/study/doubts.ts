/* What no number of runs at a setting can make up for. Every command that gives a verdict is undecided where there is such a doubt. */
import { groupBy } from '../../analysis/group-by.ts'
import { list } from '../../analysis/methods/words.ts'
import { isPattern } from '../../models/contract/arrival-kinds.ts'
import { defaultWindows } from '../../models/contract/default-window.ts'
import { activeFaults } from '../../models/contract/parts/faults-of-system.ts'
import { isChanging } from '../../models/contract/population.ts'
import { roundedQuantity } from '../../models/contract/quantity.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import type { Model } from '../../models/definition.ts'
import { calibrationDoubts } from './calibrated.ts'
import { statesWindow } from './default-windows.ts'
import type { Assignment } from './design.ts'
import type { Study } from './study.ts'

/**
 * Why the runs of a study do not support an answer about a setting, each reason with its remedy.
 * @param values every parameter
 * @param isStated whether the study or an option gives the warm-up or the horizon
 */
export function doubtsAt(study: Study, values: Assignment, isStated = statesWindow(study)): string[] {
  return [...calibrationDoubts(study, values), ...(isStated ? [] : missedByDefault(study.model, values))]
}

/** The doubts at all design points of a study, each once. */
export function studyDoubts(study: Study, at: (study: Study, values: Assignment) => string[] = doubtsAt): string[] {
  const { points } = study
  const all = points.flatMap((point) => at(study, point))
  return [...groupBy(all, (text) => text)].map(([text, { length }]) =>
    length === points.length ? text : `${text} (At ${length} of ${points.length} design points.)`,
  )
}

const time = (seconds: number): string => roundedQuantity(seconds, 's', 4)

/** The faults and changes of load that a default run does not reach. A stated run is the question itself, and misses nothing. */
export function missedByDefault(model: Model, values: Assignment): string[] {
  const { resolved } = resolveParameters(model, values)
  const faults = model.system === undefined ? [] : activeFaults(resolved).faults
  const loads = Object.entries(resolved).flatMap(([name, value]) => {
    const load = isChanging(value) ? value.clients : isPattern(value) && !value.isDrawn ? value.rates : undefined
    return load === undefined || load.changes.length < 2 ? [] : { name, load }
  })
  if (faults.length + loads.length === 0 || model.laws?.ends?.(resolved) === true) return []
  const { warmUp, horizon } = defaultWindows(model, [values])[0]!
  const late = faults.flatMap(({ kind, parts, at = 0 }) =>
    at < horizon ? [] : `the ${kind} fault of ${list(parts)} at ${time(at)}`,
  )
  const unseen = loads.flatMap(({ name, load: { changes, period } }) => {
    if (period < Infinity)
      return period <= horizon - warmUp ? [] : `the end of a cycle of ${name}, which lasts ${time(period)}`
    const [from] = changes.reduce((peak, change) => (change[1] > peak[1] ? change : peak))
    return from <= horizon ? [] : `the peak of ${name} at ${time(from)}`
  })
  return [...late, ...unseen].map(
    (what) =>
      `The default run ends at ${time(horizon)}, before ${what}. Give a --horizon, or a horizon under "run" in the study, that includes it.`,
  )
}

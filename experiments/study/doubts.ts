/*
 * A doubt is a reason to distrust a result that more replications cannot remove: the calibration does not support the
 * setting, or the default warm-up or horizon hides a fault or a peak of the load. Every command that gives a verdict is
 * undecided where there is a doubt.
 */
import { groupBy } from '../../analysis/group-by.ts'
import { defaultWindows } from '../../models/framework/model/default-window.ts'
import { resolvedPoint } from '../../models/framework/model/resolve.ts'
import type { Window } from '../../models/framework/run-length/sufficient-window.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { calibrationDoubts } from './calibrated.ts'
import { statedWindow } from './run-settings/default-windows.ts'
import type { Assignment } from './factors/design.ts'
import { changingLoads, faultEpisodes, isMeasured, time } from './episodes.ts'
import { throttlingDoubts } from './imported.ts'
import type { Study } from './study.ts'
import { pointId } from './design/run-id.ts'

/**
 * Why the runs of a study do not support an answer about a setting, each reason with its remedy.
 * @param values every parameter
 * @param stated the warm-up and the horizon, as far as the study or an option gives them
 */
export function doubtsAt(study: Study, values: Assignment, stated = statedWindow(study)): string[] {
  // A calibration replaces the traces as the evidence.
  const imported = study.content.calibrated === undefined ? study.content.imported : undefined
  const throttling = imported?.throttled && throttlingDoubts(imported, resolvedPoint(study.model, values))
  return [...doubtsOfSizes(study, values, stated), ...(throttling ?? [])]
}

/** The doubts under which sizes that meet an objective in the runs may still be too small. */
export function doubtsOfSizes(study: Study, values: Assignment, stated = statedWindow(study)): string[] {
  return [...calibrationDoubts(study, values), ...missedByDefault(study.model, values, stated)]
}

/** The doubts at all design points of a study, each once. */
export const studyDoubts = (study: Study, at?: DoubtsAt): string[] => [...pointsByDoubt(study, at).keys()]

type DoubtsAt = (study: Study, values: Assignment) => string[]

/** The same, each with the ids of the design points that it concerns. */
export function pointsByDoubt(study: Study, at: DoubtsAt = doubtsAt): Map<string, string[]> {
  const { points, description } = study
  const all = points.flatMap((point) => at(study, point).map((text) => ({ text, point })))
  return new Map(
    [...groupBy(all, ({ text }) => text)].map(([text, found]) => [
      found.length === points.length ? text : `${text} (At ${found.length} of ${points.length} design points.)`,
      found.map(({ point }) => pointId(point, description.added)),
    ]),
  )
}

/**
 * A message for each fault or change of load that the default warm-up or horizon hides. A warm-up or horizon that the
 * user has stated is deliberate, and is not reported.
 */
export function missedByDefault(model: Model, values: Assignment, stated: Partial<Window>): string[] {
  const resolved = resolvedPoint(model, values)
  const ofFaults = faultEpisodes(model, resolved)
  const loads = changingLoads(resolved)
  if (ofFaults.length + loads.length === 0 || model.laws?.ends?.(resolved) === true) return []
  const { warmUp = 0, horizon } = model.run
  const isDefault = (stated.warmUp ?? stated.horizon) === undefined
  const window = isDefault ? defaultWindows(model, [values])[0]! : { warmUp, horizon, ...stated }
  const ofLoads = loads.flatMap(({ period, peaks }) =>
    period < Infinity || peaks.some((peak) => isMeasured(peak, window)) ? [] : peaks.at(-1)!,
  )
  const missed = [...ofFaults, ...ofLoads].filter((episode) => !isMeasured(episode, window))
  const early = missed.filter(({ from }) => from < window.warmUp)
  const late = [
    ...missed.flatMap(({ what, from }) =>
      from < window.warmUp ? [] : `${from < window.horizon ? 'too soon for' : 'before'} ${what}`,
    ),
    ...loads.flatMap(({ name, period }) =>
      period < Infinity && period > window.horizon - window.warmUp
        ? `before the end of a cycle of ${name}, which lasts ${time(period)}`
        : [],
    ),
  ]
  return [
    ...(stated.warmUp === undefined ? early : []).map(
      ({ what, from }) =>
        `The default warm-up of ${time(window.warmUp)} hides ${what}. Give a --warm-up, or a warmUp under "run" in the study, ${from > 0 ? 'that ends before it' : 'of 0'}.`,
    ),
    ...(stated.horizon === undefined ? late : []).map(
      (when) =>
        `The default run ends at ${time(window.horizon)}, ${when}. Give a --horizon, or a horizon under "run" in the study, that includes it.`,
    ),
  ]
}

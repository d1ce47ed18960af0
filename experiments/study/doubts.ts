/*
 * A doubt is a reason to distrust a result that more replications cannot remove: the calibration does not support the
 * setting, or the default warm-up or horizon hides a fault or a peak of the load. Every command that gives a verdict is
 * undecided where there is a doubt.
 */
import { largest } from '../../models/framework/values/extremes.ts'
import { groupBy } from '../../analysis/group-by.ts'
import { list } from '../../analysis/methods/words.ts'
import { isPattern } from '../../models/framework/parameters/arrivals/arrival-kinds.ts'
import { defaultWindows } from '../../models/framework/model/default-window.ts'
import { meanTime } from '../../models/framework/values/durations.ts'
import { rolloutTime } from '../../models/framework/systems/capacity/time-scales.ts'
import type { PartFault } from '../../models/framework/parameters/faults/part-faults.ts'
import { isInert } from '../../models/framework/network/site-fault.ts'
import { faultsOf } from '../../models/algorithms/hosts/stated-faults.ts'
import { activeFaults } from '../../models/framework/systems/parts/faults-of-system.ts'
import type { Values } from '../../models/framework/model/load.ts'
import { isChanging } from '../../models/framework/parameters/arrivals/population.ts'
import { roundedQuantity } from '../../models/framework/values/quantity.ts'
import { resolvedPoint } from '../../models/framework/model/resolve.ts'
import type { Window } from '../../models/framework/run-length/sufficient-window.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { calibrationDoubts } from './calibrated.ts'
import { statedWindow } from './run-settings/default-windows.ts'
import type { Assignment } from './factors/design.ts'
import { throttlingDoubts } from './imported.ts'
import type { Study } from './study.ts'
import { pointId } from './design/run-id.ts'
import { loadsIn } from '../../models/framework/parameters/widened.ts'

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

const time = (seconds: number): string => roundedQuantity(seconds, 's', 4)

/** A fault or a peak of the load, and when it lasts, s. */
export interface Episode {
  readonly what: string
  readonly from: number
  readonly to: number
}

/** Whether the measurement window covers at least half of an episode, or the episode fills a tenth of the window. */
export function isMeasured({ from, to }: Episode, { warmUp, horizon }: Window): boolean {
  return Math.min(to, horizon) - Math.max(from, warmUp) >= Math.min((to - from) / 2, (horizon - warmUp) / 10)
}

/** A load that changes by the clock. */
interface ChangingLoad {
  readonly name: string
  /** Infinity unless it repeats, s. */
  readonly period: number
  readonly highest: number
  /** The times of its highest value, in its first cycle. */
  readonly peaks: readonly Episode[]
}

/** The parameters whose number of clients or arrival rate follows a fixed schedule, each with its peaks. */
export function changingLoads(resolved: Values): ChangingLoad[] {
  return loadsIn(resolved).flatMap(([name, value]) => {
    const load = isChanging(value) ? value.clients : isPattern(value) && !value.isDrawn ? value.rates : undefined
    if (load === undefined || load.changes.length < 2) return []
    const { period } = load
    const changes = load.changes.filter(([, level], i) => level !== load.changes[i - 1]?.[1])
    const highest = largest(changes.map(([, level]) => level))
    const peaks = changes.flatMap(([from, level], i) =>
      level === highest
        ? { what: `the peak of ${name} at ${time(from)}`, from, to: changes[i + 1]?.[0] ?? period }
        : [],
    )
    return { name, period, highest, peaks }
  })
}

/** The faults of the parts and of the network, and the episodes that the model has itself. */
export function faultEpisodes(model: Model, resolved: Values): Episode[] {
  const { faults, intensity } = activeFaults(model.system === undefined ? {} : resolved)
  const ofSites = intensity > 0 ? faultsOf(resolved).filter((fault) => !isInert(fault)) : []
  const all = [...faults, ...ofSites.map((fault) => ({ ...fault, parts: ['the network'] }) as PartFault)]
  const ofFaults = all.map((fault) => {
    const { kind, parts, at = 0, for: lasts = Infinity } = fault
    if (fault.kind === 'rollout')
      return { what: `the rollout of ${list(parts)} at ${time(at)}`, from: at, to: at + rolloutTime(fault, resolved) }
    const length = fault.kind === 'churn' ? lasts : fault.every === undefined ? meanTime(lasts) * intensity : Infinity
    return {
      what: `the ${kind} fault of ${fault.zones === undefined ? list(parts) : `zone ${list(fault.zones)}`} at ${time(at)}`,
      from: at,
      to: at + meanTime(length),
    }
  })
  const outage = model.laws?.outage?.(resolved)
  return outage === undefined ? ofFaults : [...ofFaults, { what: `the outage at ${time(outage.from)}`, ...outage }]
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

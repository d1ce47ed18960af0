/** The faults and the peaks of load that a setting has, and when they happen. */
import { largest } from '../../models/framework/values/extremes.ts'
import { list } from '../../analysis/methods/words.ts'
import { isPattern } from '../../models/framework/parameters/arrivals/arrival-kinds.ts'
import { meanTime } from '../../models/framework/values/durations.ts'
import { rolloutTime } from '../../models/framework/systems/capacity/time-scales.ts'
import type { PartFault } from '../../models/framework/parameters/faults/part-faults.ts'
import { isInert } from '../../models/framework/network/site-fault.ts'
import { faultsOf } from '../../models/algorithms/hosts/stated-faults.ts'
import { activeFaults } from '../../models/framework/systems/parts/faults-of-system.ts'
import type { Values } from '../../models/framework/model/load.ts'
import { isChanging } from '../../models/framework/parameters/arrivals/population.ts'
import { roundedQuantity } from '../../models/framework/values/quantity.ts'
import type { Window } from '../../models/framework/run-length/sufficient-window.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { loadsIn } from '../../models/framework/parameters/widened.ts'

export const time = (seconds: number): string => roundedQuantity(seconds, 's', 4)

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

/* What the searches need to know of CPU limits, zones and services. */
import { list } from '../../../analysis/words.ts'
import { resolvedPoint, withFieldsApplied } from '../../../models/framework/model/resolve.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import { mostCpu } from '../../../models/framework/systems/capacity/overload.ts'
import { settingsOf } from '../../../models/framework/network/keys.ts'
import { defaultOf } from '../../../models/framework/parameters/defaults.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import { isService } from '../../../models/framework/systems/parts/system-parts.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { Objective } from './objective.ts'
import { type Axis, defaultRange } from './space.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

export const isCpuLimit = ({ system, parameters }: Model, name: string): boolean =>
  system !== undefined && name.endsWith('.cpu') && parameters[name]?.unit === 'cores'

/** The step in which a CPU limit of this size is searched, cores. */
export const cpuStep = (cores: number): number => (cores < 0.1 ? 0.01 : cores < 0.5 ? 0.05 : cores < 2 ? 0.1 : 0.5)

/** A value some steps above another, without rounding errors. */
export const stepped = (from: number, step: number, steps: number): number => toDigits(from + step * steps, 12)

/**
 * The CPU limits from one value on.
 * @param to about where they end at the start of the search
 */
export function cpuAxis(name: string, from: number, step: number, to: number): Axis {
  const count = Math.max(defaultRange.least, Math.ceil(to / step))
  const most = Math.min(count << defaultRange.doublings, 1 + Math.max(0, Math.floor((mostCpu - from) / step)))
  return {
    names: [name],
    count: Math.min(count, most),
    most,
    isSorted: true,
    isGiven: false,
    at: (level) => ({ [name]: stepped(from, step, level) }),
    between: (_, low, high) => ({ low: stepped(from, step, low), high: stepped(from, step, high) }),
  }
}

/** The number of sites over which a network spreads the copies of a part in turn; 1 if it does not. */
export function sitesInTurn({ system, network, parameters }: Model, values: Assignment, part: string): number {
  if (system === undefined || network?.roles[part] === undefined || !(`${part}.copies` in parameters)) return 1
  const names = Object.keys(parameters).filter((name) => name.startsWith('network.'))
  const p = names.map((name) => [name, parameters[name]!.resolve(values[name] ?? defaultOf(parameters, name, values))])
  const { roles, sites } = settingsOf({ ...network, roles: { [part]: 1 } }, Object.fromEntries(p))
  const { place } = roles[0]!
  return place === 'random' ? 1 : (place === 'in-turn' ? (sites.ends ?? sites.names) : place).length
}

/** Whether one more copy can be worse, because it is far away, a fault strikes a zone, or calls stay in theirs: zone a has 1 of 3 copies, but 2 of 4. */
export function needsEvenZones(model: Model, values: Assignment): boolean {
  const { system, parameters } = model
  if (Object.keys(system?.parts ?? {}).some((part) => sitesInTurn(model, values, part) > 1)) return true
  if (system?.zones === undefined) return false
  const faults = parameters['faults']?.resolve(withFieldsApplied(model, values)['faults']!)
  return (
    values['zones.routing'] === 'local' ||
    activeFaults({ ...values, faults }).faults.some(({ zones }) => zones !== undefined)
  )
}

/** A sentence on the services that an objective depends on and that no load can saturate, if there are any. */
export function unlimitedServices(model: Model, values: Assignment, objective: Objective): string[] {
  if (model.system === undefined) return []
  const names = [...flowsOf(model, resolvedPoint(model, values)).values()]
    .filter(
      ({ name, kind, flow, given }) =>
        isService(kind) && (flow.limits ?? given.only) === undefined && objective.dependsOn(name),
    )
    .map(({ name }) => name)
  return names.length === 0
    ? []
    : [`No capacity is known for ${list(names)}: without cpu, cores or threads, a service carries any load.`]
}

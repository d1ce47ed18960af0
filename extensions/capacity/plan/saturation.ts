import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { timesPattern } from '../../../models/framework/parameters/arrivals/arrival-pattern.ts'
import { flowsOf, nodesInOrder } from '../../../models/framework/systems/capacity/flow.ts'
import { overloadedLinks } from '../../../models/framework/systems/capacity/link-loads.ts'
import { traffic } from '../../../models/framework/systems/capacity/traffic.ts'
import { isSizedByCopies } from '../../../models/framework/systems/parts/system-parts.ts'
import type { Scenario } from './scenario.ts'
import type { PartLimit, Sizes } from './plan-answer.ts'
import { replacingFaults } from '../../../models/framework/model/fields.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** Highest multiple of the planned load at which a saturating part is reported. */
const highestMultiple = 100

/**
 * The parts and links in the order in which a growing load saturates them, assuming unlimited capacity upstream, by the traffic equations.
 * @param sizes those that differ from the present ones
 */
export function partLimitsOf({ usual, clients, load }: Scenario, sizes: Sizes = {}): PartLimit[] {
  // The equations below scale all clients alike.
  if (clients.some((name) => !load.of.includes(name))) return []
  const { model, values } = usual.at(sizes)
  const multiple = highestMultiple * Math.max(1, load.by)
  const rates = clients.flatMap((name) => {
    const rate = values[keyOf(name, 'open-clients.rate')]
    const hasRate = typeof rate === 'number' || (typeof rate === 'string' && rate !== 'none')
    return hasRate ? [[keyOf(name, 'open-clients.rate'), timesPattern(multiple, rate)]] : []
  })
  if (rates.length === 0) return []
  const { resolved } = resolveParameters(model, {
    ...values,
    ...('faults' in values && replacingFaults(model, values, { faults: 'none' })),
    ...('network.faults' in values && { 'network.faults': 'none' }),
    ...Object.fromEntries(rates),
  })
  const graph = flowsOf(model, resolved)
  const demands = new Map(traffic(graph, resolved)().map((demand) => [demand.part, demand]))
  const ofLinks = overloadedLinks(graph, resolved, true).map(({ name, key, load: offered, messages }): PartLimit => {
    const capacity = messages / offered
    const fullAt = multiple / offered
    return {
      part: name,
      ...(key && { limit: key }),
      fullAt,
      comes: messages / multiple,
      does: capacity,
      held: 1 / capacity,
      places: 1,
    }
  })
  // A part that holds its slots during calls of an unknown length saturates at an unknown load.
  const isVague = new Set<string>()
  for (const { name, to } of nodesInOrder(graph).toReversed())
    if (to.some((edge) => edge.distance?.isBound === true || isVague.has(edge.to))) isVague.add(name)
  return model.overloads!(resolved, load.until)
    .filter(
      ({ part, comes, does }) =>
        !isVague.has(part) || graph.get(part)!.flow.holds !== true || comes * load.by >= multiple * does,
    )
    .map(({ part, comes: arrivalRate, does: capacity, hot }): PartLimit => {
      const demand = demands.get(part)!
      const [tightest] = demand.limits
      const holdingTime = demand.holdingTime / (isSizedByCopies(graph.get(part)!) ? demand.places : 1)
      return {
        part,
        ...(tightest && { limit: `${part}.${tightest.parameter}` }),
        ...(hot && { hot }),
        fullAt: (multiple * capacity) / arrivalRate,
        comes: arrivalRate / multiple,
        does: capacity,
        held: holdingTime,
        places: capacity * holdingTime,
      }
    })
    .concat(ofLinks)
    .toSorted((a, b) => a.fullAt - b.fullAt)
}

/**
 * Time from the start of a load until a part saturates, s. With unlimited servers, the number of busy ones approaches
 * its new mean exponentially.
 * @param by the load as a multiple of the usual one
 * @source Transient M/M/infinity: Gross and Harris, Fundamentals of Queueing Theory (1998), section 2.6
 */
export function timeToFill({ fullAt, places: slots, held: holdingTime }: PartLimit, by: number): number {
  const usuallyBusy = slots / fullAt
  if (usuallyBusy >= slots) return 0
  return holdingTime * Math.log((by * usuallyBusy - usuallyBusy) / (by * usuallyBusy - slots))
}

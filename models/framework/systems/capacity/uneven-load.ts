/**
 * Copies that get more than their share of the calls: the owner of a hot key, those of a zone under local routing, and those
 * with a high weight.
 * A part is overloaded as soon as its busiest copy is.
 */
import type { Overload, Values } from '../../model/load.ts'
import { largest } from '../../values/extremes.ts'
import { zipfGroups } from '../../formulas/zipf.ts'
import { copiesOf, isService } from '../parts/system-parts.ts'
import { type Outage, struckBy } from './copies-down.ts'
import { type FlowGraph, type FlowNode, upstreamOf } from './flow.ts'
import type { Demand } from './traffic.ts'
import { commonSetting } from '../parts/common-settings.ts'

/** A demand whose capacity is the rate at which its busiest copy is full. */
export interface SpreadDemand extends Demand, Pick<Overload, 'hot'> {
  /** The calls of all copies over those that the busiest must be sized for: `copies` under an even load. */
  readonly effectiveCopies: number
  /** The same for another number of copies, dead ones included. Absent if the load is even with any number. */
  readonly effectiveWith?: (copies: number) => number
}

/** The fraction of all calls that the busiest of some copies gets: at least, and as far as a size must allow for. */
type BusiestShare = (copies: number) => { readonly least: number; readonly planned: number }

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)

/** The step in which copies are added. Under local routing, one more in a single zone relieves no other zone. */
export const copiesStep = ({ zones }: FlowNode, p: Values): number =>
  p['zones.routing'] === 'local' ? Math.max(1, zones.length) : 1

/**
 * @param demands callers first, during the outages
 * @param p with all copies, dead or not
 */
export function spreadOverCopies(
  demands: readonly Demand[],
  graph: FlowGraph,
  p: Values,
  outages: readonly Outage[],
): SpreadDemand[] {
  const ratesByZone = new Map<string, ReadonlyMap<string, number>>()
  const partRates = new Map(demands.map(({ part, wanted }) => [part, wanted]))

  /** The calls to a part in each zone, 1/s, as far as they cannot go elsewhere, and the most for one copy. */
  function routeLocally(node: FlowNode, { byCaller }: Demand, copies: number) {
    const avoided = node.flow.notReadyAfter === undefined ? [] : outages
    const dead = new Set(avoided.flatMap((outage) => struckBy(outage, node, copies)))
    const live = new Map<string, number>()
    for (let i = 0; i < copies; i++) {
      const zone = node.zones[i % node.zones.length]!
      if (!dead.has(`${node.name}.${i + 1}`)) live.set(zone, (live.get(zone) ?? 0) + 1)
    }
    const local = new Map<string, number>()
    let even = 0
    let byLoad = 0
    for (const [name, rate] of byCaller) {
      const caller = graph.get(name)!
      const policy = settingOf(caller, 'policy', p)
      const weights = (settingOf(caller, 'weights', p) ?? []) as readonly number[]
      const isUneven = weights.some((weight) => weight !== weights[0])
      const isSkewed = policy === 'hash' || isUneven || Number(settingOf(caller, 'backups', p)) > 0
      const isLocal = isService(caller.kind) && caller.zones.length > 0
      const all = partRates.get(name)!
      for (const [zone, there] of isLocal ? (ratesByZone.get(name) ?? []) : [['', all] as const]) {
        const sent = (rate * there) / all || 0
        if (live.has(zone)) local.set(zone, (local.get(zone) ?? 0) + sent)
        else if (isSkewed) continue
        else if (blindPolicies.includes(policy)) even += sent
        else byLoad += sent
      }
    }
    // A policy that compares loads avoids the copies that local calls keep busy.
    const each = (even + (local.size === 0 ? byLoad : 0)) / sum([...live.values()])
    const rates = new Map([...live].map(([zone, count]) => [zone, (local.get(zone) ?? 0) + each * count]))
    return { rates, most: largest([0, ...[...live].map(([zone, count]) => rates.get(zone)! / count)]) }
  }

  function zoneShare(node: FlowNode, demand: Demand): BusiestShare | undefined {
    // It is not known which zones a pick strikes.
    if (node.zones.length === 0 || outages.some(({ pick }) => pick !== undefined)) return undefined
    ratesByZone.set(node.name, routeLocally(node, demand, copiesOf(node.name, p)).rates)
    return (copies) => {
      const least = routeLocally(node, demand, copies).most / demand.wanted
      return { least, planned: least }
    }
  }

  const isLocal = p['zones.routing'] === 'local'
  return demands.map((demand) => {
    const { part, copies, capacity, wanted } = demand
    const node = graph.get(part)!
    const isKnown = wanted > 0 && node.scaling === undefined
    const own = isKnown && (isLocal ? zoneShare(node, demand) : keyShare(node, demand, graph, p))
    const weighted = isKnown && outages.length === 0 && (isLocal || !own) && weightShare(node, demand, graph, p)
    const leastOf = (share: BusiestShare): number => share(copiesOf(part, p)).least
    const [cause, shareWith] =
      weighted && (!own || leastOf(weighted) > leastOf(own))
        ? (['weight', weighted] as const)
        : ([isLocal ? 'zone' : 'key', own] as const)
    if (!shareWith) return { ...demand, effectiveCopies: copies }
    const effectiveWith = (all: number): number => 1 / shareWith(all).planned
    const share = leastOf(shareWith)
    return {
      ...demand,
      effectiveWith,
      effectiveCopies: Math.min(copies, effectiveWith(copiesOf(part, p))),
      ...(share * copies > 1 + 1e-9 && { capacity: capacity / (share * copies), hot: { cause, share } }),
    }
  })
}

/** A caller without a policy takes the copies in turn. A test holds this list to the traits of the policies. */
const blindPolicies: readonly unknown[] = [undefined, 'random', 'round-robin']

/** The parameters of a balancer that skew its load. `models/parts/setting-of.test.ts` checks their names. */
export type RoutingKey = 'policy' | 'weights' | 'backups' | 'replicas' | 'maxFails' | 'maxConnections'

/** A setting of a balancer, or of the client of a service. */
export const settingOf = ({ name, kind }: FlowNode, key: RoutingKey | 'policy.file', p: Values): unknown =>
  p[`${name}.${isService(kind) ? 'client.' : ''}${key}`]

/** For a part behind a balancer that follows its weights whatever the load. */
function weightShare(
  node: FlowNode,
  { byCaller, wanted }: Demand,
  graph: FlowGraph,
  p: Values,
): BusiestShare | undefined {
  const weighted = [...byCaller].flatMap(([name, rate]) => {
    const caller = graph.get(name)!
    const weights = (settingOf(caller, 'weights', p) ?? []) as readonly number[]
    const isFixed = caller.flow.chooses !== undefined && Number(settingOf(caller, 'backups', p)) === 0
    const spills = Number(settingOf(caller, 'maxFails', p)) < Infinity
    const isSkewed = weights.some((weight) => weight !== weights[0]) && caller.given.calls === node.name
    return isSkewed && isFixed && !spills ? { weights, share: rate / wanted } : []
  })
  if (weighted.length === 0) return undefined
  return (copies) => {
    const all = weighted.map(({ weights, share }) => {
      const each = Array.from({ length: copies }, (_, i) => weights[i % weights.length]!)
      const total = sum(each)
      return each.map((weight) => (share * weight) / total)
    })
    const least = largest(all[0]!.map((_, i) => sum(all.map((shares) => shares[i]!))))
    return { least, planned: least + (1 - sum(weighted.map(({ share }) => share))) / copies }
  }
}

/** For a part behind a hash or `replicas`: an owner of the most popular key, which may own the second one too. */
function keyShare(node: FlowNode, { byCaller, wanted }: Demand, graph: FlowGraph, p: Values): BusiestShare | undefined {
  // The capacity of an LLM server depends on the keys that it gets.
  if (node.flow.tightest !== undefined || node.given.copies === undefined) return undefined
  const hashed = [...byCaller].flatMap(([name, rate]) => {
    const caller = graph.get(name)!
    const replicas = Number(settingOf(caller, 'replicas', p) ?? Infinity)
    // The keys of a full or ejected copy go to others, and a balancer with a list chooses among parts.
    const spills = (['maxConnections', 'maxFails'] as const).some((key) => Number(settingOf(caller, key, p)) < Infinity)
    const isHashed = settingOf(caller, 'policy', p) === 'hash' && caller.scaling === undefined && !spills
    if ((!isHashed && replicas === Infinity) || (!isService(caller.kind) && typeof caller.given.calls !== 'string'))
      return []
    const [first, second = 0] = topKeysAt(caller, graph, p).map((share) => (share * rate) / wanted)
    // Under a hash each copy of a caller has a ring of its own. At best, the replicas of a key share its calls equally.
    const owners = Math.min(replicas, isHashed ? copiesOf(name, p) : Infinity)
    return first === undefined ? [] : { least: first / owners, both: first + second, owners: isHashed ? 1 : replicas }
  })
  if (hashed.length === 0) return undefined
  const least = largest(hashed.map((one) => one.least))
  const both = sum(hashed.map((one) => one.both))
  const ofOwner = (copies: number): number => sum(hashed.map((one) => one.both / Math.min(copies, one.owners)))
  return (copies) => ({ least, planned: ofOwner(copies) + (1 - both) / copies })
}

/** The fractions of a part's jobs that have the two most popular keys; empty unless all keys are constant or Zipf alike. */
function topKeysAt({ name }: FlowNode, graph: FlowGraph, p: Values): readonly number[] {
  const sources = upstreamOf(name, graph).filter(({ kind }) => kind.isCalled === false)
  const [law, ...others] = sources.map((one) =>
    Object.values(one.given.byClass ?? {}).some((own) => 'keys' in own)
      ? undefined
      : commonSetting(one.name, 'keys', p),
  )
  if (law === undefined || others.some((other) => String(other) !== String(law))) return []
  if (law.variance === 0) return [1]
  const [, keys, exponent] = /^zipf\((.+),(.+)\)$/.exec(String(law)) ?? []
  if (keys === undefined) return []
  return zipfGroups(Number(keys), Number(exponent))
    .slice(0, 2)
    .map(({ share }) => share)
}

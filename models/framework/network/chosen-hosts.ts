/**
 * The hosts that a fault strikes. `role` and `sites` give the candidates, and `hosts` chooses among them by number.
 * When the fault begins, `where` keeps those whose node is in a state, and `pick` draws some of these.
 */
import { type RandomStream, SimulationError } from '../../../engine/index.ts'
import { pickedCount } from '../parameters/faults/language.ts'
import { whatItHas } from '../values/suggest.ts'
import { show } from '../values/value-problem.ts'
import { numbersProblem } from './check-faults.ts'
import type { SiteFault } from './site-fault.ts'
import type { NetworkSettings } from './keys.ts'
import type { Layout } from './layout.ts'

/** What the choice needs of a `ModelNetwork`. */
export interface PlacedHosts {
  readonly settings: NetworkSettings
  readonly layout: Layout
  readonly nodeAt: ((host: number) => object | undefined) | undefined
  readonly isSpare: ((host: number) => boolean) | undefined
}

/** The hosts at some sites, or of some roles. A name that is both means the site. */
export function hostsNamed({ settings, layout }: PlacedHosts, names: readonly string[]): number[] {
  const sites = new Set(names.map((name) => settings.sites.names.indexOf(name)))
  const roles = new Set(names.filter((name) => !settings.sites.names.includes(name)))
  const isNamed = (host: number): boolean => sites.has(layout.siteOf[host]!) || roles.has(layout.roleOf(host).name)
  return [...layout.siteOf.keys()].filter(isNamed)
}

/** The hosts of each group of a partition. One whose role has a group is there, and not in that of its site. */
export function hostsOfGroups(network: PlacedHosts, groups: NonNullable<SiteFault['groups']>): (number[] | 'rest')[] {
  const { layout, settings } = network
  const roles = groups.flatMap((group) =>
    group === 'rest' ? [] : group.filter((name) => !settings.sites.names.includes(name)),
  )
  return groups.map((group) => {
    if (group === 'rest') return group
    const elsewhere = roles.filter((role) => !group.includes(role))
    return hostsNamed(network, group).filter((host) => !elsewhere.includes(layout.roleOf(host).name))
  })
}

/**
 * The hosts that `role`, `sites` and `hosts` leave.
 * @param place of the fault, for errors
 */
export function candidatesOf(network: PlacedHosts, fault: SiteFault, place: string): number[] {
  const { role, sites, hosts = 'all' } = fault
  const { layout } = network
  const atSites = sites === undefined ? [...layout.siteOf.keys()] : hostsNamed(network, sites)
  const all = role === undefined ? atSites : atSites.filter((host) => layout.roleOf(host).name === role)
  if (all.length === 0) return all
  const problem = numbersProblem(fault, all.length, 'its sites have')
  if (problem !== undefined)
    throw new SimulationError(`${place}${problem} Put more hosts at its sites with network.place.`)
  return hosts === 'all' ? all : [...new Set(hosts)].map((index) => all[index]!)
}

/** The candidate hosts that `where` and `pick` choose now. */
export function chosenAmong(
  network: PlacedHosts,
  { where, pick }: SiteFault,
  candidates: readonly number[],
  { place, stream }: { readonly place: string; readonly stream: () => RandomStream },
): readonly number[] {
  const fitting = where === undefined ? candidates : hostsWhere(network, where, candidates, place)
  if (pick === undefined) return fitting
  const hosts = fitting.filter((host) => network.isSpare?.(host) !== true)
  return stream()
    .sampleIndices(hosts.length, pickedCount(pick, hosts.length))
    .map((index) => hosts[index]!)
}

/** A host that is down has no node, and so is not among them. */
function hostsWhere(network: PlacedHosts, field: string, candidates: readonly number[], place: string): number[] {
  const nodeAt = (host: number): Record<string, unknown> | undefined =>
    network.nodeAt!(host) as Record<string, unknown> | undefined
  const nodes = candidates.map(nodeAt).filter((node) => node !== undefined)
  if (nodes.length > 0 && !nodes.some((node) => field in node))
    throw new SimulationError(
      `${place}, where: ${field}: ${nodes[0]!.constructor.name} has no such field or getter.${whatItHas(field, fieldsOf(nodes[0]!))}.`,
    )
  return candidates.filter((host) => {
    const value = nodeAt(host)?.[field] ?? false
    if (typeof value === 'boolean') return value
    const found = typeof value === 'function' ? 'a method' : typeof value === 'object' ? 'an object' : show(value)
    throw new SimulationError(
      `${place}, where: ${field} is ${found}; expected true or false. Give the node a getter, such as get leads() { return this.state === 'leader' }.`,
    )
  })
}

/** The names of the fields and getters of a node. */
function fieldsOf(node: object): string[] {
  const names = Object.keys(node)
  for (let at = Object.getPrototypeOf(node); at !== Object.prototype; at = Object.getPrototypeOf(at))
    for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(at)))
      if ('get' in member) names.push(name)
  return names
}

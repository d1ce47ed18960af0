/**
 * A system on a network. Each part that stands for machines is a role of the network, with a host for each copy. Any
 * other is a library, and runs on the host of its job. `calls/port.ts` carries the calls between hosts, and
 * `capacity/distances.ts` has what is known of them without a run.
 * Where the network has sites, these are the zones of the copies.
 */
import type { Simulation } from '../../../../engine/index.ts'
import type { PartFault } from '../../parameters/faults/part-faults.ts'
import { onRunEnd } from '../../metrics/run-end.ts'
import { isCodeKind, type System } from '../../model/description.ts'
import type { Values } from '../../model/load.ts'
import type { Host } from '../../network/host.ts'
import { type NetworkSettings, type NetworkUse, settingsOf } from '../../network/keys.ts'
import type { ModelNetwork } from '../../network/network.ts'
import { hasNetwork } from '../../network/stated.ts'
import { getOrInsert } from '../../values/maps.ts'
import { whatItHas } from '../../values/suggest.ts'
import { Copies } from '../calls/copies.ts'
import { Port, portOf } from '../calls/port.ts'
import { hosts } from '../calls/host.ts'
import { Residents } from '../calls/residents.ts'
import { poolOf } from '../calls/seen.ts'
import type { Service } from '../calls/service.ts'
import type { Mistake } from './check-calls.ts'
import { listedFaults } from './faults-of-system.ts'
import { isReplaced } from './rollout.ts'
import { mostCopiesOf, ownValues, type SystemPart } from './system-parts.ts'
import { lostZones } from './zones.ts'

/** The hosts of a part whose autoscaler has a higher limit, or none. Further copies share them. */
const mostScaledHosts = 1000

/** The parts of a system as the roles of its network. */
export function networkUseOf(parts: readonly SystemPart[]): NetworkUse {
  const roles = parts.filter(({ isRole }) => isRole)
  const countOf = (part: SystemPart, p: Values): number => mostCopiesOf(part, p, mostScaledHosts)
  return {
    roles: Object.fromEntries(roles.map((part) => [part.name, (p: Values) => countOf(part, p)])),
    optional: true,
    ofSystem: { zones: Object.fromEntries(roles.map(({ name, zones }) => [name, zones])) },
    refuses: {
      crashes:
        'crash its parts under "faults", as in { kind: crash, part: web } or { kind: crash, zone: Paris }, and pause or slow them there',
    },
  }
}

/** What keeps the parts of a system from standing on any network. */
export function networkMistake(
  { network }: Pick<System, 'network'>,
  parts: readonly SystemPart[],
): Mistake | undefined {
  if (network === undefined) return undefined
  for (const { name, kind } of parts) {
    if (name === 'network')
      return { at: [name], text: 'the parameters of the network begin with this name; give the part another' }
    if (isCodeKind(kind.name))
      return {
        at: [name],
        text: `${name} runs code, which cannot use "network"; put a part "remote" before it or behind it`,
      }
  }
  return undefined
}

/** What is wrong with the placement at a design point, as a sentence that begins with the parameter at fault. */
export function placementProblem(system: System, parts: readonly SystemPart[], p: Values): string | undefined {
  const settings = hasNetwork(p) && system.network ? settingsOf(networkUseOf(parts), p) : undefined
  const sites = settings === undefined || settings.latency !== undefined ? undefined : settings.sites.names
  const zones = system.zones?.names
  if (zones?.length === 0 && sites === undefined)
    return 'zones.routing needs zones: give them names, or give the network a matrix or a topology.'
  const known = sites ?? zones ?? []
  for (const [i, fault] of listedFaults(p).entries()) {
    const unknown = fault.zones?.find((zone) => !known.includes(zone))
    if (unknown === undefined) continue
    return known.length === 0
      ? `faults[${i}] names the zone "${unknown}", but the study has no zones and its network no sites.`
      : `faults[${i}]: there is no ${sites ? 'site' : 'zone'} "${unknown}".${whatItHas(unknown, known)}.`
  }
  if (settings === undefined) return undefined
  const ofParts = parts.map((part) => partProblem(part, parts, p)).find(Boolean)
  return ofParts ?? (sites === undefined || zones === undefined ? undefined : zonesProblem(zones, parts, settings, p))
}

function partProblem(part: SystemPart, parts: readonly SystemPart[], p: Values): string | undefined {
  const { name, kind, given, calls, isRole } = part
  const named = (other: unknown): SystemPart => parts.find((one) => one.name === other)!
  const problem = calls.some(({ to }) => named(to).isRole) && kind.checkOnNetwork?.(ownValues(part, p))
  if (problem) return `${name}.${problem}`
  if (kind.name === 'batcher' && !isRole && !part.isPerCaller && !isOnOneHost(part, parts, p))
    return `${name}.size: ${name} runs on the hosts of all its callers, so a batch has no one place. Give it copies: per-caller, or name it under place of the network.`
  if (kind.name !== 'health-check' || isRole || isOnOneHost(named(given['tells']), parts, p)) return undefined
  return `${name}.tells is ${String(given['tells'])}, which runs on several hosts: say where the checks come from, as in place: { ${name}: random }.`
}

/** Whether all jobs of a part are on the same host. */
function isOnOneHost({ origins }: SystemPart, parts: readonly SystemPart[], p: Values): boolean {
  return (
    origins.length === 1 &&
    mostCopiesOf(
      parts.find(({ name }) => name === origins[0])!,
      p,
    ) === 1
  )
}

function zonesProblem(
  zones: readonly string[],
  parts: readonly SystemPart[],
  { sites, roles }: NetworkSettings,
  p: Values,
): string | undefined {
  const unknown = zones.find((zone) => !sites.names.includes(zone))
  if (unknown !== undefined)
    return `zones: on a network the zones are its sites, and it has no site "${unknown}".${whatItHas(unknown, sites.names)}.`
  if ((p['zones.latency'] as { mean: number }).mean > 0)
    return 'zones.latency has no use on a network with sites, which has the latencies between them: remove it.'
  for (const { name, place } of roles) {
    const partZones = parts.find((part) => part.name === name)!.zones
    if (partZones.length > 0 && (place.length !== partZones.length || !partZones.every((zone) => place.includes(zone))))
      return `network.${name}.place is ${String(place)}, but ${name} is in the zones ${partZones.join(', ')}. Remove its place, or give it zone: [${[...new Set(place)].join(', ')}].`
  }
  return undefined
}

/** The hosts of the parts in one run. */
export class Placements {
  private readonly sim: Simulation
  private readonly network: ModelNetwork
  private readonly parts: readonly SystemPart[]
  private readonly p: Values
  private readonly byRole = new Map<string, Host[]>()
  /** For each host that has been used: the number of copies that had been made when the last one came there. */
  private readonly takenAt = new Map<Host | undefined, number>()
  private made = 0

  constructor(network: ModelNetwork, parts: readonly SystemPart[], p: Values) {
    this.sim = network.sim
    this.network = network
    this.parts = parts
    this.p = p
    network.usedHosts = (role) => this.hostsOf(role).filter((host) => this.takenAt.has(host)).length
    network.isSpare = (id) =>
      !this.takenAt.has(network.hostAt(id)) || Residents.at(network.hostAt(id))?.isEmpty === true
  }

  /**
   * The host for a new copy: one with the fewest copies, so a free one if there is any, and none at a lost site while
   * there is another. A copy that a rollout adds shares the host of an old one until that has gone.
   * @param present the other copies
   * @returns undefined for a library
   */
  hostFor({ name, isRole }: SystemPart, present: readonly object[]): Host | undefined {
    if (!isRole) return undefined
    const all = this.hostsOf(name)
    const lost = lostZones(this.sim, name)
    const { takenAt } = this
    const before = all[present.length - 1]
    let best = all[present.length]
    // The first copies take the hosts in turn.
    if (best === undefined || takenAt.has(best) || lost.length > 0 || (before !== undefined && !takenAt.has(before))) {
      const copies = new Map<Host | undefined, number>()
      for (const copy of present)
        if (!isReplaced(copy)) copies.set(hosts.get(copy), (copies.get(hosts.get(copy)) ?? 0) + 1)
      const cost = (host: Host): number =>
        (copies.get(host) ?? 0) + (lost.includes(host.site!) ? present.length + 1 : 0)
      // Prefers the first free host, and among occupied hosts the host with the oldest copy.
      const isBetter = (a: Host, b: Host): boolean =>
        cost(a) < cost(b) || (cost(a) === cost(b) && copies.has(a) && takenAt.get(a)! < takenAt.get(b)!)
      best = all.reduce((other, host) => (isBetter(host, other) ? host : other))
    }
    takenAt.set(best, this.made++)
    return best
  }

  /** Puts a part or a copy that has just been made on a host. */
  settle({ name, isRole, calls }: SystemPart, copy: object, host: Host): void {
    hosts.set(copy, host)
    if (!isRole || !('call' in copy)) return
    const { replySize, brokenAfter } = this.network.settings.roles.find((role) => role.name === name)!
    const residents = Residents.at(host) ?? new Residents(this.network, host)
    void new Port(this.sim, copy as Service, residents, { replySize, brokenAfter, makesCalls: calls.length > 0 })
  }

  /** The host of a library that only one host uses, or of the health check of such a balancer. */
  onlyHostOf(part: SystemPart): Host | undefined {
    const { parts, p } = this
    const used = part.kind.name === 'health-check' ? parts.find(({ name }) => name === part.given['tells'])! : part
    return isOnOneHost(used, parts, p) ? this.hostsOf(used.origins[0]!)[0] : undefined
  }

  /** Makes calls cross the network from now on. */
  connect(made: Iterable<object>): void {
    const open = (copy: object): void => portOf(copy)?.open()
    for (const part of made)
      if (part instanceof Copies) part.forEach(open)
      else open(part)
    for (const [i, fault] of listedFaults(this.p).entries()) {
      const { zones, parts } = fault
      this.warnOfUnpaused(fault, i)
      const sites = new Set(parts.flatMap((name) => this.byRole.get(poolOf(name)) ?? []).map(({ site }) => site))
      if (zones === undefined || sites.has(undefined) || zones.some((zone) => sites.has(zone))) continue
      const text = `The fault of ${zones.join(' and ')} has no effect, since no part that it can strike is there. Put one there with network.place.`
      onRunEnd(this.sim, { remarks: () => [{ kind: 'ineffective', subject: `faults[${i}]`, text }] })
    }
  }

  /** A pause of all parts at some sites leaves those running that cannot pause. */
  private warnOfUnpaused({ kind, zones, parts: paused }: PartFault, i: number): void {
    if (kind !== 'pause' || zones === undefined) return
    const isThere = ({ name }: SystemPart): boolean =>
      this.byRole.get(name)?.some(({ site }) => zones.includes(site!)) === true
    const left = this.parts.filter(
      (part) => part.kind.isCalled !== false && isThere(part) && !paused.includes(part.name),
    )
    if (left.length === 0 || left.some((part) => part.kind.suffers?.includes('pause'))) return
    const text = `The pause of ${zones.join(' and ')} leaves ${left.map(({ name }) => name).join(', ')} running: only stations and services can pause. To hold the calls of another part, add a partition with "part".`
    onRunEnd(this.sim, { remarks: () => [{ kind: 'unrealistic', subject: `faults[${i}]`, text }] })
  }

  private hostsOf(role: string): Host[] {
    const { network } = this
    return getOrInsert(this.byRole, role, () => network.layout.hostsOf(role).map((id) => network.hostAt(id)))
  }
}

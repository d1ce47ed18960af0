/**
 * The network that a study gives its model. `keys.ts` declares its parameters and checks them, with `sites.ts` for
 * matrices and topologies and `faults.ts` for faults. `layout.ts` places the hosts and finds routes, and `levels.ts`
 * carries the messages. This file joins them under the engine's fault layer, and counts the traffic.
 * `model/with-network.ts` adds all this to a model. Files are parsed in `experiments/inputs/topology/`.
 *
 * Every host has an access link to one site. A message takes the route of least latency. Nothing is retransmitted,
 * except within a transfer or a long message at the level of packets.
 * @module
 */
import {
  type Action,
  type Carrier,
  type Counter,
  type Fault,
  FaultLayer,
  mostLevels,
  type Simulation,
  SimulationError,
} from '../../../engine/index.ts'
import type { Metrics } from '../metrics/metric.ts'
import type { Remark } from '../metrics/remarks.ts'
import { onRunEnd } from '../metrics/run-end.ts'
import { onHosts } from './faults.ts'
import { levelOf, linksBetween, type NetworkSettings, type NetworkUse } from './keys.ts'
import { Layout } from './layout.ts'
import { type Level, levels, type OnDropped, segmentBytes } from './levels.ts'
import { roundedPercent } from '../values/percent.ts'

/** What every model on a network reports. */
export const networkMetrics = {
  'network.bytesSent': { unit: 'B/s', best: 'smallest', doc: 'Traffic that all hosts send.' },
  'network.bytesBetweenSites': { unit: 'B/s', best: 'smallest', doc: 'Traffic that hosts send to other sites.' },
  'network.drops': { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of messages that the network drops.' },
  'network.maxUtilisation': {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Utilisation of the busiest link between sites.',
  },
  'network.utilisation': {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    by: 'link',
    doc: `Utilisation of each link between sites that has a bandwidth, if there are at most ${mostLevels / 2}.`,
  },
} as const satisfies Metrics

/** The network of a model: a `Carrier` between the hosts of its roles. */
export class ModelNetwork<Role extends string = string> implements Carrier {
  readonly sim: Simulation
  /** Number of hosts, of all roles. */
  readonly hosts: number
  /** @internal Places and routes. */
  readonly layout: Layout
  /** @internal Its keys. */
  readonly settings: NetworkSettings
  private readonly level: Level
  /** Present if messages can be dropped or held up. */
  private readonly faults: FaultLayer | undefined
  private readonly sent: Counter
  /** @internal Bytes. */
  readonly betweenSites: Counter
  /** By link, since the warm-up: the bytes that no level has accounted for. */
  private readonly offered: Float64Array
  private readonly countsLinks: boolean
  private readonly isByLatency: boolean
  /** Why long messages take a wrong time, if they do. */
  private mistimed = ''
  private since: number
  /** Of the message that is passing the fault layer. */
  private onSent: (() => void) | undefined = undefined

  /** @internal `defineModel` makes it. */
  constructor(sim: Simulation, use: NetworkUse, s: NetworkSettings) {
    const level = levelOf(use, s)
    this.sim = sim
    this.hosts = s.hosts
    this.settings = s
    this.layout = new Layout(sim, s)
    this.level = levels[level](sim, s, this.layout, use)
    this.faults = s.loss > 0 || s.faults.length > 0 || level === 'packets' ? this.faultLayer() : undefined
    this.sent = sim.counter('network.bytesSent')
    this.betweenSites = sim.counter('network.bytesBetweenSites')
    this.offered = new Float64Array(this.layout.topology.links)
    this.isByLatency = level === 'latency'
    this.countsLinks = this.isByLatency && this.limitedLinks().length > 0
    this.since = sim.now
    sim.onWarmUpEnd(() => this.reset())
    onRunEnd(sim, { remarks: () => this.remarks() })
  }

  /**
   * A host of a role.
   * @param index from 0; beyond the number of its hosts, they are used again in turn
   */
  host(role: Role, index = 0): number {
    let first = 0
    for (const { name, count } of this.settings.roles) {
      if (name === role && count > 0) return first + (index % count)
      first += count
    }
    const roles = this.settings.roles.map(({ name, count }) => `${name} (${count})`)
    throw new SimulationError(`The role "${role}" has no hosts. The roles are: ${roles.join(', ')}.`)
  }

  /** The name of the site of a host. */
  siteOf(host: number): string {
    return this.settings.sites.names[this.layout.siteOf[this.checked(host)]!]!
  }

  /** The one-way latency between two hosts now, without queues, jitter and added delays, s; Infinity without a route. */
  latency(from: number, to: number): number {
    return this.checked(from) === this.checked(to) ? 0 : this.layout.latency(from, to)
  }

  /**
   * Sends a message. One to its own sender arrives at once, in an event of its own.
   * @param onDelivered runs when its last byte reaches `to`
   * @param onDropped runs if it never will
   * @param onSent runs when the sender is rid of it, unless it is dropped before
   */
  send(from: number, to: number, bytes: number, onDelivered: Action, onDropped?: OnDropped, onSent?: () => void): void {
    if (!(bytes >= 0 && bytes < Infinity))
      throw new SimulationError(`A message of ${bytes} bytes: expected a finite number >= 0.`)
    if (this.checked(from) === this.checked(to)) {
      if (onSent !== undefined) this.sim.schedule(0, onSent)
      this.sim.schedule(0, onDelivered)
      return
    }
    this.count(from, to, bytes, this.countsLinks)
    if (bytes > segmentBytes && this.isByLatency && this.mistimed === '') this.checkTime(from, to, bytes)
    if (this.faults === undefined) return this.level.send(from, to, bytes, onDelivered, onDropped, onSent)
    this.onSent = onSent
    this.faults.send(from, to, bytes, onDelivered, onDropped)
  }

  /** @internal Counts bytes. A model that shares the links itself calls this in place of `send`. */
  count(from: number, to: number, bytes: number, onLinks = true): void {
    const { layout } = this
    this.sent.increment(bytes)
    if (this.settings.latency !== undefined || layout.siteOf[from] === layout.siteOf[to]) return
    this.betweenSites.increment(bytes)
    if (onLinks) for (const link of layout.route(from, to).limited) this.offered[link]! += bytes
  }

  /** @internal Forgets the traffic so far. */
  reset(): void {
    this.sent.reset()
    this.betweenSites.reset()
    this.offered.fill(0)
    this.since = this.sim.now
  }

  /** @internal The number of sites at which a role has hosts. */
  sitesOf(role: Role): number {
    const [first, { count }] = [this.host(role), this.settings.roles.find(({ name }) => name === role)!]
    return new Set(this.layout.siteOf.subarray(first, first + count)).size
  }

  /** @internal The values of `networkMetrics`. */
  responses(): Record<keyof typeof networkMetrics, number | Counter | [string, number][] | undefined> {
    const { faults, sent } = this
    const links = this.utilisations()
    return {
      'network.bytesSent': sent,
      'network.bytesBetweenSites': this.settings.latency === undefined ? this.betweenSites : undefined,
      'network.drops': faults === undefined ? 0 : faults.dropped.count / faults.sent.count,
      'network.maxUtilisation': links.length === 0 ? undefined : links.reduce((a, [, b]) => Math.max(a, b), 0),
      'network.utilisation': links.length > mostLevels ? undefined : links,
    }
  }

  private checked(host: number): number {
    if (host >>> 0 === host && host < this.hosts) return host
    throw new SimulationError(`Host ${host}: expected one from network.host(role, index), 0 to ${this.hosts - 1}.`)
  }

  private limitedLinks(): number[] {
    const { topology } = this.layout
    return [...topology.bandwidth.keys()].filter((link) => topology.has(link) && topology.bandwidth[link]! < Infinity)
  }

  private utilisations(): [name: string, utilisation: number][] {
    const { from, to, bandwidth } = this.layout.topology
    const { names } = this.settings.sites
    const taken = new Set<string>()
    return this.limitedLinks().map((link) => {
      const ends = [from, to].map((end) => names[end[link]!]!.slice(0, 40).trim()).join(' to ')
      const name = taken.has(ends) ? `${ends} (${link})` : ends
      taken.add(name)
      const offered = (8 * this.offered[link]!) / bandwidth[link]! / (this.sim.now - this.since)
      return [name, offered + (this.level.utilisation?.(link) ?? 0)]
    })
  }

  private remarks(): Remark[] {
    const { settings: s, sim } = this
    const remarks: Remark[] = []
    const busy = this.countsLinks ? this.utilisations().find(([, utilisation]) => utilisation > 0.1) : undefined
    const offered = busy && `The link from ${busy[0]} is offered ${roundedPercent(busy[1])} of its bandwidth, which`
    const text = offered ? `${offered} the level "latency" ignores.` : this.mistimed
    if (text) remarks.push({ kind: 'law', subject: 'network.level', text: `${text} Set network.level to flows.` })
    const links = s.sites.links ?? []
    const open = links.filter(([, , [, bandwidth]]) => bandwidth === null).length
    if (open > 0 && open < links.length && s.linkBandwidth === Infinity) {
      const text = `${open} of the ${links.length} links have no bandwidth, and are taken as unlimited. Give network.linkBandwidth.`
      remarks.push({ kind: 'ineffective', subject: 'network.linkBandwidth', text })
    }
    for (const [i, { at = 0 }] of s.faults.entries()) {
      const text = `faults[${i}] has no effect: it begins at ${at} s, after the run has ended.`
      if (at > sim.now) remarks.push({ kind: 'ineffective', subject: `faults[${i}]`, text })
    }
    return remarks
  }

  /** Notes if the level `latency` gets the time of a long message wrong by more than a tenth. */
  private checkTime(from: number, to: number, bytes: number): void {
    const { upload, download, topology } = this.layout
    const [up, down] = [(8 * bytes) / upload[from]!, (8 * bytes) / download[to]!]
    const latency = this.layout.latency(from, to)
    let slowest = Math.max(up, down)
    for (const link of this.layout.route(from, to).limited)
      slowest = Math.max(slowest, (8 * bytes) / topology.bandwidth[link]!)
    if (Math.abs(up + down - slowest) <= 0.1 * (latency + slowest)) return
    const why =
      up + down > slowest ? 'crosses its two access links one after the other' : 'ignores the links between sites'
    this.mistimed = `At the level "latency" a long message ${why}.`
  }

  private faultLayer(): FaultLayer {
    const { sim, hosts, layout, level, settings: s } = this
    const below: Carrier = {
      sim,
      hosts,
      send: (from, to, bytes, onDelivered, onDropped) => {
        if (layout.route(from, to).latency === Infinity) onDropped?.('no route')
        else level.send(from, to, bytes, onDelivered, onDropped, this.onSent)
      },
    }
    const setUp = (both: number, up: boolean): void => {
      const ways = [2 * both, 2 * both + 1].filter((link) => layout.topology.has(link))
      // Whoever is told of a drop may send again at once, and must find the new routes.
      for (const link of ways) layout.setUp(link, up)
      for (const link of ways) level.setUp?.(link, up)
    }
    const layer = new FaultLayer(below, { name: 'network', links: { links: layout.topology.links / 2, setUp } })
    if (s.loss > 0) layer.lose(s.loss)
    const hostsAt = (names: readonly string[]): number[] => {
      const sites = new Set(names.map((name) => s.sites.names.indexOf(name)))
      return [...layout.siteOf.keys()].filter((host) => sites.has(layout.siteOf[host]!))
    }
    const faults = s.faults.map((fault) => onHosts(fault, hostsAt, (ends) => linksBetween(s.sites, ends)))
    layer.install(faults.flatMap((fault, i) => this.withHosts(fault, i)))
    return layer
  }

  /** A fault without its sites that have no hosts; none if it then affects no message. */
  private withHosts(fault: Fault, i: number): Fault[] {
    const isEmpty = (hosts: unknown): boolean => Array.isArray(hosts) && hosts.length === 0
    if (fault.kind === 'partition') {
      const groups = fault.groups.filter((group) => !isEmpty(group))
      if (groups.length > 1) return [{ ...fault, groups }]
    } else if (!Object.values(fault).some(isEmpty)) return [fault]
    const text = `faults[${i}] has no effect: it names sites without hosts. Put hosts there with network.place.`
    onRunEnd(this.sim, { remarks: () => [{ kind: 'ineffective', subject: `faults[${i}]`, text }] })
    return []
  }
}

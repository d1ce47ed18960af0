/**
 * Equal-cost multipath routing. Each message, and each direction of a transfer, is a *flow* with a number. Over TCP, all
 * that one host sends to another is one flow, so that a connection keeps its route. At every site,
 * a hash of that number picks one of the links that lead on with the least latency, and then the fewest hops.
 * @source RFC 2992 (2000)
 */
import { latencyOf, PairDraws, ShortestPaths, type Simulation, type Topology } from '../../../engine/index.ts'
import { getOrInsert } from '../values/maps.ts'
import type { Layout, Route } from './layout.ts'

export class EqualCostRoutes {
  private readonly layout: Layout
  private readonly hash: PairDraws
  /** By site and destination, as long as no link has changed since `changes`. */
  private readonly choices = new Map<number, readonly number[]>()
  private readonly isByHosts: boolean
  private changes = 0
  private flows = 0

  /** @param isByHosts whether the two hosts determine a flow */
  constructor(sim: Simulation, layout: Layout, isByHosts: boolean) {
    this.isByHosts = isByHosts
    this.layout = layout
    this.hash = new PairDraws(sim.stream('network.routes'), { symmetric: false })
  }

  newFlow(): number {
    return this.flows++ >>> 0
  }

  /** The number that the next flow will get. */
  get nextFlow(): number {
    return this.flows >>> 0
  }

  /** The number by which a flow between two hosts is routed. */
  routedAs(from: number, to: number, flow: number): number {
    return this.isByHosts ? (from * this.layout.siteOf.length + to) >>> 0 : flow
  }

  /** The link that a flow takes from one site towards another; -1 if there is none. */
  nextLink(at: number, to: number, flow: number): number {
    const { routing, topology } = this.layout
    if (this.changes !== routing.changes) this.choices.clear()
    this.changes = routing.changes
    const links = getOrInsert(this.choices, at * topology.hosts + to, () => equalLinks(this.layout, at, to))
    return links[Math.floor(this.hash.uniform01(flow, at) * links.length)] ?? -1
  }

  /** Like `Layout.route`, for one flow between two hosts. */
  route(from: number, to: number, flow: number): Route {
    const { siteOf, topology } = this.layout
    const usual = this.layout.route(from, to)
    if (usual.links.length === 0) return usual
    const links: number[] = []
    const number = this.routedAs(from, to, flow)
    for (let at = siteOf[from]!; at !== siteOf[to]; at = topology.to[links.at(-1)!]!)
      links.push(this.nextLink(at, siteOf[to]!, number))
    return { latency: usual.latency, links, limited: links.filter((link) => topology.bandwidth[link]! < Infinity) }
  }
}

/** Whether no other route between two hosts is as short as their usual route. */
export const hasOneRoute = (layout: Layout, from: number, to: number): boolean =>
  Array.from(layout.route(from, to).links).every(
    (link) => equalLinks(layout, layout.topology.from[link]!, layout.siteOf[to]!).length === 1,
  )

/** Whether any two sites have several equally short routes between them. */
export function hasEqualRoutes(topology: Topology): boolean {
  const routing = new ShortestPaths(topology)
  for (let to = 0; to < topology.hosts; to++)
    for (let at = 0; at < topology.hosts; at++) if (equalLinks({ routing, topology }, at, to).length > 1) return true
  return false
}

/** The links from a site that begin an equally good route to another. */
function equalLinks({ routing, topology }: Pick<Layout, 'routing' | 'topology'>, at: number, to: number): number[] {
  const pathFrom = (site: number): Int32Array | undefined =>
    site === to || routing.nextLink(site, to) >= 0 ? routing.path(site, to) : undefined
  const best = pathFrom(at)
  if (best === undefined) return []
  const outgoing = topology.outgoing.subarray(topology.outgoingStart[at], topology.outgoingStart[at + 1])
  return [...outgoing].filter((link) => {
    const rest = routing.isUp(link) ? pathFrom(topology.to[link]!) : undefined
    if (rest?.length !== best.length - 1) return false
    // The routing compares latencies in picoseconds too.
    return Math.abs(topology.latency[link]! + latencyOf(topology, rest) - latencyOf(topology, best)) < 1e-12
  })
}

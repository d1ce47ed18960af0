import { SimulationError } from '../../errors.ts'
import { warnOfNoEffect } from '../../options.ts'
import { checkRoute } from '../topology/checked-routing.ts'
import { ShortestPaths } from '../topology/shortest-paths.ts'
import { Topology } from '../topology/topology.ts'
import type { FlowOptions, FluidPreset } from './flow-rules.ts'
import type { Fluid } from './fluid.ts'
import { SHARED } from './shares.ts'

/** What a fluid network reads of a topology. */
export interface TopologyLinks {
  readonly hosts: number
  readonly links: number
  readonly latency: ArrayLike<number>
  readonly bandwidth: ArrayLike<number>
  /** False for a way back that is not there. Default: all links are there. */
  has?(link: number): boolean
  /** How a host is called in messages. Default: its number. */
  name?(host: number): string
}

/** Which way flows go: ids of links, in order. */
export interface FlowRouting {
  path(from: number, to: number): ArrayLike<number>
}

/** What a flow uses of each constraint: first those that the links of its route are, then others of its way back. */
export interface FlowUses {
  readonly constraints: number[]
  readonly weights: number[]
}

/** What the uses of a flow hang on: a fluid network. */
interface Links {
  readonly preset: FluidPreset
  readonly fluid: Fluid
  constraintOf(link: number): number
}

/**
 * Fills in the uses of a flow.
 * @param passes by link of the route: times the flow is on it
 * @throws SimulationError when there is no such link, or a route has a loop
 */
export function findUses(
  { constraints, weights }: FlowUses,
  network: Links,
  route: ArrayLike<number>,
  { reverse = [], passes }: FlowOptions,
): void {
  // Setting the length to 0 would free their storage.
  while (constraints.length > 0) constraints.pop()
  while (weights.length > 0) weights.pop()
  if (passes !== undefined && passes.length !== route.length) {
    throw new SimulationError(`A flow, passes has ${passes.length} entries: expected ${route.length}, one per link.`)
  }
  for (let i = 0; i < route.length; i++) {
    const constraint = network.constraintOf(route[i]!)
    if (constraints.includes(constraint)) throw twice('route', route[i]!)
    const times = passes === undefined ? 1 : passes[i]!
    if (!(times >= 1 && times < Infinity)) {
      throw new SimulationError(`A flow, passes = ${times} over link ${route[i]}: expected a finite number >= 1.`)
    }
    constraints.push(constraint)
    weights.push(times)
  }
  // @source SimGrid 3.32, NetworkCm02Model: it adds up the uses of a link forth and back, and takes the larger on a fat pipe
  const { crossTraffic } = network.preset
  for (let i = 0; i < reverse.length; i++) {
    const constraint = network.constraintOf(reverse[i]!)
    for (let j = 0; j < i; j++)
      if (network.constraintOf(reverse[j]!) === constraint) throw twice('return route', reverse[i]!)
    if (crossTraffic === 0) continue
    const at = constraints.indexOf(constraint)
    if (at < 0) {
      constraints.push(constraint)
      weights.push(crossTraffic)
    } else if (network.fluid.shares.policy[constraint] === SHARED) {
      weights[at]! += crossTraffic * (at < route.length && passes !== undefined ? passes[at]! : 1)
    }
  }
}

function twice(what: 'route' | 'return route', link: number): SimulationError {
  return new SimulationError(
    `A ${what} passes link ${link} twice: expected no loop. Use "passes" for a flow that crosses a link several times.`,
  )
}

export type HostRoutes = ReturnType<typeof hostRoutes>

/** Which way flows between the hosts of a topology go, and errors that name both hosts. */
export function hostRoutes(topology: TopologyLinks, routing: FlowRouting) {
  if (typeof routing?.path !== 'function')
    throw new SimulationError('A fluid network over a topology, routing has no path(): pass routingOf(topology).')
  if (topology instanceof Topology && routing instanceof ShortestPaths) warnOfParallelLinks(topology)
  const { hosts } = topology
  const has = (host: number): boolean => Number.isInteger(host) && host >= 0 && host < hosts
  const name = (host: number): string => topology.name?.(host) ?? String(host)
  /** For messages: ` from host "a" to host "b"`. */
  const ends = (from: number, to: number): string => ` from host "${name(from)}" to host "${name(to)}"`
  const path = (from: number, to: number): ArrayLike<number> => {
    const links = routing.path(from, to)
    if (topology instanceof Topology && links.length > 0) checkRoute(topology, from, to, links)
    return links
  }
  /**
   * Ids of links; none from a host to itself.
   * @throws SimulationError when there is no such host, or no way
   */
  const route = (from: number, to: number): ArrayLike<number> => {
    if (!(has(from) && has(to))) {
      throw new SimulationError(
        `A flow from host ${from} to host ${to}: expected ids of hosts, integers from 0 to ${hosts - 1}.`,
      )
    }
    const links = path(from, to)
    if (links.length > 0 || from === to) return links
    throw new SimulationError(`A flow${ends(from, to)}: the routing gives a route without links, expected one or more.`)
  }
  /**
   * The way that acknowledgements of a flow take.
   * @param preset whose rules ask for them
   * @throws SimulationError when there is none
   */
  const reverse = (from: number, to: number, preset: string): ArrayLike<number> => {
    try {
      return path(to, from)
    } catch (cause) {
      throw new SimulationError(
        `A flow${ends(from, to)}: under preset "${preset}" acknowledgements need a return route. ` +
          `${(cause as Error).message} Or use a preset without cross-traffic, such as "max-min".`,
        { cause },
      )
    }
  }
  return { hosts, ends, route, reverse }
}

/** Shortest paths take one of several links between two hosts: the others carry nothing. */
function warnOfParallelLinks(topology: Topology): void {
  const { hosts, outgoing, outgoingStart, to } = topology
  /** By host: 1 + the last host from which a link to it was seen; 0 for none. */
  const seen = new Int32Array(hosts)
  for (let host = 0; host < hosts; host++)
    for (let i = outgoingStart[host]!; i < outgoingStart[host + 1]!; i++) {
      const other = to[outgoing[i]!]!
      if (seen[other] === host + 1) {
        warnOfNoEffect(
          `Several links lead from host "${topology.name(host)}" to host "${topology.name(other)}": shortest-path routing puts all flows of a fluid network on ` +
            'one of them. Merge them into one link with the total bandwidth, or give a routing that spreads flows over them.',
        )
        return
      }
      seen[other] = host + 1
    }
}

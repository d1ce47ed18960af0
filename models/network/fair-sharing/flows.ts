import {
  type ActivityId,
  arrivals,
  FluidNetwork,
  Order,
  routingOf,
  type Simulation,
  topologies,
  type Topology,
} from '../../../engine/index.ts'
import { jainIndex } from '../../algorithms/formulas/fairness.ts'
import type { Sharing } from './parameters.ts'
import { aloneRate } from './theory.ts'

/**
 * Starts the flows of a run.
 * @returns a function that reads its metrics
 */
export function startFlows(sim: Simulation, p: Sharing) {
  const { topology, routes, bottleneck } = patternOf(p)
  const routing = routingOf(topology)
  const network = FluidNetwork.of(sim, topology, { routing, duplex: p.duplex, preset: p.preset })
  const sizes = sim.stream('size')
  const seen = {
    meanTransferTime: sim.tally('transfer time'),
    slowdown: sim.tally('slowdown'),
    p99Slowdown: sim.quantiles('slowdown'),
    meanFlows: sim.timeWeighted('flows', 0),
  }
  /** Metrics of a batch; NaN until measured, and where there is no such flow. */
  const batch = { shortRate: NaN, longRate: NaN, fairness: NaN, makespan: NaN }
  let left = Infinity
  /** The longest latency of a flow so far, s. */
  let slowest = 0

  /** Links 2k and 2k + 1 are the two directions of a connection; in half duplex both use link 2k. */
  const shared = (link: number): number => (p.duplex === 'half' ? link & ~1 : link)
  const links = (path: ArrayLike<number>): ArrayLike<number> => (p.duplex === 'half' ? Array.from(path, shared) : path)

  function start({ from, to, long }: Route): ActivityId {
    const startedAt = sim.now
    const bytes = p.size.sample(sizes)
    const route = links(routing.path(from, to))
    const reverse = links(routing.path(to, from))
    const alone = (bytes * 8) / aloneRate(p, long)
    const latency = network.latency(route)
    if (latency > slowest) slowest = latency
    const end = (): void => {
      const time = sim.now - startedAt
      seen.meanTransferTime.record(time)
      seen.slowdown.record((time - latency) / alone)
      seen.p99Slowdown.record((time - latency) / alone)
      seen.meanFlows.add(-1)
      if (--left > 0) return
      batch.makespan = sim.now
      // Stop now, so that time averages cover only the batch.
      sim.stop()
    }
    seen.meanFlows.add(1)
    return network.start(route, bytes, end, undefined, { rateLimit: p.rateLimit, reverse })
  }

  /** Starts a batch and samples its rates once all flows are active. */
  function startAll(): void {
    const short: ActivityId[] = []
    const long: ActivityId[] = []
    for (const route of routes) for (let i = 0; i < route.flows; i++) (route.long ? long : short).push(start(route))
    left = short.length + long.length
    const ratesOf = (flows: readonly ActivityId[]): number[] => flows.map((id) => network.rate(id))
    const look = (): void => {
      // Short flows may end before the latency of the longest route has elapsed; then there is no such instant.
      if (left < short.length + long.length) return
      batch.shortRate = mean(ratesOf(short))
      batch.longRate = mean(ratesOf(long))
      batch.fairness = jainIndex(ratesOf([...short, ...long])) ?? NaN
    }
    // Late in the instant at which the longest latency has elapsed: all flows are active and rates are up to date.
    sim.schedule(slowest, look, Order.late)
  }

  if (p.load === 'batch') startAll()
  else {
    const choices = sim.stream('route')
    arrivals(sim, { rate: p.flowRate, stream: sim.stream('interarrival') }, () => {
      start(routes[routes.length === 1 ? 0 : choices.integer(0, routes.length - 1)]!)
    })
  }
  return () => ({ ...seen, ...batch, utilisation: network.utilisation(shared(bottleneck)) })
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, each) => sum + each, 0) / values.length
}

interface Pattern {
  readonly topology: Topology
  readonly routes: readonly Route[]
  /** The monitored link: the one shared by the most flows. */
  readonly bottleneck: number
}

/** Where flows go, and how many there are in a batch. */
interface Route {
  readonly from: number
  readonly to: number
  readonly flows: number
  /** Whether it is the route that crosses every link of the parking-lot pattern, a line of links. */
  readonly long: boolean
}

function patternOf(p: Sharing): Pattern {
  const { width, flows, bandwidth, otherBandwidth, latency } = p
  const links = { latency, bandwidth }
  const route = (from: number, to: number): Route => ({ from, to, flows, long: false })
  const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i)
  switch (p.pattern) {
    case 'single':
      return { topology: topologies.line(2, links), routes: [route(0, 1)], bottleneck: 0 }
    case 'parking-lot': {
      const ofLink = (a: number): number => (a === 0 ? bandwidth : otherBandwidth)
      const topology = topologies.line(width + 1, { latency, bandwidth: ofLink })
      const long = { from: 0, to: width, flows: p.longFlows, long: true }
      return { topology, routes: [long, ...upTo(width).map((i) => route(i, i + 1))], bottleneck: 0 }
    }
    case 'incast': {
      // Host 0 receives; link 1 leads from the hub to it.
      const senders = upTo(width).map((i) => route(i + 1, 0))
      return { topology: topologies.star(width + 1, links), routes: senders, bottleneck: 1 }
    }
    case 'all-to-all': {
      const hosts = upTo(width + 1)
      const pairs = hosts.flatMap((a) => hosts.filter((b) => b !== a).map((b) => route(a, b)))
      return { topology: topologies.star(width + 1, links), routes: pairs, bottleneck: 0 }
    }
    case 'dumbbell': {
      const access = { latency, bandwidth: otherBandwidth }
      const topology = topologies.dumbbell(width, width, { access, bottleneck: links })
      return { topology, routes: upTo(width).map((i) => route(i, width + i)), bottleneck: 4 * width }
    }
  }
}

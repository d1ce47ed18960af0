import { laws } from '../../../engine/index.ts'
import type { OpenQueue } from '../../framework/run-length/open-queue.ts'
import type { Settings } from './parameters.ts'
import { longestFinger } from './routes.ts'

/** Lookups per second and node that miss its cache. */
function asked({ strategy, arrivalRate, cached }: Settings): number {
  return strategy === 'everywhere' ? arrivalRate : arrivalRate * (1 - cached)
}

/** Requests per second at one name server; for the strategy servers, at one that holds `names` names. */
function requestRate(p: Settings, names = p.nodes / p.servers): number {
  const { strategy, nodes, updateRate } = p
  if (strategy === 'everywhere') return asked(p) + nodes * updateRate
  const rate = asked(p) + updateRate
  // A node serves lookups of its own name itself.
  if (strategy === 'overlay') return rate * (meanHops(nodes) + 1 / nodes)
  return rate * (strategy === 'central' ? nodes : names)
}

/** Offered load as a fraction of the total capacity of the name servers. */
export function utilisation(p: Settings): number {
  return requestRate(p) / p.serviceRate
}

/** Utilisation of the busiest name server. */
export function load(p: Settings): number {
  return requestRate(p, Math.ceil(p.nodes / p.servers)) / p.serviceRate
}

/**
 * Mean response time of a lookup, s; undefined when the load is not below 1.
 * @source M/M/1 queues, in tandem where requests are forwarded: Kleinrock, Queueing Systems vol. 1 (1975), sections 3.2
 * and 4.8.
 */
export function meanLookup(p: Settings): number | undefined {
  if (load(p) >= 1) return undefined
  const { strategy, nodes, servers, serviceRate, latency } = p
  const visit = (names?: number): number => 1 / (serviceRate - requestRate(p, names))
  if (strategy === 'everywhere') return visit()
  const share = 1 - p.cached
  const onTheWay = messages(p) * latency
  if (strategy === 'overlay') return share * (meanHops(nodes) + 1 / nodes) * visit() + onTheWay
  if (strategy === 'central') return share * visit() + onTheWay
  // Some servers have one name more than others.
  const fewer = Math.floor(nodes / servers)
  const withMore = ((nodes % servers) * (fewer + 1)) / nodes
  return share * (withMore * visit(fewer + 1) + (1 - withMore) * visit(fewer)) + onTheWay
}

/** Messages per lookup: none with full replication, otherwise one per hop and the reply. */
export function messages({ strategy, nodes, cached }: Settings): number {
  if (strategy === 'everywhere') return 0
  return (1 - cached) * (strategy === 'overlay' ? meanHops(nodes) + 1 - 1 / nodes : 2)
}

/** Lookup messages per second and node. */
export function lookupTraffic(p: Settings): number {
  return p.arrivalRate * messages(p)
}

/** Update messages per second in total: to every other node, or to the server of the name. */
export function updateTraffic({ strategy, nodes, updateRate }: Settings): number {
  const each = { everywhere: nodes - 1, central: 1, servers: 1, overlay: strategy === 'overlay' ? meanHops(nodes) : 0 }
  return nodes * updateRate * each[strategy]
}

/** Mean number of hops to a name, over all distances on such a ring: about half of the binary logarithm of its size. */
export function meanHops(nodes: number): number {
  const known = new Map<number, number>()
  /** Total hops to all nodes less than `distance` ahead: beyond the longest finger, one hop plus the rest. */
  const hopsBelow = (distance: number): number => {
    if (distance <= 1) return 0
    const before = known.get(distance)
    if (before !== undefined) return before
    const step = longestFinger(nodes, distance - 1)
    const hops = hopsBelow(step) + (distance - step) + hopsBelow(distance - step)
    known.set(distance, hops)
    return hops
  }
  return hopsBelow(nodes) / nodes
}

/** One queue per name server. */
export function queues(p: Settings): readonly OpenQueue[] {
  const { strategy, nodes, servers, serviceRate } = p
  const copies = { central: 1, servers, everywhere: nodes, overlay: nodes }[strategy]
  return [{ rate: requestRate(p), service: laws.exponential(1 / serviceRate), servers: 1, copies }]
}

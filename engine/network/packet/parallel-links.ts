import type { Topology } from '../topology/topology.ts'
import type { Link } from './link.ts'

/**
 * Equal links between the same two hosts, as one: a packet takes the link that can transmit it first. Packets then wait as in
 * one queue in front of all of them.
 */
export type ParallelLinks = readonly Link[]

/** The link that a packet of that size takes if it is sent now; one that is down only where all are. */
export function soonest(links: ParallelLinks, bytes: number): Link {
  let best = links[0]!
  let least = Infinity
  const { now } = best.sim
  for (const link of links) {
    const end = link.isUp ? link.medium.idleFrom(now) + link.transmissionTime(bytes) : Infinity
    if (end >= least) continue
    best = link
    least = end
  }
  return best
}

/**
 * Finds the links that have equal ones beside them: those from the same host to the same one, with one latency and bandwidth.
 * @param links by id
 * @returns by the id of each such link, it and all that are equal to it; undefined where none has one
 */
export function parallelLinks(links: readonly Link[], { from, hosts }: Topology): ParallelLinks[] | undefined {
  const found: ParallelLinks[] = []
  for (const ids of idsByEnds(links, from, hosts)) {
    for (const id of ids) {
      if (found[id] !== undefined) continue
      const { latency, bandwidth } = links[id]!
      const equal = ids.filter((other) => links[other]!.latency === latency && links[other]!.bandwidth === bandwidth)
      if (equal.length === 1) continue
      const together = equal.map((other) => links[other]!)
      for (const other of equal) found[other] = together
    }
  }
  return found.length === 0 ? undefined : found
}

/** The ids of links that have both ends in common, where there are several. A network may have a million links, most of them alone. */
function idsByEnds(links: readonly Link[], from: Int32Array, hosts: number): Iterable<number[]> {
  const first = new Map<number, number>()
  const several = new Map<number, number[]>()
  links.forEach(({ end }, id) => {
    const ends = from[id]! * hosts + end
    const other = first.get(ends)
    if (other === undefined) first.set(ends, id)
    else several.set(ends, [...(several.get(ends) ?? [other]), id])
  })
  return several.values()
}

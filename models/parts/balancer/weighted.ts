import type { RandomStream } from '../../../engine/index.ts'
import type { Policy, Server } from './server.ts'

/** What a policy minimises, before it is divided by the weight. */
export type Cost = (server: Server) => number

export const random = (stream: RandomStream): Policy => ({ choose: (servers) => drawn(servers, stream) })

/**
 * Smooth weighted round-robin: 5:1:1 gives a a b a c a a, and not five turns of the first in a row.
 * @source nginx, `ngx_http_upstream_get_peer`
 */
export const roundRobin = (): Policy => ({
  choose(servers) {
    let best = servers[0]!
    let total = 0
    for (const server of servers) {
      server.credit += server.weight
      total += server.weight
      if (server.credit > best.credit) best = server
    }
    best.credit -= total
    return best
  },
})

/** The server with the least cost per weight, of a few distinct ones sampled by weight; of all, ties are drawn by weight. */
export function bestOf(few: number, cost: Cost, stream: RandomStream): Policy {
  return {
    choose(servers) {
      if (servers.length > few) return cheapest(sample(few, servers, stream), cost)[0]!
      const tied = cheapest(servers, cost)
      return tied.length === 1 ? tied[0]! : drawn(tied, stream)
    },
  }
}

/** The same for a few that are drawn independently, so that one may come up twice; ties go to the first. */
export const bestOfAny = (few: number, cost: Cost, stream: RandomStream): Policy => ({
  choose(servers) {
    const some: Server[] = []
    while (some.length < few) some.push(drawn(servers, stream))
    return cheapest(some, cost)[0]!
  },
})

function cheapest(servers: readonly Server[], cost: Cost): Server[] {
  const found: Server[] = []
  let least = Infinity
  for (const server of servers) {
    // A program may give a weight of 0.
    const each = server.weight === 0 ? Infinity : cost(server) / server.weight
    if (each > least) continue
    if (each < least) found.length = 0
    least = each
    found.push(server)
  }
  return found
}

function sample(few: number, servers: readonly Server[], stream: RandomStream): Server[] {
  const left = [...servers]
  return Array.from({ length: few }, () => left.splice(left.indexOf(drawn(left, stream)), 1)[0]!)
}

function drawn(servers: readonly Server[], stream: RandomStream): Server {
  let total = 0
  for (const { weight } of servers) total += weight
  let left = stream.uniform01() * total
  for (const server of servers) if ((left -= server.weight) < 0) return server
  return servers.at(-1)!
}

import type { RandomStream } from '../../../engine/index.ts'
import type { Policy, Server } from './server.ts'

// The policies for servers of equal weight, which need less work for each job than their weighted forms.

export const random = (stream: RandomStream): Policy => ({
  choose: (servers) => servers[Math.floor(stream.uniform01() * servers.length)]!,
})

/**
 * A server that cannot be chosen loses its turn.
 * @param keepsPositions whether servers out of rotation keep their positions, so that an ejection does not shift
 *   the others
 */
export function roundRobin(keepsPositions: boolean): Policy {
  let all: readonly Server[] = []
  let turn = -1
  return {
    setServers: (available, servers) =>
      void (all = keepsPositions && servers.length > available.length ? servers : available),
    choose(servers) {
      for (;;) {
        const next = all[(turn = (turn + 1) % all.length)]!
        if (servers === all || servers.includes(next)) return next
      }
    },
  }
}

export const leastLoaded = (stream: RandomStream): Policy => ({ choose: (servers) => leastOf(servers, stream) })

/** The least loaded of a few distinct servers sampled at random; ties go to the first one sampled. */
export function bestOf(few: number, stream: RandomStream): Policy {
  // The servers drawn after the first, as sorted offsets from it.
  const before: number[] = []
  return {
    choose(servers) {
      const { length } = servers
      if (length <= few) return leastOf(servers, stream)
      const first = Math.floor(stream.uniform01() * length)
      let best = first
      before.length = 0
      for (let drawn = 1; drawn < few; drawn++) {
        let steps = 1 + Math.floor(stream.uniform01() * (length - drawn))
        let index = 0
        for (; index < before.length && steps >= before[index]!; index++) steps++
        if (drawn + 1 < few) before.splice(index, 0, steps)
        const other = (first + steps) % length
        if (servers[other]!.load.inside < servers[best]!.load.inside) best = other
      }
      return servers[best]!
    },
  }
}

function leastOf(servers: readonly Server[], stream: RandomStream): Server {
  let least = Infinity
  let ties = 0
  let index = 0
  for (let i = 0; i < servers.length; i++) {
    const { inside } = servers[i]!.load
    if (inside < least) {
      least = inside
      ties = 1
      index = i
    } else if (inside === least) ties++
  }
  let skipped = ties === 1 ? 0 : Math.floor(stream.uniform01() * ties)
  while (skipped > 0) if (servers[++index]!.load.inside === least) skipped--
  return servers[index]!
}

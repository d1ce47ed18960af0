import type { RandomStream } from '../../../engine/index.ts'

/** Knows the members of the swarm and returns random ones on request. */
export function makeTracker(stream: RandomStream) {
  /** Members in no particular order, and where each stands there. */
  const members: number[] = []
  const position: number[] = []
  return {
    add(peer: number): void {
      position[peer] = members.push(peer) - 1
    },
    remove(peer: number): void {
      const last = members.pop()!
      if (last === peer) return
      members[position[peer]!] = last
      position[last] = position[peer]!
    },
    /** Up to `count` distinct random members besides the one who asks, in random order. */
    list(asking: number, count: number): number[] {
      const others = members.length - 1
      const own = position[asking]!
      return stream.sampleIndices(others, Math.min(count, others)).map((at) => members[at < own ? at : at + 1]!)
    },
  }
}

export type Tracker = ReturnType<typeof makeTracker>

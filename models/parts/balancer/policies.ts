import type { RandomStream, Simulation } from '../../../engine/index.ts'
import type { Job } from '../../contract/parts/job.ts'
import type { Service } from '../../contract/parts/service.ts'
import { Ring } from '../../shared/hashing/ring.ts'

/** A service that can be picked, and its weight. */
export interface Candidate {
  readonly service: Service
  readonly weight: number
}

/** What policies may need. */
export interface PolicyOptions {
  readonly sim: Simulation
  /** Of the balancer. */
  readonly name: string
  /** On the ring, for each member. */
  readonly points: number
}

/** Picks the service for a job. */
export type Choose = (job: Job) => Service

/** Sets up the choice; called whenever a service joins or leaves. @param candidates at least one */
export type Policy = (candidates: readonly Candidate[]) => Choose

export const policyNames = [
  'random',
  'round-robin',
  'least-loaded',
  'best-of-2',
  'best-of-3',
  'best-of-5',
  'weighted',
  'hash',
] as const

export const policies: Readonly<Record<(typeof policyNames)[number], (options: PolicyOptions) => Policy>> = {
  random: (options) => {
    const stream = streamOf(options)
    return (candidates) => {
      const members = servicesOf(candidates)
      return () => members[Math.floor(stream.uniform01() * members.length)]!
    }
  },
  'round-robin': () => {
    let turn = -1
    return (candidates) => {
      const members = servicesOf(candidates)
      return () => members[(turn = (turn + 1) % members.length)]!
    }
  },
  'least-loaded': (options) => {
    const stream = streamOf(options)
    return (candidates) => {
      const members = servicesOf(candidates)
      return () => leastLoaded(members, stream)
    }
  },
  'best-of-2': (options) => bestOf(2, streamOf(options)),
  'best-of-3': (options) => bestOf(3, streamOf(options)),
  'best-of-5': (options) => bestOf(5, streamOf(options)),
  weighted: (options) => {
    const stream = streamOf(options)
    return (candidates) => {
      const total = candidates.reduce((sum, { weight }) => sum + weight, 0)
      return () => {
        let left = stream.uniform01() * total
        for (const { service, weight } of candidates) if ((left -= weight) < 0) return service
        return candidates.at(-1)!.service
      }
    }
  },
  hash: ({ sim, name, points }) => {
    const ring = new Ring<Service>(sim, name, points)
    return (candidates) => {
      ring.share(servicesOf(candidates))
      return ({ key }) => ring.ownerOf(key)
    }
  },
}

const streamOf = ({ sim, name }: PolicyOptions): RandomStream => sim.stream(`${name}.choice`)

const servicesOf = (candidates: readonly Candidate[]): readonly Service[] => candidates.map(({ service }) => service)

/** The least loaded of a few distinct services sampled at random; ties go to the first one sampled. */
function bestOf(few: number, stream: RandomStream): Policy {
  return (candidates) => {
    const members = servicesOf(candidates)
    const { length } = members
    if (length <= few) return () => leastLoaded(members, stream)
    // Those drawn after the first one, as steps from it round the circle, in their order.
    const before: number[] = []
    return () => {
      const first = Math.floor(stream.uniform01() * length)
      let best = first
      before.length = 0
      for (let drawn = 1; drawn < few; drawn++) {
        let steps = 1 + Math.floor(stream.uniform01() * (length - drawn))
        let place = 0
        for (; place < before.length && steps >= before[place]!; place++) steps++
        if (drawn + 1 < few) before.splice(place, 0, steps)
        const other = (first + steps) % length
        if (members[other]!.inside < members[best]!.inside) best = other
      }
      return members[best]!
    }
  }
}

function leastLoaded(members: readonly Service[], stream: RandomStream): Service {
  let least = Infinity
  let ties = 0
  for (const { inside } of members) {
    if (inside < least) {
      least = inside
      ties = 1
    } else if (inside === least) ties++
  }
  let chosen = ties === 1 ? 0 : Math.floor(stream.uniform01() * ties)
  for (const member of members) if (member.inside === least && chosen-- === 0) return member
  return members[0]!
}

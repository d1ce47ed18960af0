import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import { among, type Among } from '../../framework/systems/parts/among.ts'
import { Job } from '../../framework/systems/calls/job.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { failure, type Failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { boolean, choice, count, duration } from '../../framework/model/definition.ts'
import { Ring } from '../../framework/policies/hash-ring.ts'
import { Vote } from '../../algorithms/voting/vote.ts'
import { observations } from '../../framework/systems/calls/seen.ts'

const parameters = {
  replicas: count(3, 'nodes', 'Replication factor: number of nodes that store each key, N.', { max: 10_000 }),
  reads: count(2, 'answers', 'Read quorum: number of replies that a read waits for, R.', { max: 10_000 }),
  writes: count(2, 'answers', 'Write quorum: number of acknowledgements that a write waits for, W.', { max: 10_000 }),
  leader: boolean(
    'Whether writes go through a leader (the first replica of the key). If so, reads go to a random quorum.',
  ),
  asks: choice(
    ['all', 'quorum'],
    'Which replicas receive each read or write: all, or only a random quorum; the other replicas then miss that write.',
  ),
  handOff: duration(
    'unlimited',
    'Hinted hand-off: interval between attempts to deliver missed writes to a node; unlimited: no hand-off.',
    { above: 0 },
  ),
  points: count(100, 'points', 'Virtual nodes per storage node on the consistent-hash ring.', { max: 100_000 }),
}

const metrics = {
  staleReads: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of reads that miss a write that completed before they began.',
  },
  readTime: { unit: 's', failure: 'failedReads', doc: 'Mean latency of successful reads.' },
  writeTime: { unit: 's', failure: 'failedWrites', doc: 'Mean latency of successful writes.' },
  failedReads: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of reads that failed to reach a quorum.' },
  failedWrites: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of writes that failed to reach a quorum.',
  },
} as const

/** The statistics of a replicated store. */
type StoreSeen = ReturnType<typeof observe>

const observe = observations(
  (sim, name) => {
    const kind = (word: string) => ({
      time: sim.tally(`${name}.${word}.time`),
      ended: sim.counter(`${name}.${word}.ended`),
      failures: sim.counter(`${name}.${word}.failures`),
    })
    return { reads: kind('reads'), writes: kind('writes'), stale: sim.tally(`${name}.stale`) }
  },
  {
    staleReads: ({ stale }) => stale.mean,
    readTime: ({ reads }) => reads.time.mean,
    writeTime: ({ writes }) => writes.time.mean,
    failedReads: ({ reads }) => reads.failures.count / reads.ended.count,
    failedWrites: ({ writes }) => writes.failures.count / writes.ended.count,
  },
)

/** Replicates each key on several nodes, with read and write quorums. */
export class ReplicatedStore extends CalledPart<typeof parameters> implements Service {
  readonly seen: StoreSeen
  private readonly among: Among
  private readonly ring: Ring<Service>
  private readonly stream: RandomStream
  private readonly versions = new Versions()
  private readonly handOff: HandOff | undefined
  private readonly tooFewNodes: Failure
  private ringMembers: readonly Service[] | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name, p } = this
    for (const key of ['reads', 'writes'] as const)
      if (p[key] > p.replicas)
        throw new RangeError(
          `${name}.${key} is ${p[key]} and ${name}.replicas ${p.replicas}: expected ${key} <= replicas.`,
        )
    this.among = among(options.calls)
    this.ring = new Ring((own) => sim.stream(`${name}.${own}`), p.points)
    this.stream = sim.stream(`${name}.choice`)
    this.handOff = p.handOff === Infinity ? undefined : handOffs(sim, p.handOff, this.versions)
    this.tooFewNodes = failure(name, 'down')
    this.seen = observe(sim, name)
  }

  *call(job: Job): ProcessBody<Outcome> {
    const { members } = this.among
    const { time, ended, failures } = job.write ? this.seen.writes : this.seen.reads
    if (members.length < this.p.replicas) {
      ended.increment()
      failures.increment()
      return this.tooFewNodes
    }
    if (members !== this.ringMembers) this.ring.share((this.ringMembers = members))
    const beganAt = this.sim.now
    this.inside++
    try {
      const outcome = yield* job.write ? this.write(job) : this.read(job)
      ended.increment()
      if (outcome === undefined) time.record(this.sim.now - beganAt)
      else failures.increment()
      return outcome
    } finally {
      this.inside--
    }
  }

  private *read(job: Job): ProcessBody<Outcome> {
    const { replicas, reads, leader, asks } = this.p
    const { versions } = this
    const { key } = job
    const owners = this.ring.ownersOf(key, replicas)
    const asked = leader || asks === 'quorum' ? this.sampleOf(owners, reads) : owners
    const acknowledged = versions.acknowledged(key)
    let newest = 0
    /** The version that each remote node had when it served the read. */
    const servedVersions = new Map<Service, number>()
    const onServed = (node: Service): void => void servedVersions.set(node, versions.of(node, key))
    const onGood = (node: Service, isLate: boolean): void => {
      if (!isLate) newest = Math.max(newest, servedVersions.get(node) ?? versions.of(node, key))
    }
    const outcome = yield* new Vote(this.sim, reads, { onGood, onServed }).ask(asked, job)
    if (outcome === undefined) this.seen.stale.record(newest < acknowledged ? 1 : 0)
    return outcome
  }

  private *write(job: Job): ProcessBody<Outcome> {
    const { replicas, writes, leader, asks } = this.p
    const { versions, handOff } = this
    const { key } = job
    const nodes = this.ring.ownersOf(key, handOff === undefined ? replicas : this.among.members.length)
    let owners = nodes.slice(0, replicas)
    const standIns = nodes.slice(replicas)
    const version = versions.next()
    /** For each stand-in node, the replica whose write it took. */
    const standsInFor = new Map<Service, Service>()
    const replace = (failed: Service): Service | undefined => {
      const standIn = standIns.shift()
      if (standIn !== undefined) standsInFor.set(standIn, standsInFor.get(failed) ?? failed)
      return standIn
    }
    const onGood = (node: Service): void => {
      const owner = standsInFor.get(node)
      if (owner === undefined) versions.put(node, key, version)
      else handOff!(owner, job, version)
    }
    // A node has the write as soon as it serves it, before its reply reaches the store.
    const onServed = (node: Service): void => {
      if (!standsInFor.has(node)) versions.put(node, key, version)
    }
    if (leader) {
      const outcome = yield* new Vote(this.sim, 1, { onGood, onServed }).ask([owners.shift()!], job)
      if (outcome !== undefined) return outcome
    }
    const missing = writes - (leader ? 1 : 0)
    if (asks === 'quorum') owners = this.sampleOf(owners, missing)
    const vote = new Vote(this.sim, missing, { onGood, onServed, replace })
    const outcome = yield* vote.ask(owners, job)
    if (outcome === undefined) versions.acknowledge(key, version)
    return outcome
  }

  private sampleOf(nodes: readonly Service[], size: number): Service[] {
    return this.stream.sampleIndices(nodes.length, size).map((i) => nodes[i]!)
  }
}

export default definePart({
  name: 'replicated-store',
  title: 'Replicates each key on several nodes, with read and write quorums',
  parameters,
  metrics,
  looksAt: () => ({ key: true, write: true }),
  // With R + W > N a read meets every completed write, unless a stand-in holds it or the replicas of a key change.
  always: ({ replicas, reads, writes, handOff }, _, { changesCopies }) =>
    reads + writes > replicas && handOff === Infinity && !changesCopies ? { staleReads: 0 } : {},
  formulas: 'it waits for quorums of replicas that depend on the keys',
  calls: 'choice',
  make: (sim, options) => new ReplicatedStore(sim, options),
})

/** The last write of a key that a node has missed. */
interface Hint {
  readonly job: Job
  readonly version: number
}

/** Stores a hint: a write that a replica has missed. */
type HandOff = (node: Service, job: Job, version: number) => void

/**
 * Hinted hand-off: keeps the writes for nodes that are down, and delivers them when the nodes respond again.
 * @param interval time between two attempts, s
 */
function handOffs(sim: Simulation, interval: number, versions: Versions): HandOff {
  const hintsByNode = new Map<Service, Map<number, Hint>>()

  function* handOver(node: Service, hints: Map<number, Hint>): ProcessBody {
    while (hints.size > 0) {
      yield* sim.delay(interval)
      for (const [key, { job, version }] of hints) {
        const copy = new Job(job.number, sim.now)
        copy.describeAs(job)
        copy.isOver = true
        copy.served = versions.put.bind(versions, node, key, version)
        if ((yield* node.call(copy)) !== undefined) break
        versions.put(node, key, version)
        if (hints.get(key)!.version === version) hints.delete(key)
      }
    }
    hintsByNode.delete(node)
  }

  return (node, job, version) => {
    let hints = hintsByNode.get(node)
    if (hints === undefined) {
      hintsByNode.set(node, (hints = new Map()))
      sim.spawn(handOver(node, hints))
    }
    hints.set(job.key, { job, version })
  }
}

/** The version of each key at each node. Of two writes, the one that began later wins. */
class Versions {
  private readonly byNode = new Map<Service, Map<number, number>>()
  private readonly latestAcknowledged = new Map<number, number>()
  private count = 0

  /** The version of a new write. */
  next(): number {
    return ++this.count
  }

  /** Records that a node has stored a write. */
  put(node: Service, key: number, version: number): void {
    let keys = this.byNode.get(node)
    if (keys === undefined) this.byNode.set(node, (keys = new Map()))
    keys.set(key, Math.max(version, keys.get(key) ?? 0))
  }

  /** The version of a key at a node; 0 if it has none. */
  of(node: Service, key: number): number {
    return this.byNode.get(node)?.get(key) ?? 0
  }

  /** Records that a write has been acknowledged to its caller. */
  acknowledge(key: number, version: number): void {
    this.latestAcknowledged.set(key, Math.max(version, this.acknowledged(key)))
  }

  /** The latest acknowledged version of a key; 0 if there is none. */
  acknowledged(key: number): number {
    return this.latestAcknowledged.get(key) ?? 0
  }
}

import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import { type Among, among } from '../../contract/parts/among.ts'
import type { Job } from '../../contract/parts/job.ts'
import { CalledPart, type Options } from '../../contract/parts/called-part.ts'
import { definePart } from '../../contract/parts/part.ts'
import { type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { boolean, choice, count, duration } from '../../definition.ts'
import { Ring } from '../../shared/hashing/ring.ts'
import { Vote } from '../../shared/voting/vote.ts'
import { type HandOff, handOffs } from './hand-off.ts'
import { metrics, observe, type StoreSeen } from './seen.ts'
import { Versions } from './versions.ts'

const parameters = {
  replicas: count(3, 'nodes', 'Nodes that keep each key, N.'),
  reads: count(2, 'answers', 'Answers that a read waits for, R.'),
  writes: count(2, 'answers', 'Answers that a write waits for, W.'),
  leader: boolean(
    'Whether a write goes to the first node of its key, and from there to the others; reads then go to any R of them.',
  ),
  asks: choice(
    ['all', 'quorum'],
    'Whom a request is sent to: all nodes of its key, or only as many as must answer, any of them; the others never hear of a write.',
  ),
  handOff: duration(
    'unlimited',
    'Time between tries to hand a node the writes that another took for it; unlimited: no other takes them.',
    { above: 0 },
  ),
  points: count(100, 'points', 'Points of each node on the ring of hashes.'),
}

/** Replicates each key on several nodes, with read and write quorums. */
export class ReplicatedStore extends CalledPart<typeof parameters> implements Service {
  readonly seen: StoreSeen
  private readonly among: Among
  private readonly ring: Ring<Service>
  private readonly stream: RandomStream
  private readonly versions = new Versions()
  private readonly handOff: HandOff | undefined
  private readonly few: Failure
  private known: readonly Service[] | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name, p } = this
    for (const key of ['reads', 'writes'] as const)
      if (p[key] > p.replicas)
        throw new RangeError(`${name}.${key} is ${p[key]} and ${name}.replicas ${p.replicas}: expected no more.`)
    this.among = among(options.calls)
    this.ring = new Ring(sim, name, p.points)
    this.stream = sim.stream(`${name}.choice`)
    this.handOff = p.handOff === Infinity ? undefined : handOffs(sim, p.handOff, this.versions)
    this.few = failure(name, 'down')
    this.seen = observe(sim, name)
  }

  *call(job: Job): ProcessBody<Outcome> {
    const { members } = this.among
    if (members.length < this.p.replicas) return this.few
    if (members !== this.known) this.ring.share((this.known = members))
    const beganAt = this.sim.now
    this.inside++
    try {
      const outcome = yield* job.write ? this.write(job) : this.read(job)
      const { time, ended, failures } = job.write ? this.seen.writes : this.seen.reads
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
    const homes = this.ring.ownersOf(key, replicas)
    const asked = leader || asks === 'quorum' ? this.anyOf(homes, reads) : homes
    const acknowledged = versions.acknowledged(key)
    let newest = 0
    /** What nodes behind a network had when they answered. */
    const had = new Map<Service, number>()
    const onServed = (node: Service): void => void had.set(node, versions.of(node, key))
    const onGood = (node: Service, isLate: boolean): void => {
      if (!isLate) newest = Math.max(newest, had.get(node) ?? versions.of(node, key))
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
    let homes = nodes.slice(0, replicas)
    const others = nodes.slice(replicas)
    const version = versions.next()
    /** For whom some have taken it. */
    const absent = new Map<Service, Service>()
    const replace = (failed: Service): Service | undefined => {
      const other = others.shift()
      if (other !== undefined) absent.set(other, absent.get(failed) ?? failed)
      return other
    }
    const onGood = (node: Service): void => {
      const home = absent.get(node)
      if (home === undefined) versions.put(node, key, version)
      else handOff!(home, job, version)
    }
    // It has the write before the store hears so.
    const onServed = (node: Service): void => {
      if (!absent.has(node)) versions.put(node, key, version)
    }
    if (leader) {
      const outcome = yield* new Vote(this.sim, 1, { onGood, onServed }).ask([homes.shift()!], job)
      if (outcome !== undefined) return outcome
    }
    const missing = writes - (leader ? 1 : 0)
    if (asks === 'quorum') homes = this.anyOf(homes, missing)
    const vote = new Vote(this.sim, missing, { onGood, onServed, replace })
    const outcome = yield* vote.ask(homes, job)
    if (outcome === undefined) versions.acknowledge(key, version)
    return outcome
  }

  private anyOf(nodes: readonly Service[], many: number): Service[] {
    return this.stream.sampleIndices(nodes.length, many).map((i) => nodes[i]!)
  }
}

export default definePart({
  name: 'replicated-store',
  title: 'Replicates each key on several nodes, with read and write quorums',
  parameters,
  metrics,
  looksAt: () => ({ key: true, write: true }),
  // Who reads asks somebody who has every write that is done, unless another keeps it for him or the nodes of a key change.
  always: ({ replicas, reads, writes, handOff }, _, { changesCopies }) =>
    reads + writes > replicas && handOff === Infinity && !changesCopies ? { staleReads: 0 } : {},
  calls: 'choice',
  make: (sim, options) => new ReplicatedStore(sim, options),
})

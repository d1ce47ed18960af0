import {
  inversionOf,
  type Law,
  type ProcessBody,
  type RandomStream,
  Resource,
  type Simulation,
  type TimeWeighted,
} from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { type Failure, failure, Occupied, type Outcome, type Service } from '../../contract/parts/service.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart, type Connections } from '../../contract/parts/part.ts'
import { poolOf, sharedBy } from '../../contract/parts/seen.ts'
import type { Parking, TimedCaller } from '../../contract/parts/attempt.ts'
import { amount, boolean, choice, count, durations } from '../../definition.ts'
import { Blocked } from './blocked.ts'
import { VisitShelf } from './shelf.ts'
import { metrics, StationSeen } from './seen.ts'
import { Visit } from './visit.ts'

const parameters = {
  servers: count(1, 'servers', 'Number of servers (threads, workers); each serves one job at a time.', {
    unlimited: true,
  }),
  work: durations('exponential(10ms)', 'Service time of a job, excluding calls to other parts.'),
  room: count('unlimited', 'jobs', 'Maximum number of jobs, waiting or in service; further jobs are rejected.'),
  discipline: choice(['fifo', 'lifo', 'priority'], 'Queue discipline: the order in which waiting jobs are served.'),
  holds: boolean({ default: true, doc: 'Whether a server stays occupied while its job calls other parts.' }),
  blocks: boolean('Whether a finished job keeps its server until the next station has room (blocking after service).'),
  crowding: amount(0, '1', 'Fraction by which a service time grows for each other job present when it starts.'),
}

/** Behind so many a call is parked: in a shorter queue most are served in time, and need their objects after all. */
const longQueue = 32

/** @param called kinds of the parts that it calls, where these are known beforehand */
function check({ blocks }: Resolved<typeof parameters>, called?: readonly string[]): string | undefined {
  if (!blocks || called === undefined || (called.length === 1 && called[0] === 'station')) return undefined
  return `blocks is true: expected it to call exactly one part, a station.`
}

/** Servers with a queue. Calls to other parts count as part of the service. */
export class Station extends Occupied implements Service {
  readonly name: string
  readonly sim: Simulation
  readonly seen: StationSeen
  readonly servers: Resource
  /** Servers doing their own work; undefined if the station calls nothing, as all busy ones then do. */
  readonly workers: TimeWeighted | undefined
  /** Multiplies the service times that start from now on. */
  slowness = 1
  /** Maximum number of jobs, waiting or in service. */
  readonly room: number
  readonly byPriority: boolean
  /** The failure that a rejected job gets. */
  readonly full: Failure
  private readonly work: Law
  private readonly inversion: ((uniform: number) => number) | undefined
  private readonly stream: RandomStream
  private readonly crowding: number
  readonly holds: boolean
  readonly callsOn: Service | undefined
  /** Where a job waits on its server for room; undefined where it does not. */
  private readonly blocker: Station | undefined
  /** Those who wait for room here. */
  blocked: Blocked | undefined = undefined
  readonly shelf = new VisitShelf(this)
  readonly spares: Visit[] = []
  private isRetired = false

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    super()
    const { name } = options
    const { servers, work, room, discipline, holds, blocks, crowding } = readOptions(name, parameters, options)
    this.name = name
    this.sim = sim
    this.work = work
    this.inversion = this.draw === ownDraw ? inversionOf(work) : undefined
    this.stream = sim.stream(`${poolOf(name)}.work`)
    this.room = room
    this.crowding = crowding
    this.holds = holds
    this.byPriority = discipline === 'priority'
    const next = options.calls === undefined ? undefined : calledBy(sim, options)
    if (blocks && !(next instanceof Station)) throw new RangeError(`${name}.${check({ blocks } as never, [])}`)
    this.blocker = blocks ? (next as Station) : undefined
    this.callsOn = blocks ? undefined : next
    this.servers = new Resource(sim, { name, capacity: servers, discipline })
    this.servers.shelve(this.shelf)
    this.workers = next && sim.timeWeighted(`${name}.workers`)
    this.full = failure(name, 'refused')
    this.seen = sharedBy(sim, name, (pool) => new StationSeen(sim, pool))
    this.seen.members.push(this)
  }

  /** Counts a job that a fault kept from it. */
  missed(fault: Failure): void {
    this.seen.count(fault)
  }

  /** Its servers count until their last job is done. */
  retire(): void {
    this.isRetired = true
    if (this.inside === 0) this.servers.setCapacity(0)
  }

  call(job: Job): ProcessBody<Outcome> {
    if (this.blocker !== undefined) return this.moveOn(job, this.blocker)
    return Visit.of(this, job).wait
  }

  /** See `Parks`. Faults and observers stand before `call`, and have to see each one. */
  parkCall(caller: TimedCaller): Parking | undefined {
    const isPlain = this.call === ownCall && this.blocker === undefined && this.blocked === undefined
    if (!isPlain || this.shelf.length < longQueue || this.inside >= this.room) return undefined
    if (!this.servers.joinShelf()) return undefined
    this.inside++
    return this.shelf.park(caller)
  }

  /** Seconds of work for one who comes now. */
  draw(): number {
    return this.work.sample(this.stream)
  }

  /** The same, or no more than the uniform that it is made of: under overload most are never served. */
  drawLazily(): number {
    return this.inversion === undefined ? this.draw() : this.stream.uniform01()
  }

  /** Seconds of work that begins now. @param drawn by `drawLazily` */
  workOf(drawn: number): number {
    return (this.inversion === undefined ? drawn : this.inversion(drawn)) * this.slowdown
  }

  /** How many times as long work takes that begins now. */
  get slowdown(): number {
    return this.crowding === 0 ? this.slowness : this.slowness * (1 + this.crowding * (this.inside - 1))
  }

  /** A job has gone. */
  left(): void {
    if (--this.inside === 0 && this.isRetired) this.servers.setCapacity(0)
    this.blocked?.admit()
  }

  /** Has a job go to the next station when that has room, and keeps its server until then. */
  private *moveOn(job: Job, next: Station): ProcessBody<Outcome> {
    const visit = new Visit(this, job)
    const refusal = yield* visit.wait
    if (refusal !== undefined) return refusal
    const blocked = (next.blocked ??= new Blocked(next.sim, next))
    const since = this.sim.now
    try {
      yield* blocked.enter(job)
    } finally {
      visit.leave()
    }
    if (job.frame !== undefined) job.frame.waited += this.sim.now - since
    try {
      const outcome = yield* next.call(job)
      visit.count(outcome)
      return outcome
    } finally {
      blocked.giveBack(job)
    }
  }
}

/** A subclass may have others. */
const { call: ownCall, draw: ownDraw } = Station.prototype

export default definePart({
  name: 'station',
  title: 'Servers with a queue, such as a web server, a database or a disk',
  parameters,
  metrics,
  added: { blocks: false },
  dependsOn: { holds: { blocks: false } },
  looksAt: ({ discipline }) => (discipline === 'priority' ? { priority: 'serves them in order of arrival' } : {}),
  signs: { utilisation: { above: 0.98, says: 'all servers are busy' } },
  places: 'servers',
  flow: ({ servers, work, room, holds, blocks }) => ({
    places: servers,
    room,
    work: work.mean,
    holds: holds && !blocks,
    isLimited: room < Infinity,
  }),
  calls: 'optional',
  suffers: ['slow'],
  check,
  make: (sim, options) => new Station(sim, options),
})

import type { RandomStream, Resource, Simulation } from '../../../engine/index.ts'
import { readByClass } from '../../systems/parts/classes.ts'
import type { Job } from '../../systems/calls/job.ts'
import type { Options } from '../../systems/parts/called-part.ts'
import { poolOf } from '../../systems/calls/seen.ts'
import { ClassSeen } from './class-seen.ts'
import { grows, parameters, roomOf, type Settings } from './parameters.ts'
import { Pool } from './pool.ts'
import type { StationSeen } from './seen.ts'

/** What applies to the jobs of one class. */
export interface JobClass {
  readonly p: Settings
  /** Undefined for jobs without a class. */
  readonly seen: ClassSeen | undefined
  /** Its jobs in the station, and those of them that wait. */
  inside: number
  waiting: number
}

/** A job in the queue that another may replace. */
export interface Sheddable {
  readonly job: Job
  /** Rejects it. */
  shed(): void
}

/** What the rules need of their station. */
interface Ruled {
  readonly name: string
  readonly sim: Simulation
  readonly servers: Resource
  readonly seen: StationSeen
}

/** What a station does beyond a plain queue: classes of requests, batches, a limited queue, a pool that grows, load shedding. */
export class Rules {
  /** What applies to all classes together. */
  readonly p: Settings
  readonly pool: Pool | undefined
  /** The jobs in the queue in order of arrival; undefined where none is ever dropped. */
  readonly waiting: Sheddable[] | undefined
  private readonly usual: JobClass
  private readonly classes = new Map<string, JobClass>()
  private readonly stream: RandomStream

  /** @returns undefined for a plain station, which then pays nothing for any of this */
  static of(station: Ruled, p: Settings, options: Options<typeof parameters>): Rules | undefined {
    const classes = readByClass(parameters, options)
    const sheds = p.whenFull !== 'reject' && p.room < Infinity
    const isPlain = classes === undefined && !sheds && p.queueLimit === Infinity && p.workPerItem === 0
    return isPlain ? undefined : new Rules(station, p, classes ?? new Map())
  }

  private constructor({ name, sim, servers, seen }: Ruled, p: Settings, classes: ReadonlyMap<string, Settings>) {
    this.p = p
    this.usual = { p, seen: undefined, inside: 0, waiting: 0 }
    for (const [one, own] of classes)
      this.classes.set(one, { ...this.usual, p: own, seen: ClassSeen.of(sim, name, one, seen) })
    this.stream = sim.stream(`${poolOf(name)}.work`)
    this.waiting = roomOf(p) < Infinity && p.whenFull.startsWith('drop') ? [] : undefined
    const changesSize = grows(p) || (p.whenFull === 'caller-runs' && p.servers < Infinity)
    this.pool = changesSize ? new Pool(sim, servers, p) : undefined
  }

  classOf(kind: string): JobClass {
    return this.classes.get(kind) ?? this.usual
  }

  /** Whether a class has used up a limit of its own, one below that of the station. @param waits whether its next job would wait */
  isAtLimit({ p: own, inside, waiting }: JobClass, waits: boolean): boolean {
    const { room, queueLimit } = this.p
    return (
      (own.room < room && inside >= own.room) || (waits && own.queueLimit < queueLimit && waiting >= own.queueLimit)
    )
  }

  /** The service time of a job, s, before any slowdown. */
  draw({ work, workPerItem }: Settings, job: Job): number {
    return work.sample(this.stream) + workPerItem * job.items
  }

  /** The waiting job that gives way to one that finds the station full, if any. */
  victimOf({ priority }: Job): Sheddable | undefined {
    if (this.waiting === undefined || this.p.whenFull === 'drop-oldest') return this.waiting?.[0]
    let victim: Sheddable | undefined
    // Among equals the newest goes, for it has waited least.
    for (const one of this.waiting)
      if (one.job.priority > priority && one.job.priority >= (victim?.job.priority ?? priority)) victim = one
    return victim
  }
}

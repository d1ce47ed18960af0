import {
  type Begun,
  type EndListener,
  type Resource,
  type Shelf,
  type Simulation,
  Stint,
  type TimeWeighted,
  type Waiter,
} from '../../../engine/index.ts'
import { brokenInvariant } from '../../contract/model/audit.ts'
import type { Job } from '../../systems/calls/job.ts'
import type { Failure, Outcome, Service } from '../../systems/calls/service.ts'
import type { Blocked } from './blocked.ts'
import type { StationSeen } from './seen.ts'

/** A station, as its visitors see it. */
export interface Host {
  readonly sim: Simulation
  /** The clock of `sim`, without a getter in between. */
  readonly clock: { readonly now: number }
  readonly servers: Resource
  /** Whom a job calls when its work is done, before it leaves. */
  readonly callsOn: Service | undefined
  /** Whether it keeps its server meanwhile. */
  readonly holds: boolean
  /** Undefined where it calls nobody: a job leaves when its work is done. */
  readonly workers: TimeWeighted | undefined
  readonly seen: StationSeen
  readonly byPriority: boolean
  readonly room: number
  readonly full: Failure
  inside: number
  /** Jobs that have released their server, and wait for the services that they call. */
  withoutServer: number
  readonly blocked: Blocked | undefined
  /** Where those in the queue are kept. */
  readonly shelf: Shelf<Visit>
  drawLazily(): number
  workOf(drawn: number): number
  left(): void
}

/** A job at a station: its place in the queue, its work, what it calls, and what is noted of it. */
export class Visit extends Stint<Outcome> implements EndListener<Outcome> {
  protected readonly station: Host
  readonly job: Job
  entered = 0
  /** As the station has drawn it. */
  work = 0
  /** What it has called, while that lasts. */
  private call: Begun<Outcome> | undefined = undefined
  /** What stands for it while it is kept as less. */
  keptAs: Begun<Outcome> | undefined = undefined

  constructor(station: Host, job: Job) {
    super(station.servers, station.byPriority ? { priority: job.priority } : undefined)
    this.station = station
    this.job = job
  }

  override attach(waiter: Waiter): void {
    const { station, job } = this
    if (station.blocked === undefined && station.inside < station.room && job.dropped === false) station.inside++
    else if (!this.isLetIn(waiter)) return
    this.entered = station.clock.now
    // Drawn when the call comes: what others do meanwhile changes nothing of it.
    this.work = station.drawLazily()
    job.waits = true
    this.waiter = waiter
    this.resource.enter(this)
  }

  /** Takes a place, unless one is reserved for its job, or is refused. */
  private isLetIn(waiter: Waiter): boolean {
    const { station, job } = this
    const hasPlace = station.blocked?.hasPlace(job) ?? false
    if ((hasPlace || station.inside < station.room) && !job.dropped) {
      if (!hasPlace) station.inside++
      return true
    }
    if (hasPlace) station.left()
    station.seen.count(station.full)
    this.refuse(waiter, station.full)
    return false
  }

  override beginFor(listener: EndListener<Outcome> | undefined): Begun<Outcome> {
    super.beginFor(listener)
    return this.keptAs ?? this
  }

  orphan(): void {
    if (this.isQueued) this.station.servers.shelve(this.station.shelf)
  }

  /** Stands in the queue again as it did before. */
  restore(listener: EndListener<Outcome> | undefined): this {
    this.waiter = this
    this.listener = listener
    return this
  }

  protected begin(): number {
    const { station, job } = this
    job.waits = false
    if (job.frame !== undefined) job.frame.waited += station.clock.now - this.entered
    station.workers?.add(1)
    return station.workOf(this.work)
  }

  protected override workDone(): void {
    const { workers, callsOn } = this.station
    if (workers === undefined) return this.ended(undefined)
    workers.add(-1)
    if (callsOn === undefined) super.workDone()
    else this.callOn(callsOn)
  }

  private callOn(callsOn: Service): void {
    const { holds, sim } = this.station
    if (holds === false) {
      this.station.withoutServer++
      this.release()
    }
    const call = sim.enter(callsOn.call(this.job), this)
    if (call.done === true) this.ended(call.value as Outcome)
    else this.call = call
  }

  /** What it has called has answered, or it calls nobody and its work is done. */
  ended(outcome: Outcome): void {
    if (this.done) throw brokenInvariant(`A job has left "${this.resource.name}" twice`)
    this.call = undefined
    this.count(outcome)
    this.leave()
    this.waiter!.wake(outcome)
  }

  /** It stays on its server until the next station has room. */
  protected finish(): Outcome {
    return undefined
  }

  override detach(waiter: Waiter): void {
    const { call } = this
    if (call === undefined) return super.detach(waiter)
    call.listener = undefined
    call.cancel()
    this.leave()
  }

  protected givenUp(hadServer: boolean): void {
    const { station } = this
    if (hadServer) station.workers?.add(-1)
    station.left()
  }

  /** Notes how it has ended. */
  count(outcome: Outcome): void {
    const { seen, clock } = this.station
    seen.time.record(clock.now - this.entered)
    seen.count(outcome)
  }

  leave(): void {
    if (this.holding === false) this.station.withoutServer--
    // First: whoever has the server next is hindered by those who are still inside.
    this.station.left()
    this.release()
  }

  override describe(): string {
    return this.call === undefined ? super.describe() : `what "${this.resource.name}" calls`
  }
}

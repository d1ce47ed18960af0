import type { Begun, EndListener, Shelf } from '../../../engine/index.ts'
import { LeavableCall, type Parking, type TimedCaller } from '../../systems/calls/attempt.ts'
import { Job } from '../../systems/calls/job.ts'
import type { Outcome } from '../../systems/calls/service.ts'
import { Records } from './records.ts'
import { type Host, Visit } from './visit.ts'

/** Who waits for a visit on the shelf. */
type Waiting = Place | TimedCaller

/** A visit that waits: what its caller holds of it. When its turn comes it is made again. */
class Place implements Begun<Outcome> {
  private readonly job: Job
  private readonly records: Records<Waiting>
  private readonly index: number
  private hears: EndListener<Outcome> | undefined
  /** Once it has been taken off the shelf. */
  private visit: Visit | undefined = undefined

  constructor({ job, listener }: Visit, records: Records<Waiting>, index: number) {
    this.job = job
    this.hears = listener
    this.records = records
    this.index = index
  }

  get listener(): EndListener<Outcome> | undefined {
    return this.visit === undefined ? this.hears : this.visit.listener
  }

  set listener(listener: EndListener<Outcome> | undefined) {
    if (this.visit === undefined) this.hears = listener
    else this.visit.listener = listener
  }

  get done(): boolean {
    return this.visit?.done ?? false
  }

  get value(): unknown {
    return this.visit?.value
  }

  cancel(): void {
    if (this.visit === undefined) this.records.takeOut(this.index)
    this.visit!.cancel()
  }

  orphan(): void {
    const { job } = this
    if (this.visit === undefined && job instanceof LeavableCall && job.isOrphaned && this.hears === job)
      this.records.leave(this.index)
  }

  /** Its turn has come, or it is given up. */
  restore(station: Host): Visit {
    this.visit = new Visit(station, this.job).restore(this.hears)
    return this.visit
  }
}

/**
 * The queue of a station: a few numbers for each visit, and its job for as long as somebody waits for that. Visits are made again when their
 * turn comes.
 */
export class VisitShelf implements Shelf<Visit> {
  length = 0
  private readonly station: Host
  private readonly all: Records<Waiting>[] = []

  constructor(station: Host) {
    this.station = station
  }

  keep(visit: Visit): boolean {
    // A process that waits for it knows the visit itself.
    if (visit.waiter !== visit) return false
    const records = this.room()
    visit.keptAs = new Place(visit, records, records.last)
    this.add(records, visit, visit.keptAs as Place)
    return true
  }

  /** Takes in a call for which no visit is made before its turn comes. */
  park(caller: TimedCaller): Parking {
    const { station } = this
    const records = this.room()
    records.push(station.sim.now, station.drawLazily(), caller)
    this.length++
    return records
  }

  put(visit: Visit): boolean {
    const { job } = visit
    if (!(job instanceof LeavableCall && job.isOrphaned && visit.listener === job)) return false
    this.add(this.room(), visit, undefined)
    return true
  }

  takeFirst(): Visit {
    let records = this.all[0]!
    while (records.first === records.last || records.isGone(records.first)) {
      if (records.first === records.last) {
        this.all.shift()
        records = this.all[0]!
      } else records.first++
    }
    const visit = this.take(records, records.first++)
    if (records.first === records.last) {
      if (this.all.length === 1) records.clear()
      else this.all.shift()
    }
    return visit
  }

  takeLast(): Visit {
    const records = this.all.at(-1)!
    const visit = this.take(records, --records.last)
    if (records.first === records.last) this.all.pop()
    return visit
  }

  /** Takes one out that is given up. */
  takeOut(records: Records<Waiting>, index: number): void {
    const visit = this.take(records, index)
    visit.previous = visit
  }

  /** One visit that stands for each in turn: they differ in when they came, and reports of who waits look at nothing else. */
  *[Symbol.iterator](): Generator<Visit> {
    const any = new Visit(this.station, new Job(0, 0))
    for (const records of this.all) {
      for (let i = records.first; i < records.last; i++) {
        if (records.isGone(i)) continue
        any.since = records.enteredOf(i)
        yield any
      }
    }
  }

  private add(records: Records<Waiting>, { entered, work, job }: Visit, place: Place | undefined): void {
    records.push(entered, work, place)
    // Noted at once for when its caller leaves: then it would have to be fetched from memory.
    if (job instanceof LeavableCall) records.describe(records.newest, job, job.attempt, job.onLate)
    this.length++
  }

  private room(): Records<Waiting> {
    let last = this.all[this.all.length - 1]
    if (last === undefined || last.isFull) this.all.push((last = new Records(this, last)))
    return last
  }

  private take(records: Records<Waiting>, index: number): Visit {
    this.length--
    const waiting = records.leave(index)
    const visit = waiting instanceof Place ? waiting.restore(this.station) : this.remake(records, index, waiting)
    visit.since = visit.entered = records.enteredOf(index)
    visit.work = records.workOf(index)
    return visit
  }

  /** Makes the job again, and a visit for it. @param caller undefined where it has left */
  private remake(records: Records<Waiting>, index: number, caller: TimedCaller | undefined): Visit {
    const job = caller?.unpark() ?? records.orphanAt(index)
    job.waits = true
    const visit = new Visit(this.station, job).restore(job)
    if (job instanceof LeavableCall) job.work = visit
    return visit
  }
}

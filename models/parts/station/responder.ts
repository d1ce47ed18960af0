/** The server's side of policies with two sides: admission, replies, and the answers to probes. A plain station has none of it. */
import type { Simulation } from '../../../engine/index.ts'
import { Admitter, type Admitting, type ArrivingJob, type ChosenAdmission } from '../../framework/policies/admission.ts'
import { copyOfNote } from '../../framework/policies/note.ts'
import type { Caller, Exchange, Reply, Responder } from '../../framework/systems/calls/exchange.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { poolOf } from '../../framework/systems/calls/seen.ts'

/** What a responder needs of its station. */
interface Responding extends Omit<Admitting, 'callers'> {
  readonly name: string
  readonly isLimited: boolean
  inside(): number
}

type Times = Pick<Reply, 'wait' | 'work'>

export class StationResponder implements Responder {
  readonly sim: Simulation
  /** Undefined if the station admits all jobs. */
  admitter: Admitter | undefined = undefined
  /** The times of the last job that it has served. */
  last: Times = { wait: 0, work: 0 }
  private readonly station: Responding
  private readonly chosen: ChosenAdmission
  private readonly subscribers = new Set<Caller>()
  /** A snapshot of `subscribers`, made on demand after each change. */
  private callers: readonly Caller[] | undefined = undefined

  constructor(sim: Simulation, station: Responding, chosen: ChosenAdmission) {
    this.sim = sim
    this.station = station
    this.chosen = chosen
    this.start()
  }

  get mayReject(): boolean {
    return this.station.isLimited || this.chosen !== 'all'
  }

  /** Starts the policy, and again after a crash, in which it loses its state. */
  start(): void {
    const { sim, station, chosen } = this
    this.stop()
    this.last = { wait: 0, work: 0 }
    if (chosen === 'all') return
    const callers = (): readonly Caller[] => (this.callers ??= Object.freeze([...this.subscribers]))
    this.admitter = new Admitter(sim, `${poolOf(station.name)}.admission`, chosen, { ...station, callers })
  }

  stop(): void {
    if (this.admitter !== undefined) this.admitter.isOver = true
  }

  subscribe(caller: Caller, subscribes: boolean): void {
    if (subscribes) this.subscribers.add(caller)
    else this.subscribers.delete(caller)
    this.callers = undefined
    this.admitter?.changed()
  }

  probe(): Reply {
    return this.reply(this.last, undefined)
  }

  reply({ wait, work }: Times, job: ArrivingJob | undefined): Reply {
    const { admitter } = this
    const note = copyOfNote(admitter?.policy.note?.(job, admitter.server))
    return { inside: this.station.inside(), wait, work, note }
  }
}

/** One job at a station that has a responder. */
export class Stay {
  /** Undefined unless its caller reads the reply. */
  readonly exchange: Exchange | undefined
  private readonly responder: StationResponder
  private readonly job: Job
  /** Undefined until its work is done. */
  private times: Times | undefined = undefined
  /** Its time at the station without progress, s, once that is known. */
  wait = 0
  /** The job as the policy sees it, and whether that has admitted it and waits for its end. */
  private shown: ArrivingJob | undefined = undefined
  private isAdmitted = false
  private hasStarted = false

  constructor(responder: StationResponder, job: Job) {
    this.responder = responder
    this.job = job
    this.exchange = job.exchange?.server === responder ? job.exchange : undefined
    // The calls that the station makes for this job must not answer in its place.
    if (this.exchange !== undefined) job.exchange = undefined
  }

  /** Whether the policy admits it. */
  arrive(): boolean {
    const { admitter, sim } = this.responder
    if (admitter === undefined) return true
    const { kind, priority, key } = this.job
    const { channel, note } = this.exchange ?? {}
    this.shown = Object.freeze({ class: kind, priority, key, arrived: sim.now, caller: channel?.caller, note })
    return (this.isAdmitted = admitter.admits(this.shown))
  }

  /**
   * It gets a server.
   * @returns false if the policy drops it, which it cannot after a preemption
   */
  start(): boolean {
    if (this.hasStarted) return true
    this.hasStarted = true
    return this.responder.admitter?.starts(this.shown!) ?? true
  }

  /**
   * Its own work is done.
   * @param elapsed since it arrived, s
   */
  worked(elapsed: number): void {
    this.times = { wait: this.wait, work: Math.max(0, elapsed - this.wait) }
  }

  /** It has left, served or not. A second call does nothing. */
  leave(): void {
    if (!this.isAdmitted) return
    this.isAdmitted = false
    this.responder.admitter!.ended(this.shown!)
  }

  /** The station answers, or rejects it. */
  answer(): void {
    const { responder, exchange, times, wait } = this
    this.leave()
    if (times !== undefined) responder.last = times
    if (exchange !== undefined) exchange.reply = responder.reply(times ?? { wait, work: 0 }, this.shown)
  }
}

import type { EndListener, EventHandle, Simulation } from '../../../engine/index.ts'
import { Job } from '../../systems/calls/job.ts'
import type { Outcome, Service } from '../../systems/calls/service.ts'
import type { BackingOff } from '../../shared/retry/backoff.ts'

/** A job that a queue keeps until it is done. */
export interface Message extends BackingOff {
  readonly job: Job
  readonly acceptedAt: number
  /** Its partition, or else its key. */
  readonly group: number
  /** Its place in the queue: lower is earlier. */
  turn: number
  deliveries: number
  /** Whether a consumer has ever begun to work on it. */
  isStarted: boolean
  /** Whether it waits for a consumer. */
  waits: boolean
  /** Whether it is done, or dead. */
  isOver: boolean
}

/** What becomes of a job that is given to a consumer. */
interface Sender {
  readonly name: string
  /** How long a consumer may keep a job, s. */
  readonly visibility: number
  /** Time until a failed job is redelivered, s; Infinity if it is not told of failures, and only hears nothing. */
  readonly pause: number
  /** Whether a job that is done counts when another consumer may have it by then. */
  readonly hearsLate: boolean
  free(delivery: Delivery): void
  failed(message: Message, isLate: boolean): void
  end(message: Message, isDone: boolean): void
}

/** The time that a delivery takes if it fails at once and no pause follows, s; without it such a job would stop the clock. */
const roundTrip = 0.001

/** A job as one consumer has it. */
export class Delivery extends Job implements EndListener<Outcome> {
  readonly message: Message
  /** Whether the visibility time-out has expired. */
  isLate = false
  private readonly sim: Simulation
  readonly sender: Sender
  private timeOut: EventHandle | undefined = undefined
  /** When the work began, s; kept only if failed jobs return without a pause. */
  private beganAt: number | undefined = undefined

  constructor(sim: Simulation, message: Message, sender: Sender) {
    super(message.job.number, message.job.enteredAt)
    this.describeAs(message.job)
    // Until the consumer receives it.
    this.attempt = 0
    // Who sent it had his answer when it was accepted.
    this.isOver = true
    this.sim = sim
    this.message = message
    this.sender = sender
  }

  /** Whether its message was over before the consumer received it. */
  get isVoid(): boolean {
    return this.attempt === 0 && this.message.isOver
  }

  /** The consumer receives it before it can work on it. */
  prefetch(): void {
    this.attempt = ++this.message.deliveries
    this.startTimeOut()
  }

  begin(consumer: Service): void {
    const isReceived = this.attempt > 0
    if (!isReceived) this.attempt = ++this.message.deliveries
    if (this.sender.pause === 0) this.beganAt = this.sim.now
    this.sim.begin(consumer.call(this), this)
    if (!isReceived) this.startTimeOut()
  }

  /** The consumer gives it back untouched. @returns false if the queue has taken its message back already */
  recall(): boolean {
    if (this.isLate) return false
    if (this.timeOut !== undefined) this.sim.cancel(this.timeOut)
    if (this.attempt > 0) this.message.deliveries--
    return true
  }

  ended(outcome: Outcome): void {
    const { sender, message, isLate } = this
    if (outcome !== undefined && this.beganAt === this.sim.now) {
      this.sim.schedule(roundTrip, () => this.ended(outcome))
      return
    }
    if (outcome === undefined ? !isLate || sender.hearsLate : !isLate && sender.pause < Infinity) {
      if (!isLate && this.timeOut !== undefined) this.sim.cancel(this.timeOut)
      if (outcome === undefined) sender.end(message, true)
      else sender.failed(message, false)
    }
    sender.free(this)
  }

  private startTimeOut(): void {
    if (this.sender.visibility === Infinity) return
    this.timeOut = this.sim.timeOut(this.sender.visibility, () => {
      this.isLate = true
      this.sender.failed(this.message, true)
    })
  }
}

import type { Begun, EndListener, Simulation } from '../../../engine/index.ts'
import { Job } from './job.ts'
import type { Outcome, Service } from './service.ts'

/** What becomes of the work for a caller who has given up: all goes on, what waits for a server is dropped, or all is. */
export const cancellations = ['nothing', 'queued', 'all'] as const
export type Cancels = (typeof cancellations)[number]

/**
 * A call whose caller may go away before it ends, and hears nothing of it any more. The work behind it goes on, as in most real systems,
 * unless something is cancelled.
 */
export abstract class LeavableCall extends Job implements EndListener<Outcome> {
  protected readonly sim: Simulation
  readonly onLate: () => void
  /** What has been begun for it. */
  work: Begun<Outcome> | undefined = undefined

  /** @param onLate called when it ends well after its caller has left: that work was for nobody */
  constructor(sim: Simulation, job: Job, attempt: number, onLate: () => void) {
    super(job.number, job.enteredAt)
    this.describeAs(job)
    this.attempt = attempt
    this.sim = sim
    this.onLate = onLate
  }

  /** Makes the call. */
  send(service: Service): void {
    this.work = this.sim.begin(service.call(this), this)
  }

  /** Tells the caller, who is still there. */
  protected abstract answer(outcome: Outcome): void

  ended(outcome: Outcome): void {
    if (this.isOver) {
      if (outcome === undefined) this.onLate()
      return
    }
    this.isOver = true
    this.answer(outcome)
  }

  /** Its caller goes away. */
  leave(cancels: Cancels): void {
    if (this.isOver) return
    this.isOver = true
    if (cancels === 'all' || (cancels === 'queued' && this.waits)) {
      this.work!.listener = undefined
      this.work!.cancel()
    } else {
      this.dropped = cancels === 'queued'
      if (this.waits) this.work!.orphan?.()
    }
  }

  /** Whether nothing is of interest of it any more but that it ends well. */
  get isOrphaned(): boolean {
    return this.isOver && this.served === undefined && this.frame === undefined
  }
}

/** The rest of a call whose caller has left. */
export class OrphanedCall extends Job implements EndListener<Outcome> {
  private readonly onLate: () => void

  constructor(number: number, enteredAt: number, onLate: () => void) {
    super(number, enteredAt)
    this.onLate = onLate
    this.isOver = true
  }

  ended(outcome: Outcome): void {
    if (outcome === undefined) this.onLate()
  }
}

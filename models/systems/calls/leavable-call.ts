import type { Begun, EndListener, Simulation } from '../../../engine/index.ts'
import { Job } from './job.ts'
import type { Outcome, Service } from './service.ts'

/** What is cancelled when a caller gives up: nothing, work that waits for a server, or all work. */
export const cancellations = ['nothing', 'queued', 'all'] as const
export type Cancels = (typeof cancellations)[number]

/** Whether a few numbers say all about a job. */
export const isPlain = (job: Job): boolean =>
  job.served === undefined &&
  job.frame === undefined &&
  job.items === 1 &&
  job.payload === undefined &&
  job.tokens === undefined

/** Is told that the caller of a call goes away. @param isLate whether its time-out is the reason */
type Watcher = (cancels: Cancels, isLate: boolean) => void

/**
 * A call that its caller may abandon before it ends. The downstream work continues, as in most real systems,
 * unless something is cancelled.
 */
export abstract class LeavableCall extends Job implements EndListener<Outcome> {
  protected readonly sim: Simulation
  readonly onLate: () => void
  /** What has been begun for it. */
  work: Begun<Outcome> | undefined = undefined
  /** Only calls that are watched have this field, so that the others are no larger for it. */
  declare private watchers: Watcher[] | undefined

  /** @param onLate called if it succeeds after its caller has left (wasted work) */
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

  watch(watcher: Watcher): void {
    this.watchers = [...(this.watchers ?? []), watcher]
  }

  /** Its caller goes away. @param isLate whether its time-out is the reason */
  leave(cancels: Cancels, isLate = false): void {
    if (this.isOver) return
    if (this.watchers !== undefined) for (const watcher of this.watchers) watcher(cancels, isLate)
    this.isOver = true
    if (cancels === 'all' || (cancels === 'queued' && this.waits)) {
      this.work!.listener = undefined
      this.work!.cancel()
    } else {
      this.dropped = cancels === 'queued'
      if (this.waits) this.work!.orphan?.()
    }
  }

  /** Whether all that still matters is whether it succeeds. */
  get isOrphaned(): boolean {
    return this.isOver && isPlain(this)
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

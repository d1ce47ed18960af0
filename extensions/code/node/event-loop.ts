import { Order, type Simulation } from '../../../engine/index.ts'

/** The phases of Node's event loop in which callbacks run: `check` is that of `setImmediate`. */
export type Phase = 'timers' | 'poll' | 'check'

/** What holds the event loop of a copy, one after the other: requests for their `work`, and answers for their `workPerCall`. */
export interface Workload {
  /** The number of items that are no longer pending. */
  readonly done: number
  /** The number of items that work, or wait to. */
  readonly pending: number
  /**
   * Adds the answer to a call.
   * @param worked is told how long it has held the loop, s
   */
  answered?(kind: string, worked: (seconds: number) => void): void
}

interface Waiting {
  /** The value of `done` from which it can run. */
  readonly after: number
  readonly run: () => void
}

/**
 * The event loop of a copy. Callbacks take no time, but wait for the work of requests, in the order of Node: an
 * iteration handles the requests and I/O that were ready at its start, in their order, then immediates, then timers.
 * @source "The Node.js Event Loop" in the guides of Node; `uv_run` of libuv 1.45
 */
export class EventLoop {
  /** None where requests take no time. */
  workload: Workload = { done: 0, pending: 0 }
  private readonly sim: Simulation
  /** The callbacks of the present iteration, last first. */
  private current: Waiting[] = []
  private next: Record<Phase, Waiting[]> = { timers: [], poll: [], check: [] }
  private waiting = 0
  /** The value of `done` at which the requests of the present iteration are done. */
  private end = 0
  private isAdvancing = false
  /** Seconds of work in the busy periods that have ended, and the start of the present one. */
  private worked = 0
  private busySince = NaN
  /** The value of `done` at that start. It has not risen if the request was rejected, and so began no busy period. */
  private doneBefore = 0

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** Whether a callback can run at once. */
  get isFree(): boolean {
    return this.waiting === 0 && this.workload.pending === 0
  }

  /** Seconds for which the workload has held it. */
  get busyTime(): number {
    return this.worked + (this.workload.pending > 0 ? this.sim.now - this.busySince : 0)
  }

  /** Queues a callback. Only while the loop is not free. */
  queue(phase: Phase, run: () => void): void {
    const { done, pending } = this.workload
    this.next[phase].push({ after: phase === 'poll' ? done + pending : 0, run })
    this.waiting++
  }

  /** A request or an answer is about to join the workload. */
  arrives(): void {
    if (this.workload.pending > 0) return
    this.busySince = this.sim.now
    this.doneBefore = this.workload.done
  }

  /** To be called whenever `done` may have risen. */
  progress(): void {
    const { done, pending } = this.workload
    if (pending === 0) {
      if (done > this.doneBefore) this.worked += this.sim.now - this.busySince || 0
      this.busySince = NaN
    }
    if (this.isFree) this.end = done
    else if (done >= (this.current.at(-1)?.after ?? this.end) || pending === 0) this.advanceSoon()
  }

  /** At the end of the instant, because what has just run may take further events to come to rest. */
  private advanceSoon(): void {
    if (!this.isAdvancing) this.sim.schedule(0, this.advance, Order.late)
    this.isAdvancing = true
  }

  private readonly advance = (): void => {
    this.isAdvancing = false
    const { done, pending } = this.workload
    if (this.current.length === 0 && done >= this.end) {
      const { check, timers, poll } = this.next
      this.current = [...check, ...timers, ...poll].reverse()
      this.next = { timers: [], poll: [], check: [] }
      this.end = done + pending
    }
    const first = this.current.at(-1)
    if (first === undefined || first.after > done) return
    this.current.pop()
    this.waiting--
    this.advanceSoon()
    first.run()
  }
}

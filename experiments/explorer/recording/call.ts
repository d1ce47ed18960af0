import type { Frame, Job } from '../../../models/systems/calls/job.ts'
import { Delivery } from '../../../models/parts/queue/delivery.ts'

/** A call of a part, for as long as it lasts or the calls that it has made do. */
export class Call implements Frame {
  waited = 0
  readonly part: string
  readonly job: Job
  readonly caller: Call | undefined
  isRepeated = false
  isOpen = true
  /** Its place among the calls inside its copy. */
  index = 0
  /** The last call that it has made. */
  latest: Call | undefined = undefined

  constructor(part: string, job: Job, caller?: Call) {
    this.part = part
    this.job = job
    this.caller = caller
  }

  /** Whether nobody waits for its answer any more, here or further upstream. */
  get isAbandoned(): boolean {
    const { job, caller } = this
    // The sender of a message had its answer when the queue accepted it.
    if (job instanceof Delivery) return job.isLate
    return job.isOver || (caller !== undefined && caller.isOpen && caller.isAbandoned)
  }

  /** Whether it waits for a call that it has made. */
  get isAway(): boolean {
    const { latest } = this
    return latest !== undefined && latest.isOpen && (latest.job === this.job || !latest.job.isOver)
  }
}

/** The same job with a frame of its own: calls that are made in parallel share their job, and would overwrite each other's. */
export function withOwnFrame(job: Job): Job {
  let { frame } = job
  return new Proxy(job, {
    get: (target, key) => (key === 'frame' ? frame : Reflect.get(target, key)),
    set(target, key, value) {
      if (key !== 'frame') return Reflect.set(target, key, value)
      frame = value as Frame | undefined
      return true
    },
  })
}

import { LeavableCall } from '../../systems/calls/attempt.ts'
import { TimedCall } from '../../systems/calls/timed-call.ts'

/** One attempt of a job at a server, which can follow what the job's own caller does. */
export class Exchange extends TimedCall {
  /** Passes on that the job's own caller cancels queued work. @param onTimeOut called if that caller times out meanwhile */
  follow(onTimeOut: () => void): this {
    const { job } = this
    if (job instanceof LeavableCall)
      job.watch((cancels, isLate) => {
        if (this.done) return
        if (isLate) onTimeOut()
        if (cancels === 'queued') this.drop()
      })
    return this
  }
}

import type { Begun, EndListener } from '../../../engine/index.ts'
import { brokenInvariant } from '../../framework/model/audit.ts'
import { type CallContext, TimedCaller } from '../../framework/systems/calls/attempt.ts'
import type { Failure, Outcome, Service } from '../../framework/systems/calls/service.ts'
import type { BackingOff, Backoff } from '../../algorithms/retry/backoff.ts'
import type { Limits } from './limits.ts'
import type { Settings } from './parameters.ts'
import { countAttempt, countCancelled, countJob, type Seen } from './seen.ts'

/** What the jobs in one retry have in common. */
export interface Host extends CallContext {
  readonly name: string
  readonly next: Service
  readonly p: Settings
  readonly seen: Seen
  readonly limits: Limits
  /** The settings and statistics of each class of requests; undefined without classes. */
  readonly classes: ReadonlyMap<string, { readonly p: Settings; readonly seen: Seen }> | undefined
  readonly backoff: Backoff
  inside: number
}

/** The deadline of all attempts together, and the time from which no attempt starts, s. */
interface Times {
  readonly deadline: number
  readonly expiry: number
}

/** One job, called until it is served or given up. An overloaded system holds millions: what only some retries need is in `SelectiveTries`. */
export class Tries extends TimedCaller<Host> implements EndListener<Outcome>, BackingOff {
  backoff = 0
  /** Undefined without a deadline. V8 would box a number here for every job. */
  protected times: Times | undefined = undefined
  /** The open attempt, if it has no time-out. */
  private call: Begun<Outcome> | undefined = undefined

  describe(): string {
    return `"${this.host.name}"`
  }

  /** The settings for this job. */
  protected get p(): Settings {
    return this.host.p
  }

  protected start(): void {
    const { host, p } = this
    const { sim } = host
    if (p.deadline < Infinity) this.times = { deadline: sim.deadline(p.deadline), expiry: sim.expiry(p.deadline) }
    host.inside++
    host.backoff.started?.()
    if (p.budgetOf === 'requests') host.limits.budget?.earn()
    this.resume()
  }

  /** Makes attempts until one, or a back-off, has to be waited for. */
  protected resume(): void {
    const { host, job, p } = this
    const { sim, next } = host
    if (job.machine?.isPaused === true) return this.resumeAfterPause()
    const deadline = this.times?.deadline ?? Infinity
    for (;;) {
      // There was no time for another one, and the caller has waited in vain.
      if (this.attempts > 0 && sim.now >= deadline) return this.finish(host.late)
      this.attempts++
      const until = Math.min(sim.deadline(p.timeout), deadline)
      if (until < Infinity) return this.callUntil(next, until)
      const call = sim.enter(next.call(job), this)
      if (!call.done) {
        this.call = call
        return
      }
      if (!this.triesAgain(call.value as Outcome)) return
    }
  }

  private resumeAfterPause(): void {
    this.job.machine!.whenRunning(() => this.done || this.resume())
  }

  /** Takes the outcome of an attempt with a time-out or deadline; `ended` takes that of an attempt without one. */
  protected answered(outcome: Outcome): void {
    if (this.triesAgain(outcome)) this.resume()
  }

  ended(outcome: Outcome): void {
    this.call = undefined
    if (this.triesAgain(outcome)) this.resume()
  }

  protected override giveUp(): void {
    const { call, host } = this
    super.giveUp()
    if (call !== undefined) {
      call.listener = undefined
      call.cancel()
    }
    countCancelled(host.seen, this.attempts)
    host.backoff.ended?.(this.attempts, false)
    host.inside--
  }

  /**
   * An attempt is over.
   * @returns whether the next one is made at once
   */
  protected triesAgain(outcome: Outcome): boolean {
    const { host } = this
    const { sim, late } = host
    countAttempt(host.seen, outcome === late)
    if (outcome === undefined || !this.admitsRetry(outcome)) {
      this.finish(outcome)
      return false
    }
    const pause = this.pauseAfter(outcome)
    if (pause === undefined) {
      this.refund()
      this.finish(outcome)
      return false
    }
    const { times } = this
    if (times !== undefined && sim.now + pause >= times.expiry) {
      if (times.deadline > sim.now) this.pauseUntil(times.deadline)
      else this.finish(late)
      return false
    }
    if (pause === 0) return true
    this.pause(pause)
    return false
  }

  /** Whether a failed attempt is retried; if so, the retry is paid for. */
  protected admitsRetry(_failure: Failure): boolean {
    const { p, limits } = this.host
    return this.attempts < p.attempts && limits.budget?.spend() !== false
  }

  /** Takes back the payment for a retry that the policy has declined. */
  protected refund(): void {
    this.host.limits.budget?.refund()
  }

  /** Draws the back-off before the next attempt, s; undefined if the policy gives up. */
  protected pauseAfter(failure: Failure): number | undefined {
    return this.host.backoff.next(this, failure)
  }

  protected finish(outcome: Outcome): void {
    const { host } = this
    if (this.done) throw brokenInvariant(`A job has left "${host.name}" twice`)
    countJob(host.seen, this.attempts, outcome !== undefined)
    host.backoff.ended?.(this.attempts, outcome === undefined)
    host.inside--
    this.end(outcome)
  }
}

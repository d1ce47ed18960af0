import type { Begun, Counter, EndListener } from '../../../engine/index.ts'
import type { Outcome, Service } from '../../contract/parts/service.ts'
import { type Calling, TimedCaller } from '../../contract/parts/timed-caller.ts'
import type { BackingOff } from '../../shared/retry/backoff.ts'
import type { RetryBudget } from '../../shared/retry/budget.ts'

/** Who calls again, as the tries of one job see it. */
interface Host extends Calling {
  readonly name: string
  readonly next: Service
  readonly p: {
    readonly attempts: number
    readonly timeout: number
    readonly deadline: number
  }
  readonly budget: RetryBudget
  readonly pause: (who: BackingOff) => number
  readonly seen: {
    readonly attempts: Counter
    readonly lateAnswers: Counter
    readonly ended: Counter
    readonly attemptsOfEnded: Counter
    readonly unserved: Counter
  }
  inside: number
}

/** Until when a caller waits for all attempts together, and from when on none begins any more, s. */
interface Times {
  readonly deadline: number
  readonly expiry: number
}

/** One job, called until it is served or given up. */
export class Tries extends TimedCaller<Host> implements EndListener<Outcome>, BackingOff {
  backoff = 0
  /** Undefined where the caller waits for as long as there are attempts: a number here would take as much as an object. */
  private times: Times | undefined = undefined
  /** The call that lasts, where it has no time-out. */
  private call: Begun<Outcome> | undefined = undefined

  describe(): string {
    return `"${this.host.name}"`
  }

  protected start(): void {
    const { host } = this
    const { sim, p } = host
    if (p.deadline < Infinity) this.times = { deadline: sim.deadline(p.deadline), expiry: sim.expiry(p.deadline) }
    host.inside++
    host.budget.earn()
    this.resume()
  }

  /** Makes the next attempt, and others at once where they end at once and there is no pause. */
  protected resume(): void {
    const { host, job } = this
    const { sim, next, p } = host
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
    host.inside--
  }

  /** An attempt is over. @returns whether the next one is made at once */
  private triesAgain(outcome: Outcome): boolean {
    const { host, attempts } = this
    const { sim, p, seen, late } = host
    seen.attempts.increment()
    if (outcome === late) seen.lateAnswers.increment()
    if (outcome === undefined || attempts >= p.attempts || !host.budget.spend()) {
      this.finish(outcome)
      return false
    }
    const pause = host.pause(this)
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

  private finish(outcome: Outcome): void {
    const { ended, attemptsOfEnded, unserved } = this.host.seen
    ended.increment()
    attemptsOfEnded.increment(this.attempts)
    if (outcome !== undefined) unserved.increment()
    this.host.inside--
    this.end(outcome)
  }
}

import type { Begun, EndListener, ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { cancellations, type Cancels, TimedCaller } from '../../contract/parts/attempt.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { type Failure, failure, Occupied, type Outcome, type Service } from '../../contract/parts/service.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { type Connections, definePart } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { amount, choice, count, duration } from '../../definition.ts'
import { type BackingOff, backoffDependencies, backoffLaw, backoffParameters } from '../../shared/retry/backoff.ts'
import { RetryBudget } from '../../shared/retry/budget.ts'

const parameters = {
  attempts: count(3, 'attempts', 'Maximum number of attempts per call, including the first.', { unlimited: true }),
  timeout: duration('unlimited', 'Time-out of each attempt.', { above: 0 }),
  deadline: duration('unlimited', 'Overall time-out of a call, across all attempts and back-offs.', { above: 0 }),
  ...backoffParameters('100ms', 0),
  budget: amount('unlimited', '1', 'Retry budget: long-run maximum of retries as a fraction of requests.'),
  cancels: choice(cancellations, {
    default: 'nothing',
    doc: 'Which downstream work is cancelled when the caller times out: none, work still queued, or all.',
  }),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Jobs finished per second, successful or failed.' },
  tries: { unit: 'attempts', doc: 'Mean number of attempts per job.' },
  timedOut: { unit: '1', doc: 'Fraction of attempts that timed out.' },
  wasted: { unit: '1/s', doc: 'Attempts per second that succeed after the caller timed out (wasted work).' },
  gaveUp: { unit: '1', doc: 'Fraction of jobs that failed because no attempt succeeded.' },
}

const check = (p: Resolved<typeof parameters>): string | undefined =>
  p.attempts === Infinity && p.budget === Infinity && (p.backoff === 'none' || p.backoffBase === 0)
    ? 'attempts is unlimited: expected a back-off (fixed or exponential, with backoffBase above 0) or a budget, such as budget: 0.1. Otherwise a call that fails at once is retried for ever.'
    : undefined

/** Retries that a client can save up, so that a few failures in a row do not exhaust the budget. */
const savings = 10

/** Jobs and attempts, each counted when it ends. */
const observe = observations(
  (sim, name) => {
    const attempts = sim.counter(`${name}.attempts`)
    const lateAnswers = sim.counter(`${name}.timed out`)
    const ended = sim.counter(`${name}.ended`)
    const attemptsOfEnded = sim.counter(`${name}.attempts of ended`)
    const unserved = sim.counter(`${name}.gave up`)
    const late = sim.counter(`${name}.wasted`)
    return { attempts, lateAnswers, ended, attemptsOfEnded, unserved, late, onLate: () => late.increment() }
  },
  {
    calls: ({ ended }) => ended.rate,
    tries: ({ attemptsOfEnded, ended }) => attemptsOfEnded.count / ended.count,
    timedOut: ({ lateAnswers, attempts }) => lateAnswers.count / attempts.count,
    wasted: ({ late }) => late.rate,
    gaveUp: ({ unserved, ended }) => unserved.count / ended.count,
  },
)

/** Retries calls that fail or time out. */
export class Retry extends Occupied implements Service {
  readonly name: string
  readonly seen: ReturnType<typeof observe>
  readonly sim: Simulation
  readonly next: Service
  readonly p: Resolved<typeof parameters>
  /** Draws the next back-off, s. */
  readonly pause: (who: BackingOff) => number
  /** The failure that a caller gets on a time-out. */
  readonly late: Failure
  readonly cancels: Cancels
  /** Counts work that succeeds after its caller has timed out. */
  readonly onLate: () => void
  readonly budget: RetryBudget
  /** Those that have ended and can be reused. */
  readonly spares: Tries[] = []

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    super()
    const { name } = options
    this.name = name
    this.sim = sim
    this.p = readOptions(name, parameters, options, check)
    this.next = calledBy(sim, options)
    this.pause = backoffLaw(sim.stream(`${name}.backoff`), this.p)
    this.budget = new RetryBudget(this.p.budget, savings)
    this.late = failure(name, 'timed-out')
    this.cancels = this.p.cancels
    this.seen = observe(sim, name)
    this.onLate = this.seen.onLate
  }

  call(job: Job): ProcessBody<Outcome> {
    return (this.spares.pop()?.restart(job) ?? new Tries(this, job)).wait
  }

  /** Attempts with a time-out are copies of the job. Faults, observers and subclasses replace `call`, and see the job itself. */
  get dropsJobs(): boolean {
    return this.p.timeout < Infinity && this.call === ownCall
  }
}

const { call: ownCall } = Retry.prototype

/** Until when a caller waits for all attempts together, and from when on none begins any more, s. */
interface Times {
  readonly deadline: number
  readonly expiry: number
}

/** One job, called until it is served or given up. */
class Tries extends TimedCaller<Retry> implements EndListener<Outcome>, BackingOff {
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
    this.backoff = 0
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
    if (this.listener?.dropsHandle === true) this.host.spares.push(this)
  }
}

export default definePart({
  name: 'retry',
  title: 'Retries calls that fail or time out',
  parameters,
  metrics,
  dependsOn: {
    ...backoffDependencies,
    backoff: { attempts: { not: 1 } },
    budget: { attempts: { not: 1 } },
    cancels: [{ timeout: { not: 'unlimited' } }, { deadline: { not: 'unlimited' } }],
  },
  looksAt: () => ({}),
  always: ({ timeout, deadline }) => (timeout === Infinity && deadline === Infinity ? { timedOut: 0 } : {}),
  signs: { tries: { timesUsual: 1.3, says: 'retries increase' } },
  // Work that is cancelled is not done.
  flow: ({ timeout, cancels }) => ({ patience: timeout, isLimited: timeout < Infinity && cancels !== 'nothing' }),
  calls: 'required',
  check,
  make: (sim, options) => new Retry(sim, options),
})

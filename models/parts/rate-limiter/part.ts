import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart, type Connections } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { choice, count, duration, rate, share } from '../../definition.ts'
import { Adaptive, Bucket, type Limit, SlidingWindow } from './limits.ts'

const parameters = {
  policy: choice(
    ['token-bucket', 'leaky-bucket', 'sliding-window', 'adaptive'],
    'Algorithm: token bucket, leaky bucket, sliding window, or an adaptive concurrency limit driven by latency.',
  ),
  rate: rate(100, 'Sustained rate of calls that the limiter admits.', { unlimited: true }),
  burst: count(10, 'calls', 'Maximum burst size; with the adaptive policy, the initial concurrency limit.', {
    unlimited: true,
  }),
  target: duration('200ms', 'Latency target of the adaptive concurrency limit.', { above: 0 }),
  late: share('5%', 'Fraction of calls that the adaptive policy lets miss its latency target.', { above: 0, below: 1 }),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Incoming calls per second.' },
  passed: { unit: '1/s', doc: 'Calls admitted per second.' },
  refused: { unit: '1', doc: 'Fraction of calls that the limiter rejects.' },
  meanWait: { unit: 's', doc: 'Mean time that the limiter delays an admitted call (leaky bucket only).' },
  lateAnswers: { unit: '1', doc: 'Fraction of admitted calls that failed or missed the latency target (adaptive).' },
}

const check = ({ policy, burst }: { policy: string; burst: number }): string | undefined =>
  burst === Infinity && !policy.endsWith('bucket') ? `burst is unlimited: expected a number with ${policy}.` : undefined

const observe = observations(
  (sim, name) => ({
    made: sim.counter(`${name}.calls`),
    through: sim.counter(`${name}.passed`),
    turnedAway: sim.counter(`${name}.refused`),
    answers: sim.counter(`${name}.answers`),
    late: sim.counter(`${name}.late`),
    wait: sim.tally(`${name}.wait`),
  }),
  {
    calls: ({ made }) => made.rate,
    passed: ({ through }) => through.rate,
    refused: ({ turnedAway, made }) => turnedAway.count / made.count,
    meanWait: ({ wait }) => wait.mean,
    lateAnswers: ({ late, answers }) => late.count / answers.count,
  },
)

/** Rejects calls above a given rate. */
export class RateLimiter implements Service {
  readonly name: string
  readonly seen: ReturnType<typeof observe>
  private readonly sim: Simulation
  private readonly next: Service
  private readonly limit: Limit | Adaptive
  private readonly target: number
  private readonly limited: Failure
  /** Calls that it holds back. */
  private waiting = 0
  /** Admitted calls in flight, under the adaptive policy. */
  private out = 0

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name } = options
    const { policy, rate, burst, target, late } = readOptions(name, parameters, options, check)
    this.name = name
    this.sim = sim
    this.next = calledBy(sim, options)
    this.limit =
      policy === 'adaptive'
        ? new Adaptive(burst, late)
        : policy === 'sliding-window'
          ? new SlidingWindow(rate, burst)
          : new Bucket(rate, burst, policy === 'leaky-bucket')
    this.target = target
    this.limited = failure(name, 'limited')
    this.seen = observe(sim, name)
  }

  get inside(): number {
    return this.waiting + this.next.inside
  }

  call(job: Job): ProcessBody<Outcome> {
    const { seen, limit } = this
    seen.made.increment()
    if (limit instanceof Adaptive) {
      if (limit.admits(this.out)) return this.watch(job, limit)
    } else {
      const { now } = this.sim
      const passesAt = limit.admit(now)
      if (passesAt !== undefined) {
        seen.through.increment()
        seen.wait.record(passesAt - now)
        return passesAt === now ? this.next.call(job) : this.holdBack(job, passesAt)
      }
    }
    seen.turnedAway.increment()
    return answer(this.limited)
  }

  private *holdBack(job: Job, until: number): ProcessBody<Outcome> {
    const since = this.sim.now
    this.waiting++
    try {
      yield* this.sim.until(until)
      if (job.frame !== undefined) job.frame.waited += until - since
    } finally {
      this.waiting--
    }
    return yield* this.next.call(job)
  }

  private *watch(job: Job, limit: Adaptive): ProcessBody<Outcome> {
    const { sim, seen } = this
    const inTime = sim.deadline(this.target)
    seen.through.increment()
    seen.wait.record(0)
    this.out++
    try {
      const outcome = yield* this.next.call(job)
      const isLate = outcome !== undefined || sim.now > inTime
      limit.learn(isLate, this.out)
      seen.answers.increment()
      if (isLate) seen.late.increment()
      return outcome
    } finally {
      this.out--
    }
  }
}

export default definePart({
  name: 'rate-limiter',
  title: 'Rejects calls above a given rate',
  parameters,
  metrics,
  dependsOn: {
    rate: { policy: ['token-bucket', 'leaky-bucket', 'sliding-window'] },
    target: { policy: 'adaptive' },
    late: { policy: 'adaptive' },
  },
  looksAt: () => ({}),
  calls: 'required',
  check,
  make: (sim, options) => new RateLimiter(sim, options),
})

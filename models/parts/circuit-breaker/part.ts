import type { Once, ProcessBody, Simulation } from '../../../engine/index.ts'
import { type CallContext, TimedCall } from '../../framework/systems/calls/attempt.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { Contribution, meanCount, observations } from '../../framework/systems/calls/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { isAmong } from '../../algorithms/retry/failures.ts'
import type { Breaker, Step } from '../../algorithms/circuit-breaker/breaker.ts'
import { canOpen, check, dependsOn, breakerKeys } from './parameters.ts'
import { presets } from './presets.ts'
import { breakerOf } from './rules.ts'

const parameters = withPresets(breakerKeys, presets)

const metrics = {
  calls: { unit: '1/s', best: 'none', doc: 'Incoming calls per second.' },
  open: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of time that the breaker is open or half-open.' },
  refused: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of calls that the breaker rejects.' },
  timedOut: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of the admitted calls that reach the time-out of the breaker.',
  },
  openings: {
    unit: '1/s',
    best: 'smallest',
    doc: 'Times per second that the breaker opens, including after a failed probe.',
  },
  callsToOpen: {
    unit: 'calls',
    best: 'none',
    doc: 'Mean number of calls completed from when the breaker closes until it opens.',
  },
} as const

const observe = observations(
  (sim, name) => ({
    /** The number of its copies. */
    members: 0,
    present: sim.timeWeighted(`${name}.present`),
    made: sim.counter(`${name}.calls`),
    turnedAway: sim.counter(`${name}.refused`),
    inTime: sim.counter(`${name}.in time`),
    tooLate: sim.counter(`${name}.timed out`),
    /** Calls that ended while it was closed. */
    ended: sim.counter(`${name}.ended`),
    opened: sim.counter(`${name}.opened`),
    reopened: sim.counter(`${name}.reopened`),
    notClosed: sim.timeWeighted(`${name}.open`),
  }),
  {
    calls: ({ made }) => made.rate,
    open: ({ notClosed, present }) => notClosed.mean / meanCount(present),
    refused: ({ turnedAway, made }) => turnedAway.count / made.count,
    timedOut: ({ tooLate, inTime }) => (tooLate.count === 0 ? 0 : tooLate.count / (tooLate.count + inTime.count)),
    openings: ({ opened, reopened }) => opened.rate + reopened.rate,
    callsToOpen: ({ opened, ended }) => (opened.count === 0 ? undefined : ended.count / opened.count),
  },
)

/** Rejects all calls for a while after too many have failed. */
export class CircuitBreaker extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  private readonly next: Service
  private readonly breaker: Breaker
  private readonly open: Failure
  private readonly calling: CallContext
  private readonly present: Contribution
  private readonly notClosed: Contribution
  // Every call reads these, and fields are faster to read than the many settings.
  private readonly timeout: number
  private readonly probeTimeout: number
  private readonly slowCall: number
  /** What calls wait for while the probes are under way. */
  private decided: Once<void> | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options, check)
    const { name } = options
    const { timeout, probeTimeout, slowCall, cancels } = this.p
    this.timeout = timeout
    this.probeTimeout = probeTimeout === 'same' ? timeout : probeTimeout
    this.slowCall = slowCall
    this.next = calledBy(sim, options)
    this.breaker = breakerOf(sim, this.p)
    this.open = failure(name, 'open')
    this.calling = { sim, late: failure(name, 'timed-out'), cancels, onLate: () => {} }
    this.seen = observe(sim, name)
    this.seen.members++
    this.present = new Contribution(this.seen.present, 1)
    this.notClosed = new Contribution(this.seen.notClosed)
  }

  /** Leaves its state out of the metrics of its pool, when this copy is removed. */
  retire(): void {
    this.seen.members--
    this.present.withdraw()
    this.notClosed.withdraw()
  }

  call(job: Job): ProcessBody<Outcome> {
    return this.enter(job)
  }

  /** A call that has waited enters here again, and not by `call`, which faults and observers replace. */
  private enter(job: Job): ProcessBody<Outcome> {
    const { breaker, seen } = this
    const pass = breaker.admit()
    if (pass === undefined && breaker.state === 'half-open' && this.p.halfOpen === 'wait') return this.wait(job)
    seen.made.increment()
    if (pass !== undefined) return this.watch(job, pass)
    seen.turnedAway.increment()
    return answer(this.open)
  }

  private *wait(job: Job): ProcessBody<Outcome> {
    this.inside++
    try {
      yield* (this.decided ??= this.sim.once(`the probes of ${this.name}`))
    } finally {
      this.inside--
    }
    return yield* this.enter(job)
  }

  private *watch(job: Job, pass: number): ProcessBody<Outcome> {
    const slowAfter = this.slowCall === Infinity ? undefined : this.sim.deadline(this.slowCall)
    let step: Step | undefined
    this.inside++
    try {
      const outcome = yield* this.forward(job)
      step = this.learn(pass, outcome, slowAfter !== undefined && this.sim.now > slowAfter)
      return outcome
    } finally {
      this.inside--
      if (step === undefined) this.breaker.forget(pass)
      // Waiting calls try again: the probes may have decided, or this call may have freed the place of one.
      if (step !== 'probed') this.wake()
    }
  }

  private forward(job: Job): ProcessBody<Outcome> {
    const timeout = this.breaker.state === 'half-open' ? this.probeTimeout : this.timeout
    if (timeout === Infinity) return this.next.call(job)
    return new TimedCall(this.calling, this.next, job, this.sim.deadline(timeout)).wait
  }

  /** @returns undefined for a failure that it ignores */
  private learn(pass: number, outcome: Outcome, isSlow: boolean): Step | undefined {
    const { p, seen } = this
    if (this.timeout < Infinity || this.probeTimeout < Infinity)
      (outcome === this.calling.late ? seen.tooLate : seen.inTime).increment()
    if (outcome !== undefined && isAmong(outcome, p.ignores)) return undefined
    const step = this.breaker.learn(pass, outcome === undefined || !isAmong(outcome, p.failOn), isSlow)
    this.note(step)
    return step
  }

  private wake(): void {
    const { decided } = this
    this.decided = undefined
    decided?.succeed()
  }

  private note(step: Step): void {
    const { ended, opened, reopened } = this.seen
    if (step === 'counted' || step === 'opened') ended.increment()
    if (step === 'reopened') reopened.increment()
    if (step === 'closed') this.notClosed.add(-1)
    if (step !== 'opened') return
    opened.increment()
    this.notClosed.add(1)
  }
}

export default definePart({
  name: 'circuit-breaker',
  title: 'Rejects all calls for a while after too many have failed',
  parameters,
  metrics,
  dependsOn,
  looksAt: () => ({}),
  always: (p) => ({
    ...(!canOpen(p) && { open: 0, refused: 0 }),
    ...(p.timeout === Infinity && p.probeTimeout === 'same' && { timedOut: 0 }),
  }),
  signs: { open: { above: 0.5, says: 'it is open' } },
  // Slow calls open it just as time-outs do.
  flow: (p) => ({
    patience: Math.min(p.timeout, p.slowCall),
    isLimited: canOpen(p) || (p.timeout < Infinity && p.cancels !== 'nothing'),
  }),
  affects: ({ cancels }) => ({ dropsWaiting: cancels === 'queued' }),
  formulas: {
    covers: [
      'timeout',
      'slowCall',
      'trips',
      'failures',
      'failureRate',
      'window',
      'period',
      'minimumCalls',
      'minimumRate',
      'failOn',
      'ignores',
      'slowRate',
      'cancels',
      'opensFor',
      'opensForFactor',
      'opensForCap',
      'probes',
      'probeFailures',
      'probeTimeout',
      'halfOpen',
      'opensWhen',
      'buckets',
      'counts',
      'lateOutcomes',
    ],
    role: ({ timeout, slowCall }) => ({
      guard: { timeout: Math.min(timeout, slowCall), onFailure: true, sheds: true, trips: true },
    }),
    metrics: { calls: 'calls', refused: 'guarded', timedOut: 'guarded' },
  },
  calls: 'required',
  check,
  make: (sim, options) => new CircuitBreaker(sim, options),
})

import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { answer, type Failure, failure, Occupied, type Outcome, type Service } from '../../contract/parts/service.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart, type Connections } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { choice, count, duration } from '../../definition.ts'
import { Breaker, type Step } from '../../shared/circuit-breaker/breaker.ts'
import { Streak, Window } from '../../shared/circuit-breaker/trips.ts'

const parameters = {
  trips: choice(['in-a-row', 'rate'], 'What opens the breaker: consecutive failures, or failures in a sliding window.'),
  failures: count(5, 'calls', 'Failures needed to open the breaker; unlimited: it never opens.', { unlimited: true }),
  window: count(20, 'calls', 'Number of recent calls among which failures are counted; used only if trips = rate.'),
  opensFor: duration('10s', 'How long the breaker stays open before it sends probes (half-open).', { above: 0 }),
  probes: count(1, 'calls', 'Number of trial calls in the half-open state; all must succeed to close the breaker.'),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Incoming calls per second.' },
  open: { unit: '1', doc: 'Fraction of time that the breaker is open or half-open.' },
  refused: { unit: '1', doc: 'Fraction of calls that the breaker rejects.' },
  openings: { unit: '1/s', doc: 'Times per second that the breaker opens, including after a failed probe.' },
  callsToOpen: { unit: 'calls', doc: 'Mean number of calls completed from when the breaker closes until it opens.' },
}

const check = ({ trips, failures, window }: Resolved<typeof parameters>): string | undefined =>
  trips === 'rate' && failures < Infinity && failures > window
    ? `failures is ${failures}: expected at most its window, which is ${window}, or unlimited.`
    : undefined

const observe = observations(
  (sim, name) => ({
    members: 0,
    made: sim.counter(`${name}.calls`),
    turnedAway: sim.counter(`${name}.refused`),
    /** Calls that ended while it was closed. */
    ended: sim.counter(`${name}.ended`),
    opened: sim.counter(`${name}.opened`),
    reopened: sim.counter(`${name}.reopened`),
    notClosed: sim.timeWeighted(`${name}.open`),
  }),
  {
    calls: ({ made }) => made.rate,
    open: ({ notClosed, members }) => notClosed.mean / members,
    refused: ({ turnedAway, made }) => turnedAway.count / made.count,
    openings: ({ opened, reopened }) => opened.rate + reopened.rate,
    callsToOpen: ({ opened, ended }) => (opened.count === 0 ? undefined : ended.count / opened.count),
  },
)

/** Rejects all calls for a while after too many have failed. */
export class CircuitBreaker extends Occupied implements Service {
  readonly name: string
  readonly seen: ReturnType<typeof observe>
  private readonly next: Service
  private readonly breaker: Breaker
  private readonly open: Failure

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    super()
    const { name } = options
    const { trips, window, failures, opensFor, probes } = readOptions(name, parameters, options, check)
    this.name = name
    this.next = calledBy(sim, options)
    const opening = trips === 'rate' ? new Window(window, failures) : new Streak(failures)
    this.breaker = new Breaker(sim, opening, opensFor, probes)
    this.open = failure(name, 'open')
    this.seen = observe(sim, name)
    this.seen.members++
  }

  call(job: Job): ProcessBody<Outcome> {
    this.seen.made.increment()
    const pass = this.breaker.admit()
    if (pass !== undefined) return this.watch(job, pass)
    this.seen.turnedAway.increment()
    return answer(this.open)
  }

  private *watch(job: Job, pass: number): ProcessBody<Outcome> {
    let ended = false
    this.inside++
    try {
      const outcome = yield* this.next.call(job)
      ended = true
      this.note(this.breaker.learn(pass, outcome === undefined))
      return outcome
    } finally {
      this.inside--
      if (!ended) this.breaker.forget(pass)
    }
  }

  private note(step: Step): void {
    const { ended, opened, reopened, notClosed } = this.seen
    if (step === 'counted' || step === 'opened') ended.increment()
    if (step === 'reopened') reopened.increment()
    if (step === 'closed') notClosed.add(-1)
    if (step !== 'opened') return
    opened.increment()
    notClosed.add(1)
  }
}

export default definePart({
  name: 'circuit-breaker',
  title: 'Rejects all calls for a while after too many have failed',
  parameters,
  metrics,
  dependsOn: {
    trips: { failures: { not: 'unlimited' } },
    window: { trips: 'rate', failures: { not: 'unlimited' } },
    opensFor: { failures: { not: 'unlimited' } },
    probes: { failures: { not: 'unlimited' } },
  },
  looksAt: () => ({}),
  always: ({ failures }) => (failures === Infinity ? { open: 0, refused: 0 } : {}),
  signs: { open: { above: 0.5, says: 'it is open' } },
  flow: ({ failures }) => ({ isLimited: failures < Infinity }),
  calls: 'required',
  check,
  make: (sim, options) => new CircuitBreaker(sim, options),
})

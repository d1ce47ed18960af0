import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { cancellations, type Cancels } from '../../contract/parts/attempt.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { Occupied } from '../../contract/parts/occupied.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart, type Connections } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { amount, choice, count, duration } from '../../definition.ts'
import { type BackingOff, backoffDependencies, backoffLaw, backoffParameters } from '../../shared/retry/backoff.ts'
import { RetryBudget } from '../../shared/retry/budget.ts'
import { Tries } from './tries.ts'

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
    ? 'attempts is unlimited: expected a back-off or a budget, or a call that fails at once is retried in an endless loop.'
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
    return new Tries(this, job).wait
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

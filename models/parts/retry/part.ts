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
  attempts: count(3, 'attempts', 'Attempts at most, the first one included.'),
  timeout: duration('unlimited', 'How long the caller waits for the answer to an attempt.', { above: 0 }),
  deadline: duration('unlimited', 'How long it waits in all, pauses included.', { above: 0 }),
  ...backoffParameters('100ms', 0),
  budget: amount('unlimited', '1', 'Attempts beyond the first, as a share of all requests in the long run.'),
  cancels: choice(cancellations, {
    default: 'nothing',
    doc: 'Work that ends when the caller gives up: none, what waits for a server, or all.',
  }),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Jobs that leave it per second, served or not.' },
  tries: { unit: 'attempts', doc: 'Mean number of attempts for a job.' },
  timedOut: { unit: '1', doc: 'Share of the attempts whose caller did not wait for the answer.' },
  wasted: { unit: '1/s', doc: 'Attempts per second that succeed after the caller timed out (wasted work).' },
  gaveUp: { unit: '1', doc: 'Share of the jobs that no attempt served.' },
}

/** Attempts that a client may save up for, so that a few failures in a row are no question of the budget. */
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
  /** What a caller has instead of an answer that comes too late. */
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
    this.p = readOptions(name, parameters, options)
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
  make: (sim, options) => new Retry(sim, options),
})

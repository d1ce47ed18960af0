import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import { cancellations } from '../../framework/systems/calls/attempt.ts'
import { type Among, among } from '../../framework/systems/parts/among.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { ringStreams } from '../../framework/systems/calls/ring-streams.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { observations } from '../../framework/systems/calls/seen.ts'
import { type Failure, failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { choice, count } from '../../framework/model/definition.ts'
import { Ring } from '../../framework/policies/hash-ring.ts'
import { Vote } from '../../algorithms/voting/vote.ts'

const parameters = {
  width: count('unlimited', 'services', 'Number of services that each job is sent to; unlimited: all.'),
  needs: count('unlimited', 'answers', 'Number of successful replies to wait for (quorum); unlimited: all.'),
  picks: choice(['hash', 'random'], 'How to pick a subset of the services: by hash of the key, or at random.'),
  points: count(100, 'points', 'Virtual nodes per service on the consistent-hash ring.', { max: 100_000 }),
  cancels: choice(cancellations, {
    default: 'nothing',
    doc: 'Which outstanding calls are cancelled once enough replies have arrived: none, those still queued, or all.',
  }),
}

const metrics = {
  calls: { unit: '1/s', best: 'none', doc: 'Jobs finished per second, successful or failed.' },
  failed: {
    unit: '1',
    kind: 'share',
    best: 'smallest',
    doc: 'Fraction of jobs that failed because too few services replied successfully.',
  },
  meanTime: { unit: 's', doc: 'Mean time until a job has enough successful replies, or too many failures.' },
  wasted: {
    unit: '1/s',
    best: 'smallest',
    doc: 'Replies per second that arrive after their job had enough replies (wasted work).',
  },
} as const

const observe = observations(
  (sim, name) => {
    const time = sim.tally(`${name}.time`)
    const failures = sim.counter(`${name}.failures`)
    const late = sim.counter(`${name}.wasted`)
    const ended = sim.counter(`${name}.ended`)
    return { time, failures, late, ended, onGood: (_: Service, isLate: boolean) => void (isLate && late.increment()) }
  },
  {
    calls: ({ ended }) => ended.rate,
    failed: ({ failures, ended }) => failures.count / ended.count,
    meanTime: ({ time }) => time.mean,
    wasted: ({ late }) => late.rate,
  },
)

/** Sends each job to several services in parallel, and waits for enough replies. */
export class FanOut extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  private readonly among: Among
  private readonly ring: Ring<Service> | undefined
  private readonly stream: RandomStream
  private readonly nobody: Failure
  /** The services that `ring` was last built for. */
  private known: readonly Service[] | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name } = options
    const { width, needs, picks, points } = this.p
    if (needs < Infinity && needs > width)
      throw new RangeError(`${name}.needs is ${needs} and ${name}.width ${width}: expected needs <= width.`)
    this.among = among(options.calls)
    this.ring = width < Infinity && picks === 'hash' ? new Ring(ringStreams(sim, name), points) : undefined
    this.stream = sim.stream(`${name}.choice`)
    this.nobody = failure(name, 'down')
    this.seen = observe(sim, name)
  }

  *call(job: Job): ProcessBody<Outcome> {
    const { sim, seen } = this
    const { needs, cancels } = this.p
    const services = this.chosenFor(job)
    const enough = needs === Infinity ? services.length : needs
    if (services.length < Math.max(1, enough)) return this.end(sim.now, this.nobody)
    const beganAt = sim.now
    const vote = new Vote(sim, enough, seen)
    this.inside++
    try {
      const outcome = yield* vote.ask(services, job, cancels)
      return this.end(beganAt, outcome)
    } finally {
      this.inside--
    }
  }

  private end(beganAt: number, outcome: Outcome): Outcome {
    const { ended, time, failures } = this.seen
    ended.increment()
    time.record(this.sim.now - beganAt)
    if (outcome !== undefined) failures.increment()
    return outcome
  }

  private chosenFor({ key }: Job): readonly Service[] {
    const { members } = this.among
    if (members.length <= this.p.width) return members
    if (this.ring === undefined)
      return this.stream.sampleIndices(members.length, this.p.width).map((index) => members[index]!)
    if (members !== this.known) this.ring.share((this.known = members))
    return this.ring.ownersOf(key, this.p.width)
  }
}

export default definePart({
  name: 'fan-out',
  title: 'Sends each job to several services in parallel, and waits for enough replies',
  parameters,
  metrics,
  dependsOn: { picks: { width: { not: 'unlimited' } }, points: { width: { not: 'unlimited' }, picks: 'hash' } },
  looksAt: ({ width, picks }) =>
    width < Infinity && picks === 'hash' ? { key: 'calls the same services each time' } : {},
  flow: ({ width, needs, picks, cancels }) => ({
    chooses(services) {
      const goesTo = Math.min(width, services)
      const isKnown = goesTo === services || picks === 'random'
      // Work that is cancelled is not done.
      if (!isKnown || (needs < goesTo && cancels !== 'nothing')) return undefined
      const calls = Array.from({ length: services }, () => goesTo / services)
      return { calls, waitsFor: needs < goesTo ? 'fastest' : 'slowest' }
    },
  }),
  affects: ({ cancels }) => ({ dropsWaiting: cancels === 'queued' }),
  formulas: {
    covers: ['width', 'needs', 'picks', 'cancels', 'points'],
    role({ width, needs, picks, cancels }, { services, callCount }) {
      const fork = { width: Math.min(width, services), needs: needs === Infinity ? Math.min(width, services) : needs }
      if (fork.needs > fork.width) return 'it needs more replies than it has services'
      if (fork.needs < fork.width && cancels !== 'nothing') return 'it cancels calls'
      if (fork.width < services && (picks !== 'random' || callCount > 1))
        return 'a subset of the services is covered only for copies that are picked at random'
      return { fork, guard: { onFailure: true } }
    },
    metrics: { calls: 'calls', failed: 'failed', meanTime: 'meanTime' },
  },
  calls: 'choice',
  make: (sim, options) => new FanOut(sim, options),
})

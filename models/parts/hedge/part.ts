import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import type { Cancels } from '../../framework/systems/calls/attempt.ts'
import { type Among, among } from '../../framework/systems/parts/among.ts'
import type { Job } from '../../framework/systems/calls/job.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { observations } from '../../framework/systems/calls/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { Throttle } from '../../algorithms/retry/throttle.ts'
import { ownParameters } from './parameters.ts'
import { presets } from './presets.ts'
import { Race, type Rules } from './race.ts'

const parameters = withPresets(ownParameters, presets)

const metrics = {
  calls: { unit: '1/s', best: 'none', doc: 'Incoming jobs per second.' },
  hedged: {
    unit: '1',
    kind: 'share',
    best: 'none',
    doc: 'Fraction of jobs for which a hedged (second) request is sent.',
  },
  wasted: {
    unit: '1/s',
    best: 'smallest',
    doc: 'Calls per second that succeed after another call of the same job did (wasted work).',
  },
} as const

const observe = observations(
  (sim, name) => {
    const made = sim.counter(`${name}.calls`)
    /** Jobs that ended with a single call, and jobs that sent a hedged request. */
    const askedOnce = sim.counter(`${name}.asked once`)
    const askedTwice = sim.counter(`${name}.hedged`)
    const late = sim.counter(`${name}.wasted`)
    return { made, askedOnce, askedTwice, late, onLate: () => late.increment() }
  },
  {
    calls: ({ made }) => made.rate,
    hedged: ({ askedOnce, askedTwice }) => askedTwice.count / (askedOnce.count + askedTwice.count),
    wasted: ({ late }) => late.rate,
  },
)

/** Whether a second request can ever be sent. */
const hedges = ({ after, retryOn }: Pick<Rules, 'after' | 'retryOn'>): boolean =>
  after < Infinity || (retryOn ?? []).length > 0

/** Sends further requests when the first is slow or fails, and takes the first successful reply. */
export class Hedge extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  private readonly among: Among
  private readonly stream: RandomStream
  private readonly noService: Failure
  private rules: Rules
  private lastGood: Service | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name, calls } = options
    this.among = among(calls)
    this.stream = sim.stream(`${name}.choice`)
    this.noService = failure(name, 'down')
    this.seen = observe(sim, name)
    const { after, retryOn } = this.p
    this.rules = { sim, after, retryOn, throttle: Throttle.of(this.p, sim), onLate: this.seen.onLate }
  }

  /** Restarts after a crash, with a new throttle. */
  restart(): void {
    this.rules = { ...this.rules, throttle: Throttle.of(this.p) }
  }

  call(job: Job): ProcessBody<Outcome> {
    const { members } = this.among
    this.seen.made.increment()
    if (members.length > 0 && hedges(this.p)) return this.callHedged(job, members, this.firstOf(members))
    this.seen.askedOnce.increment()
    return members.length === 0 ? answer(this.noService) : members[this.firstOf(members)]!.call(job)
  }

  /** A hedge that never sends a second request only forwards its jobs. */
  override jobsHeld(): [number, number] | undefined {
    return hedges(this.p) ? undefined : [0, 0]
  }

  private *callHedged(job: Job, members: readonly Service[], first: number): ProcessBody<Outcome> {
    const { seen } = this
    let others: Service[] | undefined
    let hedgedCalls = 0
    const race = new Race(this.rules, job, (afterFailure) => {
      // Without a limit, services that fail at once would be called for ever at one instant.
      const more = Math.min(this.p.more, this.p.attemptCap - 1)
      if (afterFailure && hedgedCalls + 1 >= members.length && more === Infinity) return undefined
      others ??= [...members.slice(first + 1), ...members.slice(0, first)]
      const wouldNeverEnd = this.p.after === 0 && more === Infinity
      if (others.length === 0 && this.p.returns && !wouldNeverEnd)
        others = [...members.slice(first), ...members.slice(0, first)]
      const other = members.length === 1 ? members[0] : others.splice(this.indexIn(others), 1)[0]
      if (other === undefined || hedgedCalls === more) return undefined
      if (++hedgedCalls === 1) seen.askedTwice.increment()
      return other
    })
    // If this call is cancelled, so are all the calls that it has made.
    let cancels: Cancels = 'all'
    this.inside++
    try {
      race.begin(members[first]!)
      const outcome = yield* race.over
      this.lastGood = race.winner ?? this.lastGood
      cancels = this.p.cancels
      return outcome
    } finally {
      this.inside--
      if (hedgedCalls === 0) seen.askedOnce.increment()
      race.abandon(cancels)
    }
  }

  private firstOf(members: readonly Service[]): number {
    return this.p.picks === 'last-good' ? Math.max(0, members.indexOf(this.lastGood!)) : this.indexIn(members)
  }

  private indexIn({ length }: readonly Service[]): number {
    return this.p.picks === 'random' && length > 1 ? Math.floor(this.stream.uniform01() * length) : 0
  }
}

const hedging = [{ after: { not: 'unlimited' } }, { retryOn: { not: 'auto' } }]

export default definePart({
  name: 'hedge',
  title: 'Sends a second request when the first is slow',
  parameters,
  metrics,
  dependsOn: {
    more: hedging,
    returns: hedging,
    maxTokens: hedging,
    tokenRatio: { maxTokens: { not: 'unlimited' } },
    cancels: { after: { not: 'unlimited' } },
  },
  looksAt: () => ({}),
  always: (p) => (hedges(p) ? {} : { hedged: 0 }),
  flow: () => ({}),
  affects: ({ cancels }) => ({ dropsWaiting: cancels === 'queued' }),
  formulas: {
    covers: ['after', 'picks', 'more', 'attemptCap', 'returns', 'retryOn', 'maxTokens', 'tokenRatio', 'cancels'],
    role({ after, picks }, { callCount }) {
      if (picks !== 'random') return 'the formulas hold only with picks: random'
      const choice = { shares: Array.from({ length: callCount }, () => 1 / callCount), spread: 1 }
      return { choice, guard: { timeout: after, onFailure: true, attempts: 2, sheds: true } }
    },
    metrics: { calls: 'calls', hedged: 'guarded' },
  },
  calls: 'choice',
  make: (sim, options) => new Hedge(sim, options),
})

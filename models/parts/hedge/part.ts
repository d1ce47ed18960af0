import type { ProcessBody, RandomStream, Simulation } from '../../../engine/index.ts'
import { cancellations, type Cancels } from '../../contract/parts/attempt.ts'
import { type Among, among } from '../../contract/parts/among.ts'
import type { Job } from '../../contract/parts/job.ts'
import { CalledPart, type Options } from '../../contract/parts/called-part.ts'
import { definePart } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { choice, count, duration } from '../../definition.ts'
import { Race } from './race.ts'

const parameters = {
  after: duration('100ms', 'Time without a reply before a hedged request is sent; unlimited: never.', {
    unlimited: true,
  }),
  more: count(1, 'calls', 'Maximum number of hedged requests per job, besides the first call.', { unlimited: true }),
  picks: choice(
    ['random', 'first', 'last-good'],
    'Which service is called first: a random one, the first listed, or the one that succeeded most recently. Hedged requests go to the next in the list, or to a random other one if picks = random.',
  ),
  cancels: choice(cancellations, {
    default: 'queued',
    doc: 'Which slower calls are cancelled once one call succeeds: none, those still queued, or all.',
  }),
}

const metrics = {
  calls: { unit: '1/s', doc: 'Incoming jobs per second.' },
  hedged: { unit: '1', doc: 'Fraction of jobs for which a hedged (second) request is sent.' },
  wasted: { unit: '1/s', doc: 'Calls per second that succeed after another call of the same job did (wasted work).' },
}

const observe = observations(
  (sim, name) => {
    const made = sim.counter(`${name}.calls`)
    /** Jobs of which it is known that one call was enough, and those that had more. */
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

/** Sends further requests when the first is slow, and takes the first successful reply. */
export class Hedge extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  private readonly among: Among
  private readonly stream: RandomStream
  private readonly nobody: Failure
  private lastGood: Service | undefined = undefined

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name, calls } = options
    this.among = among(calls)
    this.stream = sim.stream(`${name}.choice`)
    this.nobody = failure(name, 'down')
    this.seen = observe(sim, name)
  }

  call(job: Job): ProcessBody<Outcome> {
    const { members } = this.among
    this.seen.made.increment()
    if (members.length > 0 && this.p.after < Infinity) return this.ask(job, members, this.firstOf(members))
    this.seen.askedOnce.increment()
    return members.length === 0 ? answer(this.nobody) : members[this.firstOf(members)]!.call(job)
  }

  private *ask(job: Job, members: readonly Service[], place: number): ProcessBody<Outcome> {
    const { seen } = this
    const race = new Race(this.sim, job, seen.onLate)
    let others: Service[] | undefined
    let further = 0
    // Whoever cancels this call cancels all.
    let left: Cancels = 'all'
    this.inside++
    try {
      race.ask(members[place]!)
      race.askLater(this.p.after, () => {
        others ??= [...members.slice(place + 1), ...members.slice(0, place)]
        const other = members.length === 1 ? members[0] : others.splice(this.placeIn(others), 1)[0]
        if (other === undefined || further === this.p.more) return undefined
        if (++further === 1) seen.askedTwice.increment()
        return other
      })
      const outcome = yield* race.over
      this.lastGood = race.winner ?? this.lastGood
      left = this.p.cancels
      return outcome
    } finally {
      this.inside--
      if (further === 0) seen.askedOnce.increment()
      race.leave(left)
    }
  }

  private firstOf(members: readonly Service[]): number {
    return this.p.picks === 'last-good' ? Math.max(0, members.indexOf(this.lastGood!)) : this.placeIn(members)
  }

  private placeIn({ length }: readonly Service[]): number {
    return this.p.picks === 'random' && length > 1 ? Math.floor(this.stream.uniform01() * length) : 0
  }
}

export default definePart({
  name: 'hedge',
  title: 'Sends a second request when the first is slow',
  parameters,
  metrics,
  dependsOn: { more: { after: { not: 'unlimited' } }, cancels: { after: { not: 'unlimited' } } },
  looksAt: () => ({}),
  always: ({ after }) => (after === Infinity ? { hedged: 0 } : {}),
  flow: () => ({}),
  calls: 'choice',
  make: (sim, options) => new Hedge(sim, options),
})

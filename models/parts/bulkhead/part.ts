import { type ProcessBody, type RandomStream, Reneged, Resource, type Simulation } from '../../../engine/index.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { CalledPart, type Options } from '../../contract/parts/called-part.ts'
import { definePart } from '../../contract/parts/part.ts'
import { poolOf, observations } from '../../contract/parts/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { count, duration, durations } from '../../definition.ts'

const parameters = {
  size: count(10, 'calls', 'Calls that it lets out at a time: connections of a pool.'),
  wait: duration('unlimited', 'How long a call waits at most for others to end, before it is refused.'),
  setUp: durations('0s', 'Time that it takes to open a connection, which is then used again.'),
  keeps: duration('unlimited', 'How long a connection stays open that nobody uses.'),
}

const metrics = {
  utilisation: { unit: '1', doc: 'Calls that are out over the size.' },
  meanWait: { unit: 's', doc: 'Mean time from a call to its turn, of those that had one.' },
  refused: { unit: '1', doc: 'Share of the calls that waited in vain.' },
  calls: { unit: '1/s', doc: 'Calls that come per second.' },
  setUps: { unit: '1/s', doc: 'Connections that are opened per second.' },
}

const sum = (pools: readonly Resource[], of: (pool: Resource) => number): number =>
  pools.reduce((total, pool) => total + of(pool), 0)

const observe = observations(
  (sim, name) => ({
    pools: [] as Resource[],
    made: sim.counter(`${name}.calls`),
    /** Calls whose wait is over, and those of them that waited in vain. */
    decided: sim.counter(`${name}.decided`),
    turnedAway: sim.counter(`${name}.refused`),
    opened: sim.counter(`${name}.set-ups`),
  }),
  {
    utilisation: ({ pools }) => sum(pools, ({ busy }) => busy.integral) / sum(pools, ({ staffed }) => staffed.integral),
    meanWait: ({ pools }) => sum(pools, ({ wait }) => wait.sum) / sum(pools, ({ wait }) => wait.count),
    refused: ({ turnedAway, decided }) => turnedAway.count / decided.count,
    calls: ({ made }) => made.rate,
    setUps: ({ opened }) => opened.rate,
  },
)

/** Limits the number of concurrent calls, so that a slow service cannot tie up all of its caller. */
export class Bulkhead extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  readonly pool: Resource
  private readonly next: Service
  private readonly turn: { readonly patience: number }
  private readonly stream: RandomStream
  /** Until when each open connection that is idle stays so, s, the last one first to be used. */
  private readonly idle: number[] = []
  private readonly full: Failure

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name } = options
    const { size, wait } = this.p
    this.next = calledBy(sim, options)
    this.turn = { patience: wait }
    this.stream = sim.stream(`${poolOf(name)}.set-up`)
    this.pool = new Resource(sim, { name, capacity: size })
    this.full = failure(name, 'refused')
    this.seen = observe(sim, name)
    this.seen.pools.push(this.pool)
  }

  call(job: Job): ProcessBody<Outcome> {
    this.seen.made.increment()
    if (!job.dropped && (this.turn.patience > 0 || this.pool.inUse < this.p.size)) return this.admit(job)
    this.seen.decided.increment()
    this.seen.turnedAway.increment()
    return answer(this.full)
  }

  private *admit(job: Job): ProcessBody<Outcome> {
    const { setUp, keeps } = this.p
    const lease = this.pool.acquire(this.turn)
    this.inside++
    try {
      job.waits = true
      const since = this.sim.now
      try {
        yield* lease
      } finally {
        this.seen.decided.increment()
      }
      job.waits = false
      if (job.frame !== undefined) job.frame.waited += this.sim.now - since
      if (setUp.mean > 0) yield* this.connect()
      const outcome = yield* this.next.call(job)
      if (setUp.mean > 0) this.idle.push(this.sim.deadline(keeps))
      return outcome
    } catch (error) {
      if (!(error instanceof Reneged)) throw error
      job.waits = false
      this.seen.turnedAway.increment()
      return this.full
    } finally {
      this.inside--
      lease.release()
    }
  }

  /** Takes an open connection, or opens one. */
  private *connect(): ProcessBody {
    const until = this.idle.pop()
    if (until !== undefined && this.sim.now <= until) return
    // The others have been idle for longer.
    this.idle.length = 0
    this.seen.opened.increment()
    yield* this.sim.delay(this.p.setUp.sample(this.stream))
  }
}

export default definePart({
  name: 'bulkhead',
  title: 'Limits the number of concurrent calls',
  parameters,
  metrics,
  dependsOn: { keeps: { setUp: { not: 'deterministic(0)' } } },
  looksAt: () => ({}),
  signs: { utilisation: { above: 0.98, says: 'all places are taken' } },
  places: 'size',
  always: ({ wait }, _, { dropsWaiting }) => (wait === Infinity && !dropsWaiting ? { refused: 0 } : {}),
  // Where nobody waits for a place it is meant to refuse what others are too slow for.
  flow: ({ size, wait }) => (wait === 0 ? { passes: 0 } : { places: size, waits: wait, isLimited: wait < Infinity }),
  calls: 'required',
  make: (sim, options) => new Bulkhead(sim, options),
})

import { type ProcessBody, type RandomStream, Reneged, Resource, type Simulation } from '../../../engine/index.ts'
import { calledBy } from '../../contract/parts/calls.ts'
import type { Job } from '../../contract/parts/job.ts'
import { CalledPart, type Options } from '../../contract/parts/called-part.ts'
import { definePart } from '../../contract/parts/part.ts'
import { poolOf, observations } from '../../contract/parts/seen.ts'
import { answer, type Failure, failure, type Outcome, type Service } from '../../contract/parts/service.ts'
import { count, duration, durations } from '../../definition.ts'

const parameters = {
  size: count(10, 'calls', 'Maximum number of concurrent calls, such as a connection pool size.', { unlimited: true }),
  wait: duration('unlimited', 'Maximum time that a call waits for a free slot before it is rejected.'),
  setUp: durations('0s', 'Time to open a connection; open connections are reused.'),
  keeps: duration('unlimited', 'Idle time-out: how long an unused connection stays open.'),
}

const metrics = {
  utilisation: { unit: '1', doc: 'Time-average fraction of the slots (connections) that are in use.' },
  meanWait: { unit: 's', doc: 'Mean waiting time for a slot (connection), over the calls that got one.' },
  refused: { unit: '1', doc: 'Fraction of calls rejected because no slot (connection) became free in time.' },
  calls: { unit: '1/s', doc: 'Incoming calls per second.' },
  setUps: { unit: '1/s', doc: 'Connections opened per second.' },
}

const sum = (pools: readonly Resource[], of: (pool: Resource) => number): number =>
  pools.reduce((total, pool) => total + of(pool), 0)

const observe = observations(
  (sim, name) => ({
    pools: [] as Resource[],
    made: sim.counter(`${name}.calls`),
    /** Calls whose wait is over, and those of them that were rejected. */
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
  /** When each idle connection expires, s; the last one is reused first. */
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
  signs: { utilisation: { above: 0.98, says: 'all slots are in use' } },
  places: 'size',
  always: ({ wait }, _, { dropsWaiting }) => (wait === Infinity && !dropsWaiting ? { refused: 0 } : {}),
  // Without waiting, it is meant to reject the calls that the services behind it are too slow for.
  flow: ({ size, wait }) => (wait === 0 ? { passes: 0 } : { places: size, waits: wait, isLimited: wait < Infinity }),
  calls: 'required',
  make: (sim, options) => new Bulkhead(sim, options),
})

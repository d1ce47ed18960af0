import { requireNumber, SimulationError, shown } from '../errors.ts'
import { checkOptions, type OptionNames } from '../options.ts'
import type { TimeWeighted } from '../monitor/time-weighted.ts'
import type { WaitTally } from '../monitor/wait-tally.ts'
import { Wait, type Waitable, type Waiter } from '../process/waitable.ts'
import type { Alarm } from '../time/alarm.ts'
import type { Simulation } from '../simulation.ts'
import { reportWaits, type ClosingReport } from './closing-report.ts'
import { type Finishing, FinishHeap } from './finish-heap.ts'

/** Options of a processor-sharing resource. */
export interface ProcessorSharingOptions {
  /** Name used in reports. */
  name: string
  /** Identical cores, an integer >= 1. */
  cores: number
  /** Maximum number of jobs that share the cores; the others wait in FIFO order. Default: no limit. */
  limit?: number
}

const known: OptionNames<ProcessorSharingOptions> = { name: true, cores: true, limit: true }

/**
 * The object of a job is reused once the job has completed. It is not a literal, because V8 would then allocate each
 * callback in the old generation too: see docs/decisions/0011.
 */
class Job implements Finishing {
  number = 0
  /** Its service demand, seconds. */
  work = NaN
  /** When it came, seconds. */
  since = NaN
  /** When it had its first share, seconds. */
  admittedAt = NaN
  onDone: (() => void) | undefined = undefined
  nextUnused: Job | undefined = undefined
}

/** A process's wait for its work to be done. */
class Share extends Wait<void> {
  private readonly resource: ProcessorSharing
  private readonly work: number
  private job: Job | undefined = undefined

  constructor(resource: ProcessorSharing, work: number) {
    super()
    this.resource = resource
    this.work = work
  }

  attach(waiter: Waiter): void {
    this.job = this.resource.start(this.work, () => waiter.wake(undefined))
  }

  detach(): void {
    this.resource.abandon(this.job!)
  }

  describe(): string {
    return `processor sharing "${this.resource.name}"`
  }
}

/**
 * Identical cores under processor sharing: of n jobs each progresses at rate min(1, cores / n), as under round robin with
 * a vanishing time slice. Exact, and O(log n) per job: in virtual time, which advances at that common rate, every job
 * keeps the finish time computed at its arrival.
 * @source Virtual time of generalised processor sharing: Parekh and Gallager, IEEE/ACM ToN 1(3), 1993.
 */
export class ProcessorSharing {
  readonly name: string
  readonly cores: number
  /** Busy cores over time: the smaller of jobs and cores. */
  readonly busy: TimeWeighted
  /** Jobs that wait because of the limit, over time. */
  readonly queue: TimeWeighted
  /** Time from arrival to the first share of a core, seconds; 0 unless the limit made the job wait. */
  readonly wait: WaitTally
  private readonly sim: Simulation
  private readonly limit: number
  private readonly finishes = new FinishHeap<Job>()
  /** The first of the completed jobs, which `nextUnused` links. */
  private unused: Job | undefined = undefined
  private readonly waiting = new Set<Job>()
  private sharing = 0
  /** The speed of each core; 0 while the cores are suspended. */
  private speed = 1
  /** The work that each job receives in a second, s. */
  private rate = 1
  /** @internal Whether it is in `sim.inspectable`. If not, it registers again when it has something to report. */
  isListed = true
  private started = 0
  private virtualTime = 0
  /** When `virtualTime` was right, seconds. */
  private updatedAt = 0
  /** Completes the first job. */
  private readonly completion: Alarm

  constructor(sim: Simulation, given: ProcessorSharingOptions) {
    const { name, cores, limit = Infinity } = checkOptions('Processor sharing', given, known)
    const owner = `Processor sharing "${name}"`
    requireNumber(Number.isInteger(cores) && cores >= 1, owner, 'cores', cores, 'an integer >= 1')
    requireNumber(limit >= 1, owner, 'limit', limit, 'a number >= 1')
    this.sim = sim
    this.completion = sim.alarm(this.completionAction())
    this.name = name
    this.cores = cores
    this.limit = limit
    this.busy = sim.timeWeighted(`${name}.busy`)
    this.queue = sim.timeWeighted(`${name}.queue`)
    this.wait = sim.waits(`${name}.wait`)
    this.busy.jobs = { started: this.wait }
    this.queue.jobs = {}
    sim.inspected(this)
  }

  /** Jobs that share the cores now. */
  get jobs(): number {
    return this.sharing
  }

  /** For how long the oldest of them has been here, seconds; 0 without any. */
  get oldest(): number {
    return this.finishes
      .toArray()
      .reduce((most, { since, onDone }) => (onDone === undefined ? most : Math.max(most, this.sim.now - since)), 0)
  }

  /** Waits until `work` seconds of a core have been received: `yield* cores.serve(0.01)`. */
  serve(work: number): Waitable<void> {
    return new Share(this, this.checked(work))
  }

  /**
   * Like `serve`, in callback style.
   * @param work service demand, seconds, >= 0
   * @param onDone called on completion; jobs that end at one instant end in the order of their arrival
   */
  run(work: number, onDone: () => void): void {
    this.start(this.checked(work), onDone)
  }

  /** Stops the cores, or starts them again. Meanwhile none is busy, and the jobs keep their progress. */
  suspend(isSuspended: boolean): void {
    this.setSpeed(isSuspended ? 0 : 1)
  }

  /** @internal Sets the work that a core does in a second, s, also for the jobs in progress. */
  setSpeed(speed: number): void {
    this.advance()
    this.speed = speed
    this.changed()
  }

  /** @internal Implements `serve`. */
  start(work: number, onDone: () => void): Job {
    const job = this.unused ?? new Job()
    this.unused = job.nextUnused
    job.work = work
    job.number = this.started++
    job.since = this.sim.now
    job.onDone = onDone
    if (this.sharing < this.limit) {
      this.advance()
      this.admit(job)
      this.changed()
    } else {
      if (!this.isListed) this.sim.inspected(this)
      this.waiting.add(job)
      this.queue.add(1)
    }
    return job
  }

  /** @internal A job is given up. */
  abandon(job: Job): void {
    if (this.waiting.delete(job)) {
      this.queue.add(-1)
      return
    }
    // A job that leaves in the instant of its admission got no service, so its wait does not count.
    if (job.admittedAt === this.sim.now) this.wait.forget(job.admittedAt - job.since)
    // It stays in the heap until its finish comes up; without action it is skipped there.
    this.advance()
    job.onDone = undefined
    this.leave()
    this.changed()
  }

  /** @internal Whether `inspect` has nothing to report, so that the simulation may drop it from `sim.inspectable`. */
  get isIdle(): boolean {
    return this.waiting.size === 0
  }

  /** @internal Implements `sim.inspect`. */
  inspect(report: ClosingReport): void {
    reportWaits(report, this.wait, this.waiting, this.sim.now)
  }

  private checked(work: number): number {
    return work >= 0 && Number.isFinite(work) ? work : this.reject(work)
  }

  private reject(work: number): never {
    throw new SimulationError(
      `Processor sharing "${this.name}", work = ${shown(work)}: expected a finite number of seconds >= 0.`,
    )
  }

  private admit(job: Job): void {
    job.admittedAt = this.sim.now
    this.wait.record(job.admittedAt - job.since)
    this.finishes.add(job, job.work + this.virtualTime)
    this.sharing++
  }

  /** Counts one job out of the sharing, and admits the first waiting job, if any. */
  private leave(): void {
    this.sharing--
    if (this.waiting.size === 0) return
    const next = this.waiting.values().next().value!
    this.waiting.delete(next)
    this.queue.add(-1)
    this.admit(next)
  }

  /** Moves virtual time up to now, at the rate since the last change. */
  private advance(): void {
    const { now } = this.sim
    this.virtualTime += (now - this.updatedAt) * this.rate
    this.updatedAt = now
  }

  /** A method makes the closure, so that it is not allocated in the old generation: see docs/decisions/0011. */
  private completionAction(): () => void {
    return () => this.completeFirst()
  }

  private completeFirst(): void {
    // Exactly, where the sum of many small steps would be a rounding error off.
    this.virtualTime = this.finishes.firstTime
    const job = this.finishes.first
    this.finishes.removeFirst()
    this.updatedAt = this.sim.now
    this.leave()
    this.changed()
    job.onDone!()
    // An unused job would otherwise keep its callback in memory, and with it the whole request.
    job.onDone = undefined
    job.nextUnused = this.unused
    this.unused = job
  }

  /** The set of jobs has changed: so have the rate and the next completion. */
  private changed(): void {
    const { finishes, speed, sharing, cores } = this
    this.rate = sharing <= cores ? speed : (speed * cores) / sharing
    this.completion.cancel()
    this.busy.set(speed === 0 ? 0 : Math.min(sharing, cores))
    while (finishes.size > 0 && finishes.first.onDone === undefined) finishes.removeFirst()
    // An idle system forgets, so that virtual time stays small and precise.
    if (finishes.size === 0) this.virtualTime = 0
    else if (speed !== 0) {
      const left = Math.max(0, finishes.firstTime - this.virtualTime)
      this.completion.after(left / this.rate)
    }
  }
}

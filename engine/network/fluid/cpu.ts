import { requireNotNegative, requireNumber, requirePositive, SimulationError } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { Waitable } from '../../process/waitable.ts'
import type { Simulation } from '../../simulation.ts'
import { perform, type Action } from '../../time/event-list.ts'
import { activityWait, type ActivityId, type FluidRecord, type OnFailed } from './activity.ts'
import { Fluid } from './fluid.ts'
import { EACH, SHARED, type Degradation } from './shares.ts'

/** A task without work is over in the instant in which a core is there for it. */
const LEAST_WORK = Number.MIN_VALUE

/** Options of a processor. */
export interface CpuOptions {
  /** Name used in reports. */
  name: string
  /** Identical cores, an integer >= 1; default 1. */
  cores?: number
  /** Operations per second of one core, finite, > 0. */
  speed: number
  /** Factor on the capacity of all cores, in [0, 1], while n >= 1 tasks run; default: 1 always. */
  degradation?: Degradation
  /** The fluid model to join, for parallel tasks over cores and links; default: a new one. */
  fluid?: Fluid
}

const known: OptionNames<CpuOptions> = { name: true, cores: true, speed: true, degradation: true, fluid: true }

/** Options of a task. */
export interface TaskOptions {
  /** Number of threads, each using at most one core, an integer >= 1; default 1. */
  threads?: number
  /** Weight of each thread in the sharing of the cores, > 0; default 1. */
  weight?: number
  /** Maximum operations per second, > 0; default: limited only by the cores. */
  rateLimit?: number
}

const knownOfTask: OptionNames<TaskOptions> = { threads: true, weight: true, rateLimit: true }

/**
 * Cores that tasks share as a fluid: each thread has an equal share (or by weight) of all cores, at most one core. Where
 * n single-threaded tasks of equal weight run on c cores, each progresses at speed * min(1, c / n), as in processor
 * sharing; beyond that, tasks can be suspended, the speed can change, and threads and weights differ.
 */
export class Cpu {
  readonly name: string
  readonly cores: number
  /** The underlying fluid model: suspends, resumes and cancels tasks, and reports their rates. */
  readonly fluid: Fluid
  /** @internal The constraint for all cores together, and the per-thread constraint of one core. */
  readonly all: number
  readonly core: number
  private coreSpeed: number
  private readonly speedCallbacks: (() => void)[] = []
  private readonly uses: readonly number[]

  constructor(sim: Simulation, given: CpuOptions) {
    const { name, cores = 1, speed, degradation, fluid = new Fluid(sim) } = checkOptions('Cpu', given, known)
    requireNumber(Number.isInteger(cores) && cores >= 1, `Cpu "${name}"`, 'cores', cores, 'an integer >= 1')
    requirePositive(`Cpu "${name}"`, 'speed', speed, 'number of operations per second')
    if (fluid.sim !== sim) throw new SimulationError(`Cpu "${name}": its fluid model belongs to another simulation.`)
    this.name = name
    this.cores = cores
    this.coreSpeed = speed
    this.fluid = fluid
    this.all = fluid.addConstraint(cores * speed, SHARED, degradation)
    this.core = fluid.addConstraint(speed, EACH)
    this.uses = [this.all, this.core]
  }

  /** Operations per second of one core. */
  get speed(): number {
    return this.coreSpeed
  }

  /** Average fraction of the cores in use since the start or the end of warm-up. */
  get utilisation(): number {
    return this.fluid.meter.utilisation(this.all)
  }

  /** Operations done since the start or the end of warm-up. */
  get operations(): number {
    return this.fluid.meter.units(this.all)
  }

  /**
   * Waits until the work is done: `yield* cpu.execute(1e9)`. Abandoning the wait cancels the task.
   * @param work operations of all its threads together, finite, >= 0
   * @throws FluidFailed in the process when the processor goes down
   */
  execute(work: number, options: TaskOptions = {}): Waitable<FluidRecord> {
    return activityWait(this.fluid, work, `task of ${work} operations on cpu "${this.name}"`, (onCompleted, onFailed) =>
      this.start(work, onCompleted, onFailed, options),
    )
  }

  /** Like `execute`, in callback style; use the task's id with `cpu.fluid`. */
  start(work: number, onCompleted?: Action, onFailed?: OnFailed, options: TaskOptions = {}): ActivityId {
    const { threads = 1, weight = 1, rateLimit = Infinity } = checkOptions('Task of a cpu', options, knownOfTask)
    if (!(Number.isInteger(threads) && threads >= 1)) {
      throw new SimulationError(`Cpu "${this.name}", threads = ${threads}: expected an integer >= 1.`)
    }
    return this.fluid.start(
      {
        constraints: this.uses,
        // With k threads, each on its own core, a core does 1/k of the work.
        weights: [1, 1 / threads],
        amount: work === 0 ? LEAST_WORK : work,
        share: threads * weight,
        bound: rateLimit,
      },
      onCompleted,
      onFailed,
    )
  }

  /** Changes the speed of the cores from now on, for tasks in progress too; finite, >= 0. */
  setSpeed(speed: number): void {
    requireNotNegative(`Cpu "${this.name}"`, 'speed', speed, 'number of operations per second')
    this.coreSpeed = speed
    this.fluid.setCapacity(this.all, this.cores * speed)
    this.fluid.setCapacity(this.core, speed)
    for (const callback of this.speedCallbacks) callback()
  }

  /** @internal Calls `callback` after each change of speed. */
  onSpeed(callback: () => void): void {
    this.speedCallbacks.push(callback)
  }

  /** Takes the processor down: its tasks fail now. */
  fail(): void {
    this.fluid.fail(this.all, 'host down')
  }

  /** Brings the processor up again; failed tasks stay failed. */
  repair(): void {
    this.fluid.repair(this.all)
  }
}

/**
 * A virtual machine's share of a processor: with n single-threaded tasks it counts as min(n, cores) threads on its
 * host, and its tasks split that share evenly.
 */
export class VirtualCpu {
  readonly name: string
  readonly host: Cpu
  readonly cores: number
  /** What its tasks have together. */
  private readonly all: number
  /** Tasks in it that have not ended, in the order of their starts. */
  private readonly tasks = new Set<ActivityId>()

  /** @param cores virtual cores, an integer >= 1 */
  constructor(host: Cpu, { name, cores }: { name: string; cores: number }) {
    requireNumber(Number.isInteger(cores) && cores >= 1, `Virtual cpu "${name}"`, 'cores', cores, 'an integer >= 1')
    this.name = name
    this.host = host
    this.cores = cores
    this.all = host.fluid.addConstraint(cores * host.speed)
    host.onSpeed(() => host.fluid.setCapacity(this.all, cores * host.speed))
  }

  /** Waits until the work is done: `yield* machine.execute(1e9)`. Abandoning the wait cancels the task. */
  execute(work: number): Waitable<FluidRecord> {
    const model = { sim: this.host.fluid.sim, cancel: (task: ActivityId) => this.cancel(task) }
    const what = `task of ${work} operations on virtual cpu "${this.name}"`
    return activityWait(model, work, what, (onCompleted, onFailed) => this.start(work, onCompleted, onFailed))
  }

  /** Like `execute`, in callback style. To end it early use this machine's `cancel`, which redistributes its share. */
  start(work: number, onCompleted?: Action, onFailed?: OnFailed): ActivityId {
    const { host } = this
    const task: ActivityId = host.fluid.start(
      { constraints: [host.all, host.core, this.all], amount: work === 0 ? LEAST_WORK : work },
      () => {
        this.leave(task)
        if (onCompleted !== undefined) perform(onCompleted)
      },
      (reason, left) => {
        this.leave(task)
        onFailed?.(reason, left)
      },
    )
    this.tasks.add(task)
    this.shareOut()
    return task
  }

  /** Cancels a task without calling its callbacks. False if it has already ended. */
  cancel(task: ActivityId): boolean {
    if (!this.tasks.has(task)) return false
    this.host.fluid.cancel(task)
    this.leave(task)
    return true
  }

  private leave(task: ActivityId): void {
    this.tasks.delete(task)
    this.shareOut()
  }

  private shareOut(): void {
    const part = Math.min(1, this.cores / this.tasks.size)
    for (const task of this.tasks) this.host.fluid.setShare(task, part)
  }
}

/**
 * Fluid models: activities (flows, computations, disk transfers) progress at rates that share capacities. Read:
 * - shares.ts: the system. An activity is a *variable*, a capacity a *constraint*; a *level* is rate / share.
 * - max-min.ts or bottleneck-fair.ts: the solvers, which find the rates after a change.
 * - progress.ts: what is left of each activity, and when it ends. This file keeps one event for the earliest end.
 * - crowds.ts, crowd.ts, side-constraints.ts: a fast path for max-min. Many variables with one bottleneck (a *crowd*)
 *   bypass the solver and advance in virtual time. quick-sharing.test.ts compares it with plain sharing.
 * - fluid-network.ts, cpu.ts, disk.ts, parallel-task.ts: the resources that models use.
 *
 * Invariants (invariants.ts): no capacity is exceeded, and the amount carried is the integral of the rates. Rates are
 * constant between changes; there are no packets, queues or losses.
 * @module
 */
import { requirePositive, SimulationError } from '../../errors.ts'
import { checkOptions } from '../../options.ts'
import type { Simulation } from '../../simulation.ts'
import type { Action, EventHandle } from '../../time/event-list.ts'
import { Order } from '../../time/order.ts'
import { enlarged } from '../enlarged.ts'
import { Callbacks, checkActivity, requireBound, type Activity, type ActivityId, type OnFailed } from './activity.ts'
import { Crowds } from './crowds.ts'
import { invariantsOf, type Invariants } from './invariants.ts'
import { MaxMin } from './max-min.ts'
import { Meter } from './meter.ts'
import { Progress } from './progress.ts'
import { EACH, SHARED, Shares, type Degradation, type Policy, type Solver } from './shares.ts'

/** Concurrent activities at most: the part of an id that says which variable the activity is. */
const CONCURRENT = 2_097_152

/** States of an activity. */
const IN_LATENCY = 1
const RUNNING = 2
const SUSPENDED_IN_LATENCY = 3
const SUSPENDED = 4
const ENDED = 5

/** An activity is done when this fraction of it is left: sums of many steps are a rounding error off. */
const DONE = 1e-13
/** Two instants this close, relative to the clock, are one. */
const INSTANT = 1 / 1_125_899_906_842_624

/** Options of a fluid model. */
export interface FluidOptions {
  /** The sharing algorithm; default weighted max-min. */
  solver?: Solver
  /**
   * Check after each solution that no capacity is exceeded, that sharing is max-min fair (where that is the solver), and
   * that what was carried is the integral of the rates; slow. Default false.
   */
  check?: boolean
}

/**
 * Amounts of work that progress at shared rates: flows over links, computations on cores, transfers of a disk. Rates
 * are recomputed once at the end of each instant at which something changed (order class `late`, or earlier when a
 * rate is read). One event stands for the next completion; where several fall on one instant, their order is that of
 * their starts.
 *
 * An activity waits for its latency, then takes part in the sharing, and may be suspended in either. Inside, it is known by
 * its variable in `shares`.
 */
export class Fluid {
  readonly sim: Simulation
  readonly solver: Solver
  readonly shares = new Shares()
  /** Measures the amount that each constraint has carried. */
  readonly meter: Meter
  private readonly invariants: Invariants | undefined
  private readonly callbacks: Callbacks
  /** By constraint: why it is down; undefined when it is up. */
  private readonly downBecause: (string | undefined)[] = []
  /** By variable: the id of its activity, which may have ended. */
  private ids: Float64Array = new Float64Array(16)
  private started = 0
  private running = 0
  private state: Int32Array = new Int32Array(16)
  /** The seconds of latency that are left to an activity that was suspended in its latency. */
  private latencyLeft: Float64Array = new Float64Array(16)
  /** How far activities are; in its `ends` latencies too. `renewEvent` must follow changes. */
  private readonly progress: Progress
  /** The fast path for many activities with one bottleneck; undefined unless the solver is `MaxMin`. */
  private readonly crowds: Crowds | undefined
  /** The event at the first end, and its time. */
  private event: EventHandle | undefined = undefined
  private eventAt = Infinity
  private readonly onEvent = (): void => {
    this.event = undefined
    this.eventAt = Infinity
    this.endDone()
  }
  private solutionPending = false
  private readonly onSolution = (): void => {
    this.solutionPending = false
    this.settle()
  }
  private readonly requireConstraint = (constraint: number): void => {
    if (Number.isInteger(constraint) && constraint >= 0 && constraint < this.shares.constraints) return
    throw new SimulationError(`There is no constraint ${constraint}: expected 0 to ${this.shares.constraints - 1}.`)
  }

  constructor(sim: Simulation, given: FluidOptions = {}) {
    const { solver = new MaxMin(), check = false } = checkOptions('Fluid', given, { solver: true, check: true })
    this.sim = sim
    this.solver = solver
    this.progress = new Progress(sim, this.shares)
    this.crowds = solver instanceof MaxMin ? new Crowds(sim, this.shares, this.progress) : undefined
    this.meter = new Meter(sim, this.shares, (v) => this.doneBy(v))
    this.invariants = check ? invariantsOf(sim, this.shares, this.meter, solver) : undefined
    this.callbacks = new Callbacks(sim, (v) => this.shares.removeVariable(v))
  }

  /** Activities that have begun and not ended. */
  get activities(): number {
    return this.running
  }

  /**
   * Adds a constraint: a capacity that activities share.
   * @param capacity units per second, >= 0; Infinity: unlimited
   * @returns its number, from 0 on
   */
  addConstraint(capacity: number, policy: Policy = SHARED, degradation?: Degradation): number {
    this.checkCapacity(capacity)
    if (degradation !== undefined && typeof degradation !== 'function')
      throw new SimulationError(
        `A fluid constraint, degradation = ${String(degradation)}: expected a function of a number.`,
      )
    if (degradation !== undefined && policy === EACH)
      throw new SimulationError('A fluid constraint that is not shared, degradation: expected none, or SHARED.')
    this.downBecause.push(undefined)
    const constraint = this.shares.addConstraint(capacity, policy, degradation)
    this.meter.reserve()
    return constraint
  }

  /** Changes a capacity from now on; 0 stalls the activities that use it. */
  setCapacity(constraint: number, capacity: number): void {
    this.requireConstraint(constraint)
    this.checkCapacity(capacity)
    this.meter.capacityChanges(constraint)
    this.shares.setCapacity(constraint, capacity)
    this.crowds?.capacityChanges(constraint)
    this.touch()
  }

  /**
   * Begins an activity. Over a constraint that is down it fails in a later event of this instant.
   * @param onCompleted runs when all of it is done
   * @param onFailed runs when a constraint it uses goes down
   */
  start(activity: Activity, onCompleted?: Action, onFailed?: OnFailed): ActivityId {
    checkActivity(activity, this.requireConstraint)
    if (this.running >= CONCURRENT)
      throw new SimulationError(`A fluid model holds at most ${CONCURRENT} activities at once.`)
    const { constraints, latency = 0 } = activity
    const { callbacks } = this
    const v = this.add(activity)
    const id = this.started++ * CONCURRENT + v
    this.ids[v] = id
    this.running++
    callbacks.remember(v, onCompleted, onFailed)
    let down: string | undefined
    for (let i = 0; i < constraints.length; i++) down ??= this.downBecause[constraints[i]!]
    if (down !== undefined) {
      this.end(v, down)
      callbacks.schedule()
    } else if (latency > 0) this.wait(v, latency)
    else this.run(v)
    return id
  }

  /** Cancels an activity without calling its callbacks. False if it has already ended. */
  cancel(id: ActivityId): boolean {
    const v = this.slot(id)
    if (v < 0) return false
    this.stop(v, false)
    this.callbacks.forget(v)
    this.shares.removeVariable(v)
    return true
  }

  /** Suspends an activity, even during its latency. False if it has ended or is already suspended. */
  suspend(id: ActivityId): boolean {
    const v = this.slot(id)
    const { state } = this
    const { ends } = this.progress
    if (state[v] === IN_LATENCY) {
      state[v] = SUSPENDED_IN_LATENCY
      this.latencyLeft[v] = ends.keys[v]! - this.sim.now
      ends.remove(v)
      this.renewEvent()
      return true
    }
    if (state[v] !== RUNNING) return false
    state[v] = SUSPENDED
    this.halt(v)
    return true
  }

  /** Resumes a suspended activity. False if it has ended or is not suspended. */
  resume(id: ActivityId): boolean {
    const v = this.slot(id)
    const state = this.state[v]
    if (state === SUSPENDED_IN_LATENCY) this.wait(v, this.latencyLeft[v]!)
    else if (state === SUSPENDED) this.run(v)
    else return false
    return true
  }

  /** Changes the share of an activity from now on. False when it has ended. */
  setShare(id: ActivityId, share: number): boolean {
    requirePositive('A fluid activity', 'share', share)
    const v = this.slot(id)
    if (v < 0) return false
    this.change(v, share, this.shares.bound[v]!)
    return true
  }

  /** Changes the bound of an activity from now on, units per second, > 0; Infinity removes it. */
  setBound(id: ActivityId, bound: number): boolean {
    requireBound(bound)
    const v = this.slot(id)
    if (v < 0) return false
    this.change(v, this.shares.share[v]!, bound)
    return true
  }

  /** @internal Changes the share and the bound of a variable that is not ended. */
  change(v: number, share: number, bound: number): void {
    const { shares } = this
    if (share === shares.share[v] && bound === shares.bound[v]) return
    this.crowds?.leave(v)
    shares.setShare(v, share)
    shares.setBound(v, bound)
    this.touch()
  }

  /** Units per second now; 0 when it has ended, waits for its latency or is suspended. */
  rate(id: ActivityId): number {
    const v = this.slot(id)
    if (v < 0) return 0
    this.settle()
    return this.crowds?.of(v)?.rateOf(v) ?? this.shares.rate[v]!
  }

  /** Units left now; 0 when it has ended. */
  remaining(id: ActivityId): number {
    const v = this.slot(id)
    return v < 0 ? 0 : this.leftOf(v)
  }

  /** Takes a constraint down: all activities that use it fail now, in the order of their starts. */
  fail(constraint: number, reason = 'down'): void {
    this.requireConstraint(constraint)
    if (this.downBecause[constraint] !== undefined) return
    this.downBecause[constraint] = reason
    const { shares, callbacks } = this
    const before = callbacks.queued
    for (const heads of [shares.active, shares.idle]) {
      // What ends moves to the idle list, so the next is read before; there it is skipped, by its state.
      for (let e = heads[constraint]!; e >= 0;) {
        const v = shares.useBy[e]!
        e = shares.next[e]!
        if (this.state[v] !== ENDED) this.end(v, reason)
      }
    }
    callbacks.sort(before, this.ids)
    // If callbacks were queued before, a `run` is scheduled or in progress, and will call these after them.
    if (before === 0) callbacks.run()
  }

  /** Brings a constraint up again; failed activities stay failed. */
  repair(constraint: number): void {
    this.requireConstraint(constraint)
    this.downBecause[constraint] = undefined
  }

  /** True unless the constraint is down. */
  isUp(constraint: number): boolean {
    this.requireConstraint(constraint)
    return this.downBecause[constraint] === undefined
  }

  /** Recomputes the rates now, if anything has changed. */
  settle(): void {
    const { shares, crowds, invariants } = this
    // An activity with only `EACH` constraints ends without setting `shares.changed`, but the check must see that too.
    if (shares.changed || invariants !== undefined) {
      invariants?.integrate()
      crowds?.settle()
      if (shares.changed) {
        this.solver.solve(shares)
        this.progress.apply(this.solver)
      }
      if (invariants !== undefined) {
        crowds?.writeRates()
        invariants.check()
      }
    }
    this.renewEvent()
  }

  /** @internal Marks the rates for recomputation at the end of the instant. */
  touch(): void {
    if (this.solutionPending) return
    this.solutionPending = true
    this.sim.schedule(0, this.onSolution, Order.late)
  }

  /**
   * @internal The variable of an activity; -1 when it has ended.
   * @throws SimulationError when there never was one of that id
   */
  slot(id: ActivityId): number {
    if (!(Number.isSafeInteger(id) && id >= 0 && id < this.started * CONCURRENT))
      throw new SimulationError(`There is no fluid activity ${id}: expected an id returned by start.`)
    const v = id % CONCURRENT
    return this.ids[v] === id && this.state[v] !== ENDED ? v : -1
  }

  /** Adds an activity, which takes no part yet. */
  private add({ constraints, weights, largestParts, amount, share = 1, bound = Infinity }: Activity): number {
    const { shares } = this
    const count = constraints.length
    const v = shares.addVariable(share, bound, count)
    for (let i = 0; i < count; i++) {
      const weight = weights === undefined ? 1 : weights[i]!
      shares.setUse(v, i, constraints[i]!, weight, largestParts === undefined ? weight : largestParts[i]!)
    }
    if (v >= this.state.length) this.reserve(v + 1)
    this.progress.begin(v, amount)
    this.invariants?.activityStarts(v, amount)
    return v
  }

  /** An activity waits for its latency, seconds. */
  private wait(v: number, latency: number): void {
    this.state[v] = IN_LATENCY
    this.progress.ends.set(v, this.sim.now + latency)
    this.renewEvent()
  }

  /** An activity takes part in the sharing. */
  private run(v: number): void {
    this.state[v] = RUNNING
    this.shares.activate(v)
    this.touch()
  }

  /**
   * Ends an activity, whose callback is to be called.
   * @param reason why it failed; undefined: it is completed
   */
  private end(v: number, reason?: string): void {
    this.callbacks.add(v, reason, this.stop(v, reason === undefined))
  }

  /**
   * Ends an activity, all of which is done or not.
   * @returns units left
   */
  private stop(v: number, completed: boolean): number {
    this.running--
    const { progress, state } = this
    const wasInLatency = state[v] === IN_LATENCY
    if (completed) this.crowds?.of(v)?.completes(v)
    this.halt(v)
    if (wasInLatency) this.renewEvent()
    const left = completed ? 0 : progress.leftOf(v)
    this.meter.activityEnds(v, progress.amount[v]! - left)
    state[v] = ENDED
    // From here on the meter has it.
    progress.note(v, progress.amount[v]!)
    return left
  }

  /** Ends all activities that are done by now; those whose latency is over take part in the sharing. */
  private endDone(): void {
    const { state, callbacks } = this
    const { ends, amount } = this.progress
    const { now } = this.sim
    const latest = now + Math.abs(now) * INSTANT
    const before = callbacks.queued
    while (ends.size > 0) {
      const v = ends.first
      const at = ends.keys[v]!
      const inLatency = state[v] === IN_LATENCY
      if (at > latest && (inLatency || !((at - now) * this.shares.rate[v]! <= DONE * amount[v]!))) break
      if (inLatency) {
        ends.remove(v)
        this.run(v)
      } else this.end(v)
    }
    this.renewEvent()
    callbacks.sort(before, this.ids)
    callbacks.run()
  }

  /** Units left of an activity now. */
  private leftOf(v: number): number {
    return this.crowds?.of(v)?.leftOf(v) ?? this.progress.leftOf(v)
  }

  /** Units of an activity that are done by now. */
  private doneBy(v: number): number {
    return this.progress.amount[v]! - this.leftOf(v)
  }

  /** Has the event stand where the first latency or activity ends. */
  private renewEvent(): void {
    const { sim } = this
    const { ends } = this.progress
    const at = ends.size > 0 ? ends.keys[ends.first]! : Infinity
    if (at === this.eventAt) return
    if (this.event !== undefined) sim.cancel(this.event)
    this.eventAt = at
    this.event = at < Infinity ? sim.scheduleAt(at, this.onEvent) : undefined
  }

  /** Takes an activity out of the sharing, where it takes part, and notes how far it has come. */
  private halt(v: number): void {
    this.crowds?.leave(v)
    this.progress.halt(v, this.progress.leftOf(v))
    if (!this.shares.isRising(v)) return
    this.shares.deactivate(v)
    this.touch()
  }

  private reserve(size: number): void {
    this.ids = enlarged(this.ids, size)
    this.state = enlarged(this.state, size)
    this.latencyLeft = enlarged(this.latencyLeft, size)
  }

  private checkCapacity(capacity: number): void {
    if (capacity >= 0) return
    throw new SimulationError(`A fluid constraint, capacity = ${capacity}: expected a number >= 0.`)
  }
}

import { requireNumber, shown, SimulationError, Stalled } from './errors.ts'
import { checkOptions } from './options.ts'
import type { Clock } from './monitor/clock.ts'
import { Counter } from './monitor/counter.ts'
import { Observation } from './monitor/event-watch.ts'
import { passingClass, WarmUps } from './monitor/passing-monitors.ts'
import { Quantiles } from './monitor/quantiles.ts'
import { Tally } from './monitor/tally.ts'
import { TimeWeighted } from './monitor/time-weighted.ts'
import { WaitTally } from './monitor/wait-tally.ts'
import type { MessageObserver } from './network/message-observer.ts'
import { SingleWait } from './process/begun.ts'
import { allOf, anyOf, type First } from './process/condition.ts'
import { Sleep, Until } from './process/delay.ts'
import type { Begun, EndListener } from './process/end-listener.ts'
import { Gate } from './process/gate.ts'
import { Once } from './process/once.ts'
import { Patience } from './process/patience.ts'
import { Process, type SpawnOptions } from './process/process.ts'
import { unfinished } from './process/roster.ts'
import { Scope } from './process/scope.ts'
import { Signal } from './process/signal.ts'
import { Wait, type ProcessBody, type ValueOf, type Waitable } from './process/waitable.ts'
import { RandomStream } from './random/stream.ts'
import type { ClosingReport, Inspected } from './resource/closing-report.ts'
import { perform, type Action, type EventHandle, type KeepingEventList } from './time/event-list.ts'
import { KEY_STRIDE, Order } from './time/order.ts'
import { ClockWatch } from './time/clock-watch.ts'
import { Scheduler } from './time/scheduler.ts'
import { simulationOptions, type RunOptions, type SimulationOptions, type StopReason } from './simulation-options.ts'
import { nextDown } from './time/next-down.ts'

/** Statistics that are listed, those aside that were made before the run. */
const MOST_LISTED = 10_000

/** Seconds up to which a double holds every nanosecond. */
const LATEST_START = 9_007_199

/** @throws SimulationError that says what to spawn */
function refuseBody(body: unknown): never {
  const call = typeof body === 'function' ? (body.name === '' ? 'body()' : `${body.name}()`) : undefined
  const hint =
    call === undefined ? 'a generator, such as customer()' : `what the function returns; call it: spawn(${call})`
  throw new SimulationError(`spawn(${call === undefined ? shown(body) : call.slice(0, -2)}): expected ${hint}.`)
}

/** @throws SimulationError, for a run would end at an event without action */
function refuseAction(action: unknown): never {
  throw new SimulationError(
    `sim.schedule, action = ${shown(action)}: expected a function to call when the time has come.`,
  )
}

/** What observes a run. */
export type Monitor = Tally | TimeWeighted | Counter | Quantiles

/**
 * One simulated world: its clock, its pending events, its processes, its random streams and its statistics. Nothing is
 * global, so any number of simulations can live side by side.
 *
 * @example
 * const sim = new Simulation({ seed: 'example' })
 * sim.schedule(2, () => console.log(`the clock says ${sim.now}`))
 * sim.run() // the clock says 2
 */
export class Simulation {
  /** Root of all random streams. */
  readonly seed: string
  /** Events executed so far. */
  executed = 0
  /** Kernel side: the clock and the pending events. */
  readonly scheduler: Scheduler
  private readonly events: KeepingEventList
  private readonly sleep: Sleep
  private readonly observation: Observation
  /** By name, each made when it is first asked for. */
  private readonly streams = new Map<string, RandomStream>()
  /** Whether all streams are mirrored, or which. */
  private readonly antithetic: boolean | readonly string[]
  /**
   * What was made by `tally`, `timeWeighted`, `counter` and `quantiles`, resources' own included: for who looks on. Once there are 10 000, those that are
   * made while a run goes on are left out, so that they do not outlive what they are of.
   */
  readonly monitors: Monitor[] = []
  private readonly warmUps: WarmUps
  /** At how many `inspectable` those go that nobody uses. */
  private sweepAt = 1000
  /**
   * Resources, stores and the like that were made here, and what carries messages: for who looks on. Of more than a thousand those alone that
   * somebody uses.
   */
  readonly inspectable: Inspected[] = []
  readonly carriers: object[] = []
  /** Who follows the messages between hosts; looked at when a link or a network is made, so that it has to be set before. */
  messageObserver: MessageObserver | undefined = undefined
  private readonly warmUpEnd: (() => void)[] = []
  private spawned = 0
  private stopping = false
  /** Whether the run has ended by `pause` and not by itself. */
  isPaused = false
  private readonly clockWatch: ClockWatch
  private inRun = false

  constructor(options: SimulationOptions) {
    if (options === undefined) {
      throw new SimulationError("new Simulation(): expected a seed, any text, as in new Simulation({ seed: 'first' }).")
    }
    const { seed, startTime = 0, eventList = 'ladder' } = checkOptions('Simulation', options, simulationOptions)
    const { trace, antithetic = false, fingerprint = false, shuffleTies } = options
    requireNumber(true, 'Simulation', 'startTime', startTime, 'a number of seconds')
    if (!(Math.abs(startTime) <= LATEST_START)) {
      throw new SimulationError(
        `startTime = ${startTime}: expected at most ${LATEST_START} s (104 days) from 0, beyond which a clock cannot tell nanoseconds apart. Start at 0, and add a date where times are written.`,
      )
    }
    this.seed = seed
    const ties = shuffleTies === undefined ? undefined : new RandomStream(shuffleTies, 'ties')
    this.scheduler = new Scheduler(startTime, eventList, ties && (() => ties.uniform01()))
    this.events = this.scheduler.events
    this.warmUps = new WarmUps(this.events)
    this.sleep = new Sleep(this.scheduler)
    this.clockWatch = new ClockWatch(this.scheduler)
    this.observation = new Observation(this.scheduler, trace, fingerprint)
    this.antithetic = antithetic
  }

  /** Simulated time, seconds. */
  get now(): number {
    return this.events.now
  }

  /** Events that are pending. */
  get pending(): number {
    return this.events.size
  }

  /** When the next pending event is due, seconds; Infinity when there is none. */
  get nextEventTime(): number {
    return this.events.peekTime()
  }

  /** The process that runs, undefined in a callback. */
  get currentProcess(): Process | undefined {
    return this.scheduler.running as Process | undefined
  }

  /** Hash of the trajectory so far, of the ingredients asked for at construction; empty when none were. */
  get fingerprint(): string {
    return this.observation.hash?.hex() ?? ''
  }

  /** The processes that have not ended, in order of their start, and what each waits for. */
  get processes(): { name: string; waitsFor: string; daemon: boolean }[] {
    return unfinished(this.scheduler).map((process) => ({
      name: process.name,
      waitsFor: process.describeWait(),
      daemon: process.daemon,
    }))
  }

  /** The resource or the process that a process waits for, by its name; undefined where it waits for something else. */
  awaitedBy(name: string): { readonly name: string } | undefined {
    return unfinished(this.scheduler).find((process) => process.name === name)?.awaited
  }

  /** Takes the responses of the run into the fingerprint, where they are one of its ingredients. */
  addResponses(responses: Readonly<Record<string, number | null>>): void {
    this.observation.addResponses(responses)
  }

  /**
   * Has `action` run `delay` seconds from now: the callback style, and the fast path.
   * @param delay seconds, >= 0 and finite
   * @param order class among the events of that instant, default `Order.normal`
   * @returns a handle for `cancel`
   * @throws SimulationError when the delay is negative, NaN or infinite
   */
  schedule(delay: number, action: Action, order: Order = Order.normal): EventHandle {
    const { scheduler, events } = this
    if (action === undefined) refuseAction(action)
    scheduler.tells()
    return events.handle(scheduler.insert(delay, action, order))
  }

  /**
   * Has `action` run at an absolute time, exactly: sums of delays may be a rounding error off.
   * @param time seconds, >= now and finite
   */
  scheduleAt(time: number, action: Action, order: Order = Order.normal): EventHandle {
    const { scheduler, events } = this
    if (action === undefined) refuseAction(action)
    scheduler.tells()
    return events.handle(scheduler.insertAt(time, action, order))
  }

  /**
   * Has `action` run when a time-out of `delay` seconds is over: late in that instant, and after whatever took exactly as long
   * in several steps.
   */
  timeOut(delay: number, action: Action): EventHandle {
    this.scheduler.tells()
    return this.scheduler.timeOut(delay, action)
  }

  /**
   * Until when somebody waits for `delay` seconds from now: who takes exactly as long, in several steps too, comes in time, which is
   * while `sim.now <= deadline`. It is computed once and kept: `deadline - sim.now` is off by a rounding error.
   * @param delay seconds, >= 0; Infinity: for ever
   * @example
   * const deadline = sim.deadline(0.3)
   * sim.timeOutAt(deadline, () => console.log('too late'))
   */
  deadline(delay: number): number {
    return this.scheduler.deadline(delay)
  }

  /** The same as `timeOut`, at a time that `deadline` has given. */
  timeOutAt(deadline: number, action: Action): EventHandle {
    return this.scheduleAt(deadline, action, Order.late)
  }

  /**
   * From when on something is over that holds for `delay` seconds from now, such as a time to live: who comes exactly then finds it
   * over, which is when `sim.now >= expiry`.
   * @param delay seconds, >= 0; Infinity: never
   */
  expiry(delay: number): number {
    return this.scheduler.expiry(delay)
  }

  /** Takes a pending event back; false when it has run or was cancelled before. */
  cancel(handle: EventHandle): boolean {
    return this.scheduler.cancel(handle)
  }

  /**
   * Waits for `duration` seconds: `yield* sim.delay(3)`.
   * @param duration seconds, >= 0 and finite
   */
  delay(duration: number): Waitable<void> {
    return this.sleep.delay(duration)
  }

  /**
   * Waits until an absolute time, exactly: `yield* sim.until(deadline)`. One that is past is over at once.
   * @param time seconds, finite
   */
  until(time: number): Waitable<void> {
    return new Until(this.scheduler, time) as unknown as Waitable<void>
  }

  /**
   * Something that happens by itself `duration` seconds from now, whoever waits for it; a `delay` counts from when its
   * wait begins and serves one waiter.
   */
  timer(duration: number): Once
  timer<T>(duration: number, value: T): Once<T>
  timer<T>(duration: number, value?: T): Once<T | undefined> {
    const timer = new Once<T | undefined>(this.scheduler, `timer of ${duration} s`)
    timer.succeedAfter(duration, value)
    return timer
  }

  /** Starts a process now, after the current event. */
  spawn<T>(body: ProcessBody<T>, options?: string | SpawnOptions): Process<T> {
    const process = this.processOf(body, options)
    this.scheduler.tells()
    process.startSoon()
    return process
  }

  private processOf<T>(body: ProcessBody<T>, options: string | SpawnOptions | undefined): Process<T> {
    if (typeof body !== 'object') refuseBody(body)
    const number = ++this.spawned
    if (options === undefined) return new Process<T>(this.scheduler, body, number, undefined, false)
    const { name, daemon = false }: SpawnOptions =
      typeof options === 'string' ? { name: options } : checkOptions('spawn', options, { name: true, daemon: true })
    return new Process<T>(this.scheduler, body, number, name, daemon)
  }

  /**
   * Starts a process within the current event, for somebody who is told of its end in a later one: quicker than a process that joins
   * it, and a body that is a single wait takes no process at all.
   */
  begin<T>(body: ProcessBody<T>, listener: EndListener<T> | undefined): Begun<T> {
    const begun = this.enter(body, listener)
    if (begun.done) this.scheduler.insertNow(() => begun.listener?.ended(begun.value as T))
    return begun
  }

  /**
   * The same for somebody who goes on within the event where the body is over at once: then `done` is true, `value` is what it returned, and the
   * listener is not told.
   */
  enter<T>(body: ProcessBody<T>, listener: EndListener<T> | undefined): Begun<T> {
    if (body instanceof Wait)
      return (body.beginFor(listener) as Begun<T> | undefined) ?? new SingleWait<T>(this.scheduler, body, listener)
    const process = this.processOf(body, undefined)
    process.startAtOnce()
    process.listener = listener
    return process
  }

  /** A broadcast that can happen again and again. */
  signal<T = void>(name = 'unnamed'): Signal<T> {
    return new Signal<T>(this.scheduler, name)
  }

  /** Something that happens once and is remembered. */
  once<T = void>(name = 'unnamed'): Once<T> {
    return new Once<T>(this.scheduler, `once "${name}"`)
  }

  /** Something to pass that is open or closed. */
  gate(name = 'unnamed', options: { open?: boolean } = {}): Gate {
    return new Gate(this.scheduler, name, checkOptions('gate', options, { open: true }).open ?? false)
  }

  /** A block whose processes do not outlive it: `using scope = sim.scope()`. */
  scope(): Scope {
    return new Scope(this)
  }

  /**
   * Limits the time that the process that runs takes for what it does next: `using patience = sim.patience(5)`.
   * What it waits for is given up, service too; to let a server go on for nobody see "Time-outs" in engine/README.md.
   * @param duration seconds, >= 0; then `Reneged` is thrown where it waits
   * @throws SimulationError when no process runs
   */
  patience(duration: number): Patience {
    const process = this.currentProcess
    if (process === undefined) throw new SimulationError('sim.patience(...) is for processes: in a callback, schedule.')
    return new Patience(this.scheduler, process, duration)
  }

  /**
   * Ends with the first of the waitables to end, and returns which it was and its value. The others are given up:
   * requests leave their queues, delays are cancelled, and so is the process of a part that is a generator.
   * @param waitables each for itself, or a list of any length
   */
  anyOf<T>(waitables: readonly Waitable<T>[]): Waitable<First<T>>
  anyOf<W extends readonly Waitable<unknown>[]>(...waitables: W): Waitable<First<ValueOf<W[number]>>>
  anyOf(...waitables: readonly Parts[]): Waitable<First<unknown>> {
    return anyOf(this.scheduler, listOf(waitables), (body) => this.spawn(body))
  }

  /**
   * Ends when all have ended, with their values in the order given.
   * @param waitables each for itself, or a list of any length
   */
  allOf<T>(waitables: readonly Waitable<T>[]): Waitable<T[]>
  allOf<W extends readonly Waitable<unknown>[]>(...waitables: W): Waitable<{ -readonly [I in keyof W]: ValueOf<W[I]> }>
  allOf(...waitables: readonly Parts[]): Waitable<never> {
    return allOf(this.scheduler, listOf(waitables), (body) => this.spawn(body)) as Waitable<never>
  }

  /** The random stream of that name. It depends on the seed and the name alone, not on when it is asked for. */
  stream(name: string): RandomStream {
    const known = this.streams.get(name)
    if (known !== undefined) return known
    const { onDraw } = this.observation
    const antithetic = typeof this.antithetic === 'boolean' ? this.antithetic : this.antithetic.includes(name)
    const stream = new RandomStream(this.seed, name, { antithetic, ...(onDraw && { onDraw }) })
    this.streams.set(name, stream)
    return stream
  }

  /** Statistics over observations, reset at the end of warm-up. */
  tally(name: string): Tally {
    return this.observe(Tally, name)
  }

  /** Kernel side: the waits of those who may give back what they waited for before they have used it. */
  waits(name: string): WaitTally {
    return this.observe(WaitTally, name, this.clock)
  }

  /** Statistics of a level over time; the end of warm-up resets its integral, never the level. */
  timeWeighted(name: string, initial = 0): TimeWeighted {
    return this.observe(TimeWeighted, name, this.clock, initial)
  }

  /** A number of occurrences, reset at the end of warm-up. */
  counter(name: string): Counter {
    return this.observe(Counter, name, this.clock)
  }

  /** Quantiles of observations, reset at the end of warm-up. */
  quantiles(name: string): Quantiles {
    return this.observe(Quantiles, name)
  }

  /**
   * Runs until the clock reaches `until`, nothing is left to happen, or `stop` is called. Can be called again to go on.
   * @param until seconds, > now; default: to the end
   * @returns why it ended; at `horizon` the clock stands at `until`
   * @throws Stalled when nothing is left to happen while processes still wait
   * @throws ProcessFailed when a process throws and nobody waits for it
   */
  run(until = Infinity, options: RunOptions = {}): StopReason {
    const { scheduler } = this
    const { inclusive = false } = checkOptions('run', options, { inclusive: true })
    requireNumber(true, 'run', 'until', until, 'a number of seconds, as in run(20)')
    if (!(until > scheduler.now)) {
      throw new SimulationError(
        `Cannot run until ${until} s: the clock is at t=${scheduler.now} s, expected a later time.`,
      )
    }
    if (this.inRun)
      throw new SimulationError('This simulation is running already: schedule, do not call run, from within.')
    this.inRun = true
    this.stopping = false
    this.isPaused = false
    try {
      this.loop(inclusive || until === Infinity ? until : nextDown(until))
    } finally {
      this.inRun = false
    }
    if (this.stopping) return 'stopped'
    if (this.pending === 0) {
      this.reportStall()
      if (until < Infinity) this.events.advance(until)
      return 'empty'
    }
    this.events.advance(until)
    return 'horizon'
  }

  /**
   * Runs until a waitable is over, and returns what it returned or throws what it threw.
   * @throws SimulationError when nothing is left to happen before
   */
  runUntil<T>(waitable: Waitable<T>): T {
    let outcome: { value: T } | undefined
    const observe = (value: T): void => {
      outcome = { value }
      this.stop()
    }
    function* observer(): ProcessBody {
      observe(yield* waitable)
    }
    this.spawn(observer(), { daemon: true })
    this.run()
    if (outcome === undefined)
      throw new SimulationError(`Nothing is left to happen at t=${this.now} s, before what was waited for.`)
    return outcome.value
  }

  /** Ends the run after the current event. */
  stop(): void {
    this.stopping = true
    this.isPaused = false
  }

  /** For who looks on: ends the run after the current event, to go on with it later. `isPaused` is then true, unless the model has ended by itself in that event. */
  pause(): void {
    this.stopping = true
    this.isPaused = true
  }

  /** Whether `stop` was called within the current event: a trace that stops a run to go on later must not take the model's end for its own. */
  get ends(): boolean {
    return this.stopping
  }

  /**
   * A look around at the end of a run: servers that processes took with them when they ended, servers in use though
   * nothing is left to happen, and waits that statistics miss because customers still wait.
   */
  inspect(): ClosingReport {
    const report: ClosingReport = { leaks: [], stuck: [], censored: [] }
    for (const each of this.inspectable) each.inspect(report, this.pending === 0)
    return report
  }

  /** Kernel side: a resource wants to be looked at by `inspect`. */
  inspected(each: Inspected): void {
    const { inspectable } = this
    each.isListed = true
    inspectable.push(each)
    if (inspectable.length < this.sweepAt) return
    let used = 0
    for (const one of inspectable) {
      // Who asks now is about to be used.
      one.isListed = one === each || one.isIdle !== true
      if (one.isListed) inspectable[used++] = one
    }
    inspectable.length = used
    this.sweepAt = Math.max(1000, 2 * used)
  }

  /** Ends warm-up: integrals, tallies and counters start anew, levels stay. */
  endWarmUp(): void {
    this.warmUps.end()
    for (const monitor of this.monitors) monitor.reset()
    for (const callback of this.warmUpEnd) callback()
  }

  /** Has `callback` run at the end of warm-up: for statistics that a model keeps itself. */
  onWarmUpEnd(callback: () => void): void {
    this.warmUpEnd.push(callback)
  }

  /**
   * Has `look` called every few thousand events, between two of them, always after the same ones: for who wants to know how far a run has come.
   * It must change nothing; what it throws ends the run. To be called before the run.
   */
  lookOn(look: () => void): void {
    this.clockWatch.lookOn(look)
  }

  private loop(limit: number): void {
    const { events, clockWatch } = this
    const { watch, loopHash: hash } = this.observation
    let { nextLook } = clockWatch
    while (!this.stopping) {
      const action = events.take(limit)
      if (action === undefined) return
      if (++this.executed === nextLook) nextLook = clockWatch.look(events.now, this.executed)
      // The lowest 32 bits of a key are those of its insertion number: there is no need for a division.
      if (hash !== undefined) hash.add(events.now, events.key)
      if (watch === undefined) perform(action)
      else watch(action, this.executed, events.now, Math.floor(events.key / KEY_STRIDE), events.key % KEY_STRIDE)
    }
  }

  private reportStall(): void {
    const waiting = this.processes.filter(({ daemon }) => !daemon).map(({ name, waitsFor }) => `${name} (${waitsFor})`)
    if (waiting.length > 0) throw new Stalled(this.now, waiting)
  }

  /** Whether statistics that are made now are of things that come and go. */
  private get isPassing(): boolean {
    return this.inRun && this.monitors.length >= MOST_LISTED
  }

  /** The clock of statistics that are made now. */
  private get clock(): Clock {
    return this.isPassing ? this.warmUps : this.events
  }

  private observe<A extends unknown[], M extends Monitor>(Class: new (...args: A) => M, ...args: A): M {
    if (this.isPassing) {
      const { warmUps } = this
      return Object.assign(new (passingClass(Class))(...args), { warmUps, seen: warmUps.count })
    }
    const monitor = new Class(...args)
    this.monitors.push(monitor)
    return monitor
  }
}

/** What `anyOf` and `allOf` are given: waitables, or one list of them. */
type Parts = Waitable<unknown> | readonly Waitable<unknown>[]

function listOf(given: readonly Parts[]): readonly Waitable<unknown>[] {
  return Array.isArray(given[0]) ? given[0] : (given as readonly Waitable<unknown>[])
}

/**
 * A Node process in simulated time. `CodeProcess.enter` runs the user's code inside one event, until all its promises
 * wait (drain.ts). Timers and I/O first wait for the event loop, which the work of requests holds (event-loop.ts).
 * The other files replace what would reach the real world: timers.ts, clock.ts, locale.ts, crypto.ts, files.ts,
 * thread-pool.ts, node-process.ts and globals.ts. builtins.ts decides which modules the code may load.
 *
 * Invariants: the simulated clock stands still while code runs. No part of the system runs inside the code: `outside`
 * defers such calls until it has come to rest. After `refuse`, the run ends even if the code catches the error.
 * This is no security sandbox: the code shares its thread and its built-in objects with the simulator.
 * @module
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { EventEmitter } from 'node:events'
import type { EventHandle, Simulation } from '../../../engine/index.ts'
import type { Frame, Job } from '../../../models/framework/systems/calls/job.ts'
import { type CodeBundle, hasPgPool } from '../bundle/bundle.ts'
import { placeIn, stackHere } from '../bundle/places.ts'
import { CodeError, thrownText, Unavailable } from './code-error.ts'
import { drained, type Surroundings } from './drain.ts'
import { EventLoop, type Phase } from './event-loop.ts'
import { type CodeEvent, type CodeTracer, tracerOf } from './trace.ts'
import { Watchdog } from '../../../experiments/inputs/user-model/watchdog.ts'

/** Calls of `step` between two checks of the real clock for an endless loop. */
const stepsPerLook = 256

/** What the user's code would have of a Node process: one copy of it, from its start to its crash or to the end of the run. */
export class CodeProcess implements Surroundings {
  readonly sim: Simulation
  /** The name of the copy: `checkout.2`. */
  readonly name: string
  readonly bundle: CodeBundle
  /** Set by clock.ts. */
  Date = Date
  /** Its `process.env`, which start-code.ts fills. */
  readonly env: Record<string, string> = {}
  /** The listeners of `process.on`. */
  readonly events = new EventEmitter()
  /** What has to be released at its end, because Node would keep it. */
  readonly held = new Set<{ release(): void }>()
  /** The package of the last native add-on that it tried to load, for the advice if its start then fails. */
  addOn: string | undefined = undefined
  /** Set once a database without `sql` has given it no rows, for the message if it then crashes. */
  adviceOnRows: string | undefined = undefined
  /** Calls in flight and timers that keep it alive, intervals only until they first fire: without any, only a new request can wake a promise. */
  waits = 0
  /** When `waits` was last 0 after the code had run, s. */
  idleAt = -Infinity
  isOver = false
  /** Whether its requests, calls and timers are traced, and not only its log. */
  readonly isTraced: boolean
  /** Whether anybody reads what it writes. */
  readonly isLogged: boolean
  /** The request whose event is being run. Where code queues requests, it can be another than the one that the code works for. */
  requestOfEvent: Job | undefined = undefined
  /** The exact request, through all promises. It slows them down, so it is there only once requests differ in more than their keys, or can wait in the pool of `pg`. */
  private storage: AsyncLocalStorage<Job | undefined> | undefined = undefined
  private isRunning = false
  private afterwards: (() => void)[] = []
  private fatal: CodeError | undefined = undefined
  private steps = stepsPerLook
  private readonly watchdog = new Watchdog()
  private readonly tracer: CodeTracer | undefined

  private readonly loop: EventLoop
  /** The `busyTime` of the loop before this process, s. */
  private readonly busyBefore: number
  /** For each open request, the time up to which its waits for the loop are counted, s. */
  private readonly countedUntil = new WeakMap<Frame, number>()
  /** For each open request, the work for its answers that is not yet taken off its waits, s. */
  private readonly ownWork = new WeakMap<Frame, number>()

  constructor(sim: Simulation, name: string, bundle: CodeBundle, loop = new EventLoop(sim)) {
    this.loop = loop
    this.busyBefore = loop.busyTime
    this.sim = sim
    this.name = name
    this.bundle = bundle
    this.tracer = tracerOf(sim)
    this.isLogged = this.tracer !== undefined
    this.isTraced = this.tracer?.detail === 'all'
    if (hasPgPool(bundle)) this.storage = new AsyncLocalStorage()
  }

  /** The request on whose behalf the code runs now. */
  get request(): Job | undefined {
    return this.storage === undefined ? this.requestOfEvent : this.storage.getStore()
  }

  /**
   * Runs some of the user's code within the current event, until all its promises wait for another event.
   * @throws {CodeError} if the code has done what ends the run
   */
  enter(request: Job | undefined, action: () => void): void {
    if (this.isOver) return
    this.watchdog.enter(this.sim.now)
    this.requestOfEvent = request
    if (request !== undefined && (request.kind !== '' || request.priority !== 0))
      this.storage ??= new AsyncLocalStorage()
    this.isRunning = true
    const run = this.isTraced ? this.tracer!.following(request, action) : action
    drained(this, this.storage === undefined ? run : () => this.storage!.run(request, run))
    this.isRunning = false
    if (this.fatal !== undefined) throw this.fatal
    if (this.waits === 0) this.idleAt = this.sim.now
    const { afterwards } = this
    if (afterwards.length === 0) return
    this.afterwards = []
    for (const one of afterwards) one()
  }

  /** Goes on for a request, inside code that Node has called on behalf of a connection. */
  onBehalfOf<T>(request: Job | undefined, action: () => T): T {
    const run = this.isTraced ? this.tracer!.following(request, action) : action
    return this.storage === undefined ? run() : this.storage.run(request, run)
  }

  /** Does something to the rest of the system once the code has come to rest, so that no part runs inside a promise job or a `try` of the code. */
  outside(action: () => void): void {
    if (this.isRunning) this.afterwards.push(action)
    else action()
  }

  /** Seconds for which the work of requests has held its event loop. */
  get busyTime(): number {
    return this.loop.busyTime - this.busyBefore
  }

  /** Within the code: runs a callback when the event loop gets to it, which is at once unless requests hold it. */
  inTurn(phase: Phase, callback: () => void, request = this.request): void {
    if (this.loop.isFree) return callback()
    const frame = phase === 'timers' ? undefined : request?.frame
    const since = this.sim.now
    this.waits++
    this.loop.queue(phase, () => {
      this.waits--
      if (frame !== undefined) {
        const span = this.sim.now - Math.max(since, this.countedUntil.get(frame) ?? since)
        frame.waited += Math.max(0, span - (this.ownWork.get(frame) ?? 0))
        this.ownWork.delete(frame)
        this.countedUntil.set(frame, this.sim.now)
      }
      this.enter(request, callback)
    })
  }

  /** A call has ended. The callback that reads its answer waits for its `workPerCall`, as for all that is in the workload. */
  answered(request: Job | undefined): void {
    if (this.isOver) return
    const frame = request?.frame
    this.loop.workload.answered?.(request?.kind ?? '', (seconds) => {
      if (frame !== undefined) this.ownWork.set(frame, (this.ownWork.get(frame) ?? 0) + seconds)
    })
  }

  /**
   * Runs some of the code in a later event, for the present request. It does not wait for the event loop.
   * @param delay s
   */
  later(delay: number, action: () => void, request = this.request): EventHandle {
    if (delay === 0) this.waitsNoTime()
    return this.sim.schedule(delay, () => this.enter(request, action))
  }

  /** The code begins a wait that may be over at this same instant. */
  waitsNoTime(): void {
    if (this.watchdog.waitsTooOften() && this.isRunning) this.loops()
  }

  /** Called by each turn of a loop of the code. */
  readonly step = (): void => {
    if (--this.steps > 0) return
    // A polyfill on a prototype outlasts the process that has installed it.
    if (!this.isRunning) return
    if (this.fatal !== undefined) throw this.fatal
    this.steps = stepsPerLook
    if (this.watchdog.runsTooLong()) this.loops()
  }

  private loops(): never {
    this.refuse(
      'loops without letting simulated time pass',
      'The clock stands still while code runs: wait with a timer, and give processor time as "work" of the box',
    )
  }

  /**
   * Ends the run, even if the code catches the error.
   * @param what the code did, after its place: `starts a child process`
   */
  refuse(what: string, remedy: string, stack: unknown = stackHere()): never {
    throw this.fail(what, remedy, stack)
  }

  /**
   * The same, for callers that must not throw.
   * @returns the first error of the process
   */
  fail(what: string, remedy: string, stack: unknown): CodeError {
    // From now on every loop throws, so that one that catches errors ends too.
    this.steps = 0
    const place = placeIn(this.bundle, stack) ?? this.bundle.entry
    return (this.fatal ??= new CodeError(`${this.name} (${place}) ${what}. ${remedy}.`))
  }

  /**
   * Ends the run for something that the code has thrown.
   * @param remedy unless the error has its own
   */
  failWith(what: string, thrown: unknown, remedy: string): void {
    const stack = (thrown as Error | undefined)?.stack
    if (thrown instanceof Unavailable) this.fail(thrown.what, thrown.remedy, stack)
    else this.fail(`${what}: ${thrownText(thrown)}`, this.withCause(remedy), stack)
  }

  /** The remedy for a crash, after the advice on what may have caused it. */
  withCause(remedy: string): string {
    return this.adviceOnRows === undefined ? remedy : `${this.adviceOnRows}. ${remedy}`
  }

  uncaught(error: unknown): void {
    if (this.isOver || this.emit('uncaughtException', error, 'uncaughtException')) return
    this.failWith(
      'has an uncaught exception',
      error,
      'Node would exit: catch it, or handle the "error" event that it comes from',
    )
  }

  unhandled(reason: unknown, promise: Promise<unknown>): void {
    if (this.isOver || this.emit('unhandledRejection', reason, promise)) return
    if (this.emit('uncaughtException', reason, 'unhandledRejection')) return
    this.failWith(
      'rejects a promise that has no handler',
      reason,
      'Node would exit: await the promise, or give it a catch',
    )
  }

  escaped(): never {
    this.refuse(
      'opens a real connection',
      'Only fetch, node:http, node:https, node:net and node:tls as the code imports them reach the parts',
    )
  }

  placeHere(): string {
    return `${this.name} (${placeIn(this.bundle, stackHere()) ?? this.bundle.entry})`
  }

  /** @returns whether the code has handled the event */
  private emit(event: string, ...given: unknown[]): boolean {
    try {
      return this.fatal !== undefined || this.events.emit(event, ...given)
    } catch {
      return false
    }
  }

  /**
   * Adds a line to the trace; only where `isTraced`, or for the log `isLogged`.
   * @param wait of the event that this one ends
   * @returns its own wait
   */
  trace(kind: CodeEvent['kind'], text: string, wait?: number, request = this.request): number {
    return this.tracer!.add(this, kind, text, wait, request)
  }

  /** It has crashed, or the run is over: none of its timers fires any more, and what Node holds for it is released. */
  end(): void {
    if (this.isOver) return
    this.isOver = true
    // Listeners of the code may still run, and a loop in them ends at once.
    this.fatal ??= new CodeError(`${this.name} has ended.`)
    this.steps = 0
    this.afterwards = []
    this.isRunning = true
    drained(this, () => {
      for (const one of this.held) one.release()
    })
    this.isRunning = false
    for (const one of this.afterwards.splice(0)) one()
    this.held.clear()
    this.storage?.disable()
  }
}

/** Runs the code of nodes, and knows which node runs and on behalf of which operations. */
import {
  type Counter,
  type Process,
  type ProcessBody,
  ProcessFailed,
  type Simulation,
  SimulationError,
  TimedOut,
  Wait,
  type Waitable,
  type Waiter,
} from '../../../engine/index.ts'
import type { Host } from '../network/host.ts'
import type { Recorder } from '../network/record/recorder.ts'
import type { Address } from './address.ts'
import { Cause } from './cause.ts'
import { Suspects, type Unawaited } from './unawaited.ts'

/** So many calls may be open in one task after the first of them has ended, before they are suspected. */
const mostUnawaited = 100
/** A task that begins so many operations is taken for the loop of a client. */
const operationsOfLoop = 5

/**
 * Thrown by a node to give up, as on a refusal or a wrong answer. Its open operation fails. Unless it is caught, it ends the method
 * without a reply, or the firing of a timer, and the run goes on.
 */
export class Aborted extends Error {
  override readonly name = 'Aborted'
}

/** An error in the code of a node. As a `ProcessFailed`, it passes the engine unchanged. */
class NodeFailed extends ProcessFailed {
  /** @param hint what may have led to it */
  constructor(place: string, cause: unknown, hint = '') {
    super(place, NaN, cause)
    const reason = cause instanceof Error ? cause.message : String(cause)
    const isFrozen =
      /read.?only|not extensible|Cannot delete|Set was sent$/.test(reason) &&
      cause instanceof Error &&
      cause.name !== 'Error'
    this.message = `${place}: ${isFrozen ? `a message is changed after it was sent (${reason}). Send a copy, such as [...list] or { ...record }, and copy what you receive before you change it.` : reason}${hint}`
  }
}

interface Invariant {
  readonly text: string
  readonly holds: (node?: object) => boolean
  /** The nodes of which each is tested after its own steps. Without them, every step is followed by one test. */
  readonly of: ReadonlySet<Address> | undefined
}

/** What all tasks of a run share. */
export class Tasks {
  readonly sim: Simulation
  /** Undefined while no node runs. */
  current: Task | undefined = undefined
  /** The cause of what no operation has caused. */
  readonly background = new Cause()
  readonly uncaughtTimeouts: Counter
  readonly suspects: Suspects
  /** The first task that a time-out or `Aborted` has ended although it seems meant to go on, and when, s. */
  endedEarly:
    | { readonly node: Address; readonly name: string; readonly time: number; readonly isAborted: boolean }
    | undefined = undefined
  readonly invariants: Invariant[] = []
  /** Present while somebody watches the messages. Processes are then named after their tasks. */
  record: Recorder | undefined = undefined
  /** Invariants need not hold before all nodes exist. */
  areAllMade = false
  /** A wrong use of nodes, or a breach. It fails the run even if the model catches it. */
  private misuse: Error | undefined = undefined
  /** The tasks that have made a step since the invariants were tested. A step of one can run within that of another. */
  private readonly stepped: Task[] = []

  constructor(sim: Simulation) {
    this.sim = sim
    this.suspects = new Suspects(this)
    this.uncaughtTimeouts = sim.counter('network.uncaughtTimeouts')
    // A transfer has a process of its own, which belongs to the network.
    sim.onSpawn = (process) =>
      this.current !== undefined && !process.name.startsWith('network.') && this.current.adopt(process)
  }

  /** The cause of the code that runs. */
  get cause(): Cause {
    return this.current?.cause ?? this.background
  }

  /** @param origin has the stack of the line to blame, if that is not the running one */
  refuse(problem: string, origin = new SimulationError()): never {
    throw (this.misuse ??= Object.assign(origin, { message: problem }))
  }

  /** Fails the run from outside the code of a node. */
  failAt(place: string, error: Error): never {
    throw new NodeFailed(place, error)
  }

  /**
   * Follows each step of a task, and each crash.
   * @throws if that has broken a rule or an invariant
   */
  check(task: Pick<Task, 'place'>): void {
    if (this.misuse !== undefined) throw new NodeFailed(task.place, this.misuse)
    const { invariants, stepped } = this
    if (invariants.length === 0 || !this.areAllMade) return
    if (task instanceof Task) stepped.push(task)
    if (this.current !== undefined) return
    for (const { text, holds, of } of invariants) if (of === undefined) this.expectTrue(holds(), text, task)
    while (stepped.length > 0) {
      const step = stepped.pop()!
      const { node, address, isOver } = step.life
      if (isOver || node === undefined) continue
      for (const { text, holds, of } of invariants) if (of?.has(address)) this.expectTrue(holds(node), text, step)
    }
  }

  private expectTrue(result: unknown, invariant: string, task: Pick<Task, 'place'>): void {
    if (result === true) return
    const problem =
      result === false
        ? `the invariant "${invariant}" is broken.`
        : `the invariant "${invariant}" gives ${String(result)}; expected true or false. Is a return missing?`
    throw new NodeFailed(task.place, (this.misuse = new Breach(problem)), this.suspects.hint())
  }
}

/** No line of the model is to blame for it. */
class Breach extends Error {
  override readonly name = 'Breach'
}

/** One life of a node, from its start to a crash. */
export class Incarnation {
  readonly tasks: Tasks
  readonly address: Address
  /** Present if it can be paused or slow. */
  readonly machine: Host | undefined
  /** Undefined while it is being made. */
  node: object | undefined = undefined
  isOver = false
  /** The first of its tasks that have a process. */
  waiting: Task | undefined = undefined

  constructor(tasks: Tasks, address: Address, machine: Host | undefined) {
    this.tasks = tasks
    this.address = address
    this.machine = machine
  }

  /** Ends its processes. Its timers end when they are due. */
  cancelAll(): void {
    while (this.waiting !== undefined) {
      this.waiting.request?.reset()
      this.waiting.cancel()
    }
  }
}

/** Whether a result may be a generator or a wait. */
export const mayBeRunnable = (result: unknown): result is Waitable<unknown> =>
  typeof result === 'object' &&
  result !== null &&
  !Array.isArray(result) &&
  (result as Partial<Waitable<unknown>>)[Symbol.iterator] !== undefined &&
  !(result instanceof Map || result instanceof Set || ArrayBuffer.isView(result))

const nextOfGenerators = (function* () {})().next

/** The iterator of a generator or a wait; undefined for a value, even one that can be iterated. */
function bodyOf(result: unknown): ProcessBody<unknown> | undefined {
  if ((result as Partial<Generator> | undefined)?.next === nextOfGenerators) return result as ProcessBody<unknown>
  if (!mayBeRunnable(result)) return undefined
  const body = result[Symbol.iterator]()
  // A wait of the engine is the result of its own iterator.
  if ('done' in body || (body === result && 'throw' in body)) return body
  if (body === result) return undefined
  // Only its first step tells a waitable of the user from a collection.
  let first: Step | undefined = body.next()
  if (!(first.done === true ? first.value !== undefined : first.value instanceof Wait)) return undefined
  const next = (value: unknown): Step => {
    const step = first ?? body.next(value)
    first = undefined
    return step
  }
  return { next, throw: (error) => body.throw(error), return: (value) => body.return(value) } as ProcessBody<unknown>
}

/** What a method gives: its result, or that of the generator or the wait that it has returned. */
export function* finished(result: unknown): ProcessBody<unknown> {
  const body = bodyOf(result)
  return body === undefined ? result : yield* { [Symbol.iterator]: () => body }
}

type Step = IteratorResult<Waitable<unknown>, unknown>

const over: Step = { done: true, value: undefined }

/** The end of a wait, put off until the end of a pause. */
class PausedWait extends Wait<unknown> {
  private readonly host: Host
  private readonly result: unknown
  private readonly isError: boolean
  private waiter: Waiter | undefined = undefined

  constructor(host: Host, result: unknown, isError: boolean) {
    super()
    this.host = host
    this.result = result
    this.isError = isError
  }

  attach(waiter: Waiter): void {
    this.waiter = waiter
    this.host.whenRunning(() => (this.isError ? this.waiter?.fail(this.result) : this.waiter?.wake(this.result)))
  }

  detach(): void {
    this.waiter = undefined
  }

  describe(): string {
    return 'the end of a pause'
  }
}

function* processOf(task: Task): ProcessBody<unknown> {
  return yield* task as unknown as ProcessBody<unknown>
}

/** What a task knows of the message that has started it. */
interface Request {
  readonly sender: Address
  /** Is given the result, unless a time-out or a crash ends the task. */
  ended(result: unknown): void
  /** Is told if a crash ends the task. */
  reset(): void
}

/** One execution of a method, or one firing of a timer. If that waits, the task is the iterator through which its process resumes it. */
export class Task {
  readonly life: Incarnation
  cause: Cause
  /** The number of operations that it has begun. */
  operations = 0
  /** Name of the method, or `a timer`. */
  readonly name: string
  /** The message that has started it. */
  readonly request: Request | undefined
  private unawaited: Unawaited[] | undefined = undefined
  private body: ProcessBody<unknown> | undefined = undefined
  private process: Process | undefined = undefined
  /** Its neighbours among the waiting tasks of its node. */
  private before: Task | undefined = undefined
  private behind: Task | undefined = undefined

  constructor(life: Incarnation, name: string, cause = life.tasks.background, request?: Request) {
    this.life = life
    this.name = name
    this.cause = cause
    this.request = request
  }

  get place(): string {
    return `Node ${this.life.address.toString()}, in ${this.name}`
  }

  get isWaiting(): boolean {
    return this.process !== undefined
  }

  /** The method of its node whose generator it runs, as after `() => this.snapshot()` of a timer; otherwise its name. */
  methodAmong(names: Iterable<string>): string {
    const node = this.life.node as Record<string, { prototype?: object } | undefined> | undefined
    const prototype: unknown = this.body && Object.getPrototypeOf(this.body)
    return (prototype !== undefined && [...names].find((name) => node?.[name]?.prototype === prototype)) || this.name
  }

  /** Calls a function with the node as `this`, and runs the generator or the wait that it returns. */
  run(code: (...args: never[]) => unknown, args: readonly unknown[]): void {
    const { tasks, node } = this.life
    const outer = tasks.current
    tasks.current = this
    try {
      const result: unknown = Reflect.apply(code, node, args)
      this.body = bodyOf(result)
      if (this.body === undefined) this.end(result)
    } catch (error) {
      this.fail(error)
    } finally {
      tasks.current = outer
    }
    if (this.body === undefined || this.life.isOver) return tasks.check(this)
    const process = tasks.sim.enter(processOf(this), undefined) as Process
    if (!process.done) this.watch(process)
  }

  /** Makes a process that it has spawned a task of the same node, as `sim.allOf` and `sim.within` do with generators. */
  adopt(process: Process): void {
    const { tasks } = this.life
    const branch = this.cause.branch()
    const spawnedAt = tasks.sim.now
    const join = process[Symbol.iterator]
    // In `this.operation(name, sim.allOf(processes))` they are spawned just before the operation begins.
    process[Symbol.iterator] = () => {
      const { operation } = tasks.cause
      if (operation?.enteredAt === spawnedAt && operation.mayAdopt(branch)) branch.moveTo(operation)
      return join.call(process)
    }
    const task = new Task(this.life, this.name, branch)
    task.body = process.processBody[Symbol.iterator]()
    process.processBody = processOf(task)
    task.watch(process)
    // The process may have been given them.
    this.excuseUnawaited()
  }

  /** Makes the rest of a process a part of the operation whose body it is, however long it has run. */
  passCauseTo(process: unknown): void {
    const { waiting } = this.life
    if (waiting !== undefined && waiting.process === process) waiting.cause = this.cause
  }

  excuseUnawaited(): void {
    this.unawaited = undefined
  }

  mustAwait(made: Unawaited): void {
    const all = this.unawaited
    // A push onto an empty array would reserve room for 17.
    if (all === undefined) this.unawaited = [made]
    else if (all.push(made) > mostUnawaited && all[0]!.hasEnded)
      this.life.tasks.suspects.add(this, all.splice(0, all.length - 1), false)
  }

  awaits(made: Unawaited): void {
    if (made.suspect !== undefined) made.suspect.isCleared = true
    const all = this.unawaited
    if (all === undefined) return
    if (all[all.length - 1] === made) all.pop()
    else if (all.includes(made)) all.splice(all.indexOf(made), 1)
  }

  cancel(): void {
    this.forget()?.cancel()
  }

  [Symbol.iterator](): this {
    return this
  }

  next(value: unknown): Step {
    return this.step(value, false)
  }

  throw(error: unknown): Step {
    return this.step(error, true)
  }

  return(): Step {
    const { tasks } = this.life
    const outer = tasks.current
    this.forget()
    this.cause.cancelledBy(tasks.cause, this.life.address, 'wait')
    tasks.current = this
    try {
      let step = this.body!.return?.(undefined) ?? over
      // After a crash, a `finally` block ends where it would wait.
      while (step.done !== true && this.life.isOver) step = this.body!.return(undefined)
      return step
    } catch (error) {
      throw error instanceof NodeFailed ? error : new NodeFailed(this.place, error)
    } finally {
      tasks.current = outer
    }
  }

  private step(value: unknown, isError: boolean): Step {
    const { tasks, machine } = this.life
    if (machine?.isPaused === true) return new PausedWait(machine, value, isError) as Step
    const outer = tasks.current
    let step = over
    if (this.process !== undefined) this.cause = this.cause.resume(this.life.address, 'wait')
    tasks.current = this
    try {
      step = isError ? this.body!.throw(value) : this.body!.next(value)
      if (step.done === true) this.end(step.value)
    } catch (error) {
      this.fail(error)
    } finally {
      tasks.current = outer
    }
    tasks.check(this)
    return step
  }

  private end(result: unknown): void {
    this.forget()
    if (this.unawaited !== undefined && this.unawaited.length > 0)
      this.life.tasks.suspects.add(this, this.unawaited, true)
    if (
      typeof result === 'object' &&
      result !== null &&
      (result instanceof Promise || (result as Partial<AsyncIterable<unknown>>)[Symbol.asyncIterator] !== undefined)
    ) {
      if (result instanceof Promise) result.catch(() => {})
      this.life.tasks.refuse(
        'a node cannot be async. Declare the method with a star, as in *write(), and wait with yield*.',
      )
    }
    this.request?.ended(result)
  }

  /** A process that waits for this one gets the error. Otherwise a time-out or `Aborted` ends only this task, and any other error the run. */
  private fail(error: unknown): void {
    const { tasks, address } = this.life
    const process = this.forget()
    if (process?.isJoined === true || error instanceof NodeFailed) throw error
    if (!(error instanceof TimedOut || error instanceof Aborted))
      throw new NodeFailed(this.place, error, tasks.suspects.hint())
    process?.failLater(error)
    const isAborted = error instanceof Aborted
    if (!isAborted) tasks.uncaughtTimeouts.increment()
    if (this.name === 'start' || this.operations >= operationsOfLoop)
      tasks.endedEarly ??= { node: address, name: this.name, time: tasks.sim.now, isAborted }
  }

  private watch(process: Process): void {
    const { life } = this
    // A node may wait for ever: its operations then hang, which is a result and no error.
    process.daemon = true
    if (life.tasks.record !== undefined) this.giveNameTo(process)
    this.process = process
    this.behind = life.waiting
    if (life.waiting !== undefined) life.waiting.before = this
    life.waiting = this
  }

  private giveNameTo(process: Process): void {
    Object.defineProperty(process, 'name', { value: `${this.name} at ${this.life.address.toString()}` })
  }

  /**
   * Leaves the waiting tasks of its node.
   * @returns its process, if it was among them
   */
  private forget(): Process | undefined {
    const { process, before, behind } = this
    if (process === undefined) return undefined
    if (before === undefined) this.life.waiting = behind
    else before.behind = behind
    if (behind !== undefined) behind.before = before
    this.process = this.before = this.behind = undefined
    return process
  }
}

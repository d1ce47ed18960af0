import { type First, type ProcessBody, type Simulation, timedOut, type Waitable } from '../../engine/index.ts'
import { RequestAccount } from '../contract/metrics/account.ts'
import type { Remark } from '../contract/metrics/remarks.ts'
import type { ModelNetwork } from '../contract/network/network.ts'
import { Cause } from './cause.ts'
import type { Incarnation, Task, Tasks, Unawaited } from './task.ts'

/** Whether a result is that of an expired `sim.within`, also as the first of an `anyOf`. */
const isTimedOut = (result: unknown): boolean =>
  result === timedOut || (result as Partial<First<unknown>> | undefined)?.value === timedOut

/** One operation, as the cause of messages. Times are in seconds. */
export class Operation extends Cause {
  readonly life: Incarnation
  readonly enteredAt: number
  endedAt = Infinity
  /** Whether its messages are in the mean. */
  isCounted = false
  /** Whether it waits for a call that was made before it began, such as one that is its whole body. */
  hasAdoptedCall = false
  /** Whether any call of its own node has got its replies. */
  isAnswered = false
  private readonly mean: MeanMessages

  constructor(mean: MeanMessages, { life, cause: outer }: Task) {
    // A message counts once for each name, so an operation is never a part of one of its own name.
    super(outer.operation?.enclosing(mean)?.outer ?? outer)
    this.mean = mean
    this.life = life
    this.enteredAt = life.tasks.sim.now
  }

  override get operation(): this {
    return this
  }

  get hasEnded(): boolean {
    return this.endedAt !== Infinity
  }

  override count(messages: number): void {
    this.messages += messages
    this.outer!.count(messages, 0)
    if (this.hasEnded) this.mean.addLate(this, messages)
  }

  /** Whether it can take over the messages of a cause without taking them from operations of another name. */
  mayAdopt({ operation }: Cause): boolean {
    return (
      operation !== this && !this.hasEnded && (operation === undefined || this.enclosing(operation.mean) !== undefined)
    )
  }

  /** Itself or the operation around it that counts in this mean. */
  private enclosing(mean: MeanMessages): Operation | undefined {
    return this.mean === mean ? this : this.outer!.operation?.enclosing(mean)
  }
}

/**
 * The mean of all messages of the operations that end in the measured time. Messages can follow the end, as the replies
 * beyond a quorum do, so an operation counts only once the longest such lag has passed.
 */
class MeanMessages {
  private readonly sim: Simulation
  private operations = 0
  private messages = 0
  /** Operations in the order of their ends. Those from `next` on are not counted yet. */
  private recent: Operation[] = []
  private next = 0
  /** In seconds. */
  private lag = 0
  private measuredFrom = 0

  constructor(sim: Simulation) {
    this.sim = sim
    sim.onWarmUpEnd(() => {
      this.operations = this.messages = this.next = 0
      this.recent = []
      this.measuredFrom = sim.now
    })
  }

  add(ended: Operation): void {
    if (this.recent.push(ended) % 64 === 0) this.countComplete()
  }

  addLate({ endedAt, isCounted }: Operation, messages: number): void {
    this.lag = Math.max(this.lag, this.sim.now - endedAt)
    if (isCounted && endedAt >= this.measuredFrom) this.messages += messages
  }

  read(): number | undefined {
    this.countComplete()
    return this.operations === 0 ? undefined : this.messages / this.operations
  }

  private countComplete(): void {
    const { recent, sim } = this
    for (; this.next < recent.length; this.next++) {
      const one = recent[this.next]!
      // However long the lag, half of the operations count.
      if (one.endedAt + this.lag > sim.now && this.operations >= recent.length - this.next) break
      one.isCounted = true
      this.operations++
      this.messages += one.messages
    }
    if (2 * this.next < recent.length) return
    recent.splice(0, this.next)
    this.next = 0
  }
}

/** The account of the operations of one name, and their messages. */
export class OperationAccount {
  readonly name: string
  private readonly messages: MeanMessages
  private readonly account: RequestAccount
  private readonly recorder: ModelNetwork['record']
  /** Whether one has succeeded although it gave up on its replies. */
  hidesTimeouts = false

  constructor({ sim, record }: ModelNetwork, name: string) {
    this.account = new RequestAccount(sim, name, { overdue: 'lost', metrics: [`${name}.messages`] })
    this.recorder = record
    this.name = name
    this.messages = new MeanMessages(sim)
  }

  /** Waits for the body. The operation fails if that throws, gives `timedOut` or is cancelled, or if its node has crashed itself. */
  *measure<T>(body: Waitable<T>, tasks: Tasks, maker: Task | undefined, made: Unawaited): ProcessBody<T> {
    maker?.awaits(made)
    const task =
      tasks.current ??
      tasks.refuse('an operation must run in a method or a timer of its node. Use this.after in place of sim.schedule.')
    const outer = task.cause
    let hasSucceeded = false
    const operation = new Operation(this.messages, task)
    task.cause = operation
    task.operations++
    task.passCauseTo(body)
    const since = this.account.begin()
    const recorded = this.recorder?.begin(this.name, task.life.address.host, outer.operation !== undefined)
    try {
      const result = yield* body
      if (task.life.isOver || isTimedOut(result)) return result
      hasSucceeded = true
      this.hidesTimeouts ||=
        (operation.hasAdoptedCall && !operation.isAnswered) || (Array.isArray(result) && result.includes(timedOut))
      return result
    } finally {
      task.cause = outer
      operation.endedAt = tasks.sim.now
      this.messages.add(operation)
      if (hasSucceeded) this.account.succeed(since)
      else this.account.fail(since)
      this.recorder?.end(!hasSucceeded, recorded)
    }
  }

  responses(): [string, unknown][] {
    const all = { ...this.account.responses, messages: this.messages.read() }
    return Object.entries(all).map(([key, value]) => [`${this.name}.${key}`, value])
  }

  remarks(): Remark[] {
    const { name, ended, open } = this.account
    if (ended.count + open > 0) return []
    const text = `No operation "${name}" has begun in the measured time, so its metrics have no value. Begin one with this.operation, or shorten the warm-up.`
    return [{ kind: 'ineffective', subject: name, text }]
  }
}

/**
 * On whose behalf a message is sent. Causes form a tree with the background at its root, and a message counts for each
 * operation above its cause. A spawned process, and what goes on after an operation's end, get a branch of their own.
 * That moves with its messages if an operation turns out to wait for it, or if it turns out to be a loop.
 */
import type { Simulation } from '../../../engine/index.ts'
import type { Address } from './address.ts'

/** A node that resumes so many times in a row after the end of an operation is taken to run a loop. */
const roundsOfLoop = 20
/** Deeper branches become siblings, which bounds the cost of a message. */
const maxDepth = 24

export class Cause {
  /** Undefined for the background. */
  outer: Cause | undefined
  /** Its own and those of its branches. */
  messages = 0
  /** The messages in `messages` that belong to no operation at or below this cause. */
  unclaimed = 0
  private readonly depth: number
  /** The node that has resumed here after the end of the operation, and from what. */
  private resumed: { readonly node: Address; readonly from: 'timer' | 'wait' } | undefined = undefined

  constructor(outer?: Cause) {
    this.outer = outer
    this.depth = outer === undefined ? 0 : outer.depth + 1
  }

  /** The innermost operation that it belongs to. */
  get operation(): Operation | undefined {
    return this.outer?.operation
  }

  count(messages: number, unclaimed = messages): void {
    this.messages += messages
    this.unclaimed += unclaimed
    this.outer?.count(messages, unclaimed)
  }

  branch(): Cause {
    return new Cause(this.depth < maxDepth || this.operation === (this as Cause) ? this : this.outer)
  }

  /** Does nothing if `outer` lies within this branch. */
  moveTo(outer: Cause): void {
    for (let at: Cause | undefined = outer; at !== undefined; at = at.outer) if (at === this) return
    this.outer!.count(-this.messages, -this.unclaimed)
    this.outer = outer
    outer.count(this.messages, this.unclaimed)
  }

  /** The cause of what a node does when a timer fires or a wait ends. */
  resume(node: Address, from: 'timer' | 'wait'): Cause {
    if (this.operation?.hasEnded !== true) return this
    const branch = this.branch()
    branch.resumed = { node, from }
    branch.detachLoop(node, from, roundsOfLoop)
    return branch
  }

  /** The cause of a new operation of a node. That is no part of an operation which the same node has already ended. */
  pastEnded(node: Address): Cause {
    const { operation } = this
    return operation?.hasEnded === true && operation.node === node ? operation.outer!.pastEnded(node) : this
  }

  /** What a later operation cancels is a loop that each operation restarts. */
  cancelledBy({ operation }: Cause, node: Address, from: 'timer' | 'wait'): void {
    if (operation !== undefined && operation !== this.operation) this.detachLoop(node, from, 1)
  }

  /** If a node has resumed so many times since the operation ended, takes all that followed out of the operation. */
  private detachLoop(node: Address, from: 'timer' | 'wait', times: number): void {
    const { operation } = this
    if (operation?.hasEnded !== true) return
    const rounds: Cause[] = []
    for (let at = this as Cause; at !== operation; at = at.outer!)
      if (at.resumed?.node === node && at.resumed.from === from) rounds.push(at)
    if (rounds.length < times) return
    for (const round of rounds) round.resumed = undefined
    rounds.at(-1)!.moveTo(operation.outer!)
  }
}

/** One operation, as the cause of messages. Times are in seconds. */
export class Operation extends Cause {
  readonly node: Address
  readonly enteredAt: number
  endedAt = Infinity
  /** Whether its messages are in the mean. */
  isCounted = false
  /** Whether it waits for a call that was made before it began, such as one that is its whole body. */
  hasAdoptedCall = false
  /** Whether any call of its own node has got its replies. */
  isAnswered = false
  private readonly mean: MeanMessages

  constructor(mean: MeanMessages, outer: Cause, node: Address, now: number) {
    // A message counts once for each name, so an operation is never a part of one of its own name.
    const open = outer.pastEnded(node)
    super(open.operation?.enclosing(mean)?.outer ?? open)
    this.mean = mean
    this.node = node
    this.enteredAt = now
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
export class MeanMessages {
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

/**
 * On whose behalf a message is sent. Causes form a tree with the background at its root, and a message counts for each
 * operation above its cause. A spawned process, and what goes on after an operation's end, get a branch of their own.
 * That moves with its messages if an operation turns out to wait for it, or if it turns out to be a loop.
 */
import type { Address } from './address.ts'
import type { Operation } from './operation.ts'

/** A node that resumes so many times in a row after the end of an operation is taken to run a loop. */
const roundsOfLoop = 20
/** Deeper branches become siblings, which bounds the cost of a message. */
const maxDepth = 24

export class Cause {
  /** Undefined for the background. */
  outer: Cause | undefined
  /** Its own and those of its branches. */
  messages = 0
  /** Those of them that belong to no operation at or below it. */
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

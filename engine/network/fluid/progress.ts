import type { Simulation } from '../../simulation.ts'
import { enlarged } from '../enlarged.ts'
import { IndexedHeap } from '../indexed-heap.ts'
import type { Shares, Solver } from './shares.ts'

/** How far activities are, by variable, and when they end at the rates that they have now. */
export class Progress {
  /** Units, all of the activity. */
  amount: Float64Array = new Float64Array(16)
  /** By when each ends. */
  readonly ends: IndexedHeap = new IndexedHeap()
  private readonly sim: Simulation
  private readonly shares: Shares
  /** Units left at `updatedAt`, seconds. */
  private left: Float64Array = new Float64Array(16)
  private updatedAt: Float64Array = new Float64Array(16)

  constructor(sim: Simulation, shares: Shares) {
    this.sim = sim
    this.shares = shares
  }

  /** An activity is there; it has no rate yet. */
  begin(v: number, amount: number): void {
    if (v >= this.amount.length) {
      this.amount = enlarged(this.amount, v + 1)
      this.left = enlarged(this.left, v + 1)
      this.updatedAt = enlarged(this.updatedAt, v + 1)
      this.ends.reserve(this.amount.length)
    }
    this.amount[v] = amount
    this.note(v, amount)
  }

  /** Units left now. */
  leftOf(v: number): number {
    const rate = this.shares.rate[v]!
    const span = this.sim.now - this.updatedAt[v]!
    // An endless rate lasts no time.
    return rate === 0 || span === 0 ? this.left[v]! : Math.max(0, this.left[v]! - rate * span)
  }

  /** Has so many units be left now. */
  note(v: number, left: number): void {
    this.left[v] = left
    this.updatedAt[v] = this.sim.now
  }

  /** Halts an activity with so many units left. */
  halt(v: number, left: number): void {
    this.note(v, left)
    this.shares.rate[v] = 0
    this.ends.remove(v)
  }

  /** Changes a rate from now on. */
  setRate(v: number, rate: number): void {
    this.ends.set(v, this.endAt(v, rate))
  }

  /** Changes the rates that a solution changed. */
  apply({ changed, changedCount, found }: Solver): void {
    const { ends } = this
    const much = ends.isMuch(changedCount)
    for (let i = 0; i < changedCount; i++) {
      const v = changed[i]!
      const at = this.endAt(v, found[v]!)
      if (much) ends.setUnordered(v, at)
      else ends.set(v, at)
    }
    if (much) ends.order()
  }

  /** Changes a rate; when the activity ends by it. */
  private endAt(v: number, rate: number): number {
    const left = this.leftOf(v)
    this.note(v, left)
    this.shares.rate[v] = rate
    return rate > 0 ? this.sim.now + left / rate : Infinity
  }
}

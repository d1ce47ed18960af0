import type { Simulation } from '../../simulation.ts'
import { enlarged } from '../enlarged.ts'
import { HeapIndex, IndexedHeap } from '../indexed-heap.ts'
import type { Progress } from './progress.ts'
import type { Shares } from './shares.ts'

/** What rounding may make of a sum of caps that just fill a capacity, relative. */
const ROUNDING = 1e-12
/** A sum of which so little is left after subtractions is added up again. */
const CANCELLED = 1e-4
/** So is what was received, once the level has fallen to this part of its highest: by then it counts in small steps. */
const FALLEN = 0.25

/** What all crowds of a model have in common, by variable: each is in one crowd at most. */
export class CrowdMembers {
  /** Of those that the crowd's constraint holds back: what will have been received, per unit of share, when they are done. */
  readonly finish: HeapIndex = new HeapIndex()
  /** Of those with a cap of their own: its level, and its negative while it is the cap that holds them back. */
  readonly caps: HeapIndex = new HeapIndex()
  /** Use of the crowd's constraint at level 1. */
  use: Float64Array = new Float64Array(16)

  /** Makes room for variables below `limit`. */
  reserve(limit: number): void {
    this.finish.reserve(limit)
    this.caps.reserve(limit)
    this.use = enlarged(this.use, limit)
  }
}

/**
 * Variables that one constraint holds back, or caps of their own. Those that it holds back have one level, rate / share,
 * so each receives the same per unit of its share: it is done when a sum that is common to all has reached a number that
 * it got when it came. Whoever comes, goes or changes costs a few steps in heaps, however many they are.
 *
 * @source Virtual time of generalised processor sharing: Parekh and Gallager, IEEE/ACM ToN 1(3), 1993.
 */
export class Crowd {
  readonly constraint: number
  private readonly sim: Simulation
  private readonly shares: Shares
  private readonly progress: Progress
  private readonly members: CrowdMembers
  /** Held back by the constraint, by finish; those of them that have a cap, by its level; at their caps, highest first. */
  private readonly held: IndexedHeap
  private readonly belowCap: IndexedHeap
  private readonly capped: IndexedHeap
  /** What those that are held back use at level 1, and what those at their caps use. */
  private use = 0
  private cappedUse = 0
  private mostUse = 0
  /** How many count as users of a capacity that degrades. */
  private counted = 0
  private level = 0
  private highest = 0
  /** What each has received per unit of share, at `since`, seconds. */
  private virtualTime = 0
  private since = 0
  /** Changes since the sums were added up. */
  private changes = 0
  /** Of those that are held back, the one whose end is in `progress.ends`: the first; -1 when there is none. */
  private first = -1

  constructor(constraint: number, sim: Simulation, shares: Shares, progress: Progress, members: CrowdMembers) {
    this.constraint = constraint
    this.sim = sim
    this.shares = shares
    this.progress = progress
    this.members = members
    this.held = new IndexedHeap(members.finish)
    this.belowCap = new IndexedHeap(members.caps)
    this.capped = new IndexedHeap(members.caps)
    this.since = sim.now
  }

  /**
   * Takes a variable in; `settle` follows.
   * @param weight with which it counts on the constraint
   * @param cap level at which something of its own holds it back
   */
  join(v: number, weight: number, cap: number): void {
    const { members, progress, shares } = this
    const left = progress.leftOf(v)
    members.use[v] = weight * shares.share[v]!
    if (weight >= 1) this.counted++
    progress.halt(v, left)
    this.hold(v, left)
    if (cap < Infinity) this.belowCap.set(v, cap)
  }

  /** Lets a variable go, halted with what is left of it; `settle` follows. */
  leave(v: number, weight: number): void {
    const { members, progress } = this
    const left = this.leftOf(v)
    if (weight >= 1) this.counted--
    this.changes++
    if (this.held.has(v)) {
      this.release(v)
      this.belowCap.remove(v)
    } else {
      this.cappedUse += members.use[v]! * this.capped.keys[v]!
      this.capped.remove(v)
    }
    progress.halt(v, left)
    // Others may be done in the same instant.
    if (v === this.first) this.scheduleFirst()
  }

  /** A variable is done: so what it waited for has been received, exactly. */
  completes(v: number): void {
    if (!this.held.has(v)) return
    this.virtualTime = this.held.keys[v]!
    this.since = this.sim.now
  }

  /** Units left of a variable now. */
  leftOf(v: number): number {
    if (!this.held.has(v)) return this.progress.leftOf(v)
    return Math.max(0, this.held.keys[v]! - this.virtualTimeNow()) * this.shares.share[v]!
  }

  /** Units per second of a variable, by the last `settle`. */
  rateOf(v: number): number {
    return this.held.has(v) ? this.level * this.shares.share[v]! : this.shares.rate[v]!
  }

  /** Finds the level again: who is at its cap, who is held back, and who of them is done first. */
  settle(): void {
    const { belowCap, capped, shares, constraint } = this
    this.advance()
    if (this.changes > this.held.size + capped.size || this.use < CANCELLED * this.mostUse) this.recomputeSums()
    const capacity = shares.capacityFor(constraint, this.counted)
    while (capped.size > 0 && -capped.keys[capped.first]! > this.levelWith(capacity)) this.uncap(capped.first)
    while (belowCap.size > 0 && belowCap.keys[belowCap.first]! < this.levelWith(capacity)) this.cap(belowCap.first)
    this.level = this.held.size === 0 ? 0 : this.levelWith(capacity)
    if (this.level > this.highest) this.highest = this.level
    else if (this.level > 0 && this.level < FALLEN * this.highest) this.recomputeSums()
    this.scheduleFirst()
  }

  /** The level at which the constraint is full, as things are. */
  private levelWith(capacity: number): number {
    const room = capacity - this.cappedUse
    if (this.held.size > 0) return Math.max(0, room / this.use)
    return room >= -ROUNDING * capacity ? Infinity : 0
  }

  private virtualTimeNow(): number {
    return this.virtualTime + this.level * (this.sim.now - this.since)
  }

  private advance(): void {
    this.virtualTime = this.virtualTimeNow()
    this.since = this.sim.now
  }

  private hold(v: number, left: number): void {
    const { members, shares } = this
    this.advance()
    this.held.set(v, this.virtualTime + left / shares.share[v]!)
    this.use += members.use[v]!
    if (this.use > this.mostUse) this.mostUse = this.use
    this.changes++
  }

  private release(v: number): void {
    this.held.remove(v)
    this.use -= this.members.use[v]!
    if (this.held.size === 0) this.use = this.mostUse = 0
  }

  /** The cap of a variable holds it back from now on, and not the constraint. */
  private cap(v: number): void {
    const { belowCap, capped, progress, members } = this
    const level = belowCap.keys[v]!
    const left = this.leftOf(v)
    belowCap.remove(v)
    this.release(v)
    capped.set(v, -level)
    this.cappedUse += members.use[v]! * level
    progress.halt(v, left)
    progress.setRate(v, level * this.shares.share[v]!)
  }

  /** The other way round. */
  private uncap(v: number): void {
    const { belowCap, capped, progress, members } = this
    const level = -capped.keys[v]!
    const left = progress.leftOf(v)
    capped.remove(v)
    this.cappedUse -= members.use[v]! * level
    progress.halt(v, left)
    this.hold(v, left)
    belowCap.set(v, level)
  }

  /** Has the end of the first that is held back stand among those of all activities. */
  private scheduleFirst(): void {
    const { held, progress, shares, level } = this
    if (this.first >= 0 && held.has(this.first)) progress.ends.remove(this.first)
    this.first = held.size > 0 ? held.first : -1
    if (this.first < 0) return
    const left = Math.max(0, held.keys[this.first]! - this.virtualTimeNow())
    shares.rate[this.first] = level * shares.share[this.first]!
    progress.ends.set(this.first, level > 0 ? this.sim.now + left / level : Infinity)
  }

  /** Adds up from scratch, and counts what is received from zero: so sums stay small, and rounding with them. */
  private recomputeSums(): void {
    const { held, capped, members } = this
    this.advance()
    this.use = this.cappedUse = 0
    for (let i = 0; i < held.size; i++) {
      const v = held.items[i]!
      // The order stays: who was not later than another is not later now.
      held.keys[v]! -= this.virtualTime
      this.use += members.use[v]!
    }
    for (let i = 0; i < capped.size; i++) {
      const v = capped.items[i]!
      this.cappedUse -= members.use[v]! * capped.keys[v]!
    }
    this.virtualTime = 0
    this.mostUse = this.use
    this.highest = this.level
    this.changes = 0
  }
}

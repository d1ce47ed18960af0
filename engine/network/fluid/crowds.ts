import type { Simulation } from '../../simulation.ts'
import { enlarged } from '../enlarged.ts'
import { Crowd, CrowdMembers } from './crowd.ts'
import { SideConstraints, NONE } from './side-constraints.ts'
import type { Progress } from './progress.ts'
import type { Shares } from './shares.ts'

/** With fewer users of a constraint, the solver is as fast as a crowd. */
const MIN_MEMBERS = 16
/** Changes at a constraint between two attempts to form a crowd: a failed one may cost as much as a solution. */
const RETRY_INTERVAL = 16

/**
 * Forms and dissolves crowds. The users of a constraint form one if they are coupled to no other variable. A crowd
 * needs no solver; a change that does not fit it gives its members back to the solver.
 */
export class Crowds {
  private readonly sim: Simulation
  private readonly shares: Shares
  private readonly progress: Progress
  private readonly sides: SideConstraints
  private readonly members = new CrowdMembers()
  /** By the constraint that holds them back. */
  private readonly crowds = new Map<number, Crowd>()
  /** By variable: that constraint, `NONE` if it is in no crowd. */
  private crowdOf: Int32Array = new Int32Array(16).fill(NONE)
  /** By constraint: changes there since a crowd could have been made. */
  private changes: Int32Array = new Int32Array(16)
  /** Crowds in which something has changed. */
  private readonly changed = new Set<Crowd>()

  constructor(sim: Simulation, shares: Shares, progress: Progress) {
    this.sim = sim
    this.shares = shares
    this.progress = progress
    this.sides = new SideConstraints(shares)
  }

  /** The crowd of a variable, if it is in one. */
  of(v: number): Crowd | undefined {
    return this.crowds.size === 0 ? undefined : this.crowds.get(this.crowdOf[v] ?? NONE)
  }

  /** Removes a variable that ends, halts or is about to change from its crowd, and halts it. */
  leave(v: number): void {
    const crowd = this.of(v)
    if (crowd === undefined) return
    this.crowdOf[v] = NONE
    crowd.leave(v, this.sides.weightOn(crowd.constraint, v))
    this.changed.add(crowd)
  }

  /** Must be called when a capacity has changed. */
  capacityChanges(c: number): void {
    const at = this.sides.crowdOf(c)
    if (at === NONE) return
    if (at !== c) return this.shares.markUsers(c)
    if (this.sides.hasRoom(c)) return
    this.dissolve(c)
    this.changes[c] = 0
  }

  /** Handles the changes that concern only crowds, and removes them from the solver's lists. */
  settle(): void {
    const { shares, crowds, changed, sides } = this
    this.reserve()
    for (let i = 0; i < shares.dirtyCount; i++) {
      const c = shares.dirty[i]!
      if (shares.users[c]! < MIN_MEMBERS || sides.crowdOf(c) !== NONE || this.changes[c]!++ % RETRY_INTERVAL > 0)
        continue
      if (!sides.claim(c)) continue
      crowds.set(c, new Crowd(c, this.sim, shares, this.progress, this.members))
      shares.markUsers(c)
    }
    if (crowds.size === 0) return
    sides.markNarrow()
    // The members of crowds that are dissolved come to the end of this list.
    for (let i = 0; i < shares.freshCount; i++) {
      const v = shares.fresh[i]!
      if (!shares.isRising(v)) continue
      const at = sides.crowdNear(v)
      if (at !== NONE && !sides.fits(v, at)) this.dissolveAround(v)
    }
    sides.findLevels()
    shares.settled(this.settlesConstraint, this.settlesVariable)
    for (const crowd of changed) {
      if (shares.users[crowd.constraint] === 0) this.remove(crowd)
      else crowd.settle()
    }
    changed.clear()
  }

  /** Writes the rates of all members to `shares.rate`, for code that reads the array directly. */
  writeRates(): void {
    for (let v = 0; v < this.shares.variables; v++) {
      const crowd = this.of(v)
      if (crowd !== undefined) this.shares.rate[v] = crowd.rateOf(v)
    }
  }

  private readonly settlesConstraint = (c: number): boolean => {
    const crowd = this.crowds.get(this.sides.crowdOf(c))
    if (crowd === undefined) return false
    this.changed.add(crowd)
    if (this.shares.users[c] === 0 && c !== crowd.constraint) this.sides.releaseOne(c)
    return true
  }

  private readonly settlesVariable = (v: number): boolean => {
    if (!this.shares.isRising(v)) return true
    const at = this.sides.crowdNear(v)
    if (at === NONE) return false
    this.leave(v)
    const crowd = this.crowds.get(at)!
    this.crowdOf[v] = at
    crowd.join(v, this.sides.weightOn(at, v), this.sides.capOf(v))
    this.changed.add(crowd)
    return true
  }

  /** Dissolves each crowd that uses something that a variable uses too. */
  private dissolveAround(v: number): void {
    for (let at = this.sides.crowdNear(v); at !== NONE; at = this.sides.crowdNear(v)) this.dissolve(at)
  }

  /** Gives the members of a crowd back to the solver. */
  private dissolve(at: number): void {
    const { active, next, useBy } = this.shares
    for (let e = active[at]!; e >= 0; e = next[e]!) this.leave(useBy[e]!)
    this.shares.markUsers(at)
    this.remove(this.crowds.get(at)!)
    this.sides.releaseVacated(at)
  }

  private remove(crowd: Crowd): void {
    this.changed.delete(crowd)
    this.crowds.delete(crowd.constraint)
    this.sides.release(crowd.constraint)
  }

  private reserve(): void {
    const { constraints, variables } = this.shares
    this.sides.reserve(constraints)
    this.changes = enlarged(this.changes, constraints)
    if (this.crowdOf.length >= variables) return
    this.crowdOf = enlarged(this.crowdOf, variables, NONE)
    this.members.reserve(this.crowdOf.length)
  }
}

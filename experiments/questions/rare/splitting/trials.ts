import type { Splitter, State } from './splitter.ts'
import type { Weighted } from './stage.ts'

/** A path from a level to its end. */
export interface Trial {
  readonly from: State
  readonly highest: number
}

/** Paths at the floor that are remembered. */
const MOST_AT_FLOOR = 40

/** The pilot's paths from one level, and how high they get. */
export class Trials {
  count = 0
  /** The level that all have reached. */
  floor = Infinity
  /** Those that reached the given level; without one, those that rose above the floor or reached the target. */
  readonly risen: Trial[] = []
  /** Some of the others, if no level is given. */
  atFloor: Trial[] = []
  private readonly splitter: Splitter
  private readonly entered: readonly Weighted[]
  private readonly end: number
  private readonly given: number | undefined

  /** @param entered none for paths from the start @param end the level at which they stop */
  constructor(splitter: Splitter, entered: readonly Weighted[], end: number, given: number | undefined) {
    this.splitter = splitter
    this.entered = entered
    this.end = end
    this.given = given
  }

  add(): void {
    const { splitter, entered, given, risen } = this
    const from = entered.length === 0 ? splitter.start() : splitter.clone(entered[this.count % entered.length]!.state)
    const last = splitter.advance(from, this.end)
    // Finds a model that does not repeat itself, also where no clone is made.
    if (this.count++ === 0) splitter.revive(last)
    splitter.release(last)
    const trial = { from, highest: last.level }
    if (last.level < this.floor) {
      for (const one of this.atFloor) risen.push(one)
      this.floor = last.level
      this.atFloor = []
    }
    if (last.level >= (given ?? this.end) || (given === undefined && last.level > this.floor)) risen.push(trial)
    else if (given === undefined && this.atFloor.length < MOST_AT_FLOOR) this.atFloor.push(trial)
  }

  /** The highest level that a share of the paths reached, or else the lowest above the floor. */
  levelOf(share: number): number {
    const highest = this.risen.map((trial) => trial.highest).sort((a, b) => (a > b ? -1 : a < b ? 1 : 0))
    return Math.min(this.end, highest[Math.min(Math.ceil(share * this.count), highest.length) - 1]!)
  }
}

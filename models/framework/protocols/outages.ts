import type { Simulation } from '../../../engine/index.ts'

/**
 * The times without service of one kind of operation. Each lasts from a fault to the first success of an operation that
 * began after it, and counts when it ends. The faults of one instant are one.
 */
export class Outages {
  private readonly sim: Simulation
  /** When those began that have not ended, the oldest first, s. */
  private readonly open: number[] = []
  /** The number of outages that have ended in the measured time, and the sum of their lengths, s. */
  private ended = 0
  private endedTime = 0

  constructor(sim: Simulation) {
    this.sim = sim
    sim.onWarmUpEnd(() => (this.ended = this.endedTime = 0))
  }

  /** A fault strikes. */
  begin(): void {
    if (this.open.at(-1) !== this.sim.now) this.open.push(this.sim.now)
  }

  /**
   * An operation has succeeded.
   * @param since when it began, s
   */
  succeed(since: number): void {
    const { open } = this
    while (open.length > 0 && open[0]! <= since) {
      this.endedTime += this.sim.now - open.shift()!
      this.ended++
    }
  }

  /** Their mean, s; NaN without any. While one lasts, it is a lower bound. */
  get mean(): number | { moreThan: number } {
    const { open, sim } = this
    const mean = open.reduce((sum, since) => sum + (sim.now - since), this.endedTime) / (this.ended + open.length)
    return open.length === 0 ? mean : { moreThan: mean }
  }
}

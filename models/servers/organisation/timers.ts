import type { Simulation } from '../../../engine/index.ts'
import { wheelStep } from '../../framework/network/timer-wheel.ts'
import { getOrInsert } from '../../framework/values/maps.ts'

interface Timer {
  /** The step of its level of the wheel, s. */
  readonly step: number
  readonly action: () => void
}

/**
 * Runs the timers of one tick in the order of Linux: the coarsest level of the wheel first, and within a level the
 * latest timer first. The order decides which connection of a burst gets the last place in the backlog.
 * @source `enqueue_timer` and `__run_timers` in kernel/time/timer.c of Linux
 */
export class KernelTimers {
  private readonly sim: Simulation
  private readonly tick: number
  /** By the time at which they expire. */
  private readonly pending = new Map<number, Timer[]>()

  constructor(sim: Simulation, tick: number) {
    this.sim = sim
    this.tick = tick
  }

  /**
   * @param timeout as it was asked for, s
   * @param time at which the wheel ends it, s
   */
  add(timeout: number, time: number, action: () => void): void {
    if (!this.pending.has(time)) this.sim.scheduleAt(time, () => this.expire(time))
    getOrInsert(this.pending, time, () => []).push({ step: wheelStep(timeout, this.tick), action })
  }

  private expire(time: number): void {
    const timers = this.pending.get(time)!
    this.pending.delete(time)
    for (const { action } of timers.reverse().sort((a, b) => b.step - a.step)) action()
  }
}

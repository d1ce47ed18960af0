import { getHeapStatistics } from 'node:v8'

/** Limits that tell an endless loop from work. They hold for one process, while the simulated clock stands still. */
export const patience = {
  /** Real time that it may compute, s. The processor time of all threads must pass it too, for a machine that is busy with other programs. */
  seconds: 5,
  /** Times that it may wait for no time at all. */
  waits: 500_000,
  /** Memory that it may take, bytes. A loop that fills an array would crash Node before its time is up. */
  bytes: 512 * 2 ** 20,
}

/** Real time between two checks of the heap size, s. */
const heapInterval = 0.02

/** Tells when the code of a process goes on for too long at one instant. */
export class Watchdog {
  /** Simulated time, s. */
  private instant = NaN
  private waits = 0
  /** Real time, s. That between two entries into the code belongs to other copies and parts. */
  private spent = 0
  private lastLook = NaN
  private nextHeapLook = heapInterval
  /** The least that the heap has held, bytes. */
  private heap = Infinity
  /** The processor time of all threads at the first look at the heap, s. */
  private firstUsage = Infinity

  /**
   * The code is entered.
   * @param now simulated time, s
   */
  enter(now: number): void {
    this.lastLook = NaN
    if (now === this.instant) return
    this.instant = now
    this.waits = this.spent = 0
    this.nextHeapLook = heapInterval
    this.heap = this.firstUsage = Infinity
  }

  /** Counts a wait that may be over at the same instant. */
  waitsTooOften(): boolean {
    return ++this.waits > patience.waits
  }

  /** To be asked now and then while the code runs. */
  runsTooLong(): boolean {
    const now = Number(process.hrtime.bigint()) / 1e9
    this.spent += now - this.lastLook || 0
    this.lastLook = now
    if (this.spent < this.nextHeapLook) return false
    this.nextHeapLook = this.spent + heapInterval
    const usage = process.cpuUsage().user / 1e6
    this.firstUsage = Math.min(this.firstUsage, usage)
    if (Math.min(this.spent, usage - this.firstUsage) > patience.seconds) return true
    const used = getHeapStatistics().used_heap_size
    this.heap = Math.min(this.heap, used)
    return used - this.heap > patience.bytes
  }
}

/** The name of the function that each guarded loop calls. */
export const stepHook = '__meanwhileStep'

import { Order, type Simulation } from '../../../engine/index.ts'

/** Timers of Node can be a millisecond late, so the last part of a wait is slept in slices, with a look at the sockets between them; ms. */
const timerError = 1.2
const slice = 0.2
/** Simulated time of one step at most, s: signals get their turn even where the simulation cannot keep up. */
const longestStep = 1
/**
 * The pacer wakes at least this often, s: between rare events a stall would go unnoticed, and still delay the sockets.
 */
const heartbeat = 0.01
/** An event counts as late from this delay on, s. */
export const tolerance = 0.005

const sleeper = new Int32Array(new SharedArrayBuffer(4))

/** How well a simulation has kept up with the wall clock, since the end of its warm-up. */
export interface Lateness {
  /** Time for which it was further behind than the tolerance, s. */
  total: number
  /** s */
  longest: number
}

/**
 * Keeps a simulation in step with the wall clock. Events keep their exact simulated times, and what the real world reports
 * happens at the time at which it is seen: any lateness thus adds to the measured latencies, and none is hidden.
 */
export class Pacer {
  readonly lateness: Lateness = { total: 0, longest: 0 }
  private readonly sim: Simulation
  private inbox: (() => void)[] = []
  private outbox: (() => void)[] = []
  /** The wall clock at simulated time 0, ms; undefined until the clock starts. */
  private origin: number | undefined = undefined
  /** When it has to wake at the latest, s. */
  private due = 0
  private holds = 0
  private timer: NodeJS.Timeout | undefined = undefined
  private wake = (): void => {}

  constructor(sim: Simulation) {
    this.sim = sim
    sim.onWarmUpEnd(() => Object.assign(this.lateness, { total: 0, longest: 0 }))
  }

  /** Has something of the real world happen in the simulation, in an event of its own time. */
  report(action: () => void): void {
    this.inbox.push(action)
    this.wake()
  }

  /** Does something to the real world once the simulation has paused: inside an event of the code, sockets are out of reach. */
  afterwards(action: () => void): void {
    this.outbox.push(action)
  }

  /**
   * Keeps the clock at 0, unless it has started.
   * @returns a function that releases it, to be called once and within the simulation
   */
  hold(): () => void {
    this.holds++
    return () => void this.holds--
  }

  /** @param stretches of a run whose model is built; each lasts until the simulation is paused */
  run<T>(stretches: Generator<void, T, void>): Promise<T> {
    return new Promise((resolve, reject) => {
      let isDue = false
      const turn = (): void => {
        try {
          this.noteLateness()
          const stretch = this.isIdle ? undefined : this.step(stretches)
          if (stretch?.done === true) return resolve(stretch.value)
          isDue = false
          this.sleep()
        } catch (error) {
          reject(error)
        }
      }
      // From a task of its own, in which no promise job or callback of the real world is pending.
      this.wake = () => {
        if (isDue) return
        isDue = true
        clearTimeout(this.timer)
        setImmediate(turn)
      }
      this.wake()
    })
  }

  /** The wall clock as simulated time, s. */
  private get now(): number {
    return this.origin === undefined ? 0 : (performance.now() - this.origin) / 1000
  }

  private get isIdle(): boolean {
    return this.inbox.length === 0 && this.sim.nextEventTime > this.now && (this.origin !== undefined || this.holds > 0)
  }

  private noteLateness(): void {
    const { lateness } = this
    const late = this.now - this.due
    lateness.total += Math.max(0, late - tolerance)
    lateness.longest = Math.max(lateness.longest, late)
  }

  private step<T>(stretches: Generator<void, T, void>): IteratorResult<void, T> {
    const { sim, inbox, now } = this
    const until = Math.max(sim.now, Math.min(now, sim.now + longestStep))
    this.inbox = []
    for (const action of inbox) sim.scheduleAt(until, action)
    sim.scheduleAt(until, () => sim.pause(), Order.late)
    try {
      return stretches.next()
    } finally {
      if (this.holds === 0) this.origin ??= performance.now()
      for (const action of this.outbox.splice(0)) action()
    }
  }

  private sleep(): void {
    this.due = Math.min(this.sim.nextEventTime, this.now + heartbeat)
    const wait = this.inbox.length > 0 ? 0 : 1000 * (this.sim.nextEventTime - this.now)
    if (wait > 0 && this.origin === undefined) return
    if (wait >= 1 + timerError) this.timer = setTimeout(this.wake, Math.min(wait - timerError, 1000 * heartbeat))
    else {
      if (wait > 0) Atomics.wait(sleeper, 0, 0, Math.min(wait, slice))
      this.wake()
    }
  }
}

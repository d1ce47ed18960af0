import { brokenFrame, type Condition, type Frame, type Goal, type Order } from '../../workers/protocol.ts'
import { type AnyWorker, needsNode, newWorker } from '../runs/node-worker.ts'
import { prefersStillness } from '../stage/clock.ts'

/** Simulated seconds in a second of the wall clock, from a remote call that can be followed to a day in a minute. */
export const speeds = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000]

/** Events a second that can be followed with the eye: the speed to begin with. */
const followed = 12
/** Events after which it is known how fast they come. */
const sample = 200

/** The width of the timelines, in seconds of playback. */
export const seen = 12

/** Milliseconds between two pictures when the reader prefers reduced motion. */
const still = 700

/** What the page knows of the run that it watches. */
export interface Watched {
  readonly frame?: Frame
  /** Where the run stands, s. */
  readonly time: number
  readonly speed: number
  readonly isPlaying: boolean
}

/**
 * Plays one run at the chosen speed. It sends a worker a goal, which is a time or a number of events, and gets back a
 * frame: a snapshot of the run to draw. At most one request is outstanding.
 */
export class Player {
  private readonly worker: AnyWorker
  private readonly run: Pick<Order, 'study' | 'replication'>
  private readonly onChange: (watched: Watched) => void
  private watched: Watched = { time: 0, speed: 1, isPlaying: false }
  /** Where the run is to go. The first goal is a sample of events, whose rate sets the initial speed. */
  private goal: Goal = { event: sample }
  private isSampled = false
  private until: Condition | undefined
  private process: string | undefined
  private isAsked = false
  /** Something has changed since the worker was asked. */
  private isStale = false
  private drawnAt = 0
  private timer = 0

  constructor(run: Pick<Order, 'study' | 'replication'>, onChange: (watched: Watched) => void) {
    this.run = run
    this.onChange = onChange
    this.worker = newWorker('watch', needsNode(run.study))
    this.worker.addEventListener('message', ({ data }: MessageEvent<Frame>) => this.take(data))
    this.worker.addEventListener('error', ({ error, message }) => this.take(brokenFrame(error ?? message)))
    this.ask()
  }

  close(): void {
    clearTimeout(this.timer)
    this.worker.terminate()
  }

  play(): void {
    this.drawnAt = performance.now()
    this.change({ isPlaying: true })
    this.goTo(this.watched.time)
  }

  pause(): void {
    this.change({ isPlaying: false })
  }

  /** Goes so many events on, or back. */
  step(events: number): void {
    this.pause()
    this.goal = { event: Math.max(0, (this.watched.frame?.events ?? 0) + events) }
    this.ask()
  }

  /** Seeks to a simulated time, s, without pausing. */
  goTo(time: number): void {
    this.change({ time })
    this.goal = { time }
    this.ask()
  }

  /** Goes on until the run is over. */
  finish(): void {
    this.pause()
    this.goal = { time: Infinity }
    this.ask()
  }

  /** Asks for a new frame too, since the speed sets how much time the timelines show. */
  setSpeed(speed: number): void {
    this.change({ speed })
    this.ask()
  }

  /** Where it is to stop. */
  stopAt(until: Condition | undefined): void {
    this.until = until
  }

  /** Requests the details of a process. */
  lookAt(process: string): void {
    this.process = process
    this.ask()
  }

  private change(change: Partial<Watched>): void {
    this.watched = { ...this.watched, ...change }
    this.onChange(this.watched)
  }

  private ask(): void {
    this.isStale = this.isAsked
    if (this.isAsked) return
    this.isAsked = true
    const { time, speed, isPlaying } = this.watched
    const order: Order = {
      ...this.run,
      goal: this.goal,
      isPlaying,
      until: isPlaying ? this.until : undefined,
      from: time - speed * seen,
      process: this.process,
    }
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    this.worker.postMessage(order)
  }

  private take(frame: Frame): void {
    this.isAsked = false
    if (!this.isSampled) {
      this.begin(frame)
      return
    }
    const { isPlaying } = this.watched
    const isOver = frame.result !== undefined || frame.problem !== undefined
    // Pin the goal to the event that stopped the run, or the next request would resume it.
    if (frame.isStopped) this.goal = { event: frame.events }
    // Time advances between events too. A run that cannot keep up is shown at its latest event.
    const isTime = 'time' in this.goal && frame.isThere && !frame.isStopped && !isOver
    const time = isTime && 'time' in this.goal ? this.goal.time : frame.time
    this.change({ frame, time, isPlaying: isPlaying && !frame.isStopped && !isOver })
    if (this.watched.isPlaying) this.playOn()
    else if (!frame.isThere || this.isStale) this.ask()
  }

  /** The first events are there: the run begins again, at a speed at which they can be followed. */
  private begin({ events, time, problem }: Frame): void {
    this.isSampled = true
    const wanted = events === 0 ? 1 : (followed * time) / events
    const speed = speeds.findLast((one) => one <= wanted) ?? speeds[0]!
    if (problem === undefined || events > 0) this.change({ speed })
    this.goTo(0)
  }

  private playOn(): void {
    const isStill = prefersStillness()
    const next = (): void => {
      const now = performance.now()
      // A tab that was hidden goes on where it was.
      const passed = Math.min(now - this.drawnAt, isStill ? 2 * still : 100)
      this.drawnAt = now
      const { isPlaying, time, speed } = this.watched
      if (isPlaying) this.goal = { time: time + (passed / 1000) * speed }
      this.ask()
    }
    if (isStill) this.timer = window.setTimeout(next, still)
    else requestAnimationFrame(next)
  }
}

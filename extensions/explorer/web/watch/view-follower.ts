import { brokenFrame, type Frame, type Order } from '../../workers/protocol.ts'
import type { AnyWorker } from '../runs/node-worker.ts'
import type { Clock } from '../stage/clock.ts'
import { fading, type TimeWindow, windowAt } from './timeline.tsx'
import { hasView } from './view.tsx'

/**
 * Milliseconds between two updates of the view: `flowing` for a smooth animation, and `stepping` where playback is too
 * fast to follow or the reader prefers reduced motion.
 */
const flowing = 30
const stepping = 1000
/** The same for a lookup or a sequence diagram, which has to be read. */
const reading = 2000
/** Seconds of the wall clock that a job needs on its way through the view to be followed by eye. */
const legible = 2
/** Seconds of the wall clock by which the play head may be ahead of the view. */
const lead = 2.5

/** What a view shows. */
export interface Sight {
  readonly frame: Frame
  readonly window: TimeWindow
  /** Whether this is outdated: the worker is still simulating towards a distant play head. */
  readonly isBehind: boolean
}

interface Following {
  readonly worker: AnyWorker
  readonly run: Pick<Order, 'study' | 'replication'>
  readonly clock: Clock
  /** Whether the reader prefers reduced motion. */
  readonly isStill: boolean
  readonly onSight: (sight: Sight) => void
}

/**
 * Keeps the view of a model's servers, messages or nodes at the play head, the playback position of a clock. It asks a
 * worker to simulate up to that time and gets back a frame, a snapshot to draw. Playback waits if the worker lags.
 */
export class ViewFollower {
  private readonly following: Following
  private readonly leave: () => void
  private sight: Sight | undefined
  /** What the worker is asked for. */
  private asked: TimeWindow | undefined
  private shownAt = -Infinity
  /** Length of the stretch that is seen, s; undefined while it is not known how fast events come. */
  private span: number | undefined

  constructor(following: Following) {
    const { worker, clock } = following
    this.following = following
    worker.addEventListener('message', ({ data }: MessageEvent<Frame>) => this.take(data))
    worker.addEventListener('error', ({ error, message }) => this.take(brokenFrame(error ?? message)))
    this.leave = clock.listen(() => this.follow())
    this.ask(windowAt(0, 0))
  }

  /** Stops following the clock, ends the worker, and lets playback advance without waiting for the view. */
  close(): void {
    this.leave()
    this.sight = undefined
    this.following.worker.terminate()
    this.following.clock.reach = () => Infinity
  }

  /** Sets how much simulated time the view shows, s. The view does not follow the clock while that is undefined. */
  setSpan(span: number | undefined): void {
    this.span = span
    this.follow()
  }

  private follow(): void {
    const { sight, span } = this
    const { clock, isStill } = this.following
    if (this.asked !== undefined || sight === undefined || span === undefined) return
    const window = windowAt(clock.time, span)
    const isSameSpan = Math.abs(sight.window.to - sight.window.from - span) <= 1e-6 * span
    if (window.now === sight.window.now && isSameSpan && !sight.isBehind) return
    const { nodes, matrix, lookup, sequence } = sight.frame
    const flows = !isStill && (nodes || matrix || sight.window.now < span || span >= legible * clock.speed)
    const pause = lookup?.hops.length || (sequence && sight.window.now >= span) ? reading : flows ? flowing : stepping
    if (clock.isRunning && performance.now() - this.shownAt < pause) return
    const isUnchanged = isSameSpan && sight.window.now <= window.now && window.now < sight.frame.next
    if (isUnchanged && !sight.isBehind) this.show({ frame: sight.frame, window, isBehind: false })
    else this.ask(window)
  }

  private ask(window: TimeWindow): void {
    const { worker, run, clock } = this.following
    this.asked = window
    const from = this.sight?.frame.nodes ? window.now - fading * clock.speed : window.from
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    worker.postMessage({ ...run, goal: { time: window.now }, isPlaying: false, from, compares: true } satisfies Order)
  }

  private take(frame: Frame): void {
    const { clock, onSight } = this.following
    // A worker can fail between two requests.
    const window = this.asked ?? this.sight!.window
    this.asked = undefined
    if (frame.isThere) {
      const isOfUse = frame.problem === undefined && (this.sight !== undefined || hasView(frame))
      this.show({ frame, window, isBehind: false })
      // A run that has failed, or has nothing to draw, needs no more frames.
      return isOfUse ? this.follow() : this.close()
    }
    const { sight } = this
    const isFar = sight && (!clock.isPlaying || Math.abs(clock.time - sight.window.now) > 2 * lead * clock.speed)
    if (isFar && !sight.isBehind) onSight((this.sight = { ...sight, isBehind: true }))
    // Keep the target while playing: the run might never catch up with a moving one.
    const isOnItsWay = this.span === undefined || (clock.isPlaying && !isFar)
    this.ask(isOnItsWay ? window : windowAt(clock.time, this.span!))
  }

  private show(sight: Sight): void {
    const { clock, onSight } = this.following
    this.sight = sight
    this.shownAt = performance.now()
    clock.reach = () => sight.window.now + lead * clock.speed
    onSight(sight)
  }
}

import { replicationOf } from '../../../experiments/study/design/plan.ts'
import type { Study } from '../../../experiments/study/study.ts'
import type { Frame, Goal, Order } from './protocol.ts'
import { WatchedRun } from './watch/watched-run.ts'

/** Milliseconds of work between two frames: few for a picture that moves, more on the way to another time. */
const shortest = 25
const longest = 250

const isBefore = (goal: Goal, { events, time }: WatchedRun): boolean =>
  'event' in goal ? goal.event < events : goal.time < time

/**
 * Lets the explorer page step through a run. Each `Order` says how far to advance, and is answered with a `Frame`: the
 * state to draw. The run is kept from one order to the next.
 */
export class Watcher {
  private watched: { readonly study: string; readonly replication: number; readonly run: WatchedRun } | undefined
  /** The run that it is compared with. */
  private other: WatchedRun | undefined

  /**
   * Does what is asked for. To go back is to run again: a run is a pure function of its seed.
   * @param read the study of the order
   */
  follow(read: Study, { study, replication, goal, until, ...shown }: Order): Frame {
    const { watched } = this
    if (watched?.study !== study || watched.replication !== replication || isBefore(goal, watched.run)) {
      watched?.run.close()
      this.watched = { study, replication, run: new WatchedRun(read.model, replicationOf(read, replication)) }
    }
    const { run } = this.watched!
    if (this.other && (run !== watched?.run || isBefore(goal, this.other))) {
      this.other.close()
      this.other = undefined
    }
    const frameOf = (one: WatchedRun): Frame =>
      one.frame(one.go(goal, until, shown.isPlaying ? shortest : longest, shown.from), shown)
    const frame = frameOf(run)
    if (!shown.compares || run.compared === undefined) return frame
    const { isThere, next, rows, problem } = frameOf((this.other ??= new WatchedRun(read.model, run.compared)))
    if (problem !== undefined) return frame
    const compared = rows.slice(0, 1).map((group) => ({ ...group, name: `${group.name} (not in the curve)` }))
    const both = [...frame.rows.slice(0, 1), ...compared]
    return { ...frame, isThere: isThere && frame.isThere, next: Math.min(next, frame.next), rows: both }
  }
}

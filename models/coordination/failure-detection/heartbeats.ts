import type { Simulation } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../contract/faults/up-and-down.ts'
import type { Settings } from './parameters.ts'
import type { Watcher } from './watcher.ts'

/** Intervals after which the heartbeats that are due by then are sent together: what each of them does follows from when it is due. */
const MANY = 1000

/**
 * Has a node send heartbeats while it is up, over a link that loses some, and all of them while it is down.
 * @returns what sends those that are due by now
 */
export function sendHeartbeats(sim: Simulation, p: Settings, watcher: Watcher): () => void {
  const { detector, interval, delay, loss } = p
  const intervals = sim.stream('intervals')
  const delays = sim.stream('delays')
  const losses = sim.stream('losses')
  const isRegular = detector === 'misses' && interval.variance === 0 && delay.variance === 0
  const pause = (): number => Math.max(0, interval.sample(intervals))
  /** When the next heartbeat is sent, s; never while the node is down. */
  let due = Infinity
  /** Which of the next heartbeats is the first to get lost: 1 for the next one. */
  let untilLost = loss === 0 ? Infinity : losses.geometric(loss)
  let isCut = false
  /** When the latest one arrives, s: none overtakes another. */
  let arrival = 0

  function send(): void {
    while (due <= sim.now) {
      const left = isRegular ? 1 + Math.floor((sim.now - due) / interval.mean) : 1
      const arriving = isCut ? 0 : Math.min(left, untilLost - 1)
      if (arriving > 0) {
        arrival = Math.max(arrival, due + delay.sample(delays))
        watcher.hear(arrival, arriving)
      } else watcher.miss(due + delay.mean)
      if (!isCut) untilLost = arriving > 0 ? untilLost - arriving : losses.geometric(loss)
      due += arriving > 1 ? arriving * interval.mean : pause()
    }
  }
  function goOn(): void {
    send()
    sim.schedule(MANY * interval.mean, goOn)
  }
  function begin(): void {
    watcher.begin(sim.now + delay.mean)
    due = sim.now + pause()
  }
  function crash(): void {
    send()
    due = Infinity
    watcher.crash()
  }
  function cut(isDown: boolean): void {
    send()
    isCut = isDown
  }

  begin()
  goOn()
  sim.onWarmUpEnd(() => watcher.startAnew(send))
  alternateUpAndDown(sim, 'node', { up: p.meanUp, down: p.meanDown }, { begin: crash, end: begin })
  alternateUpAndDown(sim, 'link', { up: p.linkUp, down: p.linkDown }, { begin: () => cut(true), end: () => cut(false) })
  return send
}

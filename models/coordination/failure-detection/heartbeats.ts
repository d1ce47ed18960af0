import type { Simulation } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../contract/faults/up-and-down.ts'
import type { Settings } from './parameters.ts'
import type { Watcher } from './watcher.ts'

/** Heartbeats are processed in batches of this many intervals: the fate of each follows from its send time. */
const MANY = 1000

/**
 * Sends heartbeats while the node is up, over a link that loses some of them, and all during an outage.
 * @returns a function that sends the heartbeats due by now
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
  /** Position of the next lost heartbeat: 1 is the next one. */
  let untilLost = loss === 0 ? Infinity : losses.geometric(loss)
  let isCut = false
  /** Arrival time of the latest heartbeat, s; they are never reordered. */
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

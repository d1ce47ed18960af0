/**
 * Finds overloaded links. Each link with a bandwidth has a virtual FIFO queue, which a message joins when it is sent. So it
 * is the same at every level, and a link behind another bottleneck is found too, as by the traffic equations of a system.
 *
 * A link is overloaded if its backlog has grown by more than chance explains, has lasted for a tenth of the measured time,
 * and has not come from one burst. Closed-loop senders and long background transfers fill a link without overloading it.
 * @source Lindley, The theory of queues with a single server (1952), for the backlog
 */
import { math, type Simulation } from '../../../engine/index.ts'

/** A link to which more is offered than it can carry. */
export interface OverloadedLink {
  readonly link: number
  /** Offered traffic over its bandwidth, since it was last idle or the warm-up ended. */
  readonly load: number
  /** When that was, s. */
  readonly since: number
  /** The share of the measured time that has passed since then. */
  readonly busyShare: number
  /** About how many of the messages since then it has not carried. */
  readonly waiting: number
}

/** The virtual queue of one link. Work is measured in seconds of transmission. */
class VirtualQueue {
  readonly link: number
  /** When it will be empty. */
  freeAt = 0
  /** The beginning of its busy period, or of the measured time. */
  since = 0
  /** What has arrived since then, and the sum of its work weighted by the time since then. */
  messages = 0
  work = 0
  moment = 0
  /** Of the measured time: the backlog at its beginning, and the variance of the work if arrivals are random. */
  firstBacklog = 0
  variance = 0

  constructor(link: number) {
    this.link = link
  }

  beginPeriod(now: number): void {
    this.since = now
    this.messages = this.work = this.moment = 0
  }
}

export class OfferedLoads {
  private readonly sim: Simulation
  /** Those of the links that have been used, by link and as a list. */
  private readonly queues: (VirtualQueue | undefined)[]
  private readonly used: VirtualQueue[] = []
  private measuredSince: number

  constructor(sim: Simulation, links: number) {
    this.sim = sim
    this.queues = Array<undefined>(links).fill(undefined)
    this.measuredSince = sim.now
    sim.onWarmUpEnd(() => {
      this.measuredSince = sim.now
      for (const queue of this.used) {
        queue.beginPeriod(sim.now)
        queue.firstBacklog = Math.max(0, queue.freeAt - sim.now)
        queue.variance = 0
      }
    })
  }

  /** @param work the time that the link needs for a message, s */
  offer(link: number, work: number): void {
    if (work === 0) return
    let queue = this.queues[link]
    if (queue === undefined) this.used.push((queue = this.queues[link] = new VirtualQueue(link)))
    const { now } = this.sim
    if (queue.freeAt <= now) queue.beginPeriod((queue.freeAt = now))
    queue.freeAt += work
    queue.messages++
    queue.work += work
    queue.moment += work * (now - queue.since)
    queue.variance += work * work
  }

  /** The links that are overloaded now, the highest load first. */
  overloaded(): OverloadedLink[] {
    const { now } = this.sim
    const measured = now - this.measuredSince
    const busy = this.used.filter(({ freeAt, since }) => freeAt > now && now - since > measured / 10)
    // Two standard deviations for one link. The largest of n normal deviates grows as the root of 2 ln n.
    const deviations = Math.sqrt(4 + 2 * math.ln(Math.max(1, busy.length)))
    return busy
      .flatMap(({ link, freeAt, since, messages, work, moment, firstBacklog, variance }) => {
        const length = now - since
        const load = work / length
        // This equals the load if the work came evenly, and is 0 if it all came at the beginning.
        const lateLoad = (2 * moment) / (length * length)
        const isGrowing = freeAt - now - firstBacklog > deviations * Math.sqrt(variance) && lateLoad > (1 + load) / 2
        return isGrowing
          ? { link, load, since, busyShare: length / measured, waiting: Math.round(messages * (1 - 1 / load)) }
          : []
      })
      .sort((a, b) => b.load - a.load)
  }
}

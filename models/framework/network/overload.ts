/**
 * Finds overloaded links. Each link with a bandwidth has a virtual FIFO queue, which a message joins when it is sent. So it
 * is the same at every level, and a link behind another bottleneck is found too, as by the traffic equations of a system.
 * The processors of hosts are such queues too.
 *
 * A link is overloaded if its backlog has grown by more than chance explains, over at least a tenth of the measured time,
 * and has not come from one burst. A backlog that has fallen again counts as it was at its peak.
 * @source Lindley, The theory of queues with a single server (1952), for the backlog
 */
import { later, math, type Simulation } from '../../../engine/index.ts'

/** A link to which more is offered than it can carry. */
export interface OverloadedLink {
  readonly link: number
  /** Offered traffic over its bandwidth, since it was last idle or the warm-up ended. */
  readonly load: number
  /** When that was, and until when its backlog grew, s. */
  readonly since: number
  readonly until: number
  /** The shares of the measured time in which that backlog grew, and in which it lasted. */
  readonly growthShare: number
  readonly busyShare: number
  /** Whether it is still there, or has filled the run, as in one that ends after a number of requests. */
  readonly isLasting: boolean
  /** About how many of the messages since then it has not carried; 0 if its backlog is past its peak. */
  readonly waiting: number
  /** Whether most of that traffic is in transfers, which are not dropped. */
  readonly isOfTransfers: boolean
}

/** What has arrived at a link in a busy period, or since the warm-up. Work is measured in seconds of transmission. */
const Period = {
  since: 0,
  /** When the link will be idle. */
  end: 1,
  messages: 2,
  work: 3,
  workOfTransfers: 4,
  /** The sum of the work, weighted by the time since the beginning. */
  moment: 5,
  /** The time of the largest backlog, that backlog, and the work and its moment until then. */
  peakAt: 6,
  peak: 7,
  peakWork: 8,
  peakMoment: 9,
} as const

type BusyPeriod = Readonly<Record<keyof typeof Period, number>>

/** The numbers of a queue, which begin with its current period. They are one row, since V8 keeps each fraction of an object apart. */
const Queue = {
  /** In the measured time: the initial backlog, the total work, and its variance if arrivals are random. */
  firstBacklog: 10,
  work: 11,
  variance: 12,
  messages: 13,
  /** The sum of the backlogs that they found. */
  waits: 14,
  /** The datagrams of ended periods that a drop-tail queue would not have held. */
  overflow: 15,
  /** The longest period that has ended. */
  longest: 16,
  size: 26,
} as const

/** The packets that can wait at links: at each of them, and at the least. */
export interface Room {
  readonly least: number
  at(link: number): number
}

const unlimitedRoom: Room = { least: Infinity, at: () => Infinity }

export class OfferedLoads {
  private readonly sim: Simulation
  private readonly room: Room
  /** By link: where its row begins. The links that have not been used have the first row, which stays empty. */
  private readonly rowOf: Int32Array
  private rows = new Float64Array(8 * Queue.size)
  private readonly used: number[] = []
  /** When the warm-up ended, s. */
  measuredSince: number

  constructor(sim: Simulation, links: number, room = unlimitedRoom) {
    this.sim = sim
    this.room = room
    this.rowOf = new Int32Array(links)
    this.measuredSince = sim.now
    sim.onWarmUpEnd(() => {
      this.measuredSince = sim.now
      for (const link of this.used) {
        const row = this.rowOf[link]!
        this.begin(row)
        this.rows.fill(0, row + Queue.work, row + Queue.size)
        this.rows[row + Queue.firstBacklog] = this.lengthOf(row)
      }
    })
  }

  /** @param work the time that the link needs for a message, s */
  offer(link: number, work: number, isTransfer: boolean): void {
    if (work === 0) return
    const row = this.rowOf[link] || this.add(link)
    const { rows } = this
    const { now } = this.sim
    if (rows[row + Period.end]! <= now) {
      if (rows[row + Period.messages]! > this.room.least) rows[row + Queue.overflow]! += this.overflowOfPeriod(link)
      if (this.lengthOf(row) > this.lengthOf(row + Queue.longest))
        for (let i = row; i < row + Queue.firstBacklog; i++) rows[i + Queue.longest] = rows[i]!
      this.begin(row)
    }
    const backlog = (rows[row + Period.end] = later(rows[row + Period.end]!, work)) - now
    rows[row + Period.messages]!++
    rows[row + Period.work]! += work
    if (isTransfer) rows[row + Period.workOfTransfers]! += work
    rows[row + Period.moment]! += work * (now - rows[row + Period.since]!)
    if (backlog > rows[row + Period.peak]!) {
      rows[row + Period.peak] = backlog
      rows[row + Period.peakAt] = now
      rows[row + Period.peakWork] = rows[row + Period.work]!
      rows[row + Period.peakMoment] = rows[row + Period.moment]!
    }
    rows[row + Queue.messages]!++
    rows[row + Queue.waits]! += backlog - work
    rows[row + Queue.work]! += work
    rows[row + Queue.variance]! += work * work
  }

  /** Takes back some of the work that a link has been offered, as far as that is still in its backlog, s. */
  withdraw(link: number, unsent: number): void {
    const { rows } = this
    const { now } = this.sim
    const row = this.rowOf[link]!
    const work = Math.min(unsent, this.idleAt(link) - now)
    if (work === 0) return
    for (const column of [Period.end, Period.work, Period.workOfTransfers, Queue.work]) rows[row + column]! -= work
    rows[row + Period.moment]! -= work * (now - rows[row + Period.since]!)
    rows[row + Period.peak]! -= work
  }

  /** When the work that a link has been offered will be done, s; now, if it is idle. */
  idleAt(link: number): number {
    return Math.max(this.sim.now, this.read(link, Period.end))
  }

  /** Discards the backlog of a link. */
  clear(link: number): void {
    const row = this.rowOf[link]!
    this.rows[row + Queue.work]! -= this.idleAt(link) - this.sim.now
    this.rows[row + Period.end] = Math.min(this.read(link, Period.end), this.sim.now)
  }

  /** The share of the measured time in which the queue of a link was not empty. */
  utilisation(link: number): number {
    const { now } = this.sim
    const done = this.read(link, Queue.firstBacklog) + this.read(link, Queue.work) - (this.idleAt(link) - now)
    return Math.max(0, Math.min(1, done / (now - this.measuredSince)))
  }

  /** The overloads that last until now, and then those that are past their peak; the highest load first. */
  overloaded(): OverloadedLink[] {
    const { now } = this.sim
    const measured = now - this.measuredSince
    const isLong = (link: number, first: number): boolean =>
      Math.min(this.read(link, first + Period.end), now) - this.read(link, first + Period.since) > measured / 10
    const busy = this.used.filter((link) => isLong(link, 0) || isLong(link, Queue.longest))
    // Two standard deviations for one link. The largest of n normal deviates grows as the root of 2 ln n.
    const deviations = Math.sqrt(4 + 2 * math.ln(Math.max(1, busy.length)))
    const found = busy.flatMap((link) => {
      const current = this.periodOf(link, 0)
      const longest = this.periodOf(link, Queue.longest)
      const firstBacklog = this.read(link, Queue.firstBacklog)
      const variance = this.read(link, Queue.variance)
      /** Judges a period as it was at a time. */
      const judged = (
        period: BusyPeriod,
        until: number,
        backlog: number,
        work: number,
        moment: number,
      ): OverloadedLink[] => {
        const { since, end, messages } = period
        const length = until - since
        const load = work / length
        // This equals the load if the work came evenly, and is 0 if it all came at the beginning.
        const lateLoad = (2 * moment) / (length * length)
        const growth = backlog - (since > this.measuredSince ? 0 : firstBacklog)
        if (!(length > measured / 10 && growth > deviations * Math.sqrt(variance) && lateLoad > (1 + load) / 2))
          return []
        return [
          {
            link,
            load,
            since,
            until,
            growthShare: length / measured,
            busyShare: (Math.min(end, now) - since) / measured,
            isLasting: end > now || (since < now - 0.75 * measured && end > now - measured / 10),
            waiting: until < now ? 0 : Math.round(messages * (1 - 1 / load)),
            isOfTransfers: 2 * period.workOfTransfers > period.work,
          },
        ]
      }
      const atPeak = [current, longest].flatMap((one) =>
        judged(one, one.peakAt, one.peak, one.peakWork, one.peakMoment),
      )
      return [...judged(current, now, current.end - now, current.work, current.moment), ...atPeak]
    })
    return found.sort((a, b) => Number(b.until === now) - Number(a.until === now) || b.load - a.load)
  }

  /** For each link that has been used: its load since the warm-up, its messages per second, and their mean wait, s. */
  offered(): { link: number; load: number; rate: number; wait: number }[] {
    const time = this.sim.now - this.measuredSince
    return this.used.map((link) => ({
      link,
      load: this.read(link, Queue.work) / time,
      rate: this.read(link, Queue.messages) / time,
      wait: this.read(link, Queue.waits) / this.read(link, Queue.messages),
    }))
  }

  /** The links that were offered at least so many messages, and work for this share of the measured time. */
  offeredAtLeast(messages: number, share: number): number[] {
    const least = share * (this.sim.now - this.measuredSince)
    return this.used.filter(
      (link) => this.read(link, Queue.messages) >= messages && this.read(link, Queue.work) >= least,
    )
  }

  /** The first link at which a drop-tail queue would have dropped more than a share of the messages, in bursts of any length. */
  overflowing(share: number): number | undefined {
    return this.used.find(
      (link) => this.read(link, Queue.overflow) + this.overflowOfPeriod(link) > share * this.read(link, Queue.messages),
    )
  }

  /** About how many datagrams of the current period found no room. Transfers adapt to the queue. */
  private overflowOfPeriod(link: number): number {
    const messages = this.read(link, Period.messages)
    const work = this.read(link, Period.work)
    if (messages <= this.room.least || 2 * this.read(link, Period.workOfTransfers) > work) return 0
    const atPeak = messages * Math.min(1, this.read(link, Period.peak) / work)
    // One of them is being transmitted.
    return Math.max(0, atPeak - 1 - this.room.at(link))
  }

  private read(link: number, column: number): number {
    return this.rows[this.rowOf[link]! + column]!
  }

  /** @param first its first column */
  private periodOf(link: number, first: number): BusyPeriod {
    const entries = Object.entries(Period).map(([name, column]) => [name, this.read(link, first + column)])
    return Object.fromEntries(entries) as BusyPeriod
  }

  private lengthOf(period: number): number {
    return this.rows[period + Period.end]! - this.rows[period + Period.since]!
  }

  private begin(period: number): void {
    const { rows } = this
    rows[period + Period.since] = this.sim.now
    rows[period + Period.end] = Math.max(rows[period + Period.end]!, this.sim.now)
    for (let column: number = Period.messages; column <= Period.moment; column++) rows[period + column] = 0
    rows[period + Period.peak] = 0
  }

  /** @returns its row */
  private add(link: number): number {
    const row = (this.rowOf[link] = this.used.push(link) * Queue.size)
    if (row < this.rows.length) return row
    const { rows } = this
    this.rows = new Float64Array(2 * row)
    this.rows.set(rows)
    return row
  }
}

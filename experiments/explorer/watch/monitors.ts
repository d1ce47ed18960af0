import { Counter, type Monitor, Quantiles, type Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import type { Condition, Monitored } from '../protocol.ts'

/** A monitor and its latest value. */
class Followed<M extends Monitor = Monitor> {
  readonly monitor: M
  readonly name: string
  value = NaN
  /** Observations and their sum so far, where it is a tally. */
  count = 0
  private sum = 0

  constructor(monitor: M, name: string) {
    this.monitor = monitor
    this.name = name
  }

  /** Notes the mean of what a tally has recorded since the last time, which is one observation as a rule. */
  noteObservations({ count, sum }: Tally): void {
    // The end of the warm-up has it begin again.
    const [before, sumBefore] = count > this.count ? [this.count, this.sum] : [0, 0]
    if (count > before) this.value = (sum - sumBefore) / (count - before)
    this.count = count
    this.sum = sum
  }
}

function valueOf({ monitor, value }: Followed): number {
  if (monitor instanceof Quantiles) return monitor.quantile(0.99)
  return monitor instanceof TimeWeighted ? monitor.level : monitor instanceof Counter ? monitor.count : value
}

/** All monitors of a run, each under a name of its own. */
export class Monitors {
  private readonly sim: Simulation
  private readonly followed = new Map<string, Followed>()
  private known = 0
  /** A tally does not keep its latest observation, so these are looked at after each event. */
  private readonly tallies: Followed<Tally>[] = []

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** An event has run. */
  look(): void {
    const { monitors } = this.sim
    // A run can make some at any time.
    while (this.known < monitors.length) this.follow(monitors[this.known++]!)
    for (const one of this.tallies) if (one.monitor.count !== one.count) one.noteObservations(one.monitor)
  }

  holds({ monitor, is, value }: Condition): boolean {
    const followed = this.followed.get(monitor)
    const now = followed === undefined ? NaN : valueOf(followed)
    return is === '>' ? now > value : is === '<' ? now < value : now === value
  }

  get list(): Monitored[] {
    return [...this.followed.values()].map((one) => ({ name: one.name, value: valueOf(one) }))
  }

  private follow(monitor: Monitor): void {
    const { name } = monitor
    const isQuantiles = monitor instanceof Quantiles
    let called = this.followed.has(name) && isQuantiles ? `${name}, 99th percentile` : name
    for (let i = 2; this.followed.has(called); i++) called = `${name} (${i})`
    const one = new Followed(monitor, called)
    this.followed.set(called, one)
    if (monitor instanceof Tally) this.tallies.push(one as Followed<Tally>)
  }
}

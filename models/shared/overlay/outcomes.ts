import type { Quantiles, Simulation } from '../../../engine/index.ts'

/** No path is longer; those that are count as this long. */
const mostHops = 1024

/** How a lookup went whose whole path was walked at once. */
export interface Outcome {
  /** Where it ended. */
  readonly end: number
  /** Hops from the origin to that node. */
  readonly hops: number
  /** Until the last node has the message or, where there is a reply, the origin knows, s. */
  readonly latency: number
  /** Requests, replies, and requests to dead nodes. */
  readonly messages: number
  /** Dead nodes contacted. */
  readonly timeouts: number
}

/** Counts how lookups went, alike for every overlay. Everything starts anew at the end of the warm-up. */
export class Outcomes {
  /** Lookups that ended, answered or not. */
  ended = 0
  answered = 0
  /** Answered with a node that was not responsible for the key at that moment. */
  wrong = 0
  /** Dead nodes contacted, and messages sent, by all lookups. */
  timeouts = 0
  messages = 0
  /** byHops[h]: answered lookups that took h hops. */
  readonly byHops = new Float64Array(mostHops)
  /** Path lengths and latencies of answered lookups. */
  readonly hops: Quantiles
  readonly latencies: Quantiles
  /** Delay from the origins to the ends of answered lookups over the network below, s together; where somebody adds it. */
  direct = 0
  private hopSum = 0
  private totalLatency = 0

  constructor(sim: Simulation) {
    this.hops = sim.quantiles('hops')
    this.latencies = sim.quantiles('lookup latency')
    sim.onWarmUpEnd(() => {
      this.ended = this.answered = this.wrong = this.timeouts = this.messages = 0
      this.hopSum = this.totalLatency = this.direct = 0
      this.byHops.fill(0)
    })
  }

  /**
   * A lookup has ended with an answer.
   * @param latency from its start, s
   * @param right whether the node it found was responsible for the key at that moment
   */
  answer(hops: number, latency: number, right: boolean): void {
    this.ended++
    this.answered++
    if (!right) this.wrong++
    this.byHops[Math.min(hops, mostHops - 1)]! += 1
    this.hops.record(hops)
    this.hopSum += hops
    this.latencies.record(latency)
    this.totalLatency += latency
  }

  /** The same for a lookup that was walked at once, its messages included. */
  add({ hops, latency, messages, timeouts }: Outcome, right: boolean): void {
    this.answer(hops, latency, right)
    this.messages += messages
    this.timeouts += timeouts
  }

  /** A lookup has ended without an answer. */
  giveUp(): void {
    this.ended++
  }

  /** Share of answered lookups that took so many hops. */
  shareAt(hops: number): number {
    return this.byHops[hops]! / this.answered
  }

  /** Means over answered lookups, and counts for each lookup that ended; NaN where there is none. */
  get responses() {
    const { ended, answered, wrong } = this
    return {
      meanHops: this.hopSum / answered,
      meanLatency: this.totalLatency / answered,
      timeouts: this.perLookup(this.timeouts),
      messages: this.perLookup(this.messages),
      wrongShare: this.perLookup(wrong),
      failedShare: this.perLookup(ended - answered + wrong),
    }
  }

  /** How lookups compare with the direct way, where somebody adds that up. */
  get detour() {
    const { direct } = this
    return { directLatency: direct / this.answered, stretch: direct === 0 ? NaN : this.totalLatency / direct }
  }

  /** A count over all lookups that ended, answered or not. */
  perLookup(count: number): number {
    return this.ended === 0 ? NaN : count / this.ended
  }
}

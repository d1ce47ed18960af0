import type { Quantiles, Simulation } from '../../../engine/index.ts'

/** Longer paths are counted as this length. */
const mostHops = 1024

/** Outcome of a lookup whose path was computed in one step. */
export interface Outcome {
  /** Where it ended. */
  readonly end: number
  /** Hops from the origin to that node. */
  readonly hops: number
  /** Time until delivery to the last node or, if there is a reply, until the origin has it, s. */
  readonly latency: number
  /** Requests, replies, and requests to dead nodes. */
  readonly messages: number
  /** Dead nodes contacted. */
  readonly timeouts: number
}

/** Lookup statistics common to all overlays; reset at the end of the warm-up. */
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
  /** Total direct delay from origin to destination of answered lookups, s; only some overlays add to it. */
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

  /** Records a lookup that was computed in one step, including its messages. */
  add({ hops, latency, messages, timeouts }: Outcome, right: boolean): void {
    this.answer(hops, latency, right)
    this.messages += messages
    this.timeouts += timeouts
  }

  /** A lookup has ended without an answer. */
  giveUp(): void {
    this.ended++
  }

  /** Fraction of answered lookups that took exactly `hops` hops. */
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

  /** Direct delay and stretch, for overlays that add to `direct`. */
  get detour() {
    const { direct } = this
    return { directLatency: direct / this.answered, stretch: direct === 0 ? NaN : this.totalLatency / direct }
  }

  /** A count over all lookups that ended, answered or not. */
  perLookup(count: number): number {
    return this.ended === 0 ? NaN : count / this.ended
  }
}

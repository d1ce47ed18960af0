import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

/**
 * Weight of the latest difference in the jitter that RTP reports.
 * @source RFC 3550, section 6.4.1.
 */
const RTP_WEIGHT = 1 / 16

export default defineModel({
  name: 'messaging/stream',
  title: 'Media streaming: jitter buffer and token bucket',
  source: 'RFC 3550 (2003), section 6.4.1, for the jitter; textbook play-out buffer and token bucket',
  labels: `playoutDelay: Play-out delay; jitter: Network jitter; gaps: Share of packets not played`,
  parameters,
  dependsOn,
  metrics: {
    gaps: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of packets that are not played: dropped, lost or late.',
    },
    late: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of received packets that miss their play-out time.',
    },
    lost: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of sent packets that the network loses.' },
    dropped: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of packets dropped by the token bucket (policing).',
    },
    meanDelay: { unit: 's', doc: 'Mean time from the generation of a packet until it is played.' },
    needed: { unit: 's', doc: 'Play-out delay d at which 99 % of received packets are in time.', quantile: 0.99 },
    rtpJitter: { unit: 's', doc: 'Mean interarrival jitter reported by the receiver, as in RTP.' },
    firstLate: {
      unit: 's',
      best: 'largest',
      doc: 'Time from the start of the run until the first late packet arrives.',
    },
    fullRate: {
      unit: 's',
      best: 'largest',
      doc: 'Time from the start of the run until a packet first finds the token bucket empty.',
    },
    lastSent: { unit: 's', doc: 'Time at which the last packet left the sender.' },
  },
  theory: formulas,
  laws: { trials: { dropped: 'made' } },
  run: { warmUp: 60, horizon: 660, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const delays = new MovingAverage(p.weight)
    const bucket = new TokenBucket(p.tokenRate, p.tokenDepth)
    const made = sim.counter('made')
    const dropped = sim.counter('dropped')
    const lost = sim.counter('lost')
    const late = sim.counter('late')
    const played = sim.tally('delay')
    const needed = sim.quantiles('needed')
    const reported = sim.tally('jitter')
    const jitters = sim.stream('jitter')
    const losses = sim.stream('losses')
    let firstLate = NaN
    let fullRate = NaN
    let lastSent = NaN
    let jitter = 0
    let lastTransit = NaN

    function make(): void {
      const { now } = sim
      made.increment()
      const transit = Math.max(0, p.delay + p.jitter.sample(jitters))
      const isLost = losses.bernoulli(p.loss)
      const wait = p.bucket === 'none' ? 0 : bucket.take(now, p.bucket === 'shaping' ? Infinity : 0)
      if (wait !== 0 && Number.isNaN(fullRate)) fullRate = now
      if (wait === undefined) return dropped.increment()
      lastSent = now + wait
      if (isLost) return lost.increment()
      const difference = Math.abs(transit - lastTransit)
      lastTransit = transit
      sim.schedule(wait + transit, () => arrive(now, difference))
    }

    function arrive(madeAt: number, difference: number): void {
      const { now } = sim
      needed.record(now - madeAt - p.delay)
      if (!Number.isNaN(difference)) {
        jitter += RTP_WEIGHT * (difference - jitter)
        reported.record(jitter)
      }
      const pace = 1 + p.clockDrift
      const isAdaptive = p.playout === 'adaptive'
      const due = madeAt + (isAdaptive ? delays.mean + p.deviations * delays.deviation : p.delay + p.playoutDelay)
      // Ignore differences of rounding size.
      if (now * pace > due + 1e-12 * now) {
        late.increment()
        if (Number.isNaN(firstLate)) firstLate = now
      } else played.record(due / pace - madeAt)
      delays.record(now * pace - madeAt)
    }

    arrivals(sim, { law: p.interval, stream: sim.stream('interval'), limit: p.packets }, make)

    return () => {
      const came = late.count + played.count
      const sent = came + lost.count
      return {
        // Only packets whose fate is known count; the others are still in flight.
        gaps: 1 - played.count / (sent + dropped.count),
        late: late.count / came,
        lost: lost.count / sent,
        dropped: dropped.count / made.count,
        meanDelay: played.mean,
        needed,
        rtpJitter: reported.mean,
        firstLate,
        fullRate,
        lastSent,
      }
    }
  },
})

/** Exponentially weighted moving average and mean deviation. */
export class MovingAverage {
  mean = 0
  deviation = 0
  private count = 0
  private readonly weight: number

  /** @param weight of the latest number, > 0 and <= 1 */
  constructor(weight: number) {
    this.weight = weight
  }

  record(value: number): void {
    // A plain mean for the first values, so that the initial state does not linger.
    const weight = Math.max(this.weight, 1 / ++this.count)
    this.mean += weight * (value - this.mean)
    this.deviation += weight * (Math.abs(value - this.mean) - this.deviation)
  }
}

/** Starts full, and gains a token every 1/r seconds unless it is full. */
export class TokenBucket {
  private readonly rate: number
  private readonly depth: number
  /** Number of tokens generated since the start at which the bucket is full again, if no more are taken. */
  private fullWith = 0

  /**
   * @param rate tokens per second
   * @param depth tokens that it holds, an integer >= 1
   */
  constructor(rate: number, depth: number) {
    this.rate = rate
    this.depth = depth
  }

  /**
   * Takes a token, or reserves the next unreserved one.
   * @param patience longest acceptable wait, s; beyond it no token is taken
   * @returns seconds until the token is available, or undefined
   */
  take(now: number, patience: number): number | undefined {
    // A token due now counts as available despite rounding.
    const come = Math.floor(now * this.rate * (1 + 1e-14))
    const fullWith = Math.max(this.fullWith, come) + 1
    const token = fullWith - this.depth
    const wait = token <= come ? 0 : token / this.rate - now
    if (wait > patience) return undefined
    this.fullWith = fullWith
    return wait
  }
}

import { amount, bandwidth, bytes, defineModel, type Resolved, share } from '../../framework/model/definition.ts'
import { Fluid, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import { weights } from '../../framework/parameters/parameter.ts'

const parameters = {
  link: bandwidth('100Mbps', 'Bandwidth of the network link that all slices (tenants) of the machine share.'),
  others: weights({ default: '5:10:40', doc: 'Bandwidth demand of each of the other tenants, in Mb/s.' }),
  otherWeights: weights({ default: '1', doc: 'List of the link weights of the other tenants, reused cyclically.' }),
  wants: bandwidth('unlimited', 'Constant bandwidth demand of the observed slice (tenant).'),
  weight: amount(1, '1', 'Fair-share weight of the observed slice (tenant) on the link.', { above: 0 }),
  linkCap: bandwidth('10Mbps', 'Limit on the long-run sending rate of each slice (tenant), rho.', { unlimited: true }),
  burst: bytes(0, 'Token bucket size, sigma: bytes that the observed tenant may send above linkCap after a pause.'),
  dailyBytes: bytes('5662310KiB', 'Daily traffic quota of the observed slice (tenant).', { min: 1, unlimited: true }),
  threshold: share(0.8, 'Fraction of its daily quota that a tenant may send before it is throttled.', { above: 0 }),
}

type Settings = Resolved<typeof parameters>

const day = 86_400

/** More than any slice can send, so transfers never finish. */
const endless = 1e30

/**
 * A slice that sends as fast as its limits allow on a shared link.
 * @returns a function that reads its metrics
 */
function watchSlice(sim: Simulation, p: Settings) {
  const seen = {
    /** Sending rate, bit/s. */
    rate: sim.timeWeighted('rate'),
    /** When throttling began on the first day, s, and the rates before and after, bit/s; NaN until then. */
    cappedAfter: NaN,
    firstRate: NaN,
    cappedRate: NaN,
    /** Largest amount sent above the long-run rate limit, bits. */
    excess: 0,
  }
  const fluid = new Fluid(sim)
  const constraints = [fluid.addConstraint(p.link)]
  p.others.forEach((wanted, i) => {
    const share = p.otherWeights[i % p.otherWeights.length]!
    fluid.start({ constraints, amount: endless, share, bound: Math.min(wanted * 1e6, p.linkCap) })
  })
  const activity = fluid.start({ constraints, amount: endless, share: p.weight, bound: p.wants })

  /** The bucket is full each morning: a slice that used up its quota has sent little since. */
  function* sendForDay(): ProcessBody {
    const midnight = sim.now + day
    const budget = 8 * p.dailyBytes
    let tokens = p.linkCap === Infinity ? 0 : 8 * p.burst
    let left = budget
    let excess = 0
    for (let time = 0; time < day * (1 - 1e-12);) {
      const isCapped = budget < Infinity && left <= (1 - p.threshold) * budget * (1 + 1e-12)
      const cap = isCapped ? Math.max(left / (midnight - sim.now), Number.MIN_VALUE) : tokens > 0 ? Infinity : p.linkCap
      fluid.setBound(activity, Math.min(p.wants, cap))
      // Less than a bit in a day is a rounding error.
      const rate = cap < 1 / day ? 0 : fluid.rate(activity)
      seen.rate.set(rate)
      note(isCapped, tokens > 0, time, rate)
      const beyond = rate - p.linkCap
      const untilEmpty = tokens > 0 && beyond > 0 ? tokens / beyond : Infinity
      const untilCapped = isCapped ? Infinity : (left - (1 - p.threshold) * budget) / rate
      const lasts = Math.min(day - time, untilEmpty, budget === Infinity ? Infinity : untilCapped)
      yield* sim.delay(lasts)
      time += lasts
      left -= rate * lasts
      if (p.linkCap < Infinity) excess += beyond * lasts
      seen.excess = Math.max(seen.excess, excess)
      tokens = lasts === untilEmpty ? 0 : Math.max(0, tokens - Math.max(0, beyond) * lasts)
    }
  }

  function note(isCapped: boolean, isBurst: boolean, time: number, rate: number): void {
    if (!isCapped && !isBurst && Number.isNaN(seen.firstRate)) seen.firstRate = rate
    if (!isCapped || !Number.isNaN(seen.cappedAfter)) return
    seen.cappedAfter = time
    seen.cappedRate = rate
  }

  function* send(): ProcessBody {
    for (;;) yield* sendForDay()
  }
  sim.spawn(send())
  return () => ({ ...seen, sent: seen.rate.integral / 8, excess: seen.excess / 8 })
}

export default defineModel({
  name: 'clusters/slice-bandwidth',
  title: 'Bandwidth limits of a PlanetLab slice (tenant)',
  source: 'PlanetLab node manager, bwmon.py, 2007: caps, daily budget and threshold',
  labels: `threshold: Throttling threshold; wants: Bandwidth demand; dailyBytes: Daily quota; link: Link bandwidth
    cappedRate: Throttled rate; cappedAfter: Time until throttling`,
  parameters,
  eachFor: { otherWeights: 'others' },
  metrics: {
    rate: { unit: 'bit/s', best: 'largest', doc: 'Mean sending rate of the observed slice (tenant).' },
    sent: { unit: 'B', best: 'none', doc: 'Total bytes sent by the observed slice (tenant).' },
    firstRate: {
      unit: 'bit/s',
      best: 'largest',
      doc: 'Sustained sending rate of the measured tenant on a shared link: after any initial token-bucket burst, and before it is throttled for nearing its daily traffic quota.',
    },
    cappedAfter: {
      unit: 's',
      doc: 'Time from midnight until the daily quota starts to throttle the observed tenant.',
      best: 'largest',
    },
    cappedRate: {
      unit: 'bit/s',
      best: 'largest',
      doc: 'Sending rate of the observed tenant once its daily quota throttles it.',
    },
    excess: {
      unit: 'B',
      best: 'smallest',
      doc: 'Largest burst of the observed tenant: the most bytes that it sends in any interval beyond what its rate limit (`linkCap`) allows.',
    },
  },
  run: { horizon: 86_400, replications: 3 },
  build: watchSlice,
})

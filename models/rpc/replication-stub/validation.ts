import { math } from '../../../engine/index.ts'
import { claimsWith, type Claim } from '../../framework/model/claims/claim.ts'

const orders =
  'Order statistics of exponential times: Feller, An Introduction to Probability Theory, vol. 2 (1971), I.6'
const binomial = 'Binomial distribution of the number of replicas that are up: Feller, vol. 1 (1968), VI.2'

const run = { warmUp: 10, horizon: 110, replications: 10 }
const reliable = { arrivalRate: 200, serviceTime: 'exponential(1s)', timeout: '1000s' }
/** Calls that are short compared with the up times of the replicas, which are down 10 % of the time. */
const failing = { arrivalRate: 0.2, serviceTime: 'exponential(1ms)', timeout: '30ms', meanUp: '90s', meanDown: '10s' }
const lives = { warmUp: 0, horizon: 100_000, replications: 10 }

/** Fraction of the replicas that answered the last call and are down at the next: they change at a rate of 1/90 + 1/10. */
const stale = (0.1 * (1 / 9)) / (1 / 9 + failing.arrivalRate)

/** Age of the last answer in an outage: the outage so far, Exp(10 s), and the time since the last call before, Exp(1 s). */
const bridged = 1 - (math.exp(-1) - 0.1 * math.exp(-10)) / 0.9
/** Its mean up to 10 s: the integral of x (exp(-x / 10) - exp(-x)) / 9. */
const youngAge = (100 * (1 - 2 * math.exp(-1)) - (1 - 11 * math.exp(-10))) / 9

const claim = claimsWith({ run: lives })

const polled = (replicas: number, pass: string, mean: number): Claim =>
  claim(
    `With ${replicas} replicas, a call takes ${mean.toFixed(4)} mean service times when the stub waits for ${pass === 'majority' ? 'a majority' : pass === 'first' ? 'the first' : 'all'}.`,
  )
    .from(orders)
    .with({ ...reliable, replicas, pass })
    .run(run)
    .precision(0.02)
    .gives({ meanCall: mean, success: 1 })

const slowest = (replicas: number, slow: number, hit: number, horizon: number): Claim =>
  claim(
    `If a leaf is slow once in ${1 / slow} times, ${(100 * hit).toFixed(1)} % of the calls that need ${replicas} leaves are slow.`,
  )
    .from('Dean and Barroso, "The tail at scale", CACM 56(2), 2013: 1 - (1 - p)^n')
    // Slow means later than the time-out, which an exponential service time is with probability exp(-t).
    .with({
      arrivalRate: replicas === 100 ? 40 : 2,
      replicas,
      pass: 'all',
      serviceTime: 'exponential(10ms)',
      timeout: -0.01 * math.ln(slow),
    })
    .run({ warmUp: 0, horizon, replications: 10 })
    .gives({ success: 1 - hit })

const reachable = (replicas: number, pass: string, success: number): Claim =>
  claim(
    `${replicas} replicas that are each up 90 % of the time serve ${(100 * success).toFixed(1)} % of the calls when ${pass === 'first' ? 'one reply is' : pass === 'all' ? 'all replies are' : 'a majority is'} needed.`,
  )
    .from(binomial)
    // Twice as many failure cycles as elsewhere, at the same availability.
    .with({ ...failing, meanUp: '45s', meanDown: '5s', replicas, pass })
    .precision(0.02)
    .gives({ success })

export default [
  polled(3, 'first', 1 / 3),
  polled(3, 'majority', 5 / 6),
  polled(3, 'all', 11 / 6),
  polled(5, 'majority', 1 / 5 + 1 / 4 + 1 / 3),
  polled(7, 'first', 1 / 7),
  claim('Taking the first reply of three replicas cuts the 99th percentile of latency to a third.')
    .from(`${orders}: the minimum of three is exponential with a third of the mean`)
    .with({ ...reliable, replicas: 3, pass: 'first' })
    .run(run)
    .gives({ p99Call: math.ln(100) / 3 }),
  claim('The slowest of a hundred leaves takes 5.2 mean service times.')
    .from(`${orders}: H(100); fan-out: Dean and Barroso, "The tail at scale", CACM 56(2), 2013`)
    .with({ ...reliable, arrivalRate: 20, replicas: 100, pass: 'all' })
    .run({ warmUp: 20, horizon: 170, replications: 10 })
    .precision(0.02)
    .gives({ meanCall: 5.187378 }),
  slowest(100, 0.01, 0.634, 120),
  slowest(2000, 0.0001, 0.1813, 170),
  reachable(3, 'first', 0.999),
  reachable(3, 'majority', 0.972),
  reachable(3, 'all', 0.729),
  reachable(5, 'majority', 0.99144),
  claim(
    'Failing over from one replica to the next masks failures, at the cost of one time-out per replica that is down.',
  )
    .from(`${binomial}; geometric number of replicas that are down, truncated at 3`)
    .with({ ...failing, replicas: 3, pass: 'first', calling: 'one', serviceTime: '5ms' })
    .gives({
      success: 0.999,
      messages: 1 + 0.1 + 0.01,
      meanCall: 0.005 + (0.03 * (0.1 + 2 * 0.01)) / (1 + 0.1 + 0.01),
    }),
  claim('A stub that sticks with the last replica that replied calls a third as many failed replicas.')
    .from(
      'Two-state Markov chain: of those up at the last call, an exponential time ago, (1 - A) r / (r + c) are down; Feller, vol. 1 (1968), XVII.3',
    )
    .with({ ...failing, replicas: 3, pass: 'first', calling: 'one', serviceTime: '5ms', rebinding: 'sticky' })
    .precision(0.01)
    .gives({ messages: 1 + stale * 1.1 }),
  claim('A stub discovers a move at the next call, so m / (lambda + m) of the calls take an extra round trip.')
    .from('Two Poisson processes: the next event is a move with probability m / (lambda + m)')
    .with({ replicas: 1, pass: 'first', arrivalRate: 2, moveRate: 0.5, latency: '0.1ms', serviceTime: '1ms' })
    .run({ warmUp: 10, horizon: 10_010, replications: 10 })
    .precision(0.03)
    .gives({ rebindings: 0.2, meanCall: 0.0002 + 0.001 + 0.2 * 0.0002 }),
  claim('Results cached for up to 10 s cover more than half of the calls during outages of mean length 10 s.')
    .from(
      'Time since the start of an exponential outage, and from the last call before it: a sum of two exponential times (Feller vol. 2, I.9 and XI.4)',
    )
    .with({ ...failing, replicas: 1, pass: 'first', arrivalRate: 1, timeout: '10ms', cacheTime: '10s' })
    .run({ warmUp: 0, horizon: 100_000, replications: 10 })
    .precision(0.02)
    .gives({ success: 0.9 + 0.1 * bridged, fresh: 0.9, cacheAge: youngAge / bridged }),
  claim('With queueing, calls to a replica at 50 % utilisation take twice the service time.')
    .from('M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2: S / (1 - rho)')
    .with({ ...reliable, arrivalRate: 0.5, replicas: 1, pass: 'first', queueing: 'fifo' })
    .run({ warmUp: 100, horizon: 20_100, replications: 10 })
    .gives({ meanCall: 2 }),
]

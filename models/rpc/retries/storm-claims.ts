import { claimsWith, type Claim } from '../../claim.ts'
import type { PlainValue } from '../../definition.ts'
import { retryFixedPoints } from './storm.ts'

const hotOs = 'Bronson, Aghayev, Charapko and Zhu, "Metastable failures in distributed systems", HotOS 2021'

/** A database that executes 300 queries a second, and clients that repeat a query once after 1 s. */
const database = {
  semantics: 'at-least-once',
  requestLoss: 0,
  replyLoss: 0,
  latency: 0,
  bandwidth: 0,
  executionTime: `deterministic(${1 / 300})`,
  servers: 1,
  timeout: '1s',
  attempts: 2,
  backoff: 'none',
} satisfies Record<string, PlainValue>

/** Rates of the published system over those that are simulated: thresholds stay as they are. */
const scale = 20

const claim = claimsWith({ source: hotOs, parameters: database, run: { warmUp: 60, horizon: 160, replications: 10 } })

/**
 * A replicated database that 6200, or 4200, calls a second ask, with a time-out of 3 s and 4 retries. Its capacity is not
 * published: from 9000 to 12 000 executions a second the outcome is the same.
 */
const replicated = ([6200, 4200] as const).map((callRate) =>
  claim(
    `A database that loses 80 % of its CPU for 10 s at ${callRate} calls a second ${callRate === 4200 ? 'recovers' : 'never answers in time again'}.`,
  )
    .from('Huang et al., "Metastable failures in the wild", OSDI 2022, the replicated state machine')
    .with({
      servers: 50,
      executionTime: `deterministic(${(50 * scale) / 10_000})`,
      timeout: '3s',
      attempts: 5,
      callRate: callRate / scale,
      outageStart: '20s',
      outageLength: '10s',
      outageServers: 10,
    })
    .run({ warmUp: 100, horizon: 200, replications: 5 })
    .gives(callRate === 4200 ? { goodput: callRate / scale, requestRate: callRate / scale } : { goodput: 0 }),
)

const fixedPoints = (callRate: number, timeout: string) =>
  retryFixedPoints({ callRate, serviceRate: 300, timeout: Number(timeout.slice(0, -1)), retries: 1 })

const stormy = (callRate: number, timeout: string, outageLength: string, rate: number): Claim =>
  claim(
    `With exponential executions, a time-out of ${timeout} and ${outageLength === '0s' ? 'no outage' : 'an outage of 10 s'}, ${callRate} calls a second settle at ${rate} requests.`,
  )
    .from(`${hotOs}: stable fixed points of x = lambda (1 + P(T > time-out)) in M/M/1`)
    .with({ executionTime: 'exponential(3.3333333333333335ms)', callRate, timeout, outageStart: '20s', outageLength })
    .run({ warmUp: 80, horizon: 180, replications: 10 })
    .precision(0.02)
    .gives({ requestRate: fixedPoints(callRate, timeout).at(rate > 2 * callRate - 1 ? -1 : 0)!.rate })

const budgeted = (retryBudget: number, requestRate: number, goodput: number): Claim =>
  claim(
    `After the outage, 280 queries a second ${goodput > 0 ? 'recover' : 'do not recover'} when they may be repeated ${(280 * retryBudget).toFixed(1)} times a second: the spare capacity is 20.`,
  )
    .with({ callRate: 280, outageStart: '20s', outageLength: '5s', retryBudget, budgetReserve: 1 })
    .run({ warmUp: 300, horizon: 400, replications: 5 })
    .precision(0.03)
    .gives({ requestRate, goodput })

/** When retries keep a database busy that has been away, and when it recovers. */
export const stormClaims: readonly Claim[] = [
  claim('One retry per query is harmless at 280 of 300 queries per second: hardly any is needed.')
    .with({ callRate: 280 })
    .precision(0.02)
    .gives({ requestRate: 280, goodput: 280 }),
  claim(
    'After an outage of 10 s at 280 queries per second the load sticks at 560 per second and no query succeeds in time.',
  )
    .with({ callRate: 280, outageStart: '20s', outageLength: '10s' })
    .precision(0.02)
    .gives({ requestRate: 560, goodput: 0 }),
  claim('Below 150 queries per second, half the capacity, the database recovers from the same outage.')
    .with({ callRate: 140, outageStart: '20s', outageLength: '10s' })
    .run({ warmUp: 400, horizon: 500, replications: 10 })
    .precision(0.02)
    .gives({ requestRate: 140, goodput: 140 }),
  stormy(160, '1s', '0s', 160),
  stormy(160, '1s', '10s', 320),
  stormy(280, '0.1s', '0s', 560),
  budgeted(0.02, 280, 280),
  budgeted(0.1, 308, 0),
  ...replicated,
  claim('At half of its capacity the database has a quarter of a query waiting.')
    .from('M/D/1: Kleinrock, Queueing Systems vol. 1 (1975), section 5.6: rho^2 / (2 (1 - rho))')
    .with({ callRate: 150 })
    .run({ warmUp: 5, horizon: 205, replications: 10 })
    .gives({ busyServers: 0.5, queueLength: 0.25 }),
]

import { claimsWith, type Claim } from '../../framework/model/claims/claim.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { retryFixedPoints } from './storm.ts'

const hotOs = 'Bronson, Aghayev, Charapko and Zhu, "Metastable failures in distributed systems", HotOS 2021'

/** A database that executes 300 queries per second, and clients that retry once after 1 s. */
const database = {
  semantics: 'at-least-once',
  requestLoss: 0,
  replyLoss: 0,
  latency: 0,
  bandwidth: 'unlimited',
  executionTime: `deterministic(${1 / 300})`,
  servers: 1,
  timeout: '1s',
  attempts: 2,
  backoff: 'none',
} satisfies Record<string, PlainValue>

/** The published call rates and capacity are divided by this, which keeps the utilisation and saves events. */
const scale = 20

const claim = claimsWith({ source: hotOs, parameters: database, run: { warmUp: 60, horizon: 160, replications: 10 } })

/**
 * A replicated database under 6200 or 4200 calls per second, with a time-out of 3 s and 4 retries. Its capacity is not
 * published; the outcome is the same from 9000 to 12 000 executions per second.
 */
const replicated = ([6200, 4200] as const).map((arrivalRate) =>
  claim(
    `A database that loses 80 % of its CPU for 10 s at ${arrivalRate} calls per second ${arrivalRate === 4200 ? 'recovers' : 'never recovers'}.`,
  )
    .from('Huang et al., "Metastable failures in the wild", OSDI 2022, the replicated state machine')
    .with({
      servers: 50,
      executionTime: `deterministic(${(50 * scale) / 10_000})`,
      timeout: '3s',
      attempts: 5,
      arrivalRate: arrivalRate / scale,
      outageStart: '20s',
      outageLength: '10s',
      outageServers: 10,
    })
    .run({ warmUp: 100, horizon: 200, replications: 5 })
    .gives(
      arrivalRate === 4200 ? { throughput: arrivalRate / scale, requestRate: arrivalRate / scale } : { throughput: 0 },
    ),
)

const fixedPoints = (arrivalRate: number, timeout: string) =>
  retryFixedPoints({ arrivalRate, serviceRate: 300, timeout: Number(timeout.slice(0, -1)), retries: 1 })

const stormy = (arrivalRate: number, timeout: string, outageLength: string, rate: number): Claim =>
  claim(
    `With exponential execution times, a time-out of ${timeout} and ${outageLength === '0s' ? 'no outage' : 'an outage of 10 s'}, ${arrivalRate} calls per second settle at ${rate} requests per second.`,
  )
    .from(`${hotOs}: stable fixed points of x = lambda (1 + P(T > time-out)) in M/M/1`)
    .with({
      executionTime: 'exponential(3.3333333333333335ms)',
      arrivalRate,
      timeout,
      outageStart: '20s',
      outageLength,
    })
    .run({ warmUp: 80, horizon: 180, replications: 10 })
    .precision(0.02)
    .gives({ requestRate: fixedPoints(arrivalRate, timeout).at(rate > 2 * arrivalRate - 1 ? -1 : 0)!.rate })

const budgeted = (retryBudget: number, requestRate: number, throughput: number): Claim =>
  claim(
    `After the outage, 280 queries per second ${throughput > 0 ? 'recover' : 'do not recover'} with a budget of ${(280 * retryBudget).toFixed(1)} retries per second; the spare capacity is 20 per second.`,
  )
    .with({ arrivalRate: 280, outageStart: '20s', outageLength: '5s', retryBudget, budgetReserve: 1 })
    .run({ warmUp: 300, horizon: 400, replications: 5 })
    .precision(0.03)
    .gives({ requestRate, throughput })

/** When retries keep a database overloaded after an outage, and when it recovers. */
export const stormClaims: readonly Claim[] = [
  claim('One retry per query is harmless at 280 of 300 queries per second: hardly any is needed.')
    .with({ arrivalRate: 280 })
    .precision(0.02)
    .gives({ requestRate: 280, throughput: 280 }),
  claim(
    'After an outage of 10 s at 280 queries per second the load sticks at 560 per second and no query succeeds in time.',
  )
    .with({ arrivalRate: 280, outageStart: '20s', outageLength: '10s' })
    .precision(0.02)
    .gives({ requestRate: 560, throughput: 0 }),
  claim('Below 150 queries per second, half the capacity, the database recovers from the same outage.')
    .with({ arrivalRate: 140, outageStart: '20s', outageLength: '10s' })
    .run({ warmUp: 400, horizon: 500, replications: 10 })
    .precision(0.02)
    .gives({ requestRate: 140, throughput: 140 }),
  stormy(160, '1s', '0s', 160),
  stormy(160, '1s', '10s', 320),
  stormy(280, '0.1s', '0s', 560),
  budgeted(0.02, 280, 280),
  budgeted(0.1, 308, 0),
  ...replicated,
  claim('At 50 % utilisation the mean queue length of the database is 0.25.')
    .from('M/D/1: Kleinrock, Queueing Systems vol. 1 (1975), section 5.6: rho^2 / (2 (1 - rho))')
    .with({ arrivalRate: 150 })
    .run({ warmUp: 5, horizon: 205, replications: 10 })
    .gives({ busyServers: 0.5, queueLength: 0.25 }),
]

import { claim, type Claim } from '../../claim.ts'

const seda = 'Welsh, Culler, Brewer, SEDA, SOSP 2001'

const computing = { think: 'deterministic(0s)', blocking: 'deterministic(0s)', cores: 4 }

/**
 * Four constants, minimax-fitted to the throughput at 1, 4, 16, 64, 256 and 1024 threads in figure 2 (largest error
 * 5.8 %). Only the other points are claims.
 */
export const sedaThreaded = {
  ...computing,
  cpu: 'exponential(77.75us)',
  interference: 0.38,
  crowding: '1.32us',
  tolerated: 36,
}

/** Two constants, fitted to the throughput with 1 and with 1024 tasks of figure 4. */
export const sedaEvents = { ...computing, threads: 4, cpu: 'exponential(76.9us)', interference: 0.244 }

const pooled = (threads: number, throughput: number, latency?: number): Claim =>
  claim(
    `A threaded server handles ${throughput / 1000} thousand requests per second with ${threads} threads, as predicted from other thread counts.`,
  )
    .from(`${seda}, figure 2; calibrated on the points in between`)
    .with({ ...sedaThreaded, clients: threads, threads })
    .run({ warmUp: 1, horizon: 5, replications: 5 })
    .tolerance({ relative: 0.1, reason: 'read from figure 2' })
    .gives({ throughput, ...(latency === undefined ? {} : { meanResponse: latency }) })

const staged = (clients: number, throughput: number, warmUp: number, horizon: number, latency?: number): Claim =>
  claim(
    `An event-driven server with ${clients} tasks in its queue handles ${throughput / 1000} thousand requests per second, as predicted from 1 and 1024 tasks.`,
  )
    .from(`${seda}, figure 4`)
    .with({ ...sedaEvents, clients })
    .run({ warmUp, horizon, replications: 3 })
    .tolerance({ relative: 0.1, reason: 'read from figure 4' })
    .gives({ throughput, ...(latency === undefined ? {} : { meanResponse: latency }) })

/** The points of figures 2 and 4 that nothing was fitted to. */
export const sedaClaims: readonly Claim[] = [
  pooled(2, 18_400),
  pooled(8, 25_300),
  pooled(32, 22_500),
  pooled(128, 14_000),
  pooled(512, 5_000, 0.1),
  staged(64, 32_000, 1, 6),
  staged(65_536, 30_000, 4, 10),
  staged(1_048_576, 30_000, 40, 80, 36),
]

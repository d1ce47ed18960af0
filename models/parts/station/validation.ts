import { math } from '../../../engine/index.ts'
import { erlangWait } from '../../framework/formulas/erlang.ts'
import { birthDeath, queueEquilibrium } from '../../algorithms/formulas/birth-death.ts'
import { equilibrium } from '../../algorithms/formulas/markov-chain.ts'
import { pollaczekKhinchine } from '../../algorithms/formulas/pollaczek-khinchine.ts'
import { shortestFirstTime, srptTime } from '../../algorithms/formulas/size-based.ts'
import { claimsWith } from '../../framework/model/claims/claim.ts'
import { customersOf, reachesBeforeReturn } from '../../algorithms/formulas/first-passage.ts'

const limited = queueEquilibrium({ servers: 2, room: 5, birth: () => 2, death: (n) => Math.min(n, 2) })!

/**
 * Share that a server with room for three refuses when jobs come once a second and a service that begins with two inside takes half
 * as long again as one of a second: the share of the time in which three are inside, for arrivals are Poisson.
 */
function refusedByCrowd(): number {
  // Inside, and inside when the service began.
  const states = ['0', '1/1', '2/1', '3/1', '2/2', '3/2']
  const rates: Readonly<Record<string, Readonly<Record<string, number>>>> = {
    '0': { '1/1': 1 },
    '1/1': { '2/1': 1, '0': 1 },
    '2/1': { '3/1': 1, '1/1': 1 },
    '3/1': { '2/2': 1 },
    '2/2': { '3/2': 1, '1/1': 2 / 3 },
    '3/2': { '2/2': 2 / 3 },
  }
  const shares = equilibrium(6, 5, (from, to) => rates[states[from]!]![states[to]!] ?? 0)
  return shares[states.indexOf('3/1')]! + shares[states.indexOf('3/2')]!
}

/**
 * A pool of one to three servers with a queue of two, which drops idle servers at once, when jobs come twice a second and take a second.
 * A state is the number of busy servers and that of waiting jobs.
 */
function growingPool(): { readonly refused: number; readonly size: number } {
  const states = [[0, 0] as const, ...[1, 2, 3].flatMap((busy) => [0, 1, 2].map((waiting) => [busy, waiting] as const))]
  const shares = equilibrium(states.length, states.length - 1, (from, to) => {
    const [busy, waiting] = states[from]!
    const is = (servers: number, jobs: number): boolean => states[to]![0] === servers && states[to]![1] === jobs
    if (busy > 0 && waiting < 2 ? is(busy, waiting + 1) : is(busy + 1, waiting)) return 2
    return (waiting > 0 ? is(busy, waiting - 1) : is(busy - 1, 0)) ? busy : 0
  })
  const size = states.reduce((sum, [busy], i) => sum + Math.max(1, busy) * shares[i]!, 0)
  return { refused: shares[states.length - 1]!, size }
}

const pool = growingPool()

/** The station of `limited`, with its capacity as a limit on the queue. */
const smallQueue = {
  'clients.rate': 2,
  'station.servers': 2,
  'station.queueLimit': 3,
  'station.work': 'exponential(1s)',
}
const longRun = { warmUp: 100, horizon: 10_100, replications: 20 }

const wait = erlangWait(36, 0.1, 4)!

/** States of a second station with room for two: 0, 1 or 2 jobs inside, and 2 with a third blocked before it. */
const tandem = birthDeath(
  3,
  () => 100,
  () => 80,
)

const claim = claimsWith({ run: { warmUp: 50, horizon: 1050, replications: 20 } })

/** Equal jobs of 10 ms at half load, in slices of a hundredth of their work. */
const sliced = claimsWith({
  parameters: { 'clients.rate': 50, 'station.work': '10ms', 'station.quantum': '0.1ms' },
  run: { warmUp: 5, horizon: 205, replications: 10 },
})
const smallSlices = { relative: 0.02, reason: 'the formula is the limit for slices of no length' }
const kleinrock2 = 'Kleinrock, Queueing Systems vol. 2 (1976)'

const disciplines = [
  claim('At 80 % load, shortest job first cuts the mean time of M/M/1 from 50 ms to 29 ms.')
    .from('Phipps, Machine repair as a priority waiting-line problem, Operations Research 4(1), 1956')
    .with({ 'station.discipline': 'shortest-first' })
    .gives({ 'clients.meanLatency': 0.01 * shortestFirstTime(0.8) }),
  claim('SRPT cuts it to 24 ms.')
    .from('Schrage and Miller, Operations Research 14(4), 1966')
    .with({ 'station.discipline': 'srpt' })
    .gives({ 'clients.meanLatency': 0.01 * srptTime(0.8) }),
  claim('LIFO with preemption has the mean time of processor sharing, whatever the distribution of the work.')
    .from(`${kleinrock2}, chapter 4: the work over 1 - load`)
    .with({ 'station.discipline': 'lifo', 'station.preempts': true, 'station.work': '10ms' })
    .gives({ 'clients.meanLatency': 0.05 }),
  claim('Earliest deadline first is FIFO if all jobs are due after the same time.')
    .from('The time in M/M/1 under FIFO is exponential: Kleinrock, Queueing Systems vol. 1 (1975), chapter 5')
    .with({ 'station.discipline': 'earliest-deadline', 'station.dueAfter': '100ms', 'clients.rate': 50 })
    .gives({ 'clients.p99Latency': math.ln(100) / 50 }),
  sliced('Round robin with short slices is processor sharing.')
    .from(`${kleinrock2}, chapter 4: the work over 1 - load`)
    .with({ 'station.discipline': 'round-robin' })
    .tolerance(smallSlices)
    .gives({ 'clients.meanLatency': 0.02 }),
  sliced('Least attained service is worse than that for equal jobs.')
    .from(`Foreground-background scheduling, ${kleinrock2}, chapter 4: rate x^2 / (2 (1 - load)^2) + x / (1 - load)`)
    .with({ 'station.discipline': 'least-attained' })
    .tolerance(smallSlices)
    .gives({ 'clients.meanLatency': 0.03 }),
  sliced('A saturated server under round robin pays for nine preemptions of a job of ten slices.')
    .from('Arithmetic: 10 ms of work, and nine times 0.5 ms')
    .with({ 'station.discipline': 'round-robin', 'station.quantum': '1ms', 'station.preemptionCost': '0.5ms' })
    .with({ 'clients.rate': 200, 'station.room': 20 })
    .tolerance({ relative: 0.002, reason: 'a run ends amid the jobs in progress' })
    .gives({ 'clients.throughput': 1 / 0.0145 }),
]

export default [
  claim('Four servers at 90 % load have the waiting time of M/M/c.')
    .from('Erlang C: Kleinrock, Queueing Systems vol. 1 (1975), section 3.5')
    .with({ 'clients.rate': 36, 'station.servers': 4, 'station.work': 'exponential(100ms)' })
    .gives({
      'station.meanWait': wait,
      'station.queueLength': 36 * wait,
      'station.meanTime': wait + 0.1,
      'station.calls': 36,
      'station.utilisation': 0.9,
      'station.busiest': 0.9,
    }),
  claim('Without queueing, jobs in service equal rate times service time, and p99 is 4.6 times the mean.')
    .from("Little's law, and the 99th percentile of an exponential time: ln(100) times its mean")
    .with({ 'clients.rate': 100, 'station.servers': 1000, 'station.work': 'exponential(1s)' })
    .run({ warmUp: 20, horizon: 60, replications: 40 })
    .gives({ 'clients.unfinished': 100, 'clients.p99Latency': math.ln(100) }),
  claim('A station with a capacity of five jobs rejects them as M/M/c/K does.')
    .from('M/M/c/K: Kleinrock, Queueing Systems vol. 1 (1975), chapter 3')
    .with({ 'clients.rate': 2, 'station.servers': 2, 'station.room': 5, 'station.work': 'exponential(1s)' })
    .run({ warmUp: 100, horizon: 10_100, replications: 20 })
    .gives({ 'station.failed': limited.blocking, 'clients.success': 1 - limited.blocking }),
  claim('One server with highly variable service times has the waiting time of M/G/1.')
    .from('Pollaczek and Khinchine: Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.113')
    .with({ 'clients.rate': 6, 'station.work': 'hyperexponential(100ms, 2)' })
    .run({ warmUp: 100, horizon: 3100, replications: 20 })
    .gives({ 'station.meanWait': pollaczekKhinchine(6, 0.1, 0.04)! }),
  ...[1, 4].map((servers) =>
    claim(
      `M/G/${servers} with processor sharing has the mean time of M/M/${servers}, whatever the distribution of the work.`,
    )
      .from(
        'Insensitivity of M/G/c-PS: Cohen, The multiple phase service network with generalized processor sharing, Acta Informatica 12 (1979)',
      )
      .with({
        'clients.rate': 7 * servers,
        'station.servers': servers,
        'station.work': 'empirical(50ms 90%, 550ms 10%)',
        'station.discipline': 'processor-sharing',
        'station.holds': false,
      })
      .gives({
        'station.meanTime': erlangWait(7 * servers, 0.1, servers)! + 0.1,
        'station.meanWait': erlangWait(7 * servers, 0.1, servers)!,
        'station.utilisation': 0.7,
      }),
  ),
  claim('A server that is held during a downstream call is busy for the sum of both service times.')
    .from(
      'M/G/1 with the sum of two exponential times as service: Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.113',
    )
    .with({ 'clients.rate': 50, 'station.work': 'exponential(5ms)', 'backend.work': 'exponential(5ms)' })
    .gives({ 'clients.meanLatency': 0.0175, 'station.utilisation': 0.5, 'station.working': 0.25 }),
  claim('A server that is released before the downstream call gives two queues in tandem.')
    .from('Burke, The output of a queuing system, Operations Research 4 (1956): each is M/M/1')
    .with({
      'clients.rate': 50,
      'station.work': 'exponential(5ms)',
      'station.holds': false,
      'backend.work': 'exponential(5ms)',
    })
    .gives({ 'clients.meanLatency': 2 / 150 }),
  claim('If each other job present adds 50 % to a service time, a station with a capacity of three rejects more.')
    .from('A Markov chain of the jobs inside and of those inside when the service began, solved in validation.ts')
    .with({ 'clients.rate': 1, 'station.work': 'exponential(1s)', 'station.room': 3, 'station.crowding': 0.5 })
    .run({ warmUp: 100, horizon: 10_100, replications: 20 })
    .gives({ 'station.failed': refusedByCrowd() }),
  claim('A saturated server that blocks while the next station is full has the throughput of a blocking tandem.')
    .from(
      'Jobs at the second station and the one that is blocked before it are a birth-death chain: Kleinrock, Queueing Systems vol. 1 (1975), eq. 3.11',
    )
    .with({
      'clients.rate': 500,
      'station.work': 'exponential(10ms)',
      'station.room': 50,
      'station.blocks': true,
      'backend.work': 'exponential(12.5ms)',
      'backend.room': 2,
    })
    .run({ warmUp: 10, horizon: 510, replications: 20 })
    .gives({
      'backend.calls': 80 * (1 - tandem[0]!),
      'station.working': 1 - tandem[3]!,
      'station.utilisation': 1,
      'backend.failed': 0,
    }),
  claim('A Java thread pool adds a thread only when its queue is full, and rejects tasks only at its maximum size.')
    .from('The rules in the documentation of ThreadPoolExecutor as a Markov chain, solved in validation.ts')
    .with({
      ...smallQueue,
      'station.like': 'java-thread-pool',
      'station.servers': 1,
      'station.queueLimit': 2,
      'station.maxServers': 3,
      'station.keepAlive': 0,
    })
    .run(longRun)
    .gives({ 'station.failed': pool.refused, 'station.poolSize': pool.size }),
  claim('Dropping the oldest waiting job loses as many jobs as rejecting the new one.')
    .from('M/M/c/K, since the number of jobs is the same: Kleinrock, Queueing Systems vol. 1 (1975), chapter 3')
    .with({ ...smallQueue, 'station.whenFull': 'drop-oldest' })
    .run(longRun)
    .gives({ 'station.failed': limited.blocking }),
  claim('If callers do the work that a full pool cannot take, none fails, and the queue is that of M/M/c/K.')
    .from('M/M/2/5 at a load of 1: 1, 2 and 3 jobs wait with probability 2/11 each')
    .with({ ...smallQueue, 'station.whenFull': 'caller-runs' })
    .run(longRun)
    .gives({ 'station.failed': 0, 'station.queueLength': 12 / 11, 'station.poolSize': 2 }),
  claim('The event loop of Node.js is a single server that is free while its requests wait for a slow backend.')
    .from('M/M/1 followed by a delay: Burke, The output of a queuing system, Operations Research 4 (1956)')
    .with({
      'station.like': 'node',
      'clients.rate': 50,
      'backend.servers': 'unlimited',
      'backend.work': 'exponential(100ms)',
    })
    .run({ warmUp: 10, horizon: 310, replications: 20 })
    .gives({ 'station.utilisation': 0.5, 'station.meanWait': 0.01, 'clients.meanLatency': 0.12 }),
  claim('The four threads of libuv finish 40 tasks of 100 ms per second, however many arrive.')
    .from('Arithmetic: the default UV_THREADPOOL_SIZE over the service time')
    .with({ 'station.like': 'libuv', 'station.work': 'exponential(100ms)', 'station.room': 100 })
    .run({ warmUp: 10, horizon: 210, replications: 20 })
    .gives({ 'clients.throughput': 40 }),
  claim('At 1 % load a station holds 6 jobs in one of ten billion busy periods.')
    .from(
      "Gambler's ruin of a birth and death process: Karlin and Taylor, A First Course in Stochastic Processes (1975), ch. 4",
    )
    .with({ 'clients.rate': 1, 'station.work': 'exponential(10ms)' })
    .reaches(
      { level: 'station.inside', to: 6, before: 'station.inside == 0' },
      reachesBeforeReturn(6, customersOf(1, 0.01, 1)),
    ),
  ...disciplines,
]

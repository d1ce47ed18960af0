import { claimsWith } from '../../framework/model/claims/claim.ts'
import { erlangB, erlangWait } from '../../framework/formulas/erlang.ts'
import { harmonic } from '../../algorithms/formulas/harmonic.ts'
import { bestOf, joiningTheShorter, takingTurns } from './theory.ts'

/** A hundred stations, each at 90 % load, with work of 10 ms. */
const hundred = { 'clients.rate': 9000, 'web.copies': 100 }
const short = { warmUp: 5, horizon: 25, replications: 5 }
const mitzenmacher = 'Mitzenmacher, IEEE TPDS 12(10), 2001: the limit for many stations'

/** The third of ten servers fails every request at once. */
const oneBroken = {
  'clients.rate': 90,
  'web.copies': 10,
  'web.servers': 8,
  'web.work': 'exponential(50ms)',
  faults: '[{kind: fail, part: web.3, at: 0}]',
}
const oneDown = { ...oneBroken, faults: '[{kind: crash, part: web.3, at: 0}]' }
const briefest = { warmUp: 5, horizon: 25, replications: 10 }
const brief = { warmUp: 10, horizon: 110, replications: 10 }

const claim = claimsWith({ source: mitzenmacher, run: { warmUp: 20, horizon: 520, replications: 20 } })

export default [
  claim('Random balancing over two stations gives two independent M/M/1 queues.')
    .from('M/M/1 at half the rate: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2')
    .with({ 'balancer.policy': 'random' })
    .gives({ 'clients.meanLatency': 0.01 * 5, 'balancer.calls': 160 }),
  claim('Round robin gives each of two stations more regular (Erlang-2) arrivals.')
    .from('E2/M/1 each: Kleinrock, Queueing Systems vol. 1 (1975), section 6.3')
    .with({ 'balancer.policy': 'round-robin' })
    .gives({ 'clients.meanLatency': 0.01 * takingTurns(1.6) }),
  claim('Joining the shorter of two queues is almost as fast as one shared queue.')
    .from('The Markov chain of both queues, solved in theory.ts')
    .gives({ 'clients.meanLatency': 0.01 * joiningTheShorter(1.6) }),
  claim('A random split by weights of 3:1 sends three quarters of the jobs to the first station.')
    .from('M/M/1 at 75/s and at 25/s, since a random split of Poisson arrivals is Poisson')
    .with({ 'clients.rate': 100, 'balancer.policy': 'random', 'balancer.weights': '3:1' })
    .gives({ 'clients.meanLatency': 0.75 / 25 + 0.25 / 75, 'web.busiest': 0.75 }),
  claim('With 100 stations, two random choices give most of the gain in latency.')
    .with({ ...hundred, 'balancer.policy': 'best-of-2' })
    .run(short)
    .gives({ 'clients.meanLatency': 0.01 * bestOf(2, 0.9) }),
  claim('Istio takes the better of two random choices.')
    .with({ ...hundred, 'balancer.like': 'istio' })
    .run(short)
    .gives({ 'clients.meanLatency': 0.01 * bestOf(2, 0.9) }),
  claim('A third random choice gains less than the second.')
    .with({ ...hundred, 'balancer.policy': 'best-of-3' })
    .run(short)
    .tolerance({ relative: 0.02, reason: 'the formula is the limit for infinitely many stations' })
    .gives({ 'clients.meanLatency': 0.01 * bestOf(3, 0.9) }),
  claim('The more of 100 stations the balancer samples, the lower the latency.')
    .from('Mitzenmacher, IEEE TPDS 12(10), 2001, table 1')
    .with(hundred)
    .run({ warmUp: 2, horizon: 7, replications: 5 })
    .order({
      'clients.meanLatency': {
        falls: ['random', 'best-of-2', 'best-of-3', 'best-of-5', 'least-loaded'].map((policy) => ({
          'balancer.policy': policy,
        })),
      },
    }),
  claim('With one virtual node each, the busiest of eight stations owns nearly three times the mean number of keys.')
    .from('Longest of n pieces of a circle cut at random, H(n) / n: Holst, Journal of Applied Probability 17(3), 1980')
    .with({
      'clients.rate': 1000,
      'clients.keys': 'uniform(0, 1000000000)',
      'balancer.policy': 'hash',
      'balancer.points': 1,
      'web.copies': 8,
      'web.servers': 100,
      'web.work': '1ms',
    })
    .run({ warmUp: 0, horizon: 2, replications: 1200 })
    // A share of all keys keeps 1 of 100 servers busy for that share of the time.
    .gives({ 'web.busiest': harmonic(8) / 8 / 100 }),
  claim('Round robin with weights of 3:1 gives the first station three turns of four.')
    .from('Utilisation law: 75/s at 10 ms')
    .with({ 'clients.rate': 100, 'balancer.policy': 'round-robin', 'balancer.weights': '3:1' })
    .run(brief)
    .gives({ 'web.busiest': 0.75 }),
  claim('nginx hides a crashed server from its clients, and probes it once in ten seconds.')
    .from(
      'Arithmetic: max_fails=1 and fail_timeout=10s; the idle server gets one of the first requests after each ejection',
    )
    .with({ ...oneDown, 'balancer.like': 'nginx', 'balancer.policy': 'least-loaded' })
    .run({ warmUp: 15, horizon: 65, replications: 10 })
    .gives({ 'clients.success': 1, 'balancer.retries': 0.1, 'balancer.ejected': 1 }),
  claim('nginx passes error responses to its clients unless proxy_next_upstream lists them.')
    .from('Arithmetic: one turn of ten fails')
    .with({ ...oneBroken, 'balancer.like': 'nginx' })
    .run(briefest)
    .gives({ 'clients.success': 0.9 }),
  claim('nginx with max_conns=5 on two servers rejects a request only if all ten connections are in use.')
    .from('Erlang B with 10 servers and an offered load of 8')
    .with({
      'balancer.like': 'nginx',
      'balancer.maxConnections': 5,
      'web.servers': 5,
      'web.room': 5,
      'web.work': 'exponential(50ms)',
    })
    .run({ warmUp: 2, horizon: 62, replications: 20 })
    .precision(0.1)
    .gives({ 'balancer.refused': erlangB(10, 8), 'web.failed': 0 }),
  claim('nginx with max_conns skips a slow server that is full, so that no request fails.')
    .from('Erlang B: even with all requests, an offered load of 1, the fast server is full for 1 in 10 million')
    .with({
      'clients.rate': 100,
      'balancer.like': 'nginx',
      'balancer.maxConnections': 10,
      'web.servers': 10,
      'web.room': 10,
      faults: '[{kind: slow, part: web.1, by: 40, at: 0}]',
    })
    .run({ warmUp: 2, horizon: 32, replications: 10 })
    .gives({ 'clients.success': 1 }),
  claim('nginx sends all requests to the backup while the primary is down, and none fails.')
    .from('Utilisation law: 50/s at 10 ms on one server')
    .with({
      'clients.rate': 50,
      'balancer.like': 'nginx',
      'balancer.backups': 1,
      faults: '[{kind: crash, part: web.1, at: 11}]',
    })
    .run(brief)
    .gives({ 'clients.success': 1, 'web.utilisation': 0.25 }),
  claim('HAProxy without health checks keeps calling a crashed server, and retries each of these requests at the next.')
    .from('Arithmetic: a round of ten turns serves nine requests')
    .with({ ...oneDown, 'balancer.like': 'haproxy' })
    .run({ warmUp: 1, horizon: 61, replications: 10 })
    .gives({ 'clients.success': 1, 'balancer.retries': 90 / 9 }),
  claim('HAProxy without redispatch makes its three retries at the crashed server, in vain.')
    .from('Arithmetic: one turn of ten fails')
    .with({ ...oneDown, 'balancer.like': 'haproxy', 'balancer.nextServer': 'same' })
    .run(briefest)
    .gives({ 'clients.success': 0.9, 'balancer.retries': 3 * 9 }),
  claim('With redispatch 1, a hash sends the first retry of HAProxy to another server.')
    .from('Arithmetic: one server is down, and a retry avoids it')
    .with({ ...oneDown, 'balancer.like': 'haproxy', 'balancer.policy': 'hash', 'balancer.nextServer': 'other' })
    .with({ 'balancer.attempts': 2, 'clients.keys': 'uniform(0, 100000)' })
    .run(briefest)
    .gives({ 'clients.success': 1, 'clients.meanLatency': 0.05 }),
  claim('HAProxy with maxconn 1 turns two servers into one queue.')
    .from('M/M/2 at 50 % load: Kleinrock, Queueing Systems vol. 1 (1975), section 3.5')
    .with({ 'clients.rate': 100, 'balancer.like': 'haproxy', 'balancer.maxConnections': 1 })
    .run(brief)
    .precision(0.15)
    .gives({ 'clients.meanLatency': 0.01 / (1 - 0.25), 'balancer.queueLength': 1 / 3, 'web.meanWait': 0 }),
  claim('Envoy ejects a failing host for 30, 60, 90 and 120 s, so that it fails 20 requests in five minutes.')
    .from('Arithmetic: five failures after each of the sweeps at 0, 40, 110 and 210 s')
    .with({ ...oneBroken, 'clients.rate': 20, 'balancer.like': 'envoy' })
    .run({ warmUp: 0, horizon: 300, replications: 10 })
    .gives({ 'clients.success': 1 - 20 / 6000 }),
  claim('Envoy ejects no host of four, because one would be more than 10 %.')
    .from('Arithmetic: one turn of four fails')
    .with({ ...oneBroken, 'web.copies': 4, 'balancer.like': 'envoy' })
    .run(briefest)
    .gives({ 'clients.success': 0.75, 'balancer.ejected': 0 }),
  claim('With always_eject_one_host Envoy ejects that host, each time for max_ejection_time and until the next sweep.')
    .from('Arithmetic: five failures after each of the sweeps at 0, 35, 70 and 105 s')
    .with({ ...oneBroken, 'clients.rate': 20, 'web.copies': 4, 'balancer.like': 'envoy' })
    .with({ 'balancer.alwaysEjectsOne': true, 'balancer.maxEjectionTime': 30, 'balancer.interval': 5 })
    .run({ warmUp: 0, horizon: 139, replications: 10 })
    .gives({ 'clients.success': 1 - 20 / (20 * 139) }),
  claim('Two stations clear the backlog of a 10 s partition in another 10 s at half load.')
    .from('Fluid limit: 1000 jobs, cleared at 200 - 100 per second')
    .with({ 'clients.rate': 100, faults: '[{kind: partition, part: web, at: 1, for: 10}]' })
    .run({ warmUp: 0, horizon: 26, replications: 40 })
    .gives({ 'web.recovery': 10, 'balancer.recovery': 10, 'clients.recovery': 10 }),
  claim('Sending each job to the station with the least work left is as good as one queue for all.')
    .from(
      'Erlang C; for the equivalence, Harchol-Balter, Performance Modeling and Design of Computer Systems (2013), chapter 24',
    )
    .with({ 'balancer.policy': 'least-work-left' })
    .gives({ 'clients.meanLatency': 0.01 + erlangWait(160, 0.01, 2)! }),
  claim('The two replicas of a single key get all its jobs, however many stations there are.')
    .from('M/M/1 at half the rate: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2')
    .with({ 'balancer.policy': 'random', 'balancer.replicas': 2, 'web.copies': 8 })
    .gives({ 'clients.meanLatency': 0.01 * 5, 'web.utilisation': 0.2 }),
]

import { claim, claimsWith, pairs, rows, type Claim } from '../../claim.ts'
import { cheHits, zipfShares } from '../../shared/formulas/caching.ts'

const kleinrock = 'Kleinrock, Queueing Systems vol. 1 (1975)'
const lard = 'Pai et al., Locality-aware request distribution in cluster-based network servers, ASPLOS 1998'
const oldNews = 'Mitzenmacher, How useful is old information?, IEEE TPDS 11(1), 2000'
const erlangArrivals = (servers: number): string => `E${servers}/M/1: ${kleinrock}, section 6.4`

/** Seconds that a queue has to be watched for, by its load: the fuller, the longer it remembers. */
const watch: Readonly<Record<number, number>> = { 0.5: 30_000, 0.8: 50_000, 0.9: 90_000, 0.95: 140_000 }
const precision = (load: number): number => (load < 0.9 ? 0.08 : 0.15)

/** Mean time in service times, by load, of a policy. */
function times(policy: string, servers: number, means: Readonly<Record<number, number>>, source: string): Claim[] {
  // Many servers with one queue forget soon.
  const warmUp = servers === 100 ? 50 : 1000
  return pairs(means).map(([load, meanTime]) =>
    claim(`At a load of ${load} ${servers} servers take ${meanTime} service times under the policy ${policy}.`)
      .from(source)
      .with({ policy, servers, rate: servers * load })
      .run({ warmUp, horizon: warmUp + watch[load]! / servers, replications: 10 })
      .precision(precision(load))
      .gives({ meanTime, utilisation: load }),
  )
}

/** The same at so many servers that they are as good as any number. */
function choices(policy: string, means: Readonly<Record<number, number>>): Claim[] {
  return pairs(means).map(([load, meanTime]) =>
    claim(`At a load of ${load} very many servers take ${meanTime} service times under ${policy}.`)
      .from('Mitzenmacher, The power of two choices, IEEE TPDS 12(10), 2001: sum of load^((d^i - d) / (d - 1))')
      .with({ policy, servers: 500, rate: 500 * load })
      // From empty servers it takes long until a high load has settled.
      .run(
        load === 0.99 ? { warmUp: 250, horizon: 500, replications: 5 } : { warmUp: 50, horizon: 130, replications: 5 },
      )
      .precision(load === 0.99 ? 0.15 : 0.06)
      .tolerance({ relative: 0.03, reason: 'the formula is for servers without number' })
      .gives({ meanTime }),
  )
}

/** More files than one memory has room for, and fewer than all have. */
const files = { files: 500, skew: 0, disk: '100ms' }
const settled = claimsWith({ run: { warmUp: 1500, horizon: 4500, replications: 10 } })
/** More requests than four servers can answer. */
const full = { servers: 4, files: 1000, cacheSize: 200, work: '10ms', disk: '100ms', rate: 250 }
const saturated = claimsWith({ parameters: full, run: { warmUp: 100, horizon: 150, replications: 5 } })
/** All want the same file. */
const hot = { policy: 'locality-aware', files: 1, rate: 5 }

export default [
  ...times('random', 10, { 0.5: 2, 0.8: 5, 0.9: 10, 0.95: 20 }, `M/M/1: ${kleinrock}, section 3.2: 1 / (1 - load)`),
  ...times('round-robin', 2, { 0.5: 1.618, 0.8: 3.844, 0.9: 7.5883, 0.95: 15.0857 }, erlangArrivals(2)),
  ...times('round-robin', 10, { 0.5: 1.3246, 0.8: 2.9223, 0.9: 5.6603, 0.95: 11.1549 }, erlangArrivals(10)),
  ...rows([2, 2.7778, 5.2632], [4, 1.7455, 2.9694], [10, 1.2046, 1.6687], [100, 1.001, 1.0217]).flatMap(
    ([servers, at80, at90]) =>
      times('central-queue', servers, { 0.8: at80, 0.9: at90 }, `M/M/c: ${kleinrock}, section 3.5`),
  ),
  ...choices('best-of-2', { 0.5: 1.26569, 0.8: 1.94736, 0.9: 2.61406, 0.95: 3.38305, 0.99: 5.432 }),
  ...choices('best-of-3', { 0.5: 1.12524, 0.8: 1.58089, 0.9: 2.02786, 0.95: 2.53513, 0.99: 3.85785 }),
  ...choices('best-of-5', { 0.5: 1.03125, 0.9: 1.63291 }),
  claim('The more a dispatcher knows, the less requests wait: nothing, the turn, two queues, all, who is free first.')
    .from('Winston, Journal of Applied Probability 14(1), 1977: the shortest line is best; bounds by M/M/c and M/M/1')
    .run({ warmUp: 200, horizon: 5200, replications: 10 })
    .order({
      meanTime: {
        rises: ['central-queue', 'least-loaded', 'best-of-2', 'round-robin', 'random'].map((policy) => ({ policy })),
      },
    }),
  claim('Constant work halves the wait at servers that are chosen at random.')
    .from(`Pollaczek and Khinchine: ${kleinrock}, eq. 5.113`)
    .with({ policy: 'random', work: '1s' })
    .run({ warmUp: 500, horizon: 8500, replications: 10 })
    .gives({ meanTime: 3 }),
  claim('At half load one request in a hundred takes more than nine service times at random servers.')
    .from(`M/M/1: ${kleinrock}, section 5.12: ln 100 / (1 - load)`)
    .with({ policy: 'random', rate: 5 })
    .run({ warmUp: 500, horizon: 8500, replications: 10 })
    .gives({ p99Time: 9.21 }),
  claim('The older the news of who is least loaded, the longer requests wait.')
    .from(oldNews)
    .with({ servers: 8, rate: 7.2 })
    .run({ warmUp: 500, horizon: 3500, replications: 10 })
    .order({ meanTime: { rises: [0, 1, 3, 10].map((loadPeriod) => ({ loadPeriod })) } }),
  claim('News that is ten service times old is worse than none.')
    .from(oldNews)
    .with({ servers: 8, rate: 7.2, loadPeriod: 10 })
    .run({ warmUp: 500, horizon: 5500, replications: 10 })
    .order({ meanTime: { with: { policy: 'random' }, is: 'less', than: { policy: 'least-loaded' } } }),
  settled('Servers that each get any request have a fifth of 500 files in memory, and the disk makes them busier.')
    .from('Counting: room for 100 files that are all as popular; 0.8 (1 s + 0.8 x 0.1 s) of work per second')
    .with({ ...files, policy: 'round-robin' })
    .gives({ hits: 0.2, utilisation: 0.864 }),
  settled('Where each file has its server, the memories of all together have all 500 files.')
    .from(`${lard}: the memories add up`)
    .with({ ...files, policy: 'locality-aware' })
    .gives({ hits: 1, utilisation: 0.8 }),
  settled('It is the same where each server has its share of the names of all files.')
    .from('Counting: shares of some 50 files, and room for 100')
    .with({ ...files, policy: 'hash' })
    .gives({ hits: 1, utilisation: 0.8 }),
  saturated('A cluster that has more to do than it can does what its disks allow.')
    .from('Che, Tung, Wang, IEEE JSAC 20(7), 2002, for the hits h: n / (work + (1 - h) disk)')
    .with({ policy: 'random' })
    .gives({ throughput: 4 / (0.01 + 0.1 * (1 - cheHits(zipfShares(1000, 0.8), 200))), utilisation: 1 }),
  saturated('Where each file has its server, the same cluster does more.')
    .from(`${lard}: two to four times as much, where one memory is too small for all files`)
    .order({ throughput: { with: { policy: 'locality-aware' }, is: 'greater', than: { policy: 'round-robin' } } }),
  settled('Of 1000 files with popularities by Zipf, a memory for 200 has what half of the requests ask for.')
    .from('Che, Tung, Wang, Hierarchical web caching systems, IEEE JSAC 20(7), 2002')
    .with({ policy: 'random', files: 1000, cacheSize: 200 })
    .gives({ hits: cheHits(zipfShares(1000, 0.8), 200) }),
  settled('With each server that is added a locality-aware cluster has more of its files in memory.')
    .from(lard)
    .with({ policy: 'locality-aware', files: 1000, cacheSize: 200 })
    .order({ hits: { rises: [1, 2, 4].map((servers) => ({ servers, rate: 0.8 * servers })) } }),
  claim('One server has all the work as long as all want the same file and it is not too busy.')
    .from('Counting: half a second of work per second for one of ten servers')
    .with({ ...hot, rate: 0.5 })
    .run({ warmUp: 500, horizon: 10_500, replications: 10 })
    .gives({ busiest: 0.5, utilisation: 0.05 }),
  claim('A file that more want than one server can serve moves on sooner, and they wait less, the lower the marks are.')
    .from(`${lard}: a file moves when its server has more than T_high requests and another less than T_low`)
    .with(hot)
    .run({ warmUp: 500, horizon: 3500, replications: 10 })
    .order({
      meanTime: {
        rises: [
          { tLow: 5, tHigh: 10 },
          { tLow: 25, tHigh: 65 },
          { tLow: 0, tHigh: 65 },
        ],
      },
    }),
]

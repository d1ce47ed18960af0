import { math } from '../../../engine/index.ts'
import { claim, pairs, percent, rows, type Claim } from '../../framework/model/claims/claim.ts'
import { harmonic } from '../../algorithms/formulas/harmonic.ts'

const che = 'Che, Tung, Wang, IEEE JSAC 20(7), 2002: approximation for many objects, evaluated'
const gelenbe =
  'Gelenbe, IEEE Transactions on Computers 22(6), 1973: FIFO and RANDOM have the same hit ratio; approximation for many objects, evaluated'
const best = 'Sum of the request probabilities of the most popular objects'
/** Nothing takes time, so only hits matter and the request rate is arbitrary. */
const instant = { requestRate: 1000, proxyTime: 0, originRtt: 0, originTime: '0s' }
const expiring = { ...instant, requestRate: 100, catalogue: 10, alpha: 0, capacity: 'unlimited', timeToLive: '200ms' }

/** Hit ratios of 10 000 objects: alpha, cache size, and those of LRU, of FIFO and RANDOM, of LFU. */
const table = [
  [0.6, 100, 0.0432, 0.0396, 0.142],
  [0.6, 1000, 0.2432, 0.22, 0.3861],
  [0.8, 100, 0.1566, 0.1336, 0.3],
  [0.8, 1000, 0.4367, 0.3942, 0.5706],
  [1, 10, 0.13, 0.1116, 0.2993],
  [1, 100, 0.3905, 0.3423, 0.53],
  [1, 1000, 0.6756, 0.6309, 0.7648],
] as const

const sources = { lru: che, fifo: gelenbe, random: gelenbe, lfu: best }

const fewObjects = { relative: 0.03, reason: 'an approximation for many objects, applied to a cache of only ten' }
const hits = (policy: keyof typeof sources, alpha: number, capacity: number, expected: number): Claim =>
  claim(`With ${policy} and alpha = ${alpha}, caching ${capacity} of 10 000 objects gives ${percent(expected)} hits.`)
    .from(sources[policy])
    .with({ ...instant, alpha, capacity, policy, starts: 'full' })
    .run({ warmUp: capacity === 1000 ? 5 : 1, horizon: capacity === 1000 ? 15 : 7, replications: 8 })
    .tolerance(capacity === 10 ? fewObjects : undefined)
    .gives({ hitRatio: expected })

export default [
  ...table.flatMap(([alpha, capacity, lru, fifo, lfu]) => [
    hits('lru', alpha, capacity, lru),
    hits('fifo', alpha, capacity, fifo),
    hits('random', alpha, capacity, fifo),
    hits('lfu', alpha, capacity, lfu),
  ]),
  ...rows([1000, 0.1, 0.2068], [10_000, 0.2319, 0.3624], [100_000, 0.4871, 0.6091]).flatMap(
    ([capacity, lru, lfu]): Claim[] =>
      rows(['lru', lru], ['lfu', lfu]).map(([policy, expected]) =>
        claim(`With ${policy}, caching ${capacity} of a million objects gives ${percent(expected)} hits.`)
          .from(sources[policy])
          .with({ ...instant, catalogue: 1_000_000, capacity, policy, starts: 'full' })
          .run({
            warmUp: policy === 'lru' ? capacity / 500 : 0,
            horizon: (policy === 'lru' ? capacity / 500 : 0) + 10,
            replications: 6,
          })
          .gives({ hitRatio: expected }),
      ),
  ),
  ...pairs({ 60: 0.38, 5960: 0.8 }).map(([capacity, expected]) =>
    claim(`In one day of CoralCDN, the top ${capacity} of 596 000 objects received ${100 * expected} % of requests.`)
      .from('Freedman, measurements of CoralCDN of 20 January 2009: top 0.01 % and top 1 % of the URLs')
      .with({ ...instant, catalogue: 596_000, alpha: 1.06, capacity, policy: 'lfu', starts: 'full' })
      .run({ warmUp: 0, horizon: 10, replications: 8 })
      .tolerances({
        hitRatio: {
          relative: 0.15,
          reason: 'no Zipf exponent fits both figures: 1.06 gives 0.43 and 0.75',
          loose: true,
        },
      })
      .gives({ hitRatio: expected }),
  ),
  claim('A cache hit saves the client the round trip to the origin, and saves the origin a request.')
    .from('T_p + (1 - h) (RTT + W), W of M/M/1: Kleinrock vol. 1 (1975), section 3.2; h: Che, Tung, Wang')
    .run({ warmUp: 100, horizon: 400, replications: 10 })
    .gives({
      originRate: 100 * (1 - 0.4367),
      originUtilisation: 1 - 0.4367,
      meanLatency: 0.005 + (1 - 0.4367) * (0.1 + 1 / (100 - 100 * (1 - 0.4367))),
    }),
  claim('A proxy with no cache is just an extra hop in front of a queue.')
    .from('M/M/1: the time in system is exponential with mean 1 / (mu - lambda); Kleinrock, section 3.2')
    .with({ capacity: 0, originTime: 'exponential(5ms)', originRtt: '50ms', proxyTime: '20ms' })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ hitRatio: 0, meanLatency: 0.07 + 0.01, p95Latency: 0.07 + 0.01 * math.ln(20) }),
  claim('Two servers at the origin halve the load of each, and more than halve the waiting time.')
    .from('M/M/2: Kleinrock, section 3.5: S / (1 - rho^2)')
    .with({ capacity: 0, originServers: 2, originRtt: 0, proxyTime: 0 })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ originUtilisation: 0.5, meanLatency: 0.01 / (1 - 0.25) }),
  claim('Ten independent proxies have the same hit ratio as one of them alone.')
    .from(che)
    .with({ ...instant, proxies: 10, capacity: 100, starts: 'full' })
    .run({ warmUp: 5, horizon: 20, replications: 8 })
    .gives({ hitRatio: 0.1566 }),
  claim('With consistent hashing, ten proxies are as good as one cache of their total size.')
    .from(`${che}; Karger et al., STOC 1997, for the ring`)
    .with({ ...instant, proxies: 10, capacity: 100, group: 'hashed' })
    .run({ warmUp: 5, horizon: 20, replications: 8 })
    .tolerance({ relative: 0.02, reason: 'the proxies have equal caches but unequal numbers of objects' })
    .gives({ hitRatio: 0.4367 }),
  claim('An object with a TTL of T is fetched once per T plus the time until the next request.')
    .from('Renewal argument: rT / (1 + rT) of the requests for an object are hits; ten equally popular objects')
    .with(expiring)
    .run({ warmUp: 1, horizon: 51, replications: 10 })
    .gives({ hitRatio: 2 / 3 }),
  claim('Requests for an object that is still being fetched also miss.')
    .from('Renewal argument for fetches of time f: r (T + l) hits and 1 + r f misses, l = f - (1 - exp(-r f)) / r')
    .with({ ...expiring, originRtt: '50ms' })
    .run({ warmUp: 1, horizon: 51, replications: 10 })
    .gives({ hitRatio: 0.584087 }),
  claim('A cache of one object hits whenever the previous request was for the same object.')
    .from('Sum of the squared request probabilities, which are 1 / (k H(10)) here')
    .with({ ...instant, catalogue: 10, alpha: 1, capacity: 1 })
    .run({ warmUp: 1, horizon: 11, replications: 10 })
    .gives({
      hitRatio: Array.from({ length: 10 }, (_, i) => math.pow((i + 1) * harmonic(10), -2)).reduce(
        (sum, x) => sum + x,
        0,
      ),
    }),
]

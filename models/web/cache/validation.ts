import { math } from '../../../engine/index.ts'
import { claim, pairs, percent, rows, type Claim } from '../../claim.ts'
import { harmonic } from '../../shared/formulas/harmonic.ts'

const che = 'Che, Tung, Wang, IEEE JSAC 20(7), 2002: approximation for many objects, evaluated'
const gelenbe =
  'Gelenbe, IEEE Transactions on Computers 22(6), 1973: FIFO and RANDOM are alike; approximation for many objects, evaluated'
const best = 'Sum of the shares of the objects most asked for'
/** Nothing takes time: hits alone count, and requests can come as fast as they may. */
const instant = { requestRate: 1000, proxyTime: 0, originRtt: 0, originTime: '0s' }
const expiring = { ...instant, requestRate: 100, catalogue: 10, alpha: 0, capacity: 'unlimited', timeToLive: '200ms' }

/** Hit ratios of 10 000 objects: alpha, room, and those of LRU, of FIFO and RANDOM, of LFU. */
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

const fewObjects = { relative: 0.03, reason: 'an approximation for many objects, and there is room for ten' }
const hits = (policy: keyof typeof sources, alpha: number, capacity: number, expected: number): Claim =>
  claim(`With ${policy}, room for ${capacity} of 10 000 objects hits ${percent(expected)} at alpha = ${alpha}.`)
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
        claim(`With ${policy}, room for ${capacity} of a million objects hits ${percent(expected)}.`)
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
    claim(`Of the 596 000 objects of a day of CoralCDN the top ${capacity} made ${100 * expected} % of the requests.`)
      .from('Freedman, measurements of CoralCDN of 20 January 2009: top 0.01 % and top 1 % of the URLs')
      .with({ ...instant, catalogue: 596_000, alpha: 1.06, capacity, policy: 'lfu', starts: 'full' })
      .run({ warmUp: 0, horizon: 10, replications: 8 })
      .tolerance({ relative: 0.15, reason: 'no Zipf law has both figures: that of 1.06 says 0.43 and 0.75' })
      .gives({ hitRatio: expected }),
  ),
  claim('What a proxy answers itself spares the client the way to the origin, and the origin the request.')
    .from('T_p + (1 - h) (RTT + W), W of M/M/1: Kleinrock vol. 1 (1975), section 3.2; h: Che, Tung, Wang')
    .run({ warmUp: 100, horizon: 400, replications: 10 })
    .gives({
      originRate: 100 * (1 - 0.4367),
      originUtilisation: 1 - 0.4367,
      meanResponse: 0.005 + (1 - 0.4367) * (0.1 + 1 / (100 - 100 * (1 - 0.4367))),
    }),
  claim('Without room a proxy is one more hop on the way to a queue.')
    .from('M/M/1: the time there is exponential of mean 1 / (mu - lambda); Kleinrock, section 3.2')
    .with({ capacity: 0, originTime: 'exponential(5ms)', originRtt: '50ms', proxyTime: '20ms' })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ hitRatio: 0, meanResponse: 0.07 + 0.01, p95Response: 0.07 + 0.01 * math.ln(20) }),
  claim('Two servers at the origin halve the load of each, and more than halve the wait.')
    .from('M/M/2: Kleinrock, section 3.5: S / (1 - rho^2)')
    .with({ capacity: 0, originServers: 2, originRtt: 0, proxyTime: 0 })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ originUtilisation: 0.5, meanResponse: 0.01 / (1 - 0.25) }),
  claim('Ten proxies that know nothing of each other answer as many as one of them would.')
    .from(che)
    .with({ ...instant, proxies: 10, capacity: 100, starts: 'full' })
    .run({ warmUp: 5, horizon: 20, replications: 8 })
    .gives({ hitRatio: 0.1566 }),
  claim('Where each object has its own proxy, ten of them are as good as one with all their room.')
    .from(`${che}; Karger et al., STOC 1997, for the ring`)
    .with({ ...instant, proxies: 10, capacity: 100, group: 'hashed' })
    .run({ warmUp: 5, horizon: 20, replications: 8 })
    .tolerance({ relative: 0.02, reason: 'proxies have unequal shares of the objects and the same room' })
    .gives({ hitRatio: 0.4367 }),
  claim('An object that lives for a time T is fetched once in T and the time until somebody asks again.')
    .from('Renewal argument: rT / (1 + rT) of the requests for an object are hits; ten objects alike')
    .with(expiring)
    .run({ warmUp: 1, horizon: 51, replications: 10 })
    .gives({ hitRatio: 2 / 3 }),
  claim('Who asks for an object that is on its way misses it too.')
    .from('Renewal argument for fetches of time f: r (T + l) hits and 1 + r f misses, l = f - (1 - exp(-r f)) / r')
    .with({ ...expiring, originRtt: '50ms' })
    .run({ warmUp: 1, horizon: 51, replications: 10 })
    .gives({ hitRatio: 0.584087 }),
  claim('One object in room for one is hit whenever the last request was for it too.')
    .from('Sum of the squared shares, which are 1 / (k H(10)) here')
    .with({ ...instant, catalogue: 10, alpha: 1, capacity: 1 })
    .run({ warmUp: 1, horizon: 11, replications: 10 })
    .gives({
      hitRatio: Array.from({ length: 10 }, (_, i) => math.pow((i + 1) * harmonic(10), -2)).reduce(
        (sum, x) => sum + x,
        0,
      ),
    }),
]

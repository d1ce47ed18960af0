import { amount, choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  requestRate: rate(100, 'Total arrival rate of requests (Poisson), lambda.'),
  catalogue: count(10_000, 'objects', 'Number of distinct objects at the origin, M.', { max: 100_000_000 }),
  alpha: amount(0.8, '1', 'Exponent of the Zipf distribution of object popularity; 0: uniform.', { max: 10 }),
  proxies: count(1, 'proxies', 'Number of caching proxies between the clients and the origin.', { max: 10_000 }),
  group: choice(
    ['separate', 'hashed'],
    'How requests are routed to proxies: at random ("separate"), or by consistent hashing, so that each object is cached by one proxy ("hashed").',
  ),
  capacity: count(1000, 'objects', 'Cache size of each proxy, in objects, C.', {
    min: 0,
    unlimited: true,
    max: 100_000_000,
  }),
  policy: choice(['lru', 'fifo', 'random', 'lfu'], 'Eviction policy: LRU, FIFO, random or LFU.'),
  timeToLive: duration('unlimited', 'Time to live (TTL): how long a cached object may be served.', { above: 0 }),
  starts: choice(['empty', 'full'], 'Initial cache contents: empty, or full with the most popular objects.'),
  proxyTime: duration('5ms', 'Round-trip time between a client and a proxy, for hits and misses alike.'),
  originRtt: duration('100ms', 'Round-trip time between a proxy and the origin.'),
  originTime: times('exponential(10ms)', 'Service time of a request at the origin.'),
  originServers: count(1, 'servers', 'Number of servers at the origin.', { max: 1_000_000 }),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  group: { proxies: { not: 1 } },
}

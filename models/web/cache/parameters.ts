import { amount, choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

export const parameters = {
  requestRate: rate(100, 'Requests of all clients, a Poisson process, lambda.'),
  catalogue: count(10_000, 'objects', 'Objects that the origin has, M.'),
  alpha: amount(0.8, '1', 'How unequally they are asked for: exponent of the Zipf law; 0: all alike.', { max: 10 }),
  proxies: count(1, 'proxies', 'Proxies between the clients and the origin.', { max: 10_000 }),
  group: choice(
    ['separate', 'hashed'],
    'separate: a request comes to any proxy; hashed: each object has a proxy of its own, which gets all requests for it.',
  ),
  capacity: count(1000, 'objects', 'Objects that each proxy has room for, C.', { min: 0, unlimited: true }),
  policy: choice(['lru', 'fifo', 'random', 'lfu'], 'Eviction policy: LRU, FIFO, random or LFU.'),
  timeToLive: duration('unlimited', 'How long an object may be served after it was fetched.', { above: 0 }),
  starts: choice(
    ['empty', 'full'],
    'What proxies have at the beginning: nothing, or the objects most asked for, as many as there is room for.',
  ),
  proxyTime: duration('5ms', 'Time that a request takes to a proxy and back, hit or miss.'),
  originRtt: duration('100ms', 'Round-trip time between a proxy and the origin.'),
  originTime: times('exponential(10ms)', 'Time that a server of the origin works on a request.'),
  originServers: count(1, 'servers', 'Servers of the origin.'),
}

export type Settings = Resolved<typeof parameters>

/** Which of them have an effect only with others. */
export const dependsOn = {
  group: { proxies: { not: 1 } },
}

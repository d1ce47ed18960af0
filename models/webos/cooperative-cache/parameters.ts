import { amount, choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  cooperation: choice(
    ['peers', 'none', 'one-cache'],
    'How the proxy caches cooperate: a miss is looked up in the other caches first ("peers"), a miss goes straight to the origin ("none"), or all caches are merged into one of the same total size ("one-cache").',
  ),
  proxies: count(10, 'proxies', 'Number of caching proxies, each with an equal share of the clients, n.', {
    max: 1_000_000,
  }),
  cacheSize: count(100, 'objects', 'Capacity of each proxy cache, in objects.', { min: 0, unlimited: true }),
  catalogue: count(10_000, 'objects', 'Number of distinct objects that clients request.', { max: 100_000_000 }),
  alpha: amount(0.8, '1', 'Zipf exponent of object popularity.'),
  requestRate: rate('100/s', 'Total request rate of all clients.'),
  local: duration('5ms', 'Response time for a hit in the local cache.'),
  peer: duration('50ms', 'Response time for a hit in a peer cache or the single shared cache.'),
  origin: duration('300ms', 'Response time for a fetch from the origin server.'),
}

export type Settings = Resolved<typeof parameters>

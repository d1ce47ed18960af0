import type { Presets } from '../../framework/systems/parts/presets.ts'

const facebook = 'https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala'
const cacheAside = 'https://redis.io/docs/latest/develop/use-cases/cache-aside/'

/** Redis and memcached as look-aside caches, together with the application code around them, and the proxy cache of nginx. */
export const presets = {
  redis: {
    product: 'Redis as a look-aside cache',
    transport: 'tcp',
    version: '7.4.1',
    source: 'https://github.com/redis/redis/blob/7.4.1/redis.conf',
    sets: {
      size: { value: 'unlimited', doc: 'maxmemory is 0, which means no limit.' },
      policy: {
        value: 'none',
        doc: 'maxmemory-policy is noeviction: once maxmemory is reached, new keys are refused until others expire or are deleted.',
        alternatives: ['lru', 'lfu', 'random', 'ttl'],
      },
      lfuCounters: {
        value: 'logarithmic',
        doc: 'LFU admits every key with a counter of 5, which grows logarithmically (lfu-log-factor 10).',
      },
      lfuDecay: { value: '1min', doc: 'lfu-decay-time is 1: an LFU counter loses 1 each minute.' },
      writes: {
        value: 'invalidate',
        doc: 'In the cache-aside pattern, the application writes to the database and then deletes the key (DEL).',
        source: cacheAside,
      },
      whenDown: {
        value: 'bypass',
        doc: 'The application calls the database itself, and is assumed to treat an error of Redis as a miss.',
        source: cacheAside,
      },
      persists: {
        value: true,
        doc: 'Snapshots are on (save 3600 1 300 100 60 10000), so Redis restarts with its keys.',
      },
    },
    options: {
      'maxmemory with allkeys-lru or volatile-lru': 'size: 100000, policy: lru',
      'maxmemory with allkeys-lfu or volatile-lfu': 'size: 100000, policy: lfu',
      'maxmemory with allkeys-random or volatile-random': 'size: 100000, policy: random',
      'maxmemory with volatile-ttl': 'size: 100000, policy: ttl, timeToLive: 60s',
      'lfu-decay-time 0': 'size: 100000, policy: lfu, lfuDecay: unlimited',
      'SET with EX 60': 'timeToLive: 60s',
      'SET with EX and jitter': 'timeToLive: "uniform(50s, 70s)"',
      'GETEX with EX 60': 'timeToLive: 60s, renews: true',
      'SET after each write': 'writes: through',
      'a lock by SET with NX PX 2000, polled every 50 ms': 'sharesFetch: true, lockAge: 2s, lockPoll: 50ms',
      'save "" (no persistence)': 'persists: false',
    },
    omits:
      'Eviction is exact, where Redis samples 5 keys, and expired keys keep their room under LRU, LFU and random eviction. A restart loses no recent keys, and there is no replication.',
  },
  memcached: {
    product: 'memcached as a look-aside cache',
    transport: 'tcp',
    version: '1.6.45',
    source: 'https://github.com/memcached/memcached/blob/1.6.45/doc/protocol.txt',
    sets: {
      size: {
        value: 65_536,
        doc: 'The memory limit (-m) is 64 MB; the number of keys assumes 1 kB for each item.',
        source: 'https://github.com/memcached/memcached/blob/1.6.45/memcached.c',
      },
      policy: {
        value: 'lru',
        doc: 'A full cache evicts by LRU, unless -M disables eviction.',
        source: 'https://github.com/memcached/memcached/blob/1.6.45/doc/new_lru.txt',
        alternatives: ['none'],
      },
      writes: {
        value: 'invalidate',
        doc: 'The application writes to the database and then deletes the key.',
        source: facebook,
      },
      whenDown: {
        value: 'bypass',
        doc: 'The application calls the database itself, and is assumed to treat an error of memcached as a miss.',
        source: facebook,
      },
    },
    options: {
      'an expiration time of 60': 'timeToLive: 60s',
      'gat (get and touch)': 'timeToLive: 60s, renews: true',
      '-M (no eviction)': 'policy: none',
      'set after each write': 'writes: through',
      'leases, as at Facebook, or mg with N10': 'leases: true',
      'md with I (mark as stale), and stale values served':
        'writes: expire, staleWhileRevalidate: unlimited, backgroundUpdate: false, leases: true',
      '-e (memory file, warm restart)': 'persists: true',
    },
    omits:
      'There is one plain LRU list, where memcached has hot, warm and cold segments for each slab class, which protect popular keys from scans. Expired keys keep their room until they are evicted.',
  },
  nginx: {
    product: 'nginx proxy_cache',
    transport: 'tcp',
    version: '1.31.4',
    source: 'https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_cache_path',
    runAgainst: 'nginx 1.22',
    sets: {
      size: {
        value: 'unlimited',
        doc: 'proxy_cache_path has no max_size; 1 MB of its keys_zone holds about 8000 keys.',
      },
      policy: { value: 'lru', doc: 'Above max_size, the least recently used data is removed.', alternatives: [] },
      timeToIdle: { value: '10min', doc: 'inactive is 10m: a response that is not requested for so long is removed.' },
      writes: { value: 'around', doc: 'proxy_cache_methods is GET and HEAD: other requests leave the cache as it is.' },
      backgroundUpdate: {
        value: false,
        doc: 'proxy_cache_background_update is off: the request that refreshes a stale response waits for it.',
      },
      lockAge: { value: '5s', doc: 'proxy_cache_lock_age is 5s, if proxy_cache_lock is on.' },
      lockTimeout: { value: '5s', doc: 'proxy_cache_lock_timeout is 5s, if proxy_cache_lock is on.' },
      lockPoll: {
        value: '500ms',
        doc: 'A request that waits for proxy_cache_lock checks it every 500 ms.',
        source: 'https://github.com/nginx/nginx/blob/release-1.31.4/src/http/ngx_http_file_cache.c',
      },
      locksExpired: { value: false, doc: 'proxy_cache_lock applies to new cache elements, not to expired ones.' },
      persists: { value: true, doc: 'The cache is stored in files, which the cache loader finds after a restart.' },
    },
    options: {
      'proxy_cache_valid 1m, or Cache-Control: max-age=60': 'timeToLive: 1min',
      'max_size or keys_zone': 'size: 80000',
      'inactive=60m': 'timeToIdle: 60min',
      'proxy_cache_lock on': 'sharesFetch: true',
      'proxy_cache_min_uses 3': 'minUses: 3',
      'proxy_cache_use_stale updating': 'timeToLive: 1min, staleWhileRevalidate: unlimited',
      'proxy_cache_use_stale updating, with proxy_cache_background_update on':
        'timeToLive: 1min, staleWhileRevalidate: unlimited, backgroundUpdate: true',
      'proxy_cache_use_stale error timeout http_500': 'timeToLive: 1min, staleIfError: unlimited',
      'Cache-Control: stale-while-revalidate=30, stale-if-error=300':
        'timeToLive: 1min, staleWhileRevalidate: 30s, staleIfError: 300s',
      proxy_cache_purge: 'writes: invalidate',
    },
    omits:
      'Every successful response is cached, without expiry unless timeToLive is set, whereas nginx needs proxy_cache_valid or a response header and counts whole seconds. There are no conditional requests (proxy_cache_revalidate) and no cached errors.',
  },
} satisfies Presets

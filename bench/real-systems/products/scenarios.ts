// Situations in which the presets of nginx and HAProxy must do what the programs do. One client sends requests, each
// after the end of the one before. `products.long.test.ts` runs them through both, and compares counts.

/**
 * What a server does with a request: answers with a status, refuses the connection (`down`), closes it after the request
 * (`lost`), never accepts it (`unreachable`), or never answers. The client waits for one that `hangs`, and sends the next request if one `holds` it.
 * With `database down`, the real server answers 500, and the simulated one calls a database that has crashed.
 */
export type Behaviour = number | 'down' | 'lost' | 'unreachable' | 'hangs' | 'holds' | 'database down'

export interface Scenario {
  readonly name: string
  readonly like: 'nginx' | 'haproxy'
  readonly servers: readonly Behaviour[]
  /** Numbers of requests, and pauses between them in s. */
  readonly steps: readonly (number | { readonly pause: number })[]
  readonly write?: true
  /** How many keys, or paths, the requests go through; default 1. */
  readonly keys?: number
  /** The part whose preset is tried, in front of a plain balancer or beside that of HAProxy; default: the balancer. */
  readonly part?: 'retry' | 'health-check' | 'bulkhead' | 'rate-limiter' | 'cache'
  /** Settings by their names among the `options` of that preset, which has the keys for them. */
  readonly options?: readonly string[]
  /** Further keys, which shorten times. */
  readonly set?: Readonly<Record<string, unknown>>
  /** Settings of the real program, for its upstream or backend, its `location`, and its http block (`top`). */
  readonly backend?: string
  readonly location?: string
  readonly top?: string
  /** Words added to the line of each server, in order. The last entry also applies to all further servers. */
  readonly each?: readonly string[]
  /** What may differ by chance: which server is which under a hash, or the counts within their sampling error. */
  readonly chance?: 'order' | 'counts'
}

/** The requests that each server got, and the statuses that the client got. */
export interface Counts {
  readonly calls: number[]
  readonly statuses: Record<string, number>
}

type Details = Partial<Scenario>

const of =
  (like: Scenario['like']) =>
  (name: string, servers: Behaviour[], details: Details = {}): Scenario => ({
    name,
    like,
    servers,
    steps: [30],
    ...details,
  })
const nginx = of('nginx')
const haproxy = of('haproxy')

const failures = [500, 503, 429, 404, 'down', 'lost', 'database down'] as const

/** An option of nginx whose name is its directive. */
const directive = (...options: string[]): Details => ({ options, location: options.map((one) => `${one};`).join(' ') })
const listing = (option: string, words: string): Details => ({
  options: [option],
  location: `proxy_next_upstream ${words};`,
})
const timesOut = { options: ['proxy_read_timeout 2s'], location: 'proxy_read_timeout 2s;', steps: [4] }
const http500 = directive('proxy_next_upstream error timeout http_500')

const ofNginx = [
  ...failures.flatMap((one) => [
    nginx(`one of three: ${one}`, [200, one, 200]),
    nginx(`one of three: ${one}, writes`, [200, one, 200], { write: true }),
    nginx(`all: ${one}`, [one, one, one]),
    nginx(`a sole server: ${one}`, [one]),
  ]),
  nginx('a write to a host that cannot be reached', ['unreachable', 200], {
    ...directive('proxy_connect_timeout 2s'),
    write: true,
    steps: [4],
  }),
  nginx('a sole host that cannot be reached', ['unreachable'], {
    ...directive('proxy_connect_timeout 2s'),
    steps: [2],
  }),
  nginx('a connect time-out that is not listed', ['unreachable', 200], {
    ...directive('proxy_next_upstream error', 'proxy_connect_timeout 2s'),
    steps: [4],
  }),
  nginx('a time-out', ['hangs', 200], timesOut),
  nginx('a time-out of a write', ['hangs', 200], { ...timesOut, write: true }),
  nginx('a time-out that is not listed', ['hangs', 200], {
    ...directive('proxy_next_upstream error', 'proxy_read_timeout 2s'),
    steps: [4],
  }),
  nginx('500 is listed', [200, 500, 200], http500),
  nginx('500 is listed, and all answer it', [500, 500, 500], http500),
  nginx('500 is listed, and the other is down', ['down', 500], http500),
  nginx('500 is listed, writes', [200, 500, 200], { ...http500, write: true }),
  nginx('500 is listed, and 503 is not', [200, 503, 200], http500),
  nginx('404 is listed, and ejects nobody', [404, 200], directive('proxy_next_upstream error timeout http_404')),
  nginx('no failover', [200, 'lost', 200], directive('proxy_next_upstream off')),
  nginx('two tries', ['lost', 'lost', 200], directive('proxy_next_upstream_tries 2')),
  nginx('writes are passed on', ['lost', 200], {
    ...listing('proxy_next_upstream non_idempotent', 'error timeout non_idempotent'),
    write: true,
  }),
  nginx('three failures eject', [200, 'lost'], {
    options: ['max_fails=3 fail_timeout=30s'],
    each: ['max_fails=3 fail_timeout=30s'],
  }),
  nginx('no ejection', [200, 'lost'], { options: ['max_fails=0'], each: ['max_fails=0'] }),
  nginx('one probe after an ejection', [200, 'lost'], {
    set: { ejectionTime: 4 },
    each: ['fail_timeout=4s'],
    steps: [6, { pause: 6 }, 6],
  }),
  nginx('weights', [200, 200, 200], { options: ['weight=4'], each: ['weight=4', ''] }),
  nginx('a backup', [200, 200, 200], { options: ['backup'], each: ['', '', 'backup'] }),
  nginx('a backup takes over', ['down', 'lost', 200], { options: ['backup'], each: ['', '', 'backup'] }),
  nginx('full servers', ['holds', 'holds'], { options: ['max_conns=10'], each: ['max_conns=10'] }),
  nginx('least connections', ['holds', 200], { options: ['least_conn'], backend: 'least_conn;' }),
  nginx('two distinct samples', ['holds', 200], {
    options: ['random two least_conn'],
    backend: 'random two least_conn;',
    steps: [200],
  }),
  nginx('a key stays at its server', [200, 200, 200], {
    options: ['hash $key consistent'],
    backend: 'hash $uri consistent;',
    chance: 'order',
  }),
]

/** Without ejections, nginx is a retry in front of a plain balancer. */
const retrying = (name: string, servers: Behaviour[], details: Details = {}): Scenario =>
  nginx(name, servers, { part: 'retry', each: ['max_fails=0'], ...details })
const zone = 'limit_req_zone $uri zone=z:1m rate=1r/m;'
const limiting = (name: string, words: string, details: Details = {}): Scenario =>
  nginx(name, [200], {
    part: 'rate-limiter',
    set: { rate: '1/min' },
    top: zone,
    location: `limit_req zone=z ${words};`,
    ...details,
  })
const caching = (name: string, words: string, options: string[]): Scenario =>
  nginx(name, [200], {
    part: 'cache',
    keys: 3,
    options: ['proxy_cache_valid 1m, or Cache-Control: max-age=60', ...options],
    top: 'proxy_cache_path FOLDER/cache keys_zone=z:1m;',
    location: `proxy_cache z; proxy_cache_valid 1m; ${words}`,
  })

const ofOtherParts = [
  ...failures.map((one) => retrying(`all: ${one}`, [one, one, one])),
  retrying('a write that was sent', ['lost', 'lost'], { write: true }),
  retrying('a write that was not sent', ['down', 200], { write: true }),
  retrying('writes are passed on', ['lost', 'lost'], {
    ...directive('proxy_next_upstream error timeout non_idempotent'),
    write: true,
  }),
  retrying('three tries', ['lost', 'lost', 'lost', 'lost'], {
    ...directive('proxy_next_upstream_tries 3'),
    steps: [32],
  }),
  retrying('no retry', ['lost', 200], directive('proxy_next_upstream off')),
  retrying('listed statuses', [429, 500, 200], directive('proxy_next_upstream error timeout http_500 http_429')),
  retrying('time-outs', ['hangs', 'hangs'], { ...directive('proxy_read_timeout 5s'), steps: [1] }),
  retrying('a time-out that is not listed', ['hangs', 'hangs'], {
    ...directive('proxy_next_upstream error', 'proxy_read_timeout 5s'),
    steps: [2],
  }),
  retrying('no attempt begins after the deadline', ['hangs', 'hangs', 'hangs'], {
    ...directive('proxy_next_upstream_timeout 10s'),
    location: 'proxy_next_upstream_timeout 3s; proxy_read_timeout 2s;',
    set: { deadline: 3, timeout: 2 },
    steps: [1],
    chance: 'order',
  }),
  limiting('no burst', '', { keys: 3 }),
  limiting('another status', '; limit_req_status 429', { options: ['limit_req_status 429'] }),
  limiting('a burst', 'burst=20 nodelay', { options: ['burst=20 nodelay'] }),
  nginx('connections for each key', ['holds'], {
    part: 'bulkhead',
    keys: 2,
    options: ['limit_conn 10, in a zone by $binary_remote_addr'],
    top: 'limit_conn_zone $uri zone=z:1m;',
    location: 'limit_conn z 10;',
  }),
  caching('each key is fetched once', '', []),
  caching('the third use is stored', 'proxy_cache_min_uses 3;', ['proxy_cache_min_uses 3']),
]

const retryOn = (words: string): Details => ({ options: [`retry-on ${words}`], backend: `retry-on ${words}` })
const hash = {
  options: ['hash-type consistent'],
  backend: 'balance uri; hash-type consistent',
  chance: 'order',
} as const
const both = (a: Details, b: Details): Details => ({
  ...a,
  ...b,
  options: [...a.options!, ...b.options!],
  backend: `${a.backend}; ${b.backend}`,
})
const setting = (words: string): Details => ({ options: [words], backend: words })
const shortTimeOut = { options: ['timeout server 30s'], set: { timeout: 2 }, backend: 'timeout server 2s', steps: [2] }
const checking = (name: string, servers: Behaviour[], details: Details = {}): Scenario =>
  haproxy(name, servers, {
    part: 'health-check',
    options: ['inter 500ms'],
    backend: 'option httpchk GET /check',
    each: ['check inter 500ms'],
    steps: [{ pause: 4 }, 30],
    ...details,
  })

const ofHaproxy = [
  ...failures.flatMap((one) => [
    haproxy(`one of three: ${one}`, [200, one, 200]),
    haproxy(`one of three: ${one}, writes`, [200, one, 200], { write: true }),
    haproxy(`all: ${one}`, [one, one, one], { steps: [3] }),
    haproxy(`all retryable errors: ${one}`, [one, one], { ...retryOn('all-retryable-errors'), steps: [2] }),
    checking(`one of three: ${one}`, [200, one, 200]),
  ]),
  haproxy('a host that cannot be reached', ['unreachable', 200], { ...setting('timeout connect 2s'), steps: [2] }),
  haproxy('a time-out', ['hangs', 200], shortTimeOut),
  haproxy('a time-out is retryable', ['hangs', 200], both(retryOn('all-retryable-errors'), shortTimeOut)),
  haproxy('503 is listed, writes', [503, 200], { ...retryOn('conn-failure 503'), write: true }),
  haproxy('503 is listed, and 500 is not', [500, 200], retryOn('conn-failure 503')),
  haproxy('one retry', [503, 503, 503], both(retryOn('conn-failure 503'), setting('retries 1'))),
  haproxy('no redispatch', ['down', 200], { ...setting('no option redispatch'), steps: [2] }),
  haproxy(
    'no redispatch after a status',
    [503, 200],
    both(retryOn('conn-failure 503'), setting('no option redispatch')),
  ),
  haproxy('a key stays at its server', [200, 200, 200], hash),
  haproxy('a hash redispatches the last retry only', [503, 503], both(hash, retryOn('conn-failure 503'))),
  haproxy(
    'a hash redispatches each retry',
    [503, 503],
    both(both(hash, retryOn('conn-failure 503')), setting('option redispatch 1')),
  ),
  haproxy('weights', [200, 200, 200], { options: ['weight 4'], each: ['weight 4', ''] }),
  haproxy('least connections', ['holds', 200], setting('balance leastconn')),
  haproxy('two independent draws', ['holds', 200], {
    options: ['balance random (the default from 3.3)'],
    backend: 'balance random',
    // The draws are points on a ring, which only a large weight divides evenly.
    each: ['weight 250'],
    steps: [800],
    chance: 'counts',
  }),
  haproxy('a queue that times out', ['holds', 'holds'], {
    options: ['maxconn 10 on each server, timeout queue 5s'],
    backend: 'timeout queue 5s',
    each: ['maxconn 10'],
    steps: [21],
  }),
  haproxy('a backup', [200, 200, 200], { options: ['backup, with option allbackups'], each: ['', '', 'backup'] }),
  haproxy('a backup while checks pass', ['down', 200], {
    options: ['backup, with option allbackups'],
    each: ['', 'backup'],
    steps: [1],
  }),
  checking('a server that hangs', ['hangs', 200]),
  checking('all servers fail', [500, 'down']),
  checking('a check that only connects', [500, 'down', 'unreachable', 200], {
    options: ['inter 500ms', 'check without option httpchk'],
    backend: '',
  }),
]

export const scenarios: readonly Scenario[] = [...ofNginx, ...ofOtherParts, ...ofHaproxy]

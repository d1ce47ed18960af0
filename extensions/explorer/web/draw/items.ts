import type { ParameterValues } from '../../../../models/framework/parameters/parameter.ts'

/** Where a new part goes while no part is chosen. */
export type Placement =
  /** It sends requests. */
  | 'source'
  /** Between the clients and what they call. */
  | 'entry'
  /** In front of the first service. */
  | 'front'
  /** In front of the database, or of the last service. */
  | 'back'
  /** A service calls it. */
  | 'called'
  /** It watches a service with copies. */
  | 'beside'
  /** It is an LLM, or leads to one. */
  | 'llm'

/** A button of the palette. */
export interface Item {
  readonly label: string
  /** The name of the new part. */
  readonly name: string
  readonly kind: string
  readonly place: Placement
  readonly values?: ParameterValues
  /** Whether pressing it again adds a copy. */
  readonly isCopied?: boolean
  /** A station that comes with it, and that it calls. */
  readonly brings?: { readonly name: string; readonly values: ParameterValues }
  /** The preset of a product. */
  readonly like?: string
}

/** What pressing a button of the palette came to. */
export interface Pressed {
  readonly text: string
  /** The part that it is about. */
  readonly name: string
  readonly did: 'added' | 'copied' | 'set' | 'found'
}

/** With the one key that clients have by default, a cache always hits and a hash has one shard. */
export const manyKeys = 'zipf(10000, 0.9)'

// The sizes fit each other: any one part can be added to the first drawing without overloading it.
const web = { servers: 4, work: 'exponential(40ms)' }
const store = { servers: 8, work: 'exponential(20ms)' }
const node = { servers: 2, work: 'exponential(10ms)' }

const item = (
  label: string,
  name: string,
  kind: string,
  place: Placement,
  values: ParameterValues = {},
  more = {},
): Item => ({
  label,
  name,
  kind,
  place,
  values,
  ...more,
})

const isCopied = true
// A dead copy looks idle: without a second attempt, most calls would fail there.
const failover = { policy: 'least-loaded', attempts: 2 }
export const balancer = item('Load balancer', 'loadBalancer', 'balancer', 'front', failover)
export const servers = item('Servers', 'webServers', 'station', 'called', web, { isCopied })
export const database = item('Database', 'database', 'station', 'called', store, { isCopied })
const cache = item('Cache', 'cache', 'cache', 'back', { size: 1000, starts: 'full' }, { isCopied })
const workers = { brings: { name: 'workers', values: web } }
const queue = item('Queue', 'queue', 'queue', 'called', { consumers: 4 }, workers)
const retry = item('Retry', 'retry', 'retry', 'entry', { attempts: 3, timeout: '1s' })
const pool = item('Connection pool', 'pool', 'bulkhead', 'back', { size: 10, wait: '1s' })
const breaker = item('Circuit breaker', 'circuitBreaker', 'circuit-breaker', 'back', { timeout: '1s' })
const autoscaler = item('Autoscaler', 'autoscaler', 'autoscaler', 'beside', {
  startUp: '10s',
  coolDown: '10s',
  max: 10,
})

/** What most systems are made of. */
export const usualItems: readonly Item[] = [
  item('Clients', 'clients', 'open-clients', 'source', { rate: '50/s' }),
  balancer,
  servers,
  database,
  cache,
  queue,
  retry,
]

/** @param values what the defaults of the product leave open, or is too small in them */
const product = (label: string, like: string, of: Item, values: ParameterValues = {}): Item => ({
  ...of,
  label,
  like,
  values,
  isCopied: false,
})
const bringing = (name: string, values: ParameterValues) => ({ brings: { name, values } })

export const agents = item('Agents', 'agents', 'agents', 'llm', { agents: 10, turns: 10 })
export const llmUsers = item('Users', 'users', 'open-clients', 'llm', {
  rate: '2/s',
  promptTokens: 500,
  outputTokens: 250,
})
const llm = item('LLM server', 'llm', 'llm-server', 'llm')
export const hostedLlm = product('Hosted LLM', 'hosted', llm)
const limits = item('Quota', 'quota', 'rate-limiter', 'llm')
const sdk = item('SDK', 'sdk', 'retry', 'llm')

/** The rest, by group. */
export const moreItems: Readonly<Record<string, readonly Item[]>> = {
  Protection: [
    item('Rate limiter', 'rateLimiter', 'rate-limiter', 'entry', { rate: '80/s', burst: 20 }),
    breaker,
    pool,
    item('Fallback', 'fallback', 'fallback', 'back', {}, bringing('backup', store)),
    item('Hedged requests', 'hedge', 'hedge', 'back', { after: '100ms' }),
    item('Health check', 'healthCheck', 'health-check', 'beside', { every: '2s' }),
    autoscaler,
  ],
  'Data and network': [
    item('Fan-out', 'fanOut', 'fan-out', 'called', {}, bringing('shards', { copies: 4, ...node })),
    item('Replicated store', 'store', 'replicated-store', 'called', {}, bringing('nodes', { copies: 3, ...node })),
    item('Batcher', 'batcher', 'batcher', 'back', { size: 10, wait: '10ms' }),
    item('Network', 'network', 'remote', 'entry', { latency: '20ms' }),
  ],
  'Other clients': [
    item('Closed-loop clients', 'users', 'closed-clients', 'source', { number: 10 }),
    item('User sessions', 'sessions', 'sessions', 'source', { rate: '1/s' }),
  ],
  'LLM services': [
    agents,
    { ...product('vLLM server', 'llama-3.1-70b-4xh100', llm), isCopied },
    hostedLlm,
    product('OpenAI limits', 'openai', limits),
    product('Anthropic limits', 'anthropic', limits),
    product('OpenAI SDK', 'openai', sdk),
    product('Anthropic SDK', 'anthropic', sdk),
  ],
  Products: [
    product('nginx', 'nginx', balancer),
    product('HAProxy', 'haproxy', balancer),
    product('Envoy', 'envoy', balancer),
    product('Redis', 'redis', cache, cache.values),
    product('memcached', 'memcached', cache, cache.values),
    product('Kafka', 'kafka', queue, { consumers: 4, partitions: 12 }),
    product('RabbitMQ', 'rabbitmq', queue, queue.values),
    product('Amazon SQS', 'sqs', queue, queue.values),
    product('PgBouncer', 'pgbouncer', pool),
    product('HikariCP', 'hikaricp', pool),
    product('Resilience4j breaker', 'resilience4j', breaker),
    product('Kubernetes autoscaler', 'kubernetes', autoscaler, { startUp: '10s', max: 10 }),
  ],
}

/** The first drawing: the smallest system that runs. */
export const beginning = `title: My system
system:
  clients: { part: open-clients, rate: 50/s, calls: webServers }
  webServers: { part: station, servers: ${web.servers}, work: ${web.work} }
run: { atLeast: { warmUp: 10s, horizon: 120s }, replications: 5 }
`

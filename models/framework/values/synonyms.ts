import { presentNameAmong } from './former-names.ts'

/**
 * Our names, each with what other products and libraries call the same parameter, choice or part. A name that several
 * parts use is prefixed with the kind of part that is meant, as in `bulkhead.size`.
 */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  'bulkhead.size': [
    'max_connections',
    'maxConcurrentCalls',
    'poolSize',
    'maximumPoolSize',
    'maxPoolSize',
    'max_requests',
    'default_pool_size',
    'PermitLimit',
  ],
  'bulkhead.queueLimit': ['max_pending_requests'],
  'bulkhead.room': ['max_client_conn'],
  'bulkhead.minSize': ['minimumIdle', 'min_pool_size'],
  'bulkhead.sizePerKey': ['limit_conn'],
  'rate-limiter.burst': ['limitForPeriod', 'initialLimit'],
  'rate-limiter.period': ['limitRefreshPeriod'],
  'rate-limiter.wait': ['timeoutDuration'],
  closed: ['serial'],
  requestsPerMinute: ['rpm'],
  tokensPerMinute: ['tpm'],
  inputTokensPerMinute: ['itpm'],
  outputTokensPerMinute: ['otpm'],
  maxSequences: ['max_num_seqs', 'max_running_requests', 'max_batch_size'],
  maxBatchTokens: ['max_num_batched_tokens', 'max_num_tokens', 'chunked_prefill_size'],
  maxContext: ['max_model_len', 'context_length', 'contextWindow'],
  cacheTokens: ['max_total_tokens', 'kvCache'],
  chunkedPrefill: ['enable_chunked_prefill'],
  prefixCaching: ['enable_prefix_caching'],
  'bulkhead.wait': ['maxWaitDuration', 'connectionTimeout', 'query_wait_timeout'],
  'batcher.size': ['batchSize'],
  'batcher.wait': ['linger', 'lingerMs'],
  inFlight: ['maxInFlight', 'maxInFlightRequestsPerConnection'],
  servers: ['threads', 'workers', 'concurrency', 'cores', 'cpus', 'corePoolSize', 'UV_THREADPOOL_SIZE'],
  maxServers: ['maximumPoolSize', 'maxPoolSize', 'maxThreads'],
  queueLimit: ['queueCapacity', 'queueSize', 'workQueue'],
  keepAlive: ['keepAliveTime', 'keepAliveSeconds'],
  whenFull: ['RejectedExecutionHandler', 'rejectionPolicy', 'overflow'],
  workPerItem: ['workPerMessage', 'timePerMessage'],
  copies: ['instances', 'replicas', 'pods'],
  work: ['latency', 'serviceTime', 'duration'],
  room: ['queue', 'capacity', 'backlog', 'maxQueue'],
  failures: ['error_threshold'],
  failureRate: ['failureRateThreshold', 'errorThresholdPercentage', 'FailureRatio'],
  'circuit-breaker.period': ['SamplingDuration', 'rollingCountTimeout', 'error_threshold_timeout'],
  minimumCalls: ['minimumNumberOfCalls', 'MinimumThroughput', 'volumeThreshold'],
  minimumRate: ['minimumRps'],
  slowCall: ['slowCallDurationThreshold'],
  slowRate: ['slowCallRateThreshold'],
  failOn: ['recordExceptions'],
  ignores: ['ignoreExceptions'],
  probeTimeout: ['half_open_resource_timeout'],
  window: ['slidingWindowSize'],
  opensFor: ['resetTimeout', 'waitDurationInOpenState', 'halfOpenAfter', 'BreakDuration', 'error_timeout'],
  probes: ['permittedNumberOfCallsInHalfOpenState', 'success_threshold'],
  backoffBase: ['initialBackoff', 'baseDelay', 'delay', 'base_interval', 'waitDuration'],
  backoffCap: ['maxBackoff', 'maxDelay', 'max_interval'],
  backoffFactor: ['backoffMultiplier', 'multiplier'],
  attempts: ['maxAttempts', 'proxy_next_upstream_tries'],
  leechers: ['peers', 'downloaders'],
  retryOn: ['retryableStatusCodes', 'nonFatalStatusCodes', 'proxy_next_upstream', 'retryExceptions', 'ShouldHandle'],
  'retry.timeout': ['per_try_timeout', 'proxy_read_timeout'],
  budget: ['retryBudget', 'percentCanRetry', 'budget_percent'],
  budgetReserve: ['minRetriesPerSec'],
  concurrentRetries: ['min_retry_concurrency'],
  'hedge.after': ['hedgingDelay'],
  'hedge.more': ['MaxHedgedAttempts'],
  timeToLive: ['ttl', 'maxAge', 'proxy_cache_valid'],
  timeToIdle: ['inactive', 'expireAfterAccess'],
  'cache.size': ['maxmemory'],
  lfuDecay: ['lfu-decay-time'],
  minUses: ['proxy_cache_min_uses'],
  staleWhileRevalidate: ['proxy_cache_use_stale'],
  backgroundUpdate: ['proxy_cache_background_update'],
  lockAge: ['proxy_cache_lock_age'],
  lockTimeout: ['proxy_cache_lock_timeout'],
  lru: ['allkeys-lru', 'volatile-lru'],
  lfu: ['allkeys-lfu', 'volatile-lfu'],
  none: ['noeviction'],
  invalidate: ['delete', 'cache-aside', 'look-aside'],
  'cache.policy': ['eviction', 'maxmemory-policy'],
  sharesFetch: ['coalescing', 'proxy_cache_lock', 'singleflight'],
  visibility: ['visibilityTimeout'],
  deliveries: ['maxReceiveCount', 'delivery-limit'],
  prefetch: ['prefetchCount', 'MaxNumberOfMessages'],
  'autoscaler.min': ['minReplicas', 'minReplicaCount', 'minSize'],
  'autoscaler.max': ['maxReplicas', 'maxReplicaCount', 'maxSize'],
  'autoscaler.target': ['averageUtilization', 'averageValue', 'targetValue', 'lagThreshold'],
  coolDown: ['syncPeriod'],
  scaleDownWindow: ['stabilizationWindowSeconds', 'stabilizationWindow', 'stabilisationWindow'],
  scaleToZeroAfter: ['cooldownPeriod'],
  activation: ['activationQueueLength', 'activationThreshold', 'activationLagThreshold'],
  autoscaler: ['hpa'],
  maxConnections: ['max_conns', 'maxconn'],
  maxFails: ['consecutive_5xx'],
  ejectionTime: ['fail_timeout', 'base_ejection_time'],
  maxEjected: ['max_ejection_percent'],
  panicBelow: ['healthy_panic_threshold', 'panicThreshold'],
  slowStart: ['slow_start_window'],
  'health-check.every': ['inter', 'periodSeconds'],
  misses: ['fall', 'unhealthy_threshold'],
  passes: ['rise', 'healthy_threshold'],
  'round-robin': ['roundrobin'],
  'peak-ewma': ['ewma', 'least_time'],
  'least-loaded': ['least_conn', 'least_request'],
  'best-of-2': ['p2c'],
  hash: ['ip_hash', 'consistent'],
  bulkhead: ['connection-pool', 'pool', 'semaphore'],
  station: ['server', 'service', 'database', 'thread-pool'],
  balancer: ['load-balancer'],
}

const plain = (word: string): string => word.toLowerCase().replaceAll(/[_-]/g, '')

/** Our names for another product's word, which may mean different things in different parts: `timeToLive`, `bulkhead.size`. */
export function synonymsOf(word: string): string[] {
  return Object.keys(synonyms).filter((ours) => synonyms[ours]!.some((theirs) => plain(theirs) === plain(word)))
}

/**
 * The candidate that others call by the given word, whatever its case, hyphens and underscores. The name of a part before it stays:
 * `cache.ttl` is `cache.timeToLive`.
 */
export function ourNameFor(given: string, candidates: readonly string[]): string | undefined {
  const part = given.slice(0, given.lastIndexOf('.') + 1)
  const ours = synonymsOf(given.slice(part.length)).map((name) => part + name.split('.').at(-1)!)
  return presentNameAmong(given, candidates) ?? ours.find((name) => candidates.includes(name))
}

/** The same for the keys and methods in a user's program, mostly as Python and SimPy call them. */
const inCode: Readonly<Record<string, string>> = {
  parameters: 'params inputs',
  metrics: 'outputs results stats',
  build: 'setup init main',
  title: 'description',
  doc: 'description help label',
  quantile: 'percentile',
  horizon: 'until duration end',
  replications: 'runs reps repetitions',
  capacity: 'servers size',
  p: 'params parameters',
  started: 'onStart',
  arrived: 'onArrival',
  ended: 'onEnd finished done',
  delay: 'timeout sleep wait hold',
  spawn: 'process',
  acquire: 'request',
  record: 'add append push observe',
  uniform01: 'random',
  integer: 'randint',
  pick: 'choice',
}

export const ourWordInCode = (given: string, candidates: readonly string[]): string | undefined =>
  candidates.find((ours) => Object.hasOwn(inCode, ours) && inCode[ours]!.split(' ').includes(given))

/** Our names, each with what other products and libraries call the same parameter or choice. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  size: ['max_connections', 'maxConcurrentCalls', 'poolSize', 'max_requests', 'batchSize'],
  wait: ['maxWaitDuration', 'connectionTimeout', 'query_wait_timeout', 'linger'],
  servers: ['threads', 'workers', 'concurrency'],
  work: ['latency', 'serviceTime', 'duration'],
  room: ['queue', 'capacity', 'backlog', 'maxQueue'],
  failures: ['failureRateThreshold', 'errorThresholdPercentage'],
  window: ['slidingWindowSize'],
  opensFor: ['resetTimeout', 'waitDurationInOpenState', 'halfOpenAfter'],
  probes: ['permittedNumberOfCallsInHalfOpenState', 'success_threshold'],
  backoffBase: ['initialBackoff', 'baseDelay', 'delay'],
  backoffCap: ['maxBackoff', 'maxDelay'],
  timeToLive: ['ttl', 'maxAge'],
  policy: ['eviction', 'maxmemory-policy'],
  sharesFetch: ['coalescing', 'proxy_cache_lock', 'singleflight'],
  visibility: ['visibilityTimeout'],
  deliveries: ['maxReceiveCount'],
  'least-loaded': ['least_conn', 'least_request'],
  'best-of-2': ['p2c'],
  hash: ['ip_hash', 'consistent'],
}

const plain = (word: string): string => word.toLowerCase().replaceAll(/[_-]/g, '')

/**
 * The candidate that others call by the given word, whatever its case, hyphens and underscores. The name of a part before it stays:
 * `cache.ttl` is `cache.timeToLive`.
 */
export function ourNameFor(given: string, candidates: readonly string[]): string | undefined {
  const part = given.slice(0, given.lastIndexOf('.') + 1)
  const word = plain(given.slice(part.length))
  const [ours] = Object.entries(synonyms).find(([, theirs]) => theirs.some((one) => plain(one) === word)) ?? []
  return candidates.find((candidate) => ours !== undefined && candidate === part + ours)
}

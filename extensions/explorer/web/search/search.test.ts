import { describe, expect, it } from 'vitest'
import { makeCatalogue } from '../build/catalogue-module.ts'
import { nearestTerm, search } from './search.ts'
import { subjectIndex } from './subject-index.ts'

const entries = await makeCatalogue()
function found(query: string, among = entries): string[] {
  const { best, others } = search(among, query)
  return [...best, ...others].map(({ name }) => name)
}

describe('the search of the explorer', () => {
  it.for([
    ['load balancer', 'parts/balancer', 'clusters/dispatch', 'systems/failing-server-preferred'],
    ['round robin', 'parts/balancer', 'clusters/dispatch', 'systems/campaign'],
    ['timeout', 'parts/retry', 'rpc/retries', 'systems/retry-storm'],
    ['tail latency', 'parts/hedge', 'clusters/fan-out', 'systems/one-in-a-hundred'],
    ['p99', 'parts/hedge', 'queueing/mmc', 'systems/one-in-a-hundred'],
    ['autoscaling', 'parts/autoscaler', 'webos/rent-a-server', 'systems/autoscaler-misled'],
    ['sharding', 'parts/fan-out', 'web/consistent-hashing', 'systems/hot-shard'],
    ['CDN', 'parts/cache', 'web/delivery-network', 'systems/cache-stampede'],
    ['LRU', 'parts/cache', 'web/cache', 'systems/cold-cache'],
    ['exponential backoff', 'parts/retry', 'rpc/retries', 'systems/thundering-herd'],
    ['M/M/1', 'parts/station', 'queueing/mmc', 'systems/late-answers'],
    ['Kafka', 'parts/queue', 'messaging/consumer-group', 'systems/poison-messages'],
  ])('finds the part, a model and a lesson for "%s", and leaves out most studies', ([query, ...names]) => {
    expect(found(query!)).toEqual(expect.arrayContaining(names))
    expect(found(query!).length).toBeLessThan(entries.length / 4)
  })

  it('leaves out the keys of a network that a study does not set', () => {
    expect(found('timeout')).not.toContain('protocols/two-phase-commit')
  })

  it('finds a further study of a model only by the parameters that it sets', () => {
    expect(found('synCost')).toEqual(expect.arrayContaining(['servers/organisation', 'papers/server-overload']))
    expect(found('synCost')).not.toContain('papers/flash')
  })

  it.for([
    ['ttl', 'timeToLive', 'parts/cache'],
    ['max_connections', 'bulkhead.size', 'parts/bulkhead'],
    ['Max Connections', 'bulkhead.size', 'parts/bulkhead'],
    ['threads', 'servers', 'parts/station'],
    ['resetTimeout', 'opensFor', 'parts/circuit-breaker'],
    ['maxReceiveCount', 'deliveries', 'parts/queue'],
    ['leastconn', 'least-loaded', 'parts/balancer'],
  ])('says that "%s" is called "%s" here, and finds %s', ([theirs, ours, name]) => {
    expect(search(entries, theirs!).hint).toBe(`"${theirs}" is called "${ours}" here.`)
    expect(found(theirs!)).toContain(name)
  })

  it.for([
    ['bulkhead', 'maxConcurrentCalls poolSize max_requests maxWaitDuration connectionTimeout query_wait_timeout'],
    ['station', 'workers concurrency latency serviceTime duration capacity backlog maxQueue'],
    ['circuit-breaker', 'failureRateThreshold errorThresholdPercentage slidingWindowSize waitDurationInOpenState'],
    ['circuit-breaker', 'halfOpenAfter permittedNumberOfCallsInHalfOpenState success_threshold'],
    ['retry', 'initialBackoff baseDelay delay maxBackoff maxDelay'],
    ['cache', 'maxAge eviction maxmemory-policy coalescing proxy_cache_lock singleflight'],
    ['queue', 'visibilityTimeout'],
    ['batcher', 'linger batchSize'],
    ['balancer', 'least_conn least_request p2c ip_hash consistent'],
  ])('has the %s among the best for each of: %s', ([part, words]) => {
    const missed = words!.split(' ').filter((word) => {
      const { best, hint } = search(entries, word)
      return hint === '' || !best.slice(0, 4).some(({ name }) => name === `parts/${part}`)
    })
    expect(missed).toEqual([])
  })

  it('gives no hint for a name of our own', () => {
    expect(search(entries, 'timeToLive').hint).toBe('')
    expect(found('timeToLive')).toContain('parts/cache')
  })

  it('ignores case, hyphens and surrounding spaces', () => {
    expect(found(' Time-out ')).toEqual(found('timeout'))
    expect(found('round-robin')).toContain('parts/balancer')
  })

  it.for([
    ['load balancer', 'parts/balancer'],
    ['load balancing', 'parts/balancer'],
    ['timeouts', 'parts/retry'],
    ['sharding', 'systems/hot-shard'],
    ['kafka', 'messaging/consumer-group'],
    ['p99', 'parts/hedge'],
    ['M/M/1', 'queueing/mmc'],
    ['CDN', 'web/delivery-network'],
    ['ttl', 'parts/cache'],
    ['hikari', 'parts/bulkhead'],
    ['circuit breaker', 'parts/circuit-breaker'],
    ['queue', 'parts/queue'],
    ['retry storm', 'systems/retry-storm'],
    ['LLM', 'parts/llm-server'],
    ['vLLM', 'parts/llm-server'],
    ['OpenAI', 'systems/agents-at-the-limit'],
    ['429', 'systems/retry-after'],
    ['agent', 'parts/agents'],
    ['chord', 'p2p/chord'],
    ['queueing/mmck', 'queueing/mmck'],
    ['what if the cache is cold', 'systems/cold-cache'],
  ])('has for "%s" %s first', ([query, name]) => {
    expect(found(query!)[0]).toBe(name)
  })

  it('finds each study by its title', () => {
    const missed = entries.filter(({ name, title }) => !found(title).slice(0, 3).includes(name))
    expect(missed.map(({ name }) => name)).toEqual([])
  })

  it('has only bundled studies in its subject index', () => {
    const names = entries.map(({ name }) => name)
    expect(
      Object.values(subjectIndex)
        .flat()
        .filter((name) => !names.includes(name)),
    ).toEqual([])
  })

  it('matches the start of a word, not its middle', () => {
    const one = [{ ...entries[0]!, name: 'a/b', title: 'Where is the bottleneck?', keywords: [] }]
    expect(found('bottle where', one)).toEqual(['a/b'])
    expect(found('ttl', one)).toEqual([])
  })

  it('sets apart a study that only mentions a word', () => {
    const about = { ...entries[0]!, title: 'Zebra' }
    const mentions = { ...entries[1]!, text: 'zebra' }
    expect(search([mentions, about], 'zebras')).toMatchObject({ best: [about], others: [mentions] })
  })

  it('finds nothing for an unknown word, and offers the nearest for a mistyped one', () => {
    for (const query of ['xyzzy', '缓存', '?!', 'cache xyzzy']) expect(found(query)).toEqual([])
    expect(nearestTerm(entries, 'kafak')).toBe('Kafka')
    expect(nearestTerm(entries, 'xyz')).toBeUndefined()
  })
})

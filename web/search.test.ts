import { describe, expect, it } from 'vitest'
import { makeCatalogue } from './build/make-catalogue.ts'
import { search } from './search.ts'

const entries = await makeCatalogue()
const found = (query: string): string[] => search(entries, query).found.map(({ name }) => name)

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

  it('gives no hint for a name of our own', () => {
    expect(search(entries, 'timeToLive').hint).toBe('')
    expect(found('timeToLive')).toContain('parts/cache')
  })

  it('ignores case, hyphens and surrounding spaces', () => {
    expect(found(' Time-out ')).toEqual(found('timeout'))
    expect(found('round-robin')).toContain('parts/balancer')
  })

  it('matches the start of a word, not its middle', () => {
    const entry = { name: 'a/b', title: 'Where is the bottleneck?', question: '', curves: [], keywords: [] }
    expect(search([entry], 'bottle where').found).toEqual([entry])
    expect(search([entry], 'ttl').found).toEqual([])
  })

  it('finds everything without a query, and nothing for an unknown word', () => {
    expect(found('')).toHaveLength(entries.length)
    expect(found('xyzzy')).toEqual([])
    expect(found('缓存')).toEqual([])
  })
})

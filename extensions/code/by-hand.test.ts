import { describe, expect, it } from 'vitest'
import { type ProcessBody, Resource, type Simulation } from '../../engine/index.ts'
import type { System } from '../../models/framework/model/description.ts'
import {
  definePart,
  failure,
  type Job,
  type Outcome,
  type PartKind,
  type Service,
  system,
} from '../../models/parts/index.ts'
import { simulate } from '../../models/framework/model/simulate.ts'
import { runCode } from './testing/run-code.ts'

// Each library runs between clients and a server, and so does a process written by hand from what the library does. Both get the same arrivals, work and
// failures, so a mean over a thousand requests is equal to the last bit only if every single latency is.

const horizon = 10
const around = {
  clients: { part: 'open-clients', rate: 100, keys: 'zipf(200, 1)', calls: 'app' },
  server: { part: 'station', servers: 4, work: 'exponential(25ms)' },
}
const faults: System['faults'] = [
  { kind: 'fail', part: 'server', share: 0.15, at: 0 },
  { kind: 'fail', part: 'server', at: 5, for: 3 },
]
const rejected = failure('app', 'refused')
const dateNow = (sim: Simulation): number => Math.floor(sim.now * 1000 + 1e-6)
const ask = `const ask = async () => { if (!(await fetch('http://server/')).ok) throw new Error('failed') }`

type Hand = (sim: Simulation, server: Service) => (job: Job) => ProcessBody<Outcome>

function ofClients({ responses }: { responses: Record<string, number | null> }) {
  const names = [
    'clients.meanLatency',
    'clients.p99Latency',
    'clients.success',
    'clients.throughput',
    'server.calls',
    'server.meanWait',
  ]
  return Object.fromEntries(names.map((name) => [name, responses[name]]))
}

function byParts(app: object, own: PartKind[] = []) {
  const parts = { app: { ...app, calls: 'server' }, ...around } as unknown as System['parts']
  const model = system({ name: 'test/hand', title: 'By hand', parts, faults: faults! }, own)
  return ofClients(simulate(model, { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon }))
}

function byHand(hand: Hand) {
  const make: PartKind['make'] = (sim, { name, calls }) => ({
    name,
    seen: {},
    inside: 0,
    call: hand(sim, calls as Service),
  })
  return byParts({ part: 'hand' }, [
    definePart({ name: 'hand', title: 'By hand', parameters: {}, metrics: {}, calls: 'required', make }),
  ])
}

async function byLibrary(source: string) {
  const parts = { app: { calls: 'server' }, ...around }
  const found = ofClients(await runCode(`${ask}\n${source}`, { parts, faults, horizon, isTraced: false }))
  // The library has made a difference.
  expect(found).not.toEqual(byHand((_sim, server) => (job) => server.call(job)))
  return found
}

describe('a library gives the same numbers as a process written by hand, to the last bit:', () => {
  it('p-retry, with random back-offs', async () => {
    const library = await byLibrary(`
      import pRetry from 'p-retry'
      export default () => pRetry(ask, { retries: 3, minTimeout: 50, randomize: true })`)
    const hand = byHand((sim, server) => {
      const random = sim.stream('app.random')
      return function* (job) {
        for (let retries = 0; ; retries++) {
          const outcome = yield* server.call(job)
          if (outcome === undefined || retries === 3) return outcome
          yield* sim.delay(Math.round((random.uniform01() + 1) * 50 * (1 << retries)) / 1000)
        }
      }
    })
    expect(library).toEqual(hand)
  })

  it('p-limit', async () => {
    const library = await byLibrary(`
      import pLimit from 'p-limit'
      const limit = pLimit(3)
      export default () => limit(ask)`)
    const hand = byHand((sim, server) => {
      const slots = new Resource(sim, { name: 'slots', capacity: 3 })
      return function* (job) {
        using _slot = yield* slots.acquire()
        return yield* server.call(job)
      }
    })
    expect(library).toEqual(hand)
  })

  it('bottleneck, with the milliseconds that it spends in timers of its own', async () => {
    const library = await byLibrary(`
      import Bottleneck from 'bottleneck'
      const limiter = new Bottleneck({ minTime: 8 })
      export default () => limiter.schedule(ask)`)
    const hand = byHand((sim, server) => {
      const lock = new Resource(sim, { name: 'lock', capacity: 1 })
      let next = 0
      return function* (job) {
        // It takes one job at a time, and yields to the event loop to queue it and again to register it.
        const lease = yield* lock.acquire()
        yield* sim.delay(0.001)
        yield* sim.delay(0.001)
        const wait = Math.max(0, next - dateNow(sim))
        next = dateNow(sim) + wait + 8
        lease.release()
        yield* sim.delay(Math.max(1, wait) / 1000)
        const outcome = yield* server.call(job)
        // And once more to note that it is done.
        yield* sim.delay(0.001)
        return outcome
      }
    })
    expect(library).toEqual(hand)
  })

  it('opossum, against the circuit breaker with its preset', async () => {
    const library = await byLibrary(`
      import CircuitBreaker from 'opossum'
      const breaker = new CircuitBreaker(ask, { rollingCountTimeout: 1000, volumeThreshold: 10, resetTimeout: 700 })
      export default () => breaker.fire()`)
    expect(library).toEqual(
      byParts({ part: 'circuit-breaker', like: 'opossum', period: '1s', minimumCalls: 10, opensFor: '700ms' }),
    )
  })

  it('cockatiel, with retries around a bulkhead', async () => {
    const library = await byLibrary(`
      import { bulkhead, handleAll, IterableBackoff, retry, wrap } from 'cockatiel'
      const policy = wrap(retry(handleAll, { maxAttempts: 2, backoff: new IterableBackoff([30, 110]) }), bulkhead(3, 2))
      export default () => policy.execute(ask)`)
    const hand = byHand((sim, server) => {
      const slots = new Resource(sim, { name: 'slots', capacity: 3 })
      let inside = 0
      function* attempt(job: Job): ProcessBody<Outcome> {
        if (inside === 3 + 2) return rejected
        inside++
        using _slot = yield* slots.acquire()
        const outcome = yield* server.call(job)
        inside--
        return outcome
      }
      return function* (job) {
        for (const pause of [0.03, 0.11]) {
          if ((yield* attempt(job)) === undefined) return undefined
          yield* sim.delay(pause)
        }
        return yield* attempt(job)
      }
    })
    expect(library).toEqual(hand)
  })

  it('lru-cache, with a time to live', async () => {
    const library = await byLibrary(`
      import { LRUCache } from 'lru-cache'
      const cache = new LRUCache({ max: 20, ttl: 500, ttlResolution: 0 })
      export default async ({ key }) => { if (cache.get(key) === undefined) { await ask(); cache.set(key, true) } }`)
    const hand = byHand((sim, server) => {
      // When each key was stored, the least recently used first.
      const cache = new Map<number, number>()
      const use = (key: number, storedAt: number) => (cache.delete(key), cache.set(key, storedAt))
      return function* (job) {
        const storedAt = cache.get(job.key)
        if (storedAt !== undefined && sim.now - storedAt <= 0.5) return void use(job.key, storedAt)
        cache.delete(job.key)
        const outcome = yield* server.call(job)
        if (outcome === undefined && use(job.key, sim.now).size > 20) cache.delete(cache.keys().next().value!)
        return outcome
      }
    })
    expect(library).toEqual(hand)
  })
})

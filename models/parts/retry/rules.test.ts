import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../engine/index.ts'
import { simulate } from '../../framework/index.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { type FaultList, Faults, Retry, type System, system } from '../index.ts'
import { callsAt, type Sent } from '../testing/calls-at.ts'
import { type Reply, Scripted } from '../testing/scripted.ts'

const failed: Reply = ['failed', 0]
const at = (time: number, jobs: number): number[] => Array.from({ length: jobs }, () => time)

/**
 * Sends jobs through a retry.
 * @returns when the attempts were made, and how the jobs ended
 */
function run(options: object, replies: readonly Reply[] = [failed], sent: readonly Sent[] = [0]) {
  let server!: Scripted
  let retry!: Retry
  const make = (sim: Simulation): Retry =>
    (retry = new Retry(sim, { name: 'retry', ...options, calls: (server = new Scripted(sim, replies)) }))
  const ends = callsAt(make, sent)
  return { times: server.times, retries: server.times.length - sent.length, ends, retry }
}

function responsesOf(parts: System['parts'], faults: FaultList, horizon: number) {
  return simulate(system({ name: 'test/retry', title: 'Retries', parts, faults }), { warmUp: 0, horizon }).responses
}

describe('the back-off', () => {
  it.each(['envoy', 'istio'])('of %s grows to ten times a stated base, unless the cap is stated too', (like) => {
    const options = { like, attempts: 7, retryOn: 'all', backoffBase: '1s', jitter: 'none', deadline: 'unlimited' }
    expect(run(options).times).toEqual([0, 1, 3, 7, 15, 25, 35])
    expect(run({ ...options, backoffCap: '2s' }).times).toEqual([0, 1, 3, 5, 7, 9, 11])
  })

  it('of Envoy has that cap in a system too, and in the client of a service', () => {
    const parts = {
      clients: { part: 'open-clients', calls: 'api' },
      api: { part: 'service', client: { like: 'envoy', backoffBase: '70ms' }, calls: 'retry' },
      retry: { part: 'retry', like: 'envoy', calls: 'db' },
      db: { part: 'station' },
    }
    const model = system({ name: 'test/retry', title: 'Retries', parts })
    expect(resolveParameters(model, {}).values).toMatchObject({
      'api.client.backoffCap': 0.7,
      'retry.backoffCap': 0.25,
    })
    expect(resolveParameters(model, { 'retry.backoffBase': '2s' }).values).toMatchObject({ 'retry.backoffCap': 20 })
  })

  it('is refused if the cap of a preset would shorten a stated base', () => {
    expect(() => run({ like: 'openai', backoffBase: '9s' })).toThrow('backoffBase is above backoffCap, which is 8s')
    const stated = { like: 'grpc', retryOn: 'all', jitter: 'none', backoffBase: '2s', backoffCap: '5s' }
    expect(run(stated).times).toEqual([0, 2, 6, 11])
  })

  it("is not capped by the values of gRPC's example", () => {
    const stated = { like: 'grpc', retryOn: 'all', jitter: 'none', backoffBase: '500ms', backoffFactor: 4 }
    expect(run(stated).times).toEqual([0, 0.5, 2.5, 10.5])
  })

  it('keeps a stated cap that is below the base, as the stored runs of Envoy in 2.0.0 have', () => {
    const plain = { retryOn: 'all', jitter: 'none', attempts: 3 }
    expect(run({ ...plain, like: 'polly', backoffCap: '1s' }).times).toEqual([0, 1, 2])
    expect(run({ ...plain, like: 'envoy', backoffBase: '1s', backoffCap: '250ms' }).times).toEqual([0, 0.25, 0.5])
  })

  it('is fixed or linear without jitter, unless that is asked for', () => {
    expect(run({ backoff: 'fixed', backoffBase: 1 }).times).toEqual([0, 1, 2])
    expect(run({ backoff: 'linear', backoffBase: 1, attempts: 4 }).times).toEqual([0, 1, 3, 6])
    expect(run({ backoff: 'fixed', backoffBase: 1, jitter: 'full' }).times[1]).toBeLessThan(1)
  })

  it('is capped from the first one on', () => {
    expect(run({ backoffBase: 1, backoffCap: 0.25, jitter: 'none' }).times).toEqual([0, 0.25, 0.5])
  })

  it('of Finagle, which is 0, cannot grow without a base', () => {
    const growing = { like: 'finagle', backoff: 'exponential', jitter: 'none' }
    expect(() => run(growing)).toThrow('expected a backoffBase too')
    expect(run({ ...growing, backoffBase: 1 }).times).toEqual([0, 1, 3])
  })

  it('with a jitter of 20 % is spread from 0.8 to 1.2 times its capped length', () => {
    const pauses = run({ attempts: 2, backoffBase: 5, backoffCap: 1, jitter: '20%' }, [failed], at(0, 200)).times
    expect([pauses[200]!.toFixed(2), pauses[399]!.toFixed(2)]).toEqual(['0.80', '1.20'])
    expect(() => run({ jitter: '120%' })).toThrow('or a fraction up to 100%')
  })
})

describe('the failures that are retried', () => {
  it('are those of retryOn', () => {
    const replies: Reply[] = [['down', 0], ['lost', 0], failed, 0]
    const attempts = (retryOn: unknown): number => run({ attempts: 9, retryOn }, replies).times.length
    expect(['none', 'down', 'lost, down', ['down', 'lost'], 'all but lost', 'all'].map(attempts)).toEqual([
      1, 2, 3, 3, 2, 4,
    ])
    expect(() => attempts('down 203')).toThrow('has "203", which is no kind of failure')
  })

  it('can be named by their status', () => {
    const replies: Reply[] = [['refused', 0], failed, ['limited', 0], ['down', 0], 0]
    const attempts = (retryOn: unknown): number => run({ attempts: 9, retryOn }, replies).times.length
    expect(
      [503, '5xx', [429, '5xx'], 'refused 500', 'all but 4xx', 'all but 500', 'all but 502'].map(attempts),
    ).toEqual([2, 3, 4, 3, 3, 2, 5])
  })

  it('exclude a write that may have been executed, if writes are not retried', () => {
    const write: Sent[] = [[0, { write: true }]]
    expect(run({ retriesWrites: false }, [['refused', 0], failed, 0], write).retries).toBe(1)
    expect(run({ retriesWrites: false }, [['refused', 0], failed, 0]).retries).toBe(2)
  })
})

describe('a retry budget', () => {
  const eager = { attempts: 'unlimited', backoff: 'none', budget: '20%' }

  it('allows what the requests of its window have earned, and its reserve', () => {
    const afterFifty = (time: number): number => run(eager, [...at(0, 50), failed], [...at(0, 50), time]).retries
    expect([afterFifty(9.9), afterFifty(10)]).toEqual([10 + 10, 10])
  })

  it('forgets retries after its window', () => {
    expect(run({ ...eager, budget: '1%' }, [failed], [0, 9, 10, 1000]).retries).toBe(30)
  })

  it('of 0 allows nothing, and one of successes earns nothing from failures', () => {
    expect(run({ ...eager, budget: 0 }).retries).toBe(0)
    const successes = { ...eager, budgetOf: 'successes', budgetReserve: 0 }
    expect(run(successes, [...at(0, 10), failed], at(0, 100)).retries).toBe(2)
  })

  it.each([{ budget: '20%' }, { like: 'finagle' }, { like: 'aws-sdk' }])('%o covers a short outage', (limit) => {
    const { 'clients.success': success, 'retry.tries': tries } = responsesOf(
      {
        clients: { part: 'open-clients', rate: 500, calls: 'retry' },
        retry: { part: 'retry', ...limit, backoffBase: '200ms', jitter: 'none', calls: 'server' },
        server: { part: 'station', work: 0 },
      },
      [{ kind: 'fail', part: 'server', at: 1, for: '100ms' }],
      1.5,
    )
    // About 50 of 750 requests fail at first.
    expect([success, tries! > 1.04]).toEqual([1, true])
  })
})

describe('the limit on concurrent retries', () => {
  const slowly: Reply[] = [['failed', 1]]

  it('counts a retry from its back-off to its end', () => {
    const options = { attempts: 2, backoff: 'fixed', backoffBase: 1, concurrentRetries: 1 }
    expect(run(options, slowly, [0, 0.5, 1.5, 2.5]).times).toEqual([0, 0.5, 1.5, 2, 2.5, 4.5])
  })

  it('is 3 for Envoy, or with a budget a fifth of the calls in progress', () => {
    const retries = (options: object, jobs: number): number =>
      run({ like: 'envoy', ...options }, slowly, at(0, jobs)).retries
    expect([retries({}, 100), retries({ budget: '20%' }, 100), retries({ budget: '20%' }, 10)]).toEqual([3, 20, 3])
  })

  it('gets back the slot of a call that is cancelled', () => {
    let inner!: Retry
    callsAt(
      (sim) => {
        inner = new Retry(sim, { name: 'inner', concurrentRetries: 1, calls: new Scripted(sim, [failed, 9]) })
        return new Retry(sim, { name: 'outer', attempts: 1, timeout: 1, cancels: 'all', calls: inner })
      },
      [0],
    )
    expect(inner.limits.concurrent).toBe(0)
  })
})

describe('a retry quota', () => {
  const small = { attempts: 'unlimited', backoff: 'none', quota: 10 }

  it('of an AWS SDK pays for 100 retries, or for 50 after time-outs', () => {
    expect(run({ like: 'aws-sdk' }, [failed], at(0, 200)).retries).toBe(100)
    expect(run({ like: 'aws-sdk' }, [99], at(0, 200)).retries).toBe(50)
  })

  it('gets back the last retry of a successful call, and one token for a call without any', () => {
    expect(run(small, [failed, failed, 0, failed], [0, 1]).retries).toBe(2 + 1)
    const after = (successes: number): number =>
      run(small, [failed, failed, failed, ...at(0, successes), failed], at(0, successes + 2)).retries
    expect([after(4), after(5)]).toEqual([2, 3])
  })

  it('is full again after a crash', () => {
    let server!: Scripted
    const crashing = (sim: Simulation): Retry => {
      const retry = new Retry(sim, { name: 'retry', ...small, calls: (server = new Scripted(sim, [failed])) })
      new Faults(sim, [retry]).install([{ kind: 'crash', part: 'retry', at: 2, for: 1 }])
      return retry
    }
    callsAt(crashing, [0, 1, 4])
    expect(server.times).toEqual([0, 0, 0, 1, 4, 4, 4])
  })
})

describe('throttling', () => {
  it('stops retries at half of the tokens, until successes have returned enough', () => {
    const options = { attempts: 'unlimited', backoff: 'none', maxTokens: 10 }
    const after = (successes: number): number =>
      run(options, [...at(0, 5).map(() => failed), ...at(0, successes), failed], at(0, successes + 2)).retries
    // The next failure takes a token before the retry is decided.
    expect([after(10), after(11)]).toEqual([4, 5])
  })
})

describe('classes of requests', () => {
  it('have attempts, time-outs and metrics of their own', () => {
    const byClass = { batch: { attempts: 1, timeout: 5 }, urgent: { deadline: 1.5 } }
    const sent = ['batch', 'urgent', 'other'].map((kind): Sent => [0, { kind }])
    const { ends, retry } = run({ timeout: 1, backoff: 'none', byClass }, [9], sent)
    expect(ends.map(([time]) => time)).toEqual([5, 1.5, 3])
    expect([retry.seenOf('batch')!.tries, retry.seenOf('urgent')!.tries, retry.seen.tries]).toEqual([1, 2, 2])
  })
})

it('counts the attempts of the jobs that their caller cancels', () => {
  const parts = {
    clients: { part: 'open-clients', rate: 20, calls: 'outer' },
    outer: { part: 'retry', attempts: 1, timeout: 3, cancels: 'all', calls: 'inner' },
    inner: { part: 'retry', attempts: 4, backoff: 'fixed', backoffBase: 2, jitter: 'none', calls: 'web' },
    web: { part: 'station', servers: 50, work: '10ms' },
  }
  const parameters = { faults: '[{ kind: fail, part: web, share: 50% }]' }
  const model = system({ name: 'test/cancelled', title: 'Cancelled', parts, faults: [] })
  const { responses } = simulate(model, { parameters, seed: 'cancelled', replication: 0, warmUp: 5, horizon: 205 })
  // Half of the jobs make a second attempt, and none lives until its third. The standard error is 0.008.
  expect(responses['inner.tries']).toBeCloseTo(1.5, 1.3)
})

import { describe, expect, it } from 'vitest'
import type { Content } from '../catalogue.ts'
import { withInterval } from '../words/estimates.ts'
import { findBreakingPoint, keyOf } from './breaking-point.ts'
import { executorOf, questionOf, storm, systemOf } from './in-node.ts'
import { withBoundsOf } from './objective.ts'
import { limitInWords } from './limit-in-words.ts'

async function answerTo(content: Content, effort = 1): Promise<string> {
  const question = await questionOf(content)
  const answer = await findBreakingPoint(question, executorOf(question.setting.study.model), { effort })
  const { before, number, after } = limitInWords(answer)
  return `${before}${number}${after}`.replaceAll('\u00A0', ' ')
}

const served = (clients: object, server: object = {}, more: Partial<Content> = {}): Content =>
  systemOf(
    {
      clients: { part: 'open-clients', ...clients, calls: 'server' },
      server: { part: 'station', work: '50ms', ...server },
    },
    { run: { warmUp: '10s', horizon: '40s', replications: 3 }, ...more },
  )

describe('where a system breaks', () => {
  it('is told with its interval and the part that gives way', { tags: 'long' }, async () => {
    expect(await answerTo(storm(3))).toMatch(
      /^With 3 attempts, it recovers up to [89]\.\d+ ± \d\.\d+ requests per second. The database gives way first\.$/,
    )
  })

  it(
    'is near the capacity of a server that only queues, as a rate, a factor or a number of clients',
    { tags: 'long' },
    async () => {
      expect(await answerTo(served({ rate: '5/s' }))).toMatch(
        /^It holds up to (1[6-9]|20)\S* ± \S+ requests per second/,
      )
      expect(await answerTo(served({ rate: 'steps(5/s, 10/s at 1s)' }))).toMatch(
        /up to [12]\.\d+ ± \S+ times the present/,
      )
      expect(await answerTo(served({ part: 'closed-clients', number: 5, think: '1s' }))).toMatch(/up to [23]\d clients/)
    },
  )

  it('is not looked for in ever longer runs', async () => {
    const endless = served({ rate: '5/s' }, { servers: 'unlimited' })
    expect(await answerTo(endless, 1e-6)).toBe('It holds at every load tried, up to 10 requests per second.')
  })

  it('is not a matter of load where a fault fails half of all requests', async () => {
    const faults = [{ kind: 'fail', part: 'server', share: '50%', at: '0s' }]
    expect(await answerTo(served({ rate: '100/s' }, { work: '1ms' }, { faults }))).toMatch(
      /^It misses the objective at every load tried, .* Load alone is not the cause/,
    )
  })

  it('has no answer once it is stopped', async () => {
    const question = await questionOf(storm(3))
    const stop = new AbortController()
    const following = { signal: stop.signal, onProbes: () => stop.abort() }
    await expect(findBreakingPoint(question, executorOf(question.setting.study.model), following)).rejects.toThrow(
      /abort/,
    )
  })

  it('stays the same question only while nothing but the load changes', async () => {
    const [slow, fast, larger, pattern, other] = await Promise.all(
      [
        served({ rate: '5/s' }),
        served({ rate: '9/s' }),
        served({ rate: '5/s' }, { servers: 2 }),
        served({ rate: 'steps(5/s, 10/s at 1s)' }),
        served({ rate: 'steps(5/s, 20/s at 1s)' }),
      ].map(async (content) => keyOf(await questionOf(content))),
    )
    expect(fast).toBe(slow)
    expect(larger).not.toBe(slow)
    expect(other).not.toBe(pattern)
  })
})

describe('the usual objective', () => {
  const textOf = async (content: Content): Promise<string | undefined> =>
    (await questionOf(content))?.objective.until.text

  it('bounds success and latency, and the wait in a queue', async () => {
    expect(await textOf(served({}))).toBe('clients.success >= 99% and clients.p99Latency <= 1s')
    const faults = [{ kind: 'slow', part: Object.keys(served({}).system!).at(-1), by: 10, at: '20s', for: '5s' }]
    expect(await textOf({ ...served({}), faults })).toMatch(/<= 1s$/)
    const queued = systemOf({
      clients: { part: 'open-clients', calls: 'queue' },
      queue: { part: 'queue', calls: 'worker' },
      worker: { part: 'station', work: '4ms' },
    })
    expect(await textOf(queued)).toBe('clients.success >= 99% and queue.meanWait <= 100ms')
  })

  it('exists for a queueing model, and not for a model without service times', async () => {
    expect(await textOf({ title: 'a', model: 'queueing/mmc' })).toBe('p99TimeInSystem <= 20s')
    expect(await textOf({ title: 'a', model: 'network/switch' })).toBeUndefined()
  })

  it('does not exist where the load has no effect', async () => {
    const content = { title: 'a', model: 'network/communication-time' }
    expect(await textOf(content)).toBe('responseTime <= 200ms')
    expect(await textOf({ ...content, fix: { operation: 'broadcast' } })).toBeUndefined()
  })

  it('can keep the bounds of an earlier one', async () => {
    const earlier = await questionOf(served({}))
    const { setting, objective } = await questionOf(served({}, { work: '1s' }))
    expect(objective.until.text).toMatch(/<= 20s$/)
    expect(withBoundsOf(setting.study.model, objective, earlier.objective).until.text).toMatch(/<= 1s$/)
  })
})

it('rounds an estimate to two digits of its interval', () => {
  expect(withInterval(93.26, 1.47)).toBe('93.3\u00A0±\u00A01.5')
  expect(withInterval(2120.4, 0)).toBe('about 2,120')
})

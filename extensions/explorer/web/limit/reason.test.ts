import { describe, expect, it } from 'vitest'
import type { Content } from '../catalogue.ts'
import { controlLabel } from '../words.ts'
import { criterionOf } from '../../../capacity/search/question.ts'
import { diagnose } from '../../../capacity/diagnose/diagnose.ts'
import { remediesFor } from '../../../capacity/diagnose/remedies.ts'
import { type Enough, findEnough, tryFaults } from '../../../capacity/diagnose/trials.ts'
import { withOwnFactors } from './shortfall.ts'
import { examined, executorOf, questionOf, storm, systemOf } from './in-node.ts'
import { overloadsInWords } from '../../../capacity/diagnose/causes.ts'

async function reasonOf(content: Content): Promise<string> {
  const { headline, sentences } = (await examined(content)).diagnosis
  return [headline, ...sentences].filter(Boolean).join(' ').replaceAll('\u00A0', ' ')
}

const shop = (rate: string, more: Partial<Content> = {}, policy = 'round-robin'): Content =>
  systemOf(
    {
      clients: { part: 'open-clients', rate, keys: 'zipf(10, 3)', calls: 'balancer' },
      balancer: { part: 'balancer', policy, calls: 'web' },
      web: { part: 'station', copies: 3, work: '10ms', calls: 'database' },
      database: { part: 'station', work: '10ms' },
    },
    more,
  )

describe('why a system misses its objective', () => {
  it('is that retries multiply the load beyond the capacity', async () => {
    expect(await reasonOf(storm(3))).toBe(
      'The database is the bottleneck. Retries multiply the load: 12 requests × 3 attempts = 36 calls per second. Its 3 servers handle 30, so the queue keeps growing.',
    )
    const { diagnosis } = await examined(storm(3))
    expect(diagnosis.bars.map(({ text }) => text)).toEqual(['36/s', '30/s'])
    expect(overloadsInWords(diagnosis.seen, diagnosis).join()).toMatch(/^The database is overloaded from 2.s to 12.s/)
  })

  it('is the database, and not the servers that wait for it', async () => {
    expect(await reasonOf(shop('150/s'))).toMatch(/^The database is the bottleneck.* Web, which finish 100 of 150 /)
  })

  it('is the limit of a provider that makes tasks fail, and fewer agents or a higher limit are enough', async () => {
    const content = systemOf({
      agents: { part: 'agents', agents: 4, turns: 2, outputTokens: 10, calls: 'limits' },
      limits: { part: 'rate-limiter', policy: 'quota', tokensPerMinute: 50_000, calls: 'llm' },
      llm: { part: 'llm-server', like: 'hosted' },
    })
    expect(await reasonOf(content)).toMatch(/rejects .* its limit of 50,000 tokens per minute\./)
    const shortfall = await examined(content)
    expect(shortfall.diagnosis.objective.expression.names).toContain('agents.taskSuccess')
    expect(remediesFor(shortfall).map(({ steps }) => steps[0]!.words)).toEqual([
      '51,000 tokens per minute instead of 50,000',
      '3 agents',
    ])
  })

  it.for([
    [{ maxSequences: 2 }, /^The LLM is the bottleneck: its batch is full. It runs 2 requests at a time/],
    [{ cacheTokens: 250 }, /^The LLM is the bottleneck: its KV cache is full. It runs 2 requests at a time/],
  ] as const)('is the tightest limit of an LLM server with %j', async ([limit, reason]) => {
    const users = { part: 'open-clients', rate: '8/s', promptTokens: 100, outputTokens: 20, calls: 'llm' }
    const content = systemOf({ users, llm: { part: 'llm-server', ...limit } })
    expect(await reasonOf(content)).toMatch(reason)
    // An answer takes 20 steps of 16 ms on the idle server.
    expect((await questionOf(content)).objective.until.text).toMatch(/Latency <= 10s and llm.p99FirstToken <= 500ms$/)
  })

  it('is a hot copy where the average has room', async () => {
    expect(await reasonOf(shop('70/s', {}, 'hash'))).toMatch(/^The busiest copy of Web .* key to the same copy/)
  })

  it('is a slow dependency that holds the servers of its caller', async () => {
    const more = {
      fix: { 'database.servers': 100 },
      faults: [{ kind: 'slow', part: 'database', by: 10, at: '0s' }],
    }
    expect(await reasonOf(shop('50/s', more))).toMatch(
      /^Web is full of calls that wait for the database. A fault makes the database 10 times slower\./,
    )
  })

  it('is a fault where no part is full', async () => {
    const faults = [{ kind: 'crash', part: 'web.1', at: '20s', for: '10s' }]
    expect(await reasonOf(shop('20/s', { faults }))).toMatch(
      /^1\d % of the calls to Web fail. A fault takes 1 copy of Web down from 20 s to 30 s\.$/,
    )
  })
})

it('runs with each fault alone tell the harmful one from the harmless', async () => {
  const faults = [
    { kind: 'slow', part: 'database', by: 1.1, at: '15s', for: '2s' },
    { kind: 'crash', part: 'web.1', at: '20s', for: '10s' },
  ]
  const tried = async (rate: string): Promise<unknown[]> => {
    const shortfall = await examined(shop(rate, { faults }))
    const { diagnosis } = await tryFaults(shortfall, { executor: executorOf(shortfall.study.model) })
    return [diagnosis.sentences.at(-1), ...diagnosis.trials!]
  }
  expect(await tried('20/s')).toEqual([
    'These figures are from runs without the slowdown at 15\u00A0s.',
    'Without the faults, no run misses the objective.',
    'With only the slowdown at 15\u00A0s, no run misses it.',
    'With only the crash at 20\u00A0s, 2 of 2 runs miss it.',
  ])
  expect((await tried('150/s')).slice(1)).toEqual(['Without the faults, 2 of 2 runs miss the objective too.'])
})

describe('a balancer that prefers a dead copy', () => {
  it('is named, and a retry at another copy is enough', { tags: 'long' }, async () => {
    const system = {
      clients: { part: 'open-clients', rate: '50/s', calls: 'retry' },
      retry: { part: 'retry', attempts: 3, timeout: '1s', calls: 'balancer' },
      balancer: { part: 'balancer', policy: 'least-loaded', calls: 'web' },
      web: { part: 'station', servers: 4, work: 'exponential(40ms)', copies: 2 },
    }
    const content = systemOf(system, { faults: [{ kind: 'crash', part: 'web.1', at: '20s', for: '10s' }] })
    expect(await reasonOf(content)).toMatch(/so the balancer prefers it. Further attempts may go to the same copy/)
    expect(await reasonOf({ ...content, fix: { 'balancer.policy': 'random' } })).not.toMatch(/prefers/)
    const shortfall = await examined(content)
    const { value } = await findEnough(shortfall, { executor: executorOf(shortfall.study.model) }).next()
    expect(value).toMatchObject({ parameter: 'retry.nextServer', value: 'other' })
  })
})

it.for([
  [{}, { cpu: '200m' }, /^DB is overloaded\. .* 50 calls .* can handle 40\. .* its CPU limit\.$/],
  [{ pools: { db: 1 } }, { delay: '50ms' }, /^Web is overloaded\. .* can handle 33.3\. .* its connections to DB\.$/],
] as const)('a service with %j that calls one with %j is told its tightest limit', async ([web, db, reason]) => {
  const content = systemOf({
    clients: { part: 'open-clients', rate: '50/s', calls: 'web' },
    web: { part: 'service', copies: 2, work: '2ms', calls: 'db', ...web },
    db: { part: 'service', copies: 2, work: '10ms', ...db },
  })
  expect(await reasonOf(content)).toMatch(reason)
})

it('a control is named for all that the study derives from it', async () => {
  const derive = { 'database.servers': 'web.servers', 'clients.rate': '10 * database.servers' }
  const { study } = (await questionOf(shop('10/s', { derive }))).setting
  expect(controlLabel(study, 'web.servers')).toMatch(/\(web and database\) \(also sets requests per second\)$/)
  expect(controlLabel(study, 'clients.rate')).toBe('Requests per second')
})

describe('a system that meets its objective', () => {
  it('is told how far its busiest part is from full', async () => {
    const content = systemOf({
      clients: { part: 'open-clients', rate: '50/s', calls: 'database' },
      database: { part: 'station', servers: 2, work: '10ms' },
    })
    expect(await reasonOf(content)).toMatch(/database, is 2\d % busy. Its 2 servers can handle 200 .*, 4 times as/)
  })

  it('is told that it lives on the reserve of a quota', async () => {
    const content = systemOf({
      clients: { part: 'open-clients', rate: '12/s', calls: 'quota' },
      quota: { part: 'rate-limiter', policy: 'quota', requestsPerMinute: 500, calls: 'server' },
      server: { part: 'station', work: '1ms' },
    })
    expect(await reasonOf(content)).toMatch(/^It holds. The quota lets through 1[3-5]0 % .* That cannot last/)
  })

  it('catches up after a fault if even all attempts fit', async () => {
    expect(await reasonOf(storm(2))).toMatch(/^The database catches up.* 12 requests × 2 attempts = 24 calls/)
  })

  it('is not said to hold while its requests fail', async () => {
    const lesson = { story: 'a', try: 'b', set: { 'web.copies': 4 }, answer: 'c', objective: 'database.calls < 100' }
    const faults = [{ kind: 'fail', part: 'database', at: '0s' }]
    expect(await reasonOf(shop('20/s', { lesson, faults }))).toMatch(/^It meets the .* 100 % of the requests fail\.$/)
  })
})

describe('what would be enough', () => {
  it("can be another level of a factor of the study's own", async () => {
    const derive = { 'database.servers': "size == 'small' ? 1 : 9" }
    const { setting } = await questionOf(
      shop('10/s', { vary: { size: ['large', 'small'] }, fix: { size: 'small' }, derive }),
    )
    const [study] = await withOwnFactors(setting)
    expect([study, study.at({ size: 'large' })].map(({ values }) => values['database.servers'])).toEqual([1, 9])
  })

  it('is not to give up on the requests that are slow', { tags: 'long' }, async () => {
    const lesson = {
      story: 'a',
      try: 'b',
      set: { 'retry.attempts': 1 },
      answer: 'c',
      objective: 'clients.meanLatency < 100ms',
    }
    const system = {
      clients: { part: 'open-clients', rate: '20/s', calls: 'retry' },
      retry: { part: 'retry', attempts: 9, backoff: 'fixed', backoffBase: '1s', calls: 'server' },
      server: { part: 'station', work: '1ms' },
    }
    const shortfall = await examined(
      systemOf(system, { lesson, faults: [{ kind: 'fail', part: 'server', share: '30%', at: '0s' }] }),
    )
    expect(shortfall.diagnosis.missed).toHaveLength(2)
    expect((await findEnough(shortfall, { executor: executorOf(shortfall.study.model) }).next()).value).toBeUndefined()
  })

  it('meets the objective in every run, and one step less does not', { tags: 'long' }, async () => {
    const shortfall = await examined(storm(3))
    const found: Enough[] = []
    for await (const one of findEnough(shortfall, { executor: executorOf(shortfall.study.model) })) found.push(one)
    expect(found.map(({ parameter }) => parameter)).toEqual(['retry.attempts', 'database.servers', 'clients.rate'])
    const missed = async (parameter: string, value: number): Promise<number> =>
      (await examined({ ...storm(3), fix: { 'retry.attempts': 3, [parameter]: value } })).diagnosis.missed.length
    const less: Record<string, number> = { 'retry.attempts': 1, 'database.servers': -1, 'clients.rate': 0.1 }
    for (const { parameter, value } of found) {
      expect(await missed(parameter, Number(value))).toBe(0)
      expect(await missed(parameter, Number((Number(value) + less[parameter]!).toFixed(1)))).toBeGreaterThan(0)
    }
  })
})

it(
  'a lost zone is blamed on no single service, and earlier readiness checks are enough',
  { tags: 'long' },
  async () => {
    const service = { part: 'service', copies: 2, work: '1ms' }
    const system = {
      clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
      web: { ...service, calls: 'db' },
      db: service,
    }
    const shortfall = await examined(
      systemOf(system, { zones: ['a', 'b'], faults: [{ kind: 'crash', zone: 'a', at: '20s', for: '9s' }] }),
    )
    expect(shortfall.diagnosis.headline).toBe('Calls go to dead copies of 2 services.')
    const { value } = await findEnough(shortfall, { executor: executorOf(shortfall.study.model) }).next()
    expect(value).toMatchObject({ parameter: 'web.notReadyAfter', twins: ['db.notReadyAfter'] })
  },
)

it.for([
  [{ size: 10 }, true],
  [{ hitRatio: 1 }, undefined],
] as const)('the capacity in front of a cache with %j is a best case: %s', async ([cache, is]) => {
  const { diagnosis } = await examined(
    systemOf({
      clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
      web: { part: 'station', work: '100ms', calls: 'cache' },
      cache: { part: 'cache', ...cache, calls: 'db' },
      db: { part: 'station', work: '1ms' },
    }),
  )
  expect(diagnosis.seen.overloads.map(({ isBestCase }) => isBestCase)).toEqual([is])
})

it.for([
  ['p99Latency <= 300ms', '5%', true],
  ['meanLatency <= 100ms', '50%', true],
  ['p99Latency <= 5ms', '0.1%', undefined],
] as const)('a slow callee is why %s is missed, if %s of the requests call it: %s', async ([until, share, is]) => {
  const { study, diagnosis } = await examined(
    systemOf({
      clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
      web: { part: 'service', cores: 1, work: '10ms', calls: [{ to: 'bank', share }] },
      bank: { part: 'service', work: '0s', delay: '800ms' },
    }),
  )
  const { objective } = criterionOf(study, { until: `clients.${until}` })
  const { part, isServiceTime } = diagnose(study.model, diagnosis.runs, objective)
  expect([part, isServiceTime]).toEqual([is && 'bank', is])
})

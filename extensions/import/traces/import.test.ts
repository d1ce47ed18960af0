import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { RandomStream } from '../../../engine/index.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import type { CpuUsage, Workload } from '../cluster/cluster.ts'
import { inMemory } from '../../../experiments/inputs/measurements/logs/lines.ts'
import { readSpans } from '../../../experiments/inputs/measurements/traces/read-spans.ts'
import { doubtsAt } from '../../../experiments/study/doubts.ts'
import { demandsOf } from '../../../experiments/study/imported.ts'
import { draftOf, type Evidence } from './draft.ts'
import { importTraces } from './import.ts'
import { studyText } from './study-text.ts'
import { randomStudy, read, spansOf, structureOf } from './testing/round-trip.ts'

/** Spans as `id parent service name kind start end status`, in ms. Request i begins at second i unless `at` says otherwise. */
function table(count: number, spans: (i: number) => string[], at = (i: number) => i) {
  const rows = Array.from({ length: count }, (_, i) =>
    spans(i).map((span) => {
      const [id, parent, service, name, kind, start, end, status = ''] = span.split(' ')
      return [
        `t${i}`,
        id,
        parent,
        service,
        name,
        kind,
        ...[start, end].map((ms) => 1.7e12 + 0.5 + 1000 * at(i) + +ms!),
        status,
      ].join()
    }),
  )
  const text = ['trace_id,span_id,parent_id,service,name,kind,start_ms,end_ms,status', ...rows.flat()].join('\n')
  return readSpans([{ path: 'spans.csv', text: inMemory(text) }])
}

function drafted(spans: ReturnType<typeof table>, evidence: Evidence = {}) {
  const draft = draftOf(spans, evidence)
  return { ...parse(studyText(draft)).system, notes: draft.notes.join('\n') }
}

const root = 'a - web page server 0 100'
const call = (id: string, to: string, start: number, end: number, status = '') => [
  `${id} a web ${to} client ${start} ${end} ${status}`,
  `${id}s ${id} ${to} get server ${start + 1} ${end - 1}`,
]
const inSequence = (names: string) => [
  root,
  ...names.split('').flatMap((to, i) => call(`c${i}`, to, 10 * i, 10 * i + 8)),
]
const modelOf = async (system: string) => (await read(`system: { ${system} }`)).model

const byService = <T>(all: Record<string, T>) => ({
  services: new Map(Object.entries(all)),
  joins: new Map(),
  notes: [],
})
const usageOf = (web: CpuUsage[]): Evidence => ({ cluster: () => ({ cpu: byService({ web }) }) })
const stating = (all: Record<string, Workload>): Evidence => ({ cluster: () => ({ manifests: byService(all) }) })

describe('imperfect traces', () => {
  const whole = [root, ...call('b', 'db', 10, 40)]
  it.each<[string, (i: number) => string[]]>([
    ['Duplicates', () => [...whole, whole[2]!]],
    ['Clock skew', () => whole.with(2, 'bs b db get server 511 539')],
    ['Missing server spans', (i) => (i % 10 === 0 ? whole.slice(0, 2) : whole)],
    ['Missing parents', () => [root, 'bs b db get server 10 40']],
    ['Missing roots', (i) => (i === 0 ? whole.slice(2) : whole)],
    ['Calls without their endpoint', () => [...whole, 'x y billing pay client 50 60']],
    ['Sidecars', () => ['p - web.shop ingress server 0 100', 'a p web page server 1 99', ...whole.slice(1)]],
    ['Callers without spans', () => whole.with(0, 'a x web page server 0 100')],
  ])('give the same study, and a note: %s', (note, spans) => {
    const { web, db, users, notes } = drafted(table(40, spans))
    expect([web.endpoints, db.endpoints]).toEqual([
      { page: { delay: '70ms', calls: ['db.get'] } },
      { get: { delay: '30ms' } },
    ])
    expect([users.rate, users.calls]).toEqual(['1/s', { 'web.page': '100%' }])
    expect(notes).toContain(note)
  })

  it('keep the load of retries, and of calls that outlast their caller', () => {
    const { web, notes } = drafted(
      table(20, () => [
        root,
        ...call('b', 'db', 0, 10, 'error'),
        ...call('c', 'db', 20, 30),
        ...call('d', 'mail', 90, 500),
      ]),
    )
    expect(web.endpoints.page).toEqual({
      delay: '80ms',
      calls: [
        { to: 'db.get', times: 2 },
        { to: 'mail.get', async: true },
      ],
    })
    expect(notes).toContain('20 repeated attempts')
  })

  it('keep parallel calls whose client spans are missing', () => {
    const { web } = drafted(table(20, () => [root, 'b x cart get server 10 50', 'c y ads get server 11 40']))
    expect(web.endpoints.page.calls).toEqual([{ together: ['cart.get', 'ads.get'] }])
  })

  it('give the rate without pauses, probes and sampling', () => {
    const spans = table(
      40,
      (i) => [i % 2 ? root : 'a - web /healthz server 0 1'],
      (i) => i + (i < 20 ? 0 : 9000),
    )
    expect(drafted(spans, { sampling: 0.1 })).toMatchObject({ users: { rate: '5/s' }, jobs: { rate: '5/s' } })
  })

  it('give the rate of several short exports', () => {
    const spans = table(
      300,
      () => [root],
      (i) => i / 4 + 8 * Math.floor(i / 60),
    )
    expect(drafted(spans).users.rate).toBe('4/s')
  })

  it('have the background work of a service as jobs', () => {
    const spans = table(60, (i) =>
      i % 3 ? [root] : [`a - web poll ${i % 2 ? 'client' : 'internal'} 0 900`, 'b a queue get server 1 899'],
    )
    expect(drafted(spans)).toMatchObject({ users: { calls: { 'web.page': '100%' } }, jobs: { rate: '0.333/s' } })
  })

  it('cannot write anything but comments into the study', async () => {
    const text = studyText(
      draftOf(
        table(4, () => ['a - users\u2028x:{#} $(rm)\u0085&*a server 0 9', 'b a true constructor server 1 2']),
        {},
      ),
    )
    expect(structureOf((await read(text)).model.system!)).toEqual([
      '1 true2.constructor2: ',
      '1 usersX.rmA: true2.constructor2',
    ])
  })
})

describe('the structure', () => {
  it('has a callee in several places, and a loop', () => {
    const { calls } = drafted(table(10, () => inSequence('xyxzpqpq'))).web.endpoints.page
    expect(calls).toEqual(['x.get', 'y.get', 'x.get', 'z.get', { calls: ['p.get', 'q.get'], times: 2 }])
  })

  it('has an endpoint for each route behind one name', () => {
    const { endpoints } = drafted(table(60, (i) => inSequence(i % 3 ? 'xy' : 'xz'))).web
    expect(Object.values<{ calls: string[] }>(endpoints).map(({ calls }) => calls.join())).toEqual([
      'x.get,y.get',
      'x.get,z.get',
    ])
  })

  it('has a choice where calls below the entry exclude each other', () => {
    const inner = (id: string, to: string, at: number) => [
      `${id} a api get server ${at} ${at + 9}`,
      `${id}s ${id} ${to} get server ${at + 1} ${at + 5}`,
    ]
    const spans = table(200, (i) => [
      root,
      ...inner('b', i % 2 ? 'x' : 'y', 0),
      ...inner('c', i % 4 < 2 ? 'x' : 'y', 20),
    ])
    const [{ calls, exclusive }] = drafted(spans).api.endpoints.get.calls
    expect([exclusive, calls.map(({ to }: { to: string }) => to).sort()]).toEqual([true, ['x.get', 'y.get']])
  })

  it('has exactly one of parallel calls go on, where the traces have', async () => {
    const spans = table(300, (i) => [
      root,
      ...['p', 'q', 'r'].map((name, k) => `${name} a api ${name} server 1 ${k === i % 3 ? 90 : 20}`),
      `s ${'pqr'[i % 3]} store save server 30 80`,
    ])
    const { model } = await read(studyText(draftOf(spans, {})))
    const { responses } = simulate(model, { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon: 500 })
    expect(responses['users.meanLatency']).toBeCloseTo(0.1, 3)
    expect(responses['store.calls']).toBeCloseTo(responses['web.calls']!, 2)
  })

  it('keeps the default retries of a sidecar for the calls that no route names', () => {
    const traffic = new Map([['web', { route: { deadline: '5s' } }]])
    const system = drafted(
      table(20, () => inSequence('xy')),
      stating({ web: { hasSidecar: true }, x: { traffic } }),
    )
    expect(system.web).toMatchObject({
      client: { attempts: 1 },
      endpoints: { page: { calls: ['toX.get', 'toY.get'] } },
    })
    expect(system.toY).toEqual({ part: 'retry', like: 'istio', calls: 'y' })
  })

  it('has no correlation where a request makes one call', () => {
    expect(drafted(table(4400, (i) => [`a - web page server 0 ${1 + (i % 17)}`])).web).not.toHaveProperty('correlation')
  })

  it('is a sequence where a clock in milliseconds makes short calls overlap', () => {
    const spans = () => ['a - web page server 0.5 9', 'b a cache get server 1.5 1.9', 'c a db get server 1.5 6']
    expect(drafted(table(10, spans)).web.endpoints.page.calls).toEqual(['cache.get', 'db.get'])
  })

  it('folds rare endpoints', () => {
    const { users } = drafted(table(20, (i) => [root.replace('page', ['one', 'two'][i] ?? 'page')]))
    expect(users.calls).toEqual({ 'web.page': '90%', 'web.other': '10%' })
  })

  it.each([1, 8])('of the random system %i comes back', { tags: 'long' }, async (seed) => {
    const { model } = await read(randomStudy(seed))
    const imported = await read(studyText(draftOf(spansOf(model, 100), {})))
    expect(structureOf(imported.model.system!)).toEqual(structureOf(model.system!))
  })
})

describe('capacity', () => {
  const cpuOf = (samples: { from: number; to: number; cores: number }[], limit: number): Evidence =>
    usageOf([{ limit, samples: samples.map((one) => ({ ...one, pods: new Map([['web-0', one.cores]]) })) }])
  const steady = (pods: Record<string, number>, limit = 1, name?: string) => ({
    name,
    limit,
    samples: [{ from: NaN, to: NaN, pods: new Map(Object.entries(pods)) }],
  })
  /** Ten requests a second. */
  const tenASecond = table(
    600,
    () => [root],
    (i) => i / 10,
  )

  it.each<[string, number, number, Record<string, number>]>([
    ['deleted pods', 2, 30, { 'web-0': 0.15, 'web-1': 0.15, 'web-2': 0, 'web-3': 0 }],
    ['idle pods', 1, 50, { 'web-0': 0.5, 'web-1': 0.005, 'web-2': 0.005 }],
  ])('does not count %s', (_, copies, work, pods) => {
    expect(drafted(tenASecond, usageOf([steady(pods)])).web).toMatchObject({
      copies,
      endpoints: { page: { work: `${work}ms` } },
    })
  })

  /** Two samples of half a minute for each pod. */
  const twice = (pods: Record<string, number[]>) =>
    draftOf(
      tenASecond,
      usageOf([
        {
          limit: 1,
          samples: [0, 1].map((i) => ({
            from: 1.7e9 + 30 * i,
            to: 1.7e9 + 30 * (i + 1),
            pods: new Map(Object.entries(pods).map(([pod, cores]) => [pod, cores[i]!])),
          })),
        },
      ]),
    ).services[0]!.sizes

  it('counts one ReplicaSet while rate() fades after a deploy, and both if they go on', () => {
    const old = 'web-579b9bff58-t2dbm'
    const next = 'web-6d8f7c9b54-x2k4p'
    expect(twice({ [old]: [0.2, 0.1], [next]: [0.1, 0.2] }).copies[0]).toBe(1)
    expect(twice({ [old]: [0.2, 0.2], [next]: [0.2, 0.2] }).copies[0]).toBe(2)
  })

  it('is that of a hot spot that moves', () => {
    expect(twice({ 'web-0': [0.5, 0.1], 'web-1': [0.1, 0.5] }).skew).toBeCloseTo(0.5 / 0.3)
  })

  it('has the CPU time of a load that may have stopped in the pauses', () => {
    const spans = table(
      1200,
      () => [root],
      (i) => i / 30 + 20 * Math.floor(i / 300),
    )
    const samples = [-1, 0, 1, 2, 3, 4].map((i) => ({ from: 1.7e9 + 30 * i, to: 1.7e9 + 30 * (i + 1), cores: 0.12 }))
    // 1200 calls in the 100 s from the first to the last.
    expect(drafted(spans, cpuOf(samples, 1)).web.endpoints.page.work).toBe('10ms')
  })

  /** Ten requests a second, of which each needs one of two places for 100 ms. */
  function inTurn(spans: (start: number, isOdd: boolean) => string[]) {
    const free = [0, 0]
    const random = new RandomStream('pool', 'arrivals')
    const starts = Array.from({ length: 1200 }, () => 120 * random.uniform01()).sort((a, b) => a - b)
    const ofRequest = (i: number) => {
      const k = Number(free[1]! < free[0]!)
      const now = 1000 * starts[i]!
      const start = Math.max(free[k]! - now, 1)
      free[k] = now + start + 100
      return spans(start, random.uniform01() < 0.5)
    }
    return table(1200, ofRequest, (i) => starts[i]!)
  }

  it('has the threads of a callee once, if two services call it', () => {
    const { x, y, db } = drafted(
      inTurn((start, isOdd) => [
        `a - ${isOdd ? 'x' : 'y'} page server 0 ${start + 101}`,
        `b a db get server ${start} ${start + 100}`,
      ]),
    )
    expect([x.pools, y.pools, db.threads]).toEqual([undefined, undefined, 2])
  })

  it('ends at a pool for several callees, which a study cannot have', () => {
    const spans = inTurn((start, isOdd) => [
      `a - web page server 0 ${start + 101}`,
      ...call('b', isOdd ? 'x' : 'y', start, start + 100),
    ])
    expect(draftOf(spans, {}).services[0]!.otherFullAt).toBeCloseTo(2, 0)
  })

  it('is that of the busiest pod and its fullest container', { tags: 'long' }, async () => {
    const limitsOf = async (...containers: CpuUsage[]) => {
      const { limits, text } = await importTraces(tenASecond, read, usageOf(containers))
      const study = await read(text)
      const doubts = (set: object) => doubtsAt(study, resolveParameters(study.model, { ...set }).values).join()
      const { capacity, wanted } = demandsOf(study.model, resolveParameters(study.model, {}).resolved).at(-1)!
      expect(capacity / wanted).toBeCloseTo(limits[0]!.fullAt, 1)
      return { fullAt: limits[0]!.fullAt, doubts }
    }
    expect((await limitsOf(steady({ 'web-0': 0.22, 'web-1': 0.18 }))).fullAt).toBeCloseTo(1 / 0.22, 1)
    const hot = await limitsOf(steady({ 'web-0': 0.25, 'web-1': 0.05, 'web-2': 0.05 }))
    expect(hot.fullAt).toBeCloseTo(4, 1)
    expect(hot.doubts({ 'web.cpu': 2 })).not.toContain('imported.uneven')
    expect(hot.doubts({ 'web.copies': 4 })).toContain('imported.uneven')
    const meshed = await limitsOf(steady({ 'web-0': 0.2 }, 1, 'web'), steady({ 'web-0': 0.1 }, 0.3, 'istio-proxy'))
    expect(meshed.fullAt).toBeCloseTo(3, 1)
    expect(meshed.doubts({ 'web.cpu': 2, 'users.rate': 30 })).not.toContain('imported.otherLimits')
    expect(meshed.doubts({ 'web.cpu': 2, 'users.rate': 45 })).toContain('imported.otherLimits')
  })

  it('has a pool that one request fills, and one that all copies share if the spans name none', () => {
    // Each request makes six calls of 25 ms at once, and two workers take them in turn.
    const free = [0, 0]
    const random = new RandomStream('pool', 'arrivals')
    const starts = Array.from({ length: 400 }, () => 120 * random.uniform01()).sort((a, b) => a - b)
    const at = (i: number) => starts[i]!
    const spans = table(
      400,
      (i) => {
        const calls = Array.from({ length: 6 }, (_, k) => {
          const start = Math.max(free[k % 2]!, 1000 * at(i) + 5)
          free[k % 2] = start + 21 + ((7 * i + 3 * k) % 9)
          return [start, free[k % 2]!].map((time) => time - 1000 * at(i))
        })
        return [
          `a - web page server 0 ${Math.max(...calls.flat()) + 1}`,
          ...calls.map((times, k) => `c${k} a maps get server ${times.join(' ')}`),
        ]
      },
      at,
    )
    expect(drafted(spans).web).toMatchObject({
      pools: { maps: 2 },
      endpoints: { page: { calls: [{ to: 'maps.get', times: 6, parallel: true }] } },
    })
    expect(drafted(spans, stating({ web: { replicas: 3 } })).poolMaps).toEqual({
      part: 'bulkhead',
      size: 2,
      calls: 'maps',
    })
  })

  it('has no CPU time from samples that are mostly outside a load test', () => {
    const samples = [0, 0.2, 0.2, 0].map((cores, i) => ({ from: 1.7e9 + 60 * i - 95, to: 1.7e9 + 60 * i - 35, cores }))
    expect(
      drafted(
        table(50, () => [root]),
        cpuOf(samples, 1),
      ).notes,
    ).toContain('The CPU usage of web is left out')
  })

  it('is uneven where one copy has most of the calls', { tags: 'long' }, async () => {
    const model = await modelOf(
      `users: { part: open-clients, calls: lb }, lb: { part: balancer, policy: random, weights: '9:1', calls: web }, web: { part: service, copies: 2 }`,
    )
    expect(draftOf(spansOf(model, 40), {}).services.map(({ sizes }) => sizes.isUneven)).toEqual([false, true])
  })

  it('has the CPU time of each endpoint where their rates vary, and the idle usage', () => {
    const counts = Array.from({ length: 30 }, (_, i) => [2 + (i % 7), 1 + ((3 * i) % 5)] as const)
    const requests = counts.flatMap(([a, b], second) =>
      Array.from({ length: a + b }, (_, i) => ({ at: second + i / 20, name: i < a ? 'small' : 'large' })),
    )
    const spans = table(
      requests.length,
      (i) => [root.replace('page', requests[i]!.name)],
      (i) => requests[i]!.at,
    )
    const samples = counts.map(([a, b], i) => ({
      from: 1.7e9 + i,
      to: 1.7e9 + i + 1,
      cores: 0.2 + 0.008 * a + 0.04 * b,
    }))
    // A fifth of the limit is idle usage, so a call takes 5/4 of its own time from the whole.
    expect(drafted(spans, cpuOf(samples, 1)).web.endpoints).toMatchObject({
      small: { work: '10ms' },
      large: { work: '50ms' },
    })
  })

  it.each([
    ['pools: { db: 3 },', { db: 3 }],
    ['', undefined],
  ])('has a pool only where there is one: %s', async (pools, found) => {
    const model = await modelOf(
      `users: { part: open-clients, rate: 40, calls: web }, web: { part: service, work: exponential(5ms), ${pools} calls: db }, db: { part: service, work: exponential(50ms) }`,
    )
    expect(drafted(spansOf(model, 30)).web.pools).toEqual(found)
  })

  it('doubts what more CPU gains if the usage leaves some throttling unexplained', { tags: 'long' }, async () => {
    const model = await modelOf(
      'users: { part: open-clients, rate: 20, calls: web }, web: { part: service, cpu: 200m, work: exponential(6ms), delay: exponential(10ms) }',
    )
    const { text } = await importTraces(spansOf(model, 300), read, cpuOf([{ from: NaN, to: NaN, cores: 0.11 }], 0.2))
    const study = await read(text)
    const isDoubted = (set: object) =>
      doubtsAt(study, resolveParameters(study.model, { ...set }).values).some((one) =>
        one.includes('imported.throttled'),
      )
    expect([{}, { 'web.cpu': 2 }, { 'web.copies': 2 }].map(isDoubted)).toEqual([false, true, true])
  })

  it(
    'takes the queueing out of the times, and doubts a higher load only for what was not measured',
    { tags: 'long' },
    async () => {
      const model = await modelOf(
        'users: { part: open-clients, rate: 20, calls: web }, web: { part: service, cpu: 200m, work: exponential(6ms), calls: db }, db: { part: service, work: 5ms }',
      )
      const { text, fit, limits } = await importTraces(
        spansOf(model, 400),
        read,
        cpuOf([{ from: NaN, to: NaN, cores: 0.12 }], 0.2),
      )
      expect([fit, limits]).toEqual([
        'fits',
        [{ part: 'web', parameter: 'cpu', copies: 1, fullAt: expect.closeTo(1 / 0.6, 1) }],
      ])
      const study = await read(text)
      const doubts = (set: object) => doubtsAt(study, resolveParameters(study.model, { ...set }).values)
      expect(doubts({ 'users.rate': 30 })).toEqual([expect.stringContaining('The capacity of db is unknown')])
      expect([doubts({}), doubts({ 'users.rate': 30, 'db.cores': 1, 'db.work': '1ms' })]).toEqual([[], []])
    },
  )
})

it('does not fit where the times of different services rise together', { tags: 'long' }, async () => {
  const slow = (i: number) => (i % 4 === 0 ? 100 : 3)
  const spans = (i: number) => [
    `a - web page server 0 ${5 * slow(i)}`,
    ...'vwxyz'.split('').flatMap((to, k) => call(`c${k}`, to, k * slow(i), (k + 1) * slow(i))),
  ]
  expect(await importTraces(table(600, spans), read)).toMatchObject({
    fit: 'does not fit',
    cause: expect.stringContaining('The times of different services rise together'),
  })
})

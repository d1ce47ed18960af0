import { describe, expect, it } from 'vitest'
import { partKinds, system } from '../../../models/parts/index.ts'
import { readStudy, type Study, type StudyLibrary } from '../study.ts'
import { refuseIdle } from '../factors/stated-values.ts'
import { StudyText } from '../text/text.ts'
import { asResolved } from '../resolved.ts'

const library: StudyLibrary = {
  modelNames: async () => [],
  findModel: async (name) => {
    throw new Error(name)
  },
  systems: async () => ({
    kinds: partKinds,
    addCode: async () => {},
    find: async (described) => ({ model: system(described) }),
  }),
  readText: (path) => (path === 'work.csv' ? '0.1\n0.2\n' : undefined),
}

const parts = `  clients: { part: open-clients, rate: 200/s, calls: balancer }
  balancer: { part: balancer, calls: web }
  web: { part: station, copies: 4, work: exponential(30ms), calls: database, only: { 1: { work: 300ms } } }
  database: { part: station, servers: 16 }
`
const read = (systemText: string, more = ''): Promise<Study> =>
  readStudy('My shop!', new StudyText('shop.yaml', `title: Shop\nsystem:\n${systemText}${more}`), library)

describe('a system in a study', () => {
  it('becomes a model whose parameters and metrics have the names of the parts', async () => {
    const { model, points, description } = await read(
      parts,
      'vary: { web.copies: [2, 4] }\nmeasure: [web.utilisation]\n',
    )
    expect(description.model).toBe('system/my-shop')
    expect(points.map((point) => point['web.copies'])).toEqual([2, 4])
    expect(model.parameters).toMatchObject({
      'web.work': { default: 'exponential(0.03)' },
      'web.copies': { default: 4 },
    })
    expect(model.parameters).not.toHaveProperty('database.copies')
  })

  it('takes laws from files', async () => {
    const { model } = await read(parts.replace('exponential(30ms)', 'trace(work.csv)'))
    expect(model.parameters['web.work']!.default).toMatch(/^trace\(work\.csv@[0-9a-f]{16}\)$/)
  })

  it.each([
    ['part: balancer', 'part: balancr', '4:21: there is no part "balancr". Did you mean "balancer"? Parts: '],
    ['calls: database', 'calls: databse', '5:68: there is no part "databse" in the system. Did you mean "database"?'],
    ['calls: balancer', 'calls: web', '3:54: web has copies, and clients does not choose among them; put a balancer'],
    ['calls: balancer', 'calls: clients', '3:54: clients cannot be called (open-clients)'],
    ['servers: 16', 'servers: 0', '6:39: system.database.servers is 0; expected an integer >= 1'],
    ['servers: 16', 'severs: 16', '6:30: a station has no "severs". Did you mean "servers"?'],
    ['servers: 16', 'severs: 16', 'byClass. For details: meanwhile describe station'],
    ['servers: 16', 'calls: database', '6:37: the calls form an endless cycle: database -> database'],
    [', calls: balancer', '', '3:3: "calls" is missing: an open-clients calls another part'],
    [
      'calls: database',
      'calls: [{ to: database, share: 0% }]',
      '5:92: share is "0%"; expected more than 0 and at most 100%',
    ],
    ['only: { 1:', 'only: { one:', '"one" is not a copy number; expected an integer >= 1'],
    ['  database:', '  other: { part: station }\n  database:', '6:3: no part calls other'],
  ])('where %s is %s, is explained with its place', async (right, wrong, message) => {
    await expect(read(parts.replace(right, wrong))).rejects.toThrow(message)
  })

  it('may call in a circle that some jobs leave', async () => {
    await expect(read(parts.replace('servers: 16', 'calls: [{ to: database, share: 50% }]'))).resolves.toBeDefined()
  })
})

describe('classes of requests in a study', () => {
  const classes = `  clients: { part: open-clients, class: { a: 75%, b: 25% }, byClass: { b: { priority: 1 } }, calls: web }
  web: { part: station, discipline: priority }
`

  it('have parameters and metrics with the class in their names', async () => {
    const { points, description } = await read(
      classes,
      'vary: { clients.b.priority: [1, 2] }\nmeasure: [clients.b.success]',
    )
    expect(points.map((point) => point['clients.b.priority'])).toEqual(['deterministic(1)', 'deterministic(2)'])
    expect(points[0]!['clients.class']).toBe('a 75%, b 25%')
    expect(description.metrics).toHaveLength(1)
  })

  it.each([
    ['byClass: { b:', 'byClass: { c:', '3:72: clients sends no requests of the class "c".'],
    ['b: 25%', 'b: 20%', '(adds up to 95%, not 100%)'],
    ['{ a: 75%, b: 25% }', '"a, b"', '(has no fraction for a)'],
    ['{ a: 75%, b: 25% }', '"b 50%, b 50%"', '(has b twice)'],
    ['a: 75%', 'A-1: 75%', '(has "A-1", and a name is letters and digits that begin in lower case)'],
    ['{ priority: 1 }', '{ rate: 1 }', '3:77: "rate" of an open-clients cannot differ by class. These can: keys, size'],
    ['{ b: { priority: 1 } }', '{ priority: 1 }', 'priority is 1; expected a map of parameters'],
  ])('where %s is %s, are explained with the place', async (right, wrong, message) => {
    await expect(read(classes.replace(right, wrong))).rejects.toThrow(message)
  })
})

describe('the settings of products in a study', () => {
  const shop = `  clients: { part: open-clients, class: { read: 75%, write: 25% }, calls: retry }
  retry: { part: retry, calls: balancer }
  balancer: { part: balancer, calls: web }
  web: { part: station, copies: 4 }
`

  it.each([
    [
      'balancer, like: libuv',
      '5:37: libuv is a preset of other parts: station. Presets of a balancer: nginx, haproxy, envoy',
    ],
    ['balancer, like: ngnix', '5:37: there is no preset "ngnix". Did you mean "nginx"? Presets of a balancer: nginx, '],
    [
      'open-clients, like: libuv',
      '3:40: libuv is a preset of other parts: station. Remove "like": an open-clients has no presets',
    ],
    [
      'retry, like: nginx, backoff: fixed',
      /4:47: .* retry.backoff is fixed, which contradicts like: nginx. The next server is tried at once. Expected none; remove backoff or like.\n/,
    ],
    [
      'retry, like: nginx, backoffBase: 1s',
      '4:38: "retry.backoffBase" contradicts like: nginx, which sets backoff to none: it needs retry.backoff = ',
    ],
    [
      'station, byClass: { raed: { work: 1s } }',
      '6:36: no client has the class "raed". Did you mean "read"? Classes: read, write',
    ],
    [
      'balancer, byClass: { read: { policy: random } }',
      '5:31: a balancer treats all classes of requests alike; remove "byClass"',
    ],
  ])('such as %s, are explained with the place', async (wrong, message) => {
    const text = shop.replace(`part: ${wrong.split(',')[0]}`, `part: ${wrong}`)
    await expect(read(text)).rejects.toThrow(message)
  })

  it('may not have a fallback call itself', async () => {
    const text = shop.replace('part: retry, calls: balancer', 'part: fallback, calls: [balancer, retry]')
    await expect(read(text)).rejects.toThrow('4:46: the fallback retry calls itself: retry -> retry')
  })

  it.each([
    ['1:2:3', '3 numbers, and balancer calls 4 services: the list is repeated. Give 4 numbers.'],
    ['1:2:3:4:5', '5 numbers, and balancer calls 4 services: the last has no effect.'],
  ])('refuse the weights %s of four servers', async (weights, message) => {
    const study = await read(shop.replace('part: balancer', `part: balancer, weights: '${weights}'`))
    expect(() => refuseIdle(asResolved(study))).toThrow(`:5:31: "balancer.weights" is ${weights}, ${message}`)
  })
})

describe('services in a study', () => {
  const shop = `  users: { part: open-clients, calls: { web.home: 80%, web.order: 20% } }
  web: { part: service, endpoints: { home: { calls: store.get }, order: { calls: [{ together: [store.get, store.put] }] } } }
  store: { part: service, cpu: 300m, endpoints: { get: { work: 1ms }, put: { work: 2ms } } }
defaults: { service: { copies: 3, cpu: 200m } }
zones: [a, b, c]
faults: [{ kind: crash, zone: a }, { kind: rollout, part: web }]
`

  it('vary a default in all services that do not state it', async () => {
    const { points, model } = await read(
      shop,
      'vary: { defaults.service.cpu: [100m, 1], defaults.service.client.like: [istio] }',
    )
    expect(points.map((point) => [point['web.cpu'], point['store.cpu'], point['web.client.attempts']])).toEqual([
      [0.1, 0.3, 3],
      [1, 0.3, 3],
    ])
    expect(Object.keys(model.metrics)).toEqual(expect.arrayContaining(['users.order.p99Latency', 'store.put.calls']))
  })

  it('give a station the keys of a CPU only where the study names one', async () => {
    const { model } = await read(parts, 'vary: { web.cpu: [100m, 1] }')
    expect(Object.keys(model.metrics).filter((name) => name.endsWith('.throttled'))).toEqual(['web.throttled'])
    expect(model.parameters).not.toHaveProperty(['database.cpu'])
  })

  it.each([
    ['store.put]', 'store.putt]', '4:107: store has no endpoint "putt". Did you mean "put"? It has: get, put'],
    ['calls: store.get', 'calls: store', '4:53: this call names no endpoint of store'],
    ['web.order:', 'web.buy:', '3:39: web has no endpoint "buy"'],
    ['20%', '30%', '3:39: the mix adds up to 110%'],
    ['work: 1ms', 'calls: web.home', '5:65: the calls form an endless cycle: store.get -> web.home -> store.get'],
    ['work: 1ms', 'calls: { to: web.home, share: 50%, times: poisson(3) }', 'Each call leads to 1.5 more'],
    ['cpu: 300m', 'cpu: 300', '5:32: system.store.cpu is 300 (means 300 cores); expected 300m for millicores'],
    ['cpu: 300m', 'copies: 2', '5:35: store has 2 copies for 3 zones'],
    ['cpu: 300m', 'timeout: 1s', '5:27: "timeout" says how a service calls others'],
    ['cpu: 300m', 'client: { timeout: 1s }', '5:27: store makes no calls'],
    ['cpu: 300m', 'pools: { web: 3 }', 'store does not call web'],
    ['zone: a', 'zone: d', '8:31: faults[0].zone is "d"; expected a zone with copies in it'],
    ['part: web }', 'part: web, maxSurge: 0%, maxUnavailable: 0 }', 'the rollout can never proceed'],
  ])('with "%s" as "%s" get one message', async (right, mistaken, message) => {
    await expect(read(shop.replace(right, mistaken))).rejects.toThrow(message)
  })

  it('refuse a chain of calls beyond the limit', async () => {
    const chain = Array.from({ length: 201 }, (_, i) => `  s${i}: { part: service, calls: s${i + 1} }\n`).join('')
    const text = `  users: { part: open-clients, calls: s0 }\n${chain}  s201: { part: service }\n`
    await expect(read(text)).rejects.toThrow('users begins a chain of 202 calls; the limit is 200')
  })
})

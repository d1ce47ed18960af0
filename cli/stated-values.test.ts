import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { replicate, sweep } from '../experiments/api/index.ts'
import { changesSince } from '../experiments/run/store/study-of-folder.ts'
import { loadWholeStudy } from '../experiments/study/files/load-study.ts'
import { singleRun } from '../experiments/study/files/named-model.ts'
import { simulate } from '../models/framework/index.ts'
import rpc from '../models/rpc/retries/model.ts'
import pool from '../models/threads/thread-pool/model.ts'
import { runHere } from './testing/run-here.ts'

const folder = scratchFolder('stated-values')
afterAll(() => folder[Symbol.dispose]())
const out = join(folder.path, 'out')

function study(text: string): string {
  const file = join(folder.path, 'study.yaml')
  writeFileSync(file, `${text}\n`)
  return file
}

const ofPool = (keys: string) => study(`model: threads/thread-pool\n${keys}`)
const system = (clients: string, middle: string) =>
  study(`system:
  clients: { part: open-clients, ${clients}, calls: middle }
  middle: { ${middle} }
  db: { part: station, servers: 50, work: 10ms }`)
const valuesOf = async (name: string, parameters: Record<string, string> = {}) =>
  (await singleRun(name, { parameters })).values
const short = ['--warm-up', '0s', '--horizon', '2s', '--replications', '2']

describe('a stated value selects the mode that its model declares', () => {
  it('at every level of a sweep, also at the default rate', async () => {
    const results = await sweep({
      model: pool,
      vary: { arrivalRate: [50, 300, 400] },
      run: { warmUp: 5, horizon: 105, replications: 3 },
    })
    // The capacity is 485/s, and the count of a Poisson process has a standard error of at most 0.9 % here.
    for (const arrivalRate of [50, 300, 400])
      expect(results.estimate('throughput', { arrivalRate }).estimate / arrivalRate).toBeCloseTo(1, 1)
  })

  it.each([
    ['rpc/retries', { clients: '40' }, { load: 'closed' }],
    ['rpc/retries', { think: '1s' }, { load: 'closed' }],
    ['threads/thread-pool', { arrivalRate: '300/s' }, { load: 'open' }],
    ['threads/thread-pool', { coreThreads: '2', queueLimit: '5' }, { growth: 'queue-first' }],
    ['servers/organisation', { think: '1s' }, { load: 'closed' }],
    // Zero selects nothing, nor does a value without a declaration.
    ['servers/organisation', { clients: '0' }, { load: 'open' }],
    ['rpc/retries', { ackLoss: '0' }, { semantics: 'at-least-once' }],
    ['threads/thread-pool', { coreTimeOut: 'false' }, { growth: pool.parameters.growth.default }],
  ])('in %s with %j', async (model, given, expected) => {
    expect(await valuesOf(model, given)).toMatchObject(expected)
  })

  it('in a setting of a study', async () => {
    expect(await valuesOf(ofPool('fix: { threads: 4 }'), { arrivalRate: '9/s' })).toMatchObject({ load: 'open' })
  })

  it('and run and sweep name that mode', async () => {
    const note = 'arrivalRate implies load=open.\n'
    expect((await runHere('run', 'threads/thread-pool', 'arrivalRate=50', ...short)).err).toContain(note)
    const file = ofPool('vary: { arrivalRate: [50/s, 60/s] }\nrun: { warmUp: 0s, horizon: 2s, replications: 2 }')
    const swept = await runHere('sweep', file, '--out', join(folder.path, 'implied'), '--executor', 'serial')
    expect(swept.err).toContain(note)
    expect((await runHere('run', file, 'load=open', ...short)).err).not.toContain('implies')
  })

  it.each([
    ['model: servers/organisation\nfix: { like: linux }', 'like=linux'],
    [
      'system:\n  c: { part: open-clients, calls: r }\n  r: { part: retry, like: envoy, calls: s }\n  s: { part: station, work: 1ms }',
      'r.like=envoy',
    ],
  ])('and the transport that a preset brings, unless it is stated: %s', async (text, cause) => {
    const on = (keys: string) => study(`${text}\nnetwork: { ${keys} }`)
    const note = `${cause} implies network.transport=tcp.\n`
    expect((await runHere('run', on('latency: 1ms'), ...short)).err).toContain(note)
    const sweeping = ['--out', join(folder.path, cause), '--executor', 'serial', ...short]
    expect((await runHere('sweep', on('latency: 1ms'), ...sweeping)).err).toContain(note)
    expect((await runHere('run', on('latency: 1ms, transport: tcp'), ...short)).err).not.toContain('network.transport')
  })

  it('for the faults of a model that has no delays of its own', async () => {
    const crash = '[{ kind: crash, role: server, at: 30s, for: 22s }]'
    const vary = { 'network.faults': ['none', crash] }
    const results = await sweep({ model: 'servers/organisation', vary, run: { replications: 1 } })
    const [calm, crashed] = results.summary.filter(({ metric }) => metric === 'throughput')
    // The server is down for 22 s of a run of 220 s.
    expect(crashed!.estimate / calm!.estimate).toBeCloseTo(0.9, 1)
  })

  it('in a search and in a program', async () => {
    const setting = await singleRun('threads/thread-pool', { parameters: {} })
    expect(setting.at({ arrivalRate: 50 }).values).toMatchObject({ load: 'open' })
    const { responses } = simulate(pool, { parameters: { arrivalRate: '50/s' }, warmUp: 5, horizon: 305 })
    expect(responses.throughput! / 50).toBeCloseTo(1, 1)
  })
})

describe('faults of RPC without a network', () => {
  const crash = '[{ kind: crash, role: server, at: 1s, for: 100ms }]'

  it.each([
    ['fixed', `network: { faults: ${crash} }`],
    ['varied', `fix: { like: grpc, deadline: 1s }\nvary: { network.faults: [none, '${crash}'] }`],
  ])('are in the results, which can be reproduced: %s', async (name, keys) => {
    const results = join(folder.path, `${name}-faults`)
    await runHere('sweep', study(`model: rpc/retries\n${keys}`), '--out', results, '--executor', 'serial', ...short)
    expect(readFileSync(join(results, 'runs.csv'), 'utf8')).toContain('kind: crash')
    expect(await runHere('reproduce', results, '--jobs', '1')).toMatchObject({ code: 0 })
  })

  it('do not admit a stated transport, which would not make the links reliable', () => {
    const parameters = { 'network.faults': crash, 'network.transport': 'tcp' }
    expect(() => simulate(rpc, { parameters })).toThrow(/network.transport needs a network/)
  })

  it('cannot name a site', () => {
    const parameters = { 'network.faults': '[{ kind: link, between: [clients, server] }]' }
    expect(() => simulate(rpc, { parameters })).toThrow(/only a matrix or a topology has sites/)
  })
})

describe('a value without effect', () => {
  it.each([
    ['fix: { load: closed }\nvary: { arrivalRate: [300/s, 100/s] }', /:3:9: "arrivalRate" has no effect while load is/],
    ['fix: { clients: 8, arrivalRate: 100/s }', /"arrivalRate" needs load = open, and "clients" needs load = closed/],
    ['fix: { arrivalRate: 10/s }\nvary: { creation: [0, 5ms, 50ms] }', /"creation" has no effect while keepAlive is/],
    ['fix: { like: java, coreThreads: 4, keepAlive: 1s }', /"keepAlive" has no effect while queueLimit is unlimited/],
    ['fix: { preemptionCost: 1ms }', /"preemptionCost" has no effect while quantum is unlimited/],
  ])('is refused before any run: %s', async (keys, message) => {
    const file = ofPool(keys)
    for (const words of [
      ['sweep', file, '--out', out],
      ['lint', file],
      ['best', file, '--metric', 'meanLatency', '--within', '5%', '--out', out],
      ['rare', file, '--list'],
    ])
      expect((await runHere(...words)).err).toMatch(message)
    expect(existsSync(out)).toBe(false)
  })

  it.each([
    ['p2p/chord', 'timeout=1s', 'failedFraction != 0'],
    ['p2p/chord', 'attempts=3', 'failedFraction != 0'],
    ['p2p/chord', 'atDead=give up', 'failedFraction != 0'],
    ['p2p/chord', 'headerBytes=100', 'protocol = running'],
    ['p2p/chord', 'walkBack=always', 'protocol = running'],
    ['p2p/kademlia', 'timeout=1s', 'failedFraction != 0'],
    ['p2p/pastry', 'timeout=1s', 'failedFraction != 0'],
    ['servers/organisation', 'synRetries=3', 'backlog != unlimited'],
    ['rpc/retries', 'ackLoss=0.2', 'semantics = exactly-once'],
    ['parts/station', 'station.quantum=5ms', 'station.discipline = round-robin'],
  ])('selects no mode by itself, and is refused: %s %s', async (model, value, needed) => {
    expect((await runHere('run', model, value)).err).toMatch(new RegExp(`^error: .* has no effect .*${needed}`))
  })

  it('is refused by plan, and as the parameter that limit searches', async () => {
    const file = system('rate: 1/s', 'part: retry, attempts: 3, backoff: none, backoffFactor: 3, calls: db')
    const planned = await runHere('plan', file, '--load', '2x', '--until', 'clients.meanLatency < 1s')
    expect(planned.err).toContain('"middle.backoffFactor" has no effect')
    const search = ['--set', 'load=closed', '--vary', 'arrivalRate', '--until', 'meanLatency < 1s']
    expect((await runHere('limit', 'threads/thread-pool', ...search)).err).toContain('"arrivalRate" has no effect')
  })

  it('is refused in a paper before any of its studies runs', async () => {
    writeFileSync(join(folder.path, 'first.yaml'), 'model: queueing/mmc\nrun: { warmUp: 0s, horizon: 9s }\n')
    ofPool('fix: { preemptionCost: 1ms }')
    const paper = join(folder.path, 'paper.yaml')
    writeFileSync(paper, 'studies: [first.yaml, study.yaml]\n')
    expect((await runHere('sweep', paper, '--out', out)).err).toContain('"preemptionCost" has no effect')
    expect(existsSync(out)).toBe(false)
  })

  it('is refused by a search for the cheapest design', async () => {
    const file = ofPool('fix: { load: closed, arrivalRate: 100/s }')
    const { err } = await runHere('best', file, '--minimise', 'threads', '--until', 'meanLatency < 1s')
    expect(err).toContain('"arrivalRate" has no effect')
  })

  it('is refused for keys that no part uses', async () => {
    const file = system('rate: 1/s, keys: "zipf(100, 0.9)"', 'part: balancer, calls: db')
    expect((await runHere('run', file, ...short)).err).toContain('"clients.keys" has no effect')
    expect((await runHere('run', file, 'middle.policy=hash', ...short)).out).toContain('throughput')
  })

  it('is refused by run and in programs', async () => {
    const { err } = await runHere('run', 'threads/thread-pool', 'arrivalRate=100', 'load=closed')
    expect(err).toBe('error: "arrivalRate" has no effect while load is closed: it needs load = open.\n')
    const parameters = { arrivalRate: 100, load: 'closed' } as const
    await expect(replicate(pool, { parameters })).rejects.toThrow('no effect')
    expect(() => simulate(pool, { parameters })).toThrow('no effect')
  })

  it.each([
    ['fix: { arrivalRate: 100/s }\nvary: { load: [open, closed] }', []],
    ['fix: { arrivalRate: 100/s }\nvariants: { a: { fix: { load: open } }, b: { fix: { load: closed } } }', []],
    ['fix: { arrivalRate: 100/s }', ['--set', 'load=closed']],
  ])('is fine if it matters elsewhere, or an option turns it off: %s %j', async (keys, options) => {
    const file = ofPool(keys)
    expect((await runHere('sweep', file, '--plan', '--out', out, ...options)).err).not.toContain('no effect')
    const chosen = keys.includes('variants') ? 'variant=b' : 'load=closed'
    expect((await runHere('run', file, chosen, ...short)).out).toContain('throughput')
  })

  it('is named by a sweep whose levels give identical runs, without any declaration', async () => {
    // A single caller never needs a second CPU.
    const vary = 'vary: { clientCpus: [1, 2], latency: [1ms, 2ms] }'
    const file = study(`model: rpc/call\n${vary}\nrun: { warmUp: 0s, horizon: 1s, replications: 2 }`)
    const { err } = await runHere('sweep', file, '--out', join(folder.path, 'identical'), '--executor', 'serial')
    expect(err.match(/All levels of .* give identical runs/g)).toEqual(['All levels of clientCpus give identical runs'])
  })

  it.each([
    ['part: rate-limiter, like: nginx, nodelay: true', 'burst: 5'],
    ['part: rate-limiter, like: nginx, delay: 2', 'burst: 5'],
  ])('is a key that the default of a preset cancels: %s, without %s', async (part, needed) => {
    const errorOf = async (keys: string) =>
      (await runHere('run', system('rate: 9/s', `${keys}, calls: db`), ...short)).err
    expect(await errorOf(part)).toMatch(/^error: .* contradicts like/)
    expect(await errorOf(`${part}, ${needed}`)).not.toContain('error')
  })

  it('is a part that needs keys, unless one key is stated', async () => {
    const cache = 'part: cache, calls: db'
    expect((await runHere('run', system('rate: 9/s', cache))).err).toMatch(
      /^error: .*All requests are for the same key/,
    )
    expect((await runHere('run', system('rate: 9/s, keys: 0', cache), ...short)).err).not.toContain('same key')
  })
})

describe('unlimited', () => {
  const swarm = { leechers: 10, fileSize: '2MB', pieces: 12 }

  it.each(['uplink-share', 'max-min'])('removes the limit on downloads in a swarm with %s', async (bandwidth) => {
    const { default: bittorrent } = await import('../models/p2p/bittorrent/model.ts')
    const [without, huge] = ['unlimited', '1000Gbps'].map(
      (download) => simulate(bittorrent, { parameters: { ...swarm, bandwidth, download } as never }).responses,
    )
    expect(without!.meanDownload).toBeCloseTo(huge!.meanDownload!, 6)
  })

  it('lets the horizon end the lookups of Chord, and needs one', async () => {
    const words = ['run', 'p2p/chord', 'nodes=20', 'lookups=unlimited']
    expect((await runHere(...words, ...short)).out).toContain('meanHops')
    expect((await runHere(...words)).err).toContain('lookups is unlimited, so the run would never end: give a horizon.')
  })
})

it.each([
  ['none', '', 'transport: tcp'],
  ['linux', 'transport: datagrams', ''],
])(
  'tells an edit from a former default when packing, with like: %s, from "%s" to "%s"',
  async (like, before, after) => {
    const text = (keys: string): string => `model: servers/organisation
network: { latency: 1ms, ${keys} }
fix: { like: ${like}, arrivalRate: 5/s }
run: { warmUp: 0s, horizon: 1s, replications: 2 }`
    const file = study(text(before))
    const out = join(folder.path, `edited-${like}`)
    await runHere('sweep', file, '--out', out, '--executor', 'serial')
    writeFileSync(file, text(after))
    expect(changesSince(await loadWholeStudy(file), out, true)).toEqual(['network.transport'])
  },
)

it('packs results that have the former value of a preset at only some design points', async () => {
  const text = `system:
  c: { part: open-clients, rate: 5/s, calls: r }
  r: { part: retry, backoffBase: 50ms, calls: s }
  s: { part: station, work: 1ms }
vary: { r.like: [envoy, grpc] }
run: { warmUp: 0s, horizon: 1s, replications: 2 }`
  const results = join(folder.path, 'varied-preset')
  const formerCaps = `derive: { r.backoffCap: 'r.like == "envoy" ? 0.25 : 1' }`
  await runHere('sweep', study(`${text}\n${formerCaps}`), '--out', results, '--executor', 'serial')
  // In 2.0.0 these caps were defaults, and so not among the stated parameters.
  const file = join(results, 'manifest.json')
  const manifest = JSON.parse(readFileSync(file, 'utf8'))
  writeFileSync(file, JSON.stringify({ ...manifest, study: { ...manifest.study, shownParameters: [] } }))
  const asked = await loadWholeStudy(study(text))
  expect([changesSince(asked, results, true), changesSince(asked, results)]).toEqual([[], ['parameters']])
})

it('caps no stated back-off by a default', () => {
  const failing = { calls: 1, requestLoss: 0, replyLoss: 0, errorShare: 1, attempts: 4 }
  const parameters = { ...failing, backoffBase: '1s', jitter: 'none' } as const
  expect(simulate(rpc, { parameters }).responses.retryWait).toBeCloseTo(1 + 2 + 4, 9)
})

it('makes the repeats of a call in parallel under "together"', async () => {
  const web = 'part: station, servers: 8, work: 1ms, together: true, calls: [{ to: db, times: 3 }]'
  const { out: report, err } = await runHere('run', system('rate: 1/s', web), '--metric', 'clients.meanLatency')
  expect(report).toMatch(/^clients\.meanLatency +11 ms/m)
  expect(err).toBe('')
})

it.each(['rpc/retries', 'servers/organisation'])('refuses a fault that slows the clients of %s', async (model) => {
  const network = '{ latency: 1ms, faults: [{ kind: slow, role: clients, by: 4 }] }'
  const { code, err } = await runHere('run', study(`model: ${model}\nnetwork: ${network}`), ...short)
  expect([code, err]).toEqual([1, expect.stringContaining('"network.faults[0]" has no effect')])
})

it('says that simulate takes no name of a model', () => {
  expect(() => simulate('queueing/mmc' as never)).toThrow('simulate takes a model object, not "queueing/mmc"')
})

it.each(['p2p/chord', 'p2p/kademlia'])('the default deadline of %s outlasts a stated time-out', async (model) => {
  const fix = { nodes: 64, lookups: 100, failedFraction: 0.2, style: 'recursive', timeout: 15 }
  const results = await sweep({ model, network: { latency: '20ms' }, fix, run: { replications: 2 } })
  expect(results.estimate('unansweredShare').estimate).toBe(0)
})

it('a preset over TCP waits through a partition for as long as Linux does', async () => {
  const text = `system:
  c: { part: open-clients, rate: 1/s, calls: r }
  r: { part: retry, like: grpc, attempts: 1, deadline: 5min, calls: s }
  s: { part: station, servers: unlimited, work: 1ms }
network: { latency: 5ms }
faults: [{ kind: partition, groups: [c, s], at: 10s, for: 90s }]
run: { terminating: true, horizon: 120s, replications: 2 }`
  expect((await sweep(study(text))).estimate('c.success').estimate).toBe(1)
})

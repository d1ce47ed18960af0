import { describe, expect, it, vi } from 'vitest'
import { Station } from '../../../../models/parts/station/part.ts'
import { keyOf } from '../../network/message.ts'
import { type Around, bundleOf, type CodeRun, runCode } from '../../testing/run-code.ts'

/** Each is the body of an async function; `connect()` gives a client of ioredis that is ready. */
const scenes = {
  jobs: `const r = await connect()
    log(await r.set('k', 'é'), await r.get('k'))
    await r.setBuffer('b', Buffer.from([0, 13, 10, 255]), 'GET')
    log((await r.getBuffer('b')).toString('hex'))`,
  pipeline: `const r = await connect(), since = performance.now(), p = r.pipeline()
    for (let i = 0; i < 20; i++) p.rpush('l', i)
    const lengths = (await p.exec()).map(([, length]) => length)
    log(Math.round(performance.now() - since), String(lengths), String(await r.lrange('l', 0, -1)))`,
  counter: `log(await (await connect()).incr('n'))`,
  expiry: `const r = await connect()
    await r.set('k', 1, 'EX', 2)
    await sleep(1990); log(await r.pttl('k'))
    await sleep(8); log(await r.get('k'))`,
  watch: `const [a, b] = [await connect(), await connect()]
    await a.watch('k'); await b.set('k', 1); log(await a.multi().incr('k').exec())
    await a.watch('k'); log(String((await a.multi().incr('k').exec())[0][1]))
    await a.pexpire('k', 5); await a.watch('k'); await sleep(10); log(await a.multi().incr('k').exec())`,
  queue: `const [r, ...workers] = await Promise.all([0, 1, 2, 3].map(() => connect()))
    workers.forEach((one, i) => one.blpop('q', 1).then((job) => log(i, job?.[1]), () => {}))
    await sleep(100); workers[0].disconnect(); await r.rpush('q', 'a')`,
  gone: `const [a, b] = [await connect(), await connect()]
    a.incr('n').catch(() => {}); a.disconnect()
    await sleep(100); log(await b.get('n'))`,
  diesEarly: `const r = await connect(); log(await r.get('n')); await r.incr('n')`,
  race: `const [near, far] = [await connect('store'), await connect('redis')]
    far.incr('n').then((n) => log('far', n)); await sleep(15); log('near', await near.incr('n'))`,
  subscriber: `const [s, p] = [await connect(), await connect()]
    s.on('pmessage', (_, channel, text) => log(channel, text)); await s.psubscribe('news.*')
    for (const at of [200, 1000]) { await sleep(at - Date.now() % 10000); await p.publish('news.a', at) }`,
  outage: `const r = await connect()
    r.on('error', ({ code }) => log(code)).on('ready', async () => log('ready', await r.get('k')))
    await r.set('k', 'kept')`,
  errors: `const r = await connect()
    await r.incr('n').catch(({ message }) => log(message))
    await r.multi().incr('n').exec().catch(({ message }) => log(message))
    await sleep(200); log(await r.get('n'))`,
  keys: `const r = await connect()
    for (const words of ['get a', 'set a 1', 'get b', 'lmpop 1 b left']) await r.call(...words.split(' '))`,
  lossy: `const r = await connect()
    await sleep(80); r.rpush('l', 'a').then(log); await sleep(20); r.rpush('l', 'b').then(log)`,
  script: `const r = await connect(); log(await r.eval('return 1', 1, 'k'))`,
  function: `const r = await connect(); log(await r.fcall('f', 1, 'k'))`,
  bitmap: `await new Redis('redis://redis').setbit('b', 1, 1)`,
  refused: `await (await connect()).eval('struct.size("b")', 0).catch(log)`,
  atomic: `const [r, worker] = [await connect(), await connect()]
    worker.blpop('q', 0).then(([, item]) => log('got', item))
    log(await r.eval("redis.call('rpush', 'q', 'a', 'b') return redis.call('lpop', 'q')", 1, 'q'))`,
  cached: `const r = await connect(), sha = await r.script('LOAD', 'return 1')
    for (const wait of [0, 1000]) { await sleep(wait); log(await r.evalsha(sha, 0).catch(({ message }) => message)) }`,
  stream: `const [r, ...readers] = await Promise.all([0, 1, 2, 3].map(() => connect()))
    await r.xadd('s', '*', 'n', 'old'); await r.xgroup('CREATE', 's', 'g', '$')
    readers[0].xread('BLOCK', 0, 'STREAMS', 's', '$').then((reply) => log('all', String(reply)))
    for (const i of [1, 2]) readers[i].xreadgroup('GROUP', 'g', i, 'BLOCK', 500, 'STREAMS', 's', '>').then((reply) => log(i, String(reply)))
    await sleep(100); await r.xadd('s', '*', 'n', 'new')`,
}
const source = `import Redis from 'ioredis'
  import { setTimeout as sleep } from 'node:timers/promises'
  const { log } = console
  const connect = (host = 'redis') => new Promise((ready) => { const r = new Redis({ host, retryStrategy: (attempt) => 50 * attempt }); r.once('ready', () => ready(r)).on('error', () => {}) })
  const scenes = { ${Object.entries(scenes).map(([name, body]) => `async ${name}() { ${body} }\n`)} }
  void scenes[process.env.SCENE]()`
const bundle = await bundleOf(source)
const lineOf = (text: string): number => source.split('\n').findIndex((line) => line.includes(text)) + 1

const station = { part: 'station', work: 'deterministic(1ms)' }
const near = { app: { calls: 'redis' }, redis: station }
const far = { ...near, redis: { part: 'remote', latency: 'deterministic(10ms)', calls: 'store' }, store: station }

const run = (scene: keyof typeof scenes, { box, parts = near, ...rest }: Around = {}): Promise<CodeRun> =>
  runCode(bundle, { box: { env: { SCENE: scene }, ...box }, parts, ...rest })
const logOf = async (...given: Parameters<typeof run>): Promise<readonly string[]> => (await run(...given)).log

describe('a part that ioredis connects to', () => {
  it('serves each command as a job, and the handshake as none', async () => {
    const { log, trace } = await run('jobs')
    expect(log).toEqual(['2 OK é', '4 000d0aff'])
    const calls = trace.filter(({ kind }) => kind === 'call').map(({ text }) => text)
    expect(calls).toEqual(['redis: SET k', 'redis: GET k', 'redis: SET b', 'redis: GET b'])
  })

  it('gives jobs the keys of their commands, and tells writes from reads', async () => {
    const jobs: unknown[] = []
    const { call } = Station.prototype
    const spy = vi.spyOn(Station.prototype, 'call').mockImplementation(function (this: Station, job) {
      jobs.push([job.key, job.write])
      return call.call(this, job)
    })
    await run('keys').finally(() => spy.mockRestore())
    const a = keyOf('a')
    const b = keyOf('b')
    expect(jobs).toEqual([
      [a, false],
      [a, true],
      [b, false],
      [b, true],
    ])
  })

  it('gives jobs the size of their commands', async () => {
    const link = { part: 'remote', latency: 'deterministic(0)', bandwidth: '8kbit/s', calls: 'store' }
    const { trace } = await run('counter', { parts: { ...far, redis: link } })
    const [call, answer] = trace.filter(({ kind }) => kind === 'call' || kind === 'answer')
    // 21 bytes at 1 ms each, and 1 ms of work.
    expect(answer!.time - call!.time).toBeCloseTo(0.022, 9)
  })

  it('takes one round trip for a pipeline, and the work of all its commands', async () => {
    expect((await logOf('pipeline', { parts: far }))[0]!.split(' ')[1]).toBe('40')
  })

  it('keeps the order of a connection where jobs overtake each other', async () => {
    const parts = { ...far, redis: { ...far.redis, latency: 'exponential(10ms)' } }
    const from = (first: number): string => String(Array.from({ length: 20 }, (_, i) => first + i))
    expect((await logOf('pipeline', { parts }))[0]!.split(' ').slice(2)).toEqual([from(1), from(0)])
  })

  it('shares its data among copies, and not among runs', async () => {
    const parts = { ...near, app: { calls: 'redis', copies: 2 } }
    for (const _ of [1, 2]) expect(await logOf('counter', { parts })).toEqual(['1 1', '2 2'])
  })

  it('gives a command effect when it is served, not when its reply arrives', async () => {
    const log = await logOf('race', { parts: { ...far, app: { calls: ['redis', 'store'] } } })
    expect(log.map((line) => line.replace(/^\S+ /, ''))).toEqual(['near 2', 'far 1'])
  })

  it('lets keys expire on the simulated clock', async () => {
    expect(await logOf('expiry')).toEqual(['1992 9', '2001 null'])
  })

  it('aborts a transaction whose watched key has changed or expired', async () => {
    expect(await logOf('watch')).toEqual(['3 null', '5 2', '18 null'])
  })

  it('serves the blocked client that has waited longest and is still there, and lets the others time out', async () => {
    expect(await logOf('queue')).toEqual(['101 1 a', '1003 2 undefined'])
  })

  it('gives effect to a command whose client has disconnected or crashed', async () => {
    expect((await logOf('gone', { parts: far }))[0]).toMatch(/ 1$/)
    const faults = [{ kind: 'crash', part: 'app', at: '1.5ms', for: '10ms' }] as const
    expect(await logOf('diesEarly', { faults })).toEqual(['1 null', '12.5 1'])
  })

  it('pushes messages through the network, also to a subscriber that has reconnected', async () => {
    const faults = [{ kind: 'crash', part: 'store', at: '500ms', for: '10ms' }] as const
    expect(await logOf('subscriber', { parts: far, faults })).toEqual(['221 news.a 200', '1021 news.a 1000'])
  })
})

describe('faults of such a part', () => {
  const crash = { kind: 'crash', part: 'redis', at: '1s', for: '200ms' } as const

  it('refuse connections during a crash, so that the client backs off, and lose the data', async () => {
    const log = await logOf('outage', { faults: [crash] })
    expect(log).toEqual(['1000 ECONNRESET', '1050 ECONNREFUSED', '1150 ECONNREFUSED', '1301 ready null'])
  })

  it('tell the client of a silent crash only at its end', async () => {
    const log = await logOf('outage', { faults: [{ ...crash, silent: true }] })
    expect(log).toEqual(['1200 ECONNRESET', '1251 ready null'])
  })

  it('keep the data where only the network is down', async () => {
    expect((await logOf('outage', { parts: far, faults: [crash] })).at(-1)).toMatch(/ready kept$/)
  })

  it('hold up the commands behind a lost one until the connection breaks, and the client sends them again', async () => {
    const parts = { ...far, redis: { ...far.redis, brokenAfter: '1s' } }
    const faults = [{ kind: 'loss', part: 'redis', probability: 1, at: '115ms', for: '10ms' }] as const
    expect(await logOf('lossy', { parts, faults })).toEqual(['1231 1', '1232 2'])
  })

  it('are error replies where a job fails, which has no effect and aborts its transaction', async () => {
    expect(await logOf('errors', { faults: [{ kind: 'fail', part: 'redis', at: 0, for: '100ms' }] })).toEqual([
      '0 ERR failed at redis',
      '0 EXECABORT Transaction discarded because of previous errors.',
      '201 null',
    ])
  })
})

describe('a script', () => {
  it('is one job, and blocked clients see only what it leaves', async () => {
    const { log, trace } = await run('atomic')
    expect(log.toSorted()).toEqual(['2 a', '2 got b'])
    expect(trace.filter(({ kind }) => kind === 'call').map(({ text }) => text)).toEqual([
      'redis: BLPOP q',
      'redis: EVAL q',
    ])
  })

  it('has to be loaded again after a crash', async () => {
    const faults = [{ kind: 'crash', part: 'redis', at: '100ms', for: '100ms' }] as const
    expect(await logOf('cached', { faults })).toEqual(['3 1', '1004 NOSCRIPT No matching script. Please use EVAL.'])
  })

  it('ends the run with what it lacks and the remedy', async () => {
    await expect(run('refused')).rejects.toThrow(
      /app \(app.ts.*sends redis a Lua script that uses struct, .*"EVAL\*": REPLY/,
    )
  })

  it('is not run if "respond" declares its reply', async () => {
    const box = { respond: { redis: { 'EVAL*': [1, 'é', null] } } }
    expect(await logOf('script', { box })).toEqual(["1 [ 1, 'é', null ]"])
  })
})

describe('a stream', () => {
  it('gives a new entry to each blocked reader, and to one consumer of a group', async () => {
    expect(await logOf('stream')).toEqual([
      '103 all s,1767225600103-0,n,new',
      '103 1 s,1767225600103-0,n,new',
      '505 2 null',
    ])
  })
})

describe('a command that is not simulated', () => {
  it('ends the run with its name, its place and the remedy', async () => {
    await expect(run('function')).rejects.toThrow(
      new RegExp(`app \\(app.ts:${lineOf('.fcall(')}, .*sends FCALL to redis, .*with EVAL.*"FCALL\\*": REPLY`),
    )
  })

  it('has its place also where the client has kept it in a queue', async () => {
    await expect(run('bitmap')).rejects.toThrow(new RegExp(`app \\(app.ts:${lineOf('.setbit(')}\\b.*sends SETBIT`))
  })

  it('is a job with the reply that "respond" declares', async () => {
    const box = { respond: { redis: { 'FCALL*': [1, 'é', null] } } }
    expect(await logOf('function', { box })).toEqual(["1 [ 1, 'é', null ]"])
  })
})

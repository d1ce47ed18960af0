import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { connect } from '../../../experiments/run/executor/bullmq/connection.ts'
import { fetchFiles, SharedFiles } from '../../../experiments/run/executor/bullmq/protocol.ts'
import { makeFleet, until, type Fleet } from '../../testing/fleet.ts'
import { runHere } from '../../testing/run-here.ts'
import { redisProblem, startRedis, type RedisServer } from '../../testing/servers.ts'

const skipped = redisProblem === undefined ? '' : ` (skipped: ${redisProblem})`

describe.skipIf(redisProblem !== undefined)(`a Redis in trouble${skipped}`, () => {
  let fleet: Fleet
  let redis: RedisServer

  beforeAll(async () => {
    fleet = makeFleet()
    redis = await startRedis()
    redis.ask('acl', 'setuser', 'half', 'on', '>x', '~*', '&*', '+@all', '-@dangerous')
    redis.ask('acl', 'setuser', 'elsewhere', 'on', '>x', '~other:*', '+@all')
    const rights = ['~bull:meanwhile:*', '~meanwhile:*', '+@all', '-@dangerous', '+info', '+client']
    redis.ask('acl', 'setuser', 'enough', 'on', '>x', ...rights)
  }, 60_000)

  afterAll(async () => {
    await redis.stop()
    fleet.remove()
  })

  it.each([
    ['half:x', /rejected the request: NOPERM .+ The Redis user needs \+@all -@dangerous \+info \+client, and the keys/],
    ['elsewhere:x', /rejected the request: NOPERM .+ keys?\b.* The Redis user needs/],
    ['half:y', /rejected the request: WRONGPASS .+ Give its password/],
    [':p#ss', /invalid address.* In a password, write % as %25, # as %23/],
    [':p%ss', /invalid address.* In a password, write % as %25, # as %23/],
  ])('tells a worker that comes as %s why it can do nothing', async (user, message) => {
    const { code, err } = await runHere('worker', '--jobs', '1', '--redis', redis.url.replace('//', `//${user}@`))
    expect(err).toMatch(message)
    expect(code).toBe(1)
  })

  it('is refused in cluster mode', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'meanwhile-redis-'))
    const cluster = await startRedis('--cluster-enabled', 'yes', '--dir', folder)
    const { code, err } = await runHere('worker', '--jobs', '1', '--redis', cluster.url)
    expect(err).toMatch(/^error: Redis at \S+ cannot be used: it is in cluster mode, which is not supported\./m)
    expect(code).toBe(1)
    await cluster.stop()
    rmSync(folder, { recursive: true })
  })

  it('costs no run when its memory is full for a while', async () => {
    const env = { MEANWHILE_REDIS: redis.url.replace('//', '//enough:x@') }
    const worker = fleet.start(redis.env, 'worker', '--jobs', '1')
    const sweep = fleet.start(env, 'sweep', 'fleet.yaml', '--out', 'full', '--executor', 'bullmq')
    await fleet.whileSlow(async () => {
      await until(() => fleet.runsIn('full', 'journal.ndjson') > 0)
      redis.ask('config', 'set', 'maxmemory', '1')
    })
    await until(() => worker.said().includes('is temporarily rejecting requests: OOM'))
    redis.ask('config', 'set', 'maxmemory', '0')
    expect([await sweep.ended, sweep.said()]).toEqual([0, expect.stringContaining(`= ${fleet.total} runs`) as string])
    expect(fleet.tables('full')).toEqual(fleet.tables('alone'))
    worker.child.kill('SIGTERM')
    expect(await worker.ended).toBe(0)
  })

  it('ends neither sweep nor worker when it is away for a while and comes back empty', async () => {
    // With results of an earlier sweep, a saved run would not show that the worker has connected.
    redis.ask('flushall')
    const worker = fleet.start(redis.env, 'worker', '--jobs', '1')
    const sweep = fleet.start(redis.env, 'sweep', 'fleet.yaml', '--out', 'again', '--executor', 'bullmq')
    await fleet.whileSlow(async () => {
      await until(() => fleet.runsIn('again', 'journal.ndjson') > 0)
      await redis.stop()
    })
    await redis.start()
    expect([await sweep.ended, sweep.said()]).toEqual([0, expect.stringContaining(`= ${fleet.total} runs`) as string])
    expect(fleet.tables('again')).toEqual(fleet.tables('alone'))
    worker.child.kill('SIGTERM')
    expect(await worker.ended).toBe(0)
  })

  it('gets a file again that it has lost', async () => {
    const client = await connect(redis.url, () => {})
    const shared = new SharedFiles(client)
    const files = { 'times.csv@1': '1ms' }
    onTestFinished(() => shared.release().then(() => client.disconnect()))
    await shared.send(files)
    redis.ask('flushall')
    await shared.send(files)
    expect(await fetchFiles(client, Object.keys(files))).toEqual(files)
  })

  it('keeps neither sweep nor worker from leaving while it is away, and nothing is lost', async () => {
    const worker = fleet.start(redis.env, 'worker', '--jobs', '1')
    const words = ['sweep', 'fleet.yaml', '--out', 'away']
    const sweep = fleet.start(redis.env, ...words, '--executor', 'bullmq', '--fresh')
    await fleet.whileSlow(async () => {
      await until(() => fleet.runsIn('away', 'journal.ndjson') > 0)
      await redis.stop()
    })
    await until(() => [sweep, worker].every(({ said }) => said().includes('was lost')))
    const began = performance.now()
    for (const { child } of [sweep, worker]) child.kill('SIGINT')
    expect(await Promise.all([sweep.ended, worker.ended])).toEqual([130, 0])
    expect(performance.now() - began).toBeLessThan(3000)
    const saved = fleet.runsIn('away', 'journal.ndjson')
    expect(sweep.said()).toContain(`${saved} of ${fleet.total} runs saved in away`)
    expect(fleet.run(...words).out).toContain(`(${saved} were there already)`)
    expect(fleet.tables('away')).toEqual(fleet.tables('alone'))
    await redis.start()
  })
})

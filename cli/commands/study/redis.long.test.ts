import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { makeFleet, started, until, type Fleet } from '../../testing/fleet.ts'
import { installedCopy } from '../../testing/installed-copy.ts'
import { redisProblem, startRedis, type RedisServer } from '../../testing/servers.ts'

const skipped = redisProblem === undefined ? '' : ` (skipped: ${redisProblem})`

describe.skipIf(redisProblem !== undefined)(`a sweep on a real Redis${skipped}`, () => {
  let fleet: Fleet
  let redis: RedisServer

  beforeAll(async () => {
    fleet = makeFleet()
    redis = await startRedis()
  }, 60_000)

  afterAll(async () => {
    await redis.stop()
    fleet.remove()
  })

  it('is refused by a worker with other code, and both say so', async () => {
    const other = installedCopy()
    const path = join(other.folder, '..', 'dist', 'models', 'faulty', 'moody', 'model.js')
    other.write(path, readFileSync(path, 'utf8').replace('stream.uniform01() }', 'stream.uniform01() + 0 }'))
    const worker = started(other.startWith(redis.env, 'worker', '--jobs', '1'))
    const sweep = fleet.start(redis.env, 'sweep', 'fleet.yaml', '--out', 'refused', '--executor', 'bullmq')
    expect(await sweep.ended).toBe(1)
    expect(await worker.ended).toBe(1)
    for (const { said } of [sweep, worker]) {
      const refusal =
        /error: The worker on \S+ has different code for model "faulty\/moody" than the sweep: .+ Check out the same commit/
      expect(said()).toMatch(refusal)
    }
    other.remove()
  })

  it('gives the bytes of a local one, though a worker is killed in the middle and the sweep itself, too', async () => {
    const sweep = ['sweep', 'fleet.yaml', '--out', 'redis', '--executor', 'bullmq']
    const doomed = fleet.start(redis.env, 'worker', '--jobs', '1')
    const first = fleet.start(redis.env, ...sweep)
    await fleet.whileSlow(async () => {
      await until(() => fleet.runsIn('redis', 'journal.ndjson') > 0)
      doomed.child.kill('SIGKILL')
      first.child.kill('SIGKILL')
      await Promise.all([doomed.ended, first.ended])
    })
    expect(fleet.runsIn('redis', 'journal.ndjson')).toBeLessThan(fleet.total)
    const worker = fleet.start(redis.env, 'worker', '--jobs', '1')
    const second = fleet.start(redis.env, ...sweep)
    expect([await second.ended, second.said()]).toEqual([0, expect.stringContaining(`= ${fleet.total} runs`) as string])
    worker.child.kill('SIGTERM')
    expect(await worker.ended).toBe(0)
    expect(fleet.tables('redis')).toEqual(fleet.tables('alone'))
  })

  it.for(['own', 'two'])('runs a model that is a file of the one who sweeps, in %s.yaml', async (name) => {
    const worker = fleet.start(redis.env, 'worker', '--jobs', '1')
    const sweep = fleet.start(redis.env, 'sweep', `${name}.yaml`, '--out', name, '--executor', 'bullmq')
    expect([await sweep.ended, sweep.said()]).toEqual([0, expect.stringContaining('= 6 runs') as string])
    worker.child.kill('SIGTERM')
    await worker.ended
    expect(fleet.run('sweep', `${name}.yaml`, '--out', `${name}-alone`).code).toBe(0)
    expect(fleet.tables(name)).toEqual(fleet.tables(`${name}-alone`))
  })

  it('sends recorded data once, not with every job, and leaves none of it behind', async () => {
    const times = Array.from({ length: 20_000 }, (_, i) => `${1 + ((i * 7919) % 1000) / 1000}`)
    fleet.write('work.csv', `work\n${times.join('\n')}\n`)
    const study =
      'model: queueing/mg1\ntitle: recorded\nfix: { service: trace(work.csv work) }\n' +
      'vary: { arrivalRate: 0.1..0.5 step 0.1 }\nrun: { warmUp: 10s, horizon: 1000s, replications: 8 }\n'
    fleet.write('recorded.yaml', study)
    const sweep = fleet.start(redis.env, 'sweep', 'recorded.yaml', '--out', 'recorded', '--executor', 'bullmq')
    // Without a worker the jobs wait, so that they can be looked at.
    await until(() => sweep.said().includes('No worker is connected'))
    const jobs = redis.ask('--raw', 'KEYS', 'bull:meanwhile:runs-*').split('\n')
    expect(jobs.length).toBeGreaterThan(1)
    for (const job of jobs) expect(redis.ask('--raw', 'HGET', job, 'data').length).toBeLessThan(20_000)
    const proposed = /Start some: meanwhile (.*)/.exec(sweep.said())![1]!
    const worker = fleet.start({}, ...proposed.split(' '), '--jobs', '1')
    expect(await sweep.ended).toBe(0)
    worker.child.kill('SIGTERM')
    await worker.ended
    const files = redis.ask('--raw', 'KEYS', 'meanwhile:file:*').split('\n')
    expect(files).toContainEqual(expect.stringContaining('work.csv'))
    for (const file of files) expect(Number(redis.ask('--raw', 'TTL', file))).toBeLessThanOrEqual(60)
    expect(fleet.run('sweep', 'recorded.yaml', '--out', 'recorded-alone').code).toBe(0)
    expect(fleet.tables('recorded')).toEqual(fleet.tables('recorded-alone'))
  })

  it('says when there is no Redis, without the password', () => {
    const words = [
      'sweep',
      'fleet.yaml',
      '--out',
      'none',
      '--executor',
      'bullmq',
      '--redis',
      'redis://:secret@127.0.0.1:1',
    ]
    const { code, err } = fleet.run(...words)
    expect(err).toMatch(/^error: Cannot reach Redis at redis:\/\/\*\*\*@127\.0\.0\.1:1: .*ECONNREFUSED.* Start one/m)
    expect(code).toBe(1)
  })
})

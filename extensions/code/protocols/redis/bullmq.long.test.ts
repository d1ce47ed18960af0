import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { redisProblem, startRedis } from '../../../../cli/testing/servers.ts'
import { packageRoot } from '../../../../models/framework/package-root.ts'
import { bundleOf, type CodeRun, runCode } from '../../testing/run-code.ts'

/** Prints what happened in each scene, which does not depend on the speed of the machine, and then how long that took. */
const source = `import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq'
  const connection = { host: 'localhost', port: Number(process.env.PORT ?? 6379) }
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
  const times = {}
  async function scene(name, { ends, work, options, before, after }) {
    const [queue, events, seen] = [new Queue(name, { connection }), new QueueEvents(name, { connection, lastEventId: '0' }), {}]
    let finish
    const finished = new Promise((resolve) => (finish = resolve))
    for (const kind of ['added', 'waiting', 'waiting-children', 'delayed', 'active', 'progress', 'stalled', 'deduplicated', 'completed', 'failed'])
      events.on(kind, ({ jobId, returnvalue, failedReason, data }) => {
        (seen[jobId] ??= []).push([kind, JSON.stringify(returnvalue ?? failedReason ?? data)].join(' ').trim())
        if (/completed|failed/.test(kind) && --ends === 0) finish()
      })
    const since = Date.now()
    await before(queue)
    const worker = new Worker(name, work, { connection, ...options })
    await finished
    times[name] = Date.now() - since
    const result = { events: Object.entries(seen).sort(), counts: await queue.getJobCounts(), more: await after?.(queue) }
    await worker.close()
    await queue.obliterate()
    await Promise.all([events.close(), queue.close()])
    return [name, result]
  }
  const [order, flows] = [[], new FlowProducer({ connection })]
  const results = await Promise.all(Object.entries({
    priorities: { ends: 4, work: async (job) => (order.push(job.name), await job.updateProgress(50), await job.log('é'), job.data),
      before: async (queue) => { for (const priority of [3, 1, 0, 2]) await queue.add('p' + priority, { text: 'é€', n: 0.1 }, { priority, removeOnComplete: 2 }) },
      after: async (queue) => [order, (await queue.getCompleted()).length] },
    delayed: { ends: 1, work: async (job) => Date.now() - job.timestamp >= 600,
      before: async (queue) => { for (const jobId of ['a', 'b']) await queue.add('d', {}, { jobId, delay: 600, deduplication: { id: 'same' } }) } },
    retries: { ends: 1, work: async (job) => { throw new Error('attempt ' + job.attemptsMade) },
      before: (queue) => queue.add('r', {}, { attempts: 3, backoff: { type: 'exponential', delay: 200 } }),
      after: async (queue) => [(await queue.getJob('1')).attemptsMade, await queue.clean(0, 10, 'completed')] },
    flow: { ends: 3, work: async (job) => job.data.n ?? Object.values(await job.getChildrenValues()).reduce((a, b) => a + b),
      before: () => flows.add({ name: 'sum', queueName: 'flow', opts: { jobId: 'sum' },
        children: [1, 2].map((n) => ({ name: 'term', queueName: 'flow', data: { n }, opts: { jobId: 'term' + n } })) }) },
    limited: { ends: 5, work: () => sleep(10), options: { concurrency: 5, limiter: { max: 2, duration: 300 } },
      before: (queue) => queue.addBulk(Array.from({ length: 5 }, () => ({ name: 'l', data: {} }))) },
    stalled: { ends: 1, work: async () => 'again', options: { stalledInterval: 200 },
      async before(queue) {
        await queue.add('s', {})
        const dies = new Worker('stalled', null, { connection, lockDuration: 100 })
        await dies.getNextJob('token')
        await dies.close()
      } },
  }).map(([name, one]) => scene(name, one)))
  await flows.close()
  console.log(JSON.stringify(Object.fromEntries(results)))
  console.log(JSON.stringify(times))`
const bundle = await bundleOf(source)

const simulated = (): Promise<CodeRun> =>
  runCode(bundle, {
    box: { hosts: { localhost: 'redis' } },
    parts: { app: { calls: 'redis' }, redis: { part: 'station', work: 'exponential(20us)' } },
  })
const first = await simulated()
const [results, times] = first.log.map((line) => JSON.parse(line.replace(/^\S+/, '')) as Record<string, unknown>)

describe('BullMQ', () => {
  it.skipIf(redisProblem !== undefined)('has the same events, results and counts as with redis-server', async () => {
    const real = await startRedis()
    try {
      const options = { cwd: packageRoot, env: { PORT: new URL(real.url).port }, timeout: 30_000 }
      const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', source], options)
      expect(results).toEqual(JSON.parse(stdout.split('\n')[0]!))
    } finally {
      await real.stop()
    }
  })

  it('waits as long as its delays, back-offs and rate limits say', () => {
    // 600 ms; 200 + 400 ms; two windows of 300 ms. The rest is work and round trips.
    for (const scene of ['delayed', 'retries', 'limited'])
      expect(times![scene]).toSatisfy((ms) => ms >= 600 && ms < 630)
  })

  it('does the same in a second run', async () => {
    expect((await simulated()).trace).toEqual(first.trace)
  })
})

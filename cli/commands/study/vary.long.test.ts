import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { installedCopy } from '../../testing/installed-copy.ts'
import { redisProblem, startRedis } from '../../testing/servers.ts'

const copy = installedCopy()
afterAll(() => copy.remove())

copy.write('mine.ts', 'export default (job) => job.work')
const sweep = 'sweep threads/thread-pool --vary threads=1,2 discipline=fifo,./mine.ts --warm-up 1s --horizon 5s'.split(
  ' ',
)

function works(...words: string[]) {
  const { code, err } = copy.run(...words)
  expect(code, `It printed: ${err}`).toBe(0)
}

const files = (folder: string) =>
  ['runs.csv', 'summary.csv', 'charts/throughput.svg'].map((name) =>
    readFileSync(join(copy.folder, folder, name), 'utf8'),
  )

works(...sweep, '--out', 'direct')

it('gives the same bytes in shards, from the options and from the saved study', () => {
  works(...sweep, '--shard', '1/2', '--out', 'one')
  works('sweep', 'direct/study.yaml', '--shard', '2/2', '--out', 'two')
  works('merge', 'one/study.yaml', 'one', 'two', '--out', 'merged')
  expect(files('merged')).toEqual(files('direct'))
})

it.skipIf(redisProblem)('gives the same bytes on Redis', async () => {
  const redis = await startRedis()
  const worker = copy.start('worker', '--redis', redis.url, '--jobs', '1')
  try {
    works(...sweep, '--executor', 'bullmq', '--redis', redis.url, '--out', 'queued')
    expect(files('queued')).toEqual(files('direct'))
  } finally {
    worker.kill('SIGKILL')
    await redis.stop()
  }
})

it('packs its results with the saved study and its policy, and reproduces them', () => {
  works('pack', 'direct', '-o', 'direct.zip')
  works('reproduce', 'direct.zip', '--trust')
})

it('leaves no file of rows after ^C', async () => {
  const run = copy.start('run', 'rpc/retries', '--horizon', '2000', '--replications', '4', '--observations', 'rows.csv')
  const rowFiles = () => readdirSync(copy.folder).filter((name) => name.includes('rows.csv'))
  await vi.waitUntil(() => rowFiles().length > 0, { timeout: 50_000 })
  run.kill('SIGINT')
  expect(await once(run, 'exit')).toEqual([130, null])
  expect(rowFiles()).toEqual([])
})

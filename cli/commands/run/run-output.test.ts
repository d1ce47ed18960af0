import { expect, it } from 'vitest'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { mainModels } from '../../../experiments/study/main-metrics.ts'
import { runHere } from '../../testing/run-here.ts'

const short = '--warm-up 0s --horizon 2s --replications 3 --jobs 1'.split(' ')
const words = ['run', 'rpc/retries', ...short]

/** The metrics of each block of the table. */
const blocksOf = (out: string): string[][] =>
  out
    .split('\n\n')
    .slice(1, -1)
    .map((block) => block.match(/^[a-z]\S+/gm) ?? [])

it('shows the main metrics first, and neither what does not apply nor how intervals are computed', async () => {
  const { out } = await runHere(...words)
  expect(blocksOf(out)[0]).toEqual([
    'success',
    'throughput',
    'meanLatency',
    'p99Latency',
    'transmissions',
    'executions',
  ])
  expect(out).toMatch(/^repeated +[\d.]+ ± [\d.]+ % /m)
  expect(out).toMatch(/^Always 0: .*hedges/m)
  expect(out).not.toMatch(/^hedges |increase|slice|unacknowledged|jackknife/m)
})

it('keeps the row of a metric that was asked for, or that a parameter puts to use', async () => {
  const { out } = await runHere(...words, '--metric', 'unacknowledged', 'increase')
  expect(out).toMatch(/^unacknowledged +-$/m)
  expect(out).toMatch(/^increase +[\d.]+ ± [\d.]+ {2}/m)
  expect((await runHere(...words, '--set', 'sliceStart=1s')).out).toMatch(/^sliceGoodput /m)
})

it('says so if a main metric has no value', async () => {
  const { out } = await runHere(...words, '--set', 'requestLoss=1')
  expect(out).toMatch(/^(No run gave a value for )?meanLatency/m)
})

it('shows what the study of a system measures first, and no metric that repeats another', async () => {
  const [first, others] = blocksOf((await runHere('run', 'systems/retry-storm', ...short)).out)
  expect(first!.slice(0, 3)).toEqual(['clients.success', 'clients.throughput', 'database.utilisation'])
  expect(others).toContain('database.meanTime')
  expect(others).not.toContain('database.busiest')
})

it('has no row for an idle host, nor for the requests in flight while all succeed', async () => {
  const raft = ['run', 'protocols/raft', '--warm-up', '3s', '--horizon', '9s', '--replications', '3']
  const { out } = await runHere(...raft)
  expect(out).toMatch(/^write\.success +100 % \(at least/m)
  expect(out).not.toMatch(/^(servers\.utilisation|\w+\.unfinished) /m)
  const asked = await runHere(...raft, '--metric', 'servers.utilisation', 'write.unfinished')
  expect(blocksOf(asked.out)).toEqual([['write.unfinished', 'servers.utilisation']])
})

it('keeps the row of the requests in flight under overload', async () => {
  const { out } = await runHere('run', 'parts/station', '--set', 'clients.rate=1000/s', ...short)
  expect(out).toMatch(/^clients\.unfinished /m)
})

it.each([...mainModels])('names only metrics and parameters that %s has', async (name, first) => {
  const { metrics, parameters, specialMetrics: special = {} } = await loadModel(name)
  expect(Object.keys(metrics)).toEqual(expect.arrayContaining([...first, ...Object.keys(special)]))
  expect(Object.keys(parameters)).toEqual(expect.arrayContaining(Object.values(special).flat()))
})

it('gives a closed form that no run could observe in words', async () => {
  const { out } = await runHere('run', 'servers/organisation', '--set', 'backlog=100', ...short)
  expect(out).toMatch(/^rejection .* almost 0$/m)
})

it('gives a rough estimate the runs that it needs, as a sweep does', async () => {
  const setting = ['load=open', 'arrivalRate=1/s', '--metric', 'p99.9Latency', '--json', '--jobs', '1']
  const { out } = await runHere('run', 'threads/thread-pool', ...setting)
  const { low, high, state } = JSON.parse(out).responses['p99.9Latency']
  // A request that never waits takes exponential(2 ms) and exponential(8 ms).
  const p999 = 0.008 * Math.log(4000 / 3)
  expect([state, low < p999, p999 < high]).toEqual(['measured', true, true])
})

it('says that a server is saturated, and what becomes of the rest of its load', async () => {
  // It needs 10 ms for a request, so 1 - 100 / 160 of them are too many.
  const server = ['run', 'servers/organisation', 'organisation=iterative', 'cpu=2ms', 'blocking=8ms', '--jobs', '1']
  const noteOf = async (...more: string[]) => /^The server is.*/m.exec((await runHere(...server, ...more)).out)?.[0]
  expect(await noteOf('arrivalRate=160/s', 'backlog=64')).toMatch(
    /saturated: it serves 100\/s and refuses 37(\.\d)? %\.$/,
  )
  expect(await noteOf('arrivalRate=160/s')).toMatch(/saturated: it serves 100\/s, and the other requests pile up\.$/)
  expect(await noteOf('arrivalRate=20/s', 'backlog=0')).toBeUndefined()
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { mainModels } from '../../../experiments/study/main-metrics.ts'
import { runHere } from '../../testing/run-here.ts'
import { inGroups } from '../../../models/framework/parameters/parameter-groups.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-describe-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('tells of a system what its study claims, and how long it runs', async () => {
  const file = join(folder, 'shop.yaml')
  writeFileSync(
    file,
    `title: Shop
system:
  clients: { part: open-clients, rate: 10/s, calls: web }
  web: { part: station }
vary: { web.servers: [1, 2] }
run: { warmUp: 30s, horizon: 150s, replications: 6 }
claims:
  - { claim: The load is a tenth., expect: web.utilisation == 0.1, within: 5%, at: web.servers == 1, source: Little }
  - { claim: All are served., expect: clients.success > 99% }
`,
  )
  const { out, err } = await runHere('describe', file)
  expect(err).toBe('')
  expect(out).toContain('Default run: warm-up 30s, horizon 150s, 6 replications.')
  expect(out).toContain(
    '  - The load is a tenth. (web.utilisation == 0.1 within 5%, where web.servers == 1) [Little]\n',
  )
  expect(out).toContain('  - All are served. (clients.success > 99%)\n')
  expect(out).toContain(`or: meanwhile sweep ${file}`)
})

it.each(['queueing/mmc', 'station', 'systems/retry-storm'])(
  'fits %s on a screen, and keeps to its width in full',
  async (name) => {
    const brief = await runHere('describe', name)
    const full = await runHere('describe', name, '--all')
    expect(brief.out.split('\n').length).toBeLessThan(50)
    expect(brief.out).toContain(`meanwhile describe ${name} --all`)
    expect(full.out).toMatch(/^Parameter +Default +Accepts +Meaning$/m)
    expect(`${brief.out}${full.out}`.split('\n').filter((line) => line.length > 120)).toEqual([])
  },
)

it.each([...mainModels.keys()])('cuts nothing of the main model %s, and keeps to its width', async (name) => {
  const { out } = await runHere('describe', name)
  expect(out).not.toContain('…')
  expect(out.split('\n').filter((line) => line.length > 120)).toEqual([])
})

it.each([
  ['servers/organisation', '"staged"'],
  ['clusters/dispatch', 'locality-aware'],
  ['station', 'earliest-deadline'],
])('cuts no list of choices of %s', async (name, last) => expect((await runHere('describe', name)).out).toContain(last))

it('lists the five main models first, and only there', async () => {
  const [first, ...others] = (await runHere('list')).out.split('\n\n')
  expect(first!.match(/^\S+/gm)).toEqual(['Main', ...mainModels.keys()])
  expect(first).toMatch(/^Main model +Network +Title$/m)
  expect(others.join()).not.toMatch(/^rpc\/retries /m)
})

it('lists one screen in a terminal, unless it is asked for more', async () => {
  const { isTTY } = process.stdout
  onTestFinished(() => void (process.stdout.isTTY = isTTY))
  process.stdout.isTTY = true
  const { out } = await runHere('list')
  expect(out.split('\n').length).toBeLessThan(24)
  expect(out).toMatch(/^rpc\/retries [^]*subjects: clusters, /m)
  for (const more of ['--all', 'queueing']) expect((await runHere('list', more)).out).toMatch(/^queueing\/mmc /m)
})

it.each([...mainModels.keys()])('shows the parameters of %s in groups, each once', async (name) => {
  const { out } = await runHere('describe', name)
  const shown = out.split('\nMetric ')[0]!.match(/^[a-z]\w*(?= )/gm)!
  const grouped = Object.values((await loadModel(name)).groups!)
    .join(' ')
    .split(' ')
  expect(out).toMatch(/\n\nMain parameters +Default +Meaning\n/)
  expect(shown.slice(0, grouped.length)).toEqual(grouped)
  expect(new Set(shown).size).toBe(shown.length)
})

it('shows a parameter that no group names', () =>
  expect(inGroups({ Main: 'nodes' }, [['new'], ['nodes']]).at(-1)).toEqual(['Other parameters', [['new']]]))

it('has a column of closed forms only where a metric has one', async () => {
  expect((await runHere('describe', 'queueing/mmc')).out).toMatch(/^Metric +Unit +Closed form +Meaning$/m)
  expect((await runHere('describe', 'protocols/raft')).out).toMatch(/^Metric +Unit +Meaning$/m)
})

it('says why --set cannot read a distribution', async () => {
  const { err } = await runHere('describe', 'systems/retry-storm', '--set', 'database.work=uniform(2s, 1s)')
  expect(err).toContain('--set database.work=uniform(2s, 1s) cannot be read')
})

it('is found by list under the name of an author', async () =>
  expect((await runHere('list', 'stoica')).out).toMatch(/^p2p\/chord /m))

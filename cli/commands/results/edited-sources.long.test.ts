import { readFileSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { runHere } from '../../testing/run-here.ts'

const before = process.cwd()
let folder: ReturnType<typeof scratchFolder>
beforeEach(() => process.chdir((folder = scratchFolder('sources')).path))
afterEach(() => {
  process.chdir(before)
  folder[Symbol.dispose]()
})

const run = (line: string) => runHere(...line.split(' '))
const edit = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))

const ofModel = {
  'study.yaml': 'title: A delay\nmodel: ./delay.ts\nclaims: [{ claim: It is short., expect: delay < 9s }]\n',
  'base.ts': 'export const base = 1\n',
  'delay.ts': `import { defineModel } from 'meanwhile/models'
import { base } from './base.ts'
export default defineModel({
  name: 'my/delay', title: 'A delay', source: 'This test', parameters: {},
  metrics: { delay: { unit: 's', doc: 'The delay.' } }, run: { horizon: 1, replications: 5 },
  build(sim) {
    const noise = sim.stream('noise').uniform01() / 100
    return () => ({ delay: base + noise })
  },
})
`,
}

const ofSystem = {
  'study.yaml': `title: A system
system:
  clients: { part: open-clients, rate: 10/s, calls: door }
  door: { part: ./door.ts, calls: [server, other] }
  server: { part: station, discipline: ./order.mjs, work: empirical(work.csv) }
  other: { part: station, work: 1ms }
run: { warmUp: 1s, horizon: 6s, replications: 3 }
measure: [clients.meanLatency]
claims: [{ claim: It is short., expect: clients.meanLatency > 1us }]
`,
  'order.mjs': 'export default (job) => job.work\n',
  'work.csv': 'work (ms)\n1\n2\n',
  'door.ts': `import { definePart } from 'meanwhile/parts'
export default definePart({
  name: 'door', title: 'A door', parameters: {}, metrics: {}, calls: 'optional',
  make: (sim, { name }) => ({ name, seen: {}, inside: 0, *call() { yield* sim.delay(0.01); return undefined } }),
})
`,
}

async function swept(files: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(files)) writeFileSync(name, text)
  expect(await run('sweep study.yaml')).toMatchObject({ code: 0, err: '' })
  expect(await run('check study.yaml')).toMatchObject({ code: 0, err: '' })
}

it.each([
  ['delay.ts', '100', '50', ofModel],
  ['base.ts', '1', '3', ofModel],
  ['door.ts', '0.01', '0.02', ofSystem],
  ['order.mjs', 'job.work', '-job.work', ofSystem],
  ['work.csv', '2', '3', ofSystem],
])('after an edit of %s, every command on the results names it', async (file, from, to, files) => {
  await swept(files)
  edit(file, from, to)
  const named = expect.stringContaining(file)
  expect(await run('check study.yaml')).toMatchObject({ code: 2, err: named })
  expect(await run('extend study.yaml --by 1')).toMatchObject({ code: 1, err: named })
  expect(await run('pack study.yaml')).toMatchObject({ code: 1, err: named })
  expect(await run('chart study.yaml --format svg')).toMatchObject({ err: named })
  expect(await run('why study.yaml')).toMatchObject({ out: named })
})

it('takes a comment in a model for no change', async () => {
  await swept(ofModel)
  edit('delay.ts', '  metrics:', '  // The only one.\n  metrics:')
  expect(await run('check study.yaml')).toMatchObject({ code: 0, err: '' })
})

it('notices that a part calls another one', async () => {
  await swept(ofSystem)
  edit('study.yaml', '[server, other]', '[other, server]')
  expect(await run('check study.yaml')).toMatchObject({ code: 2, err: expect.stringContaining('other parts or calls') })
})

it('lets no verdict pass on a model with a mistake', async () => {
  await swept(ofModel)
  edit('delay.ts', '    return', '    sim.delay(1)\n    return')
  const named = expect.stringContaining('delay.ts:8: this wait is made and never run')
  expect(await run('sweep study.yaml --executor serial --out new')).toMatchObject({ err: named })
  expect(await run('check study.yaml --results new')).toMatchObject({ code: 2, err: named })
  const gate = await run('compare results/study new --one-sided')
  expect(gate).toMatchObject({ code: 4, out: expect.stringContaining('MISTAKE in B') })
})

it('repeats all variants of an allocation under another name of the study, as in a pack', async () => {
  const text = `title: Two
variants:
  '2.10': { system: { clients: { part: open-clients, rate: 5/s, calls: server }, server: { part: station } } }
  '=1+1': { model: queueing/mmc }
run: { warmUp: 1s, horizon: 3s, replications: 3 }
`
  writeFileSync('two.yaml', text)
  writeFileSync('study.yaml', text)
  await run('sweep two.yaml --executor serial')
  const [, ...rows] = readFileSync('results/two/runs.csv', 'utf8').trim().split('\n')
  const points = rows.map((row) => row.split(',')[3]!)
  writeFileSync('results/two/allocation.json', JSON.stringify(Object.fromEntries(points.map((point) => [point, 4]))))
  const { out } = await run('sweep study.yaml --allocation results/two/allocation.json --out again --executor serial')
  expect(out).toContain('8 runs')
  // Names stay text, in the file and when it is read.
  expect(readFileSync('again/summary.csv', 'utf8')).toMatch(/,2\.10,[^]*,'=1\+1,/)
  expect((await run('reproduce again')).out).toContain('REPRODUCED')
})

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { started, until } from '../../testing/fleet.ts'
import { installedCopy, type InstalledCopy } from '../../testing/installed-copy.ts'

let copy: InstalledCopy

beforeAll(() => {
  copy = installedCopy()
})
afterAll(() => copy.remove())

const study = (moods: string): string => `model: faulty/moody\ntitle: Moods\nvary: { mood: [${moods}] }\n`

it('sweeps again when the study has changed, also after a mistake in it, until it is told to leave', async () => {
  copy.write('moods.yaml', study('fine'))
  const { child, said, ended } = started(copy.start('sweep', 'moods.yaml', '--watch', '--jobs', '1'))
  const waits = (times: number) => () => said().split('Waiting for a change to moods.yaml').length > times
  await until(waits(1))
  expect(said()).toContain('1 design point x 3 replications')
  copy.write('moods.yaml', study('oh no'))
  await until(waits(2))
  expect(said()).toContain('error: moods.yaml:3:')
  copy.write('moods.yaml', study('fine, missing'))
  await until(waits(3))
  expect(said()).toContain('2 design points x 3 replications')
  child.kill('SIGINT')
  expect(await ended).toBe(130)
})

it('sweeps again when a file of its code has changed, also one that did not compile at first', async () => {
  const system = '{ clients: { part: open-clients, calls: app }, app: { code: ./src/app.ts } }'
  copy.write('app.yaml', `title: App\nsystem: ${system}\nrun: { warmUp: 0s, horizon: 1s, replications: 1 }\n`)
  copy.write('src/app.ts', "export { serve } from './serve.ts'")
  copy.write('src/serve.ts', 'export const serve = (')
  copy.write('src/text.txt', 'a')
  const { child, said, ended } = started(copy.start('sweep', 'app.yaml', '--watch', '--jobs', '1'))
  onTestFinished(async () => void (child.kill('SIGINT'), await ended))
  const waits = (times: number) => () => said().split('Waiting for a change to app.yaml or its code').length > times
  await until(waits(1))
  expect(said()).toContain('the code cannot be bundled')
  copy.write('src/serve.ts', "import fs from 'node:fs'\nexport const serve = () => fs.readFileSync('src/text.txt')")
  await until(waits(2))
  copy.write('src/text.txt', 'b')
  await until(waits(3))
  expect(said()).toContain('the code has changed: ./src/text.txt.')
})

it('repeats only the runs of a policy when its file has changed', async () => {
  const vary = 'vary: { station.discipline: [fifo, ./own.ts] }'
  copy.write('own.yaml', `title: Own\nmodel: parts/station\n${vary}\nrun: { warmUp: 0s, horizon: 5s, replications: 2 }`)
  copy.write('own.ts', 'export default (job) => job.work')
  const { child, said, ended } = started(copy.start('sweep', 'own.yaml', '--watch', '--jobs', '1'))
  onTestFinished(async () => void (child.kill('SIGINT'), await ended))
  const waits = (times: number) => () => said().split('Waiting for a change to own.yaml or its code').length > times
  await until(waits(1))
  expect(said()).not.toContain('were there already')
  copy.write('own.ts', 'export default (job) => -job.work')
  await until(waits(2))
  expect(said()).toContain('4 runs (2 were there already)')
})

it('draws a chart again when its measured or published points change, and leaves the others', async () => {
  copy.write('paper.csv', 'x,y\n1,2\n')
  copy.write('test-1.csv', 'servers,utilisation\n10,0.5\n')
  copy.write(
    'drawn.yaml',
    `model: queueing/mmc
vary: { servers: [10, 12] }
run: { warmUp: 1s, horizon: 20s, replications: 5 }
measured: test-*.csv
charts:
  - { id: wait, kind: line, x: servers, y: meanWait, published: [{ label: Paper, file: paper.csv }] }
  - { id: busy, kind: line, x: servers, y: utilisation }
`,
  )
  await started(copy.start('sweep', 'drawn.yaml', '--jobs', '1')).ended
  const { child, said, ended } = started(copy.start('chart', 'drawn.yaml', '--watch'))
  onTestFinished(() => void child.kill())
  const keptIn = async (round: number): Promise<string | undefined> => {
    await until(() => said().split('Waiting for a change').length > round)
    return /not drawn again: (.*)\./.exec(said().split('Waiting for a change')[round - 1]!)?.[1]
  }
  expect(await keptIn(1)).toBe('wait, busy')
  copy.write('paper.csv', 'x,y\n1,3\n')
  expect(await keptIn(2)).toBe('busy')
  copy.write('test-1.csv', 'servers,utilisation\n10,0.6\n')
  expect(await keptIn(3)).toBe('wait')
  child.kill('SIGINT')
  await ended
})

import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installedCopy, type InstalledCopy } from '../../testing/installed-copy.ts'
import { runHere } from '../../testing/run-here.ts'

let copy: InstalledCopy

beforeAll(() => {
  copy = installedCopy()
})

afterAll(() => copy.remove())

const write = (name: string, text: string): string => copy.write(join(copy.folder, name), text)
const queue = 'model: queueing/mmc\ntitle: t\nrun: { replications: 1 }\n'
const single = 'model: faulty/moody\ntitle: t\nrun: { replications: 1 }\n'

describe('lint', () => {
  it('ends with code 0 on warnings, and on errors that the study accepts', async () => {
    const few = write('few.yaml', queue.replace('1 }', '3 }'))
    const accepted = write('accepted.yaml', `${queue}accept: { single-replication: only the shape is asked for }\n`)
    const { code, out } = await runHere('lint', few, accepted)
    expect([code, out.trim().split('\n').at(-1)]).toEqual([0, '0 errors, 1 warning; 1 accepted'])
  })

  it('ends with code 1 on an error, and looks at the other studies when one cannot be read', async () => {
    const bad = write('single.yaml', queue)
    const { code, out, err } = await runHere('lint', write('broken.yaml', 'title: t\n'), bad, '--json')
    expect(err).toContain('broken.yaml:1:1: "model" is missing')
    expect(JSON.parse(out)).toMatchObject([{ code: 'single-replication', severity: 'error', file: bad, line: 3 }])
    expect(code).toBe(1)
  })

  it('counts a study that cannot be read as an error', async () => {
    const { code, out } = await runHere('lint', write('no-model.yaml', 'title: t\n'))
    expect([code, out]).toEqual([1, '1 error, 0 warnings\n'])
  })
})

describe('a plan', () => {
  it('tells what a few runs cost, how long the sweep will take, and what lint finds', () => {
    copy.write(
      'costly.yaml',
      single.replace('1 }', '2 }').replace('title: t\n', 'title: t\nvary: { work: [10, 20, 30] }\n'),
    )
    const { code, out } = copy.run('sweep', 'costly.yaml', '--plan', '--jobs', '2')
    expect(out).toMatch(/^Pilot: {2}3 runs took [\d.]+ ms to [\d.]+ ms each$/m)
    expect(out).toMatch(/^Time: {3}about .+ on 2 workers, an estimate from the pilot$/m)
    expect(out).toContain('[few-replications]')
    expect(code).toBe(0)
  })

  it('counts what is saved, and times nothing when nothing is left', async () => {
    const saved = write('saved.yaml', queue.replace('1 }', '1, warmUp: 0s, horizon: 10s }'))
    const words = [saved, '--out', join(copy.folder, 'saved')]
    await runHere('sweep', ...words, '--executor', 'serial')
    const { out } = await runHere('sweep', ...words, '--plan')
    expect(out).toContain('1 design point x 1 replication = 1; 1 saved, 0 to do')
    expect(out).not.toContain('Pilot')
  })
})

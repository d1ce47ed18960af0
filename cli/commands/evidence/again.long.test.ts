import { readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { installedCopy, type InstalledCopy } from '../../testing/installed-copy.ts'
import { runHere } from '../../testing/run-here.ts'

const study = (levels: string, replications: number): string =>
  `model: faulty/moody\ntitle: again\nvary: { work: [${levels}] }\nrun: { replications: ${replications} }\n`

let copy: InstalledCopy
let rows: string[]

beforeAll(() => {
  copy = installedCopy()
  copy.write('again.yaml', study('10, 20', 4))
  copy.run('sweep', 'again.yaml', '--executor', 'serial')
  rows = table('again').split('\n')
}, 30_000)

afterAll(() => copy.remove())

const table = (out: string): string => readFileSync(join(copy.folder, 'results', out, 'runs.csv'), 'utf8')
const model = (): string => join(copy.folder, '..', 'dist', 'models', 'faulty', 'moody', 'model.js')

describe('rerun', () => {
  it('prints any row again, byte for byte, found by the first digits of its id', () => {
    const row = rows[6]!
    const { code, out, err } = copy.run('rerun', row.slice(0, 8))
    expect({ code, out, err }).toEqual({
      code: 0,
      out: `${rows[0]}\n${row}\n`,
      err: 'Identical to the row in results/again/runs.csv.\n',
    })
  })

  it('writes the events of the run, and says where it looked for one that is not there', () => {
    expect(copy.run('rerun', rows[1]!.slice(0, 16), '--trace', 'one.log').out).toBe(`${rows[0]}\n${rows[1]}\n`)
    expect(readFileSync(join(copy.folder, 'one.log'), 'utf8').split('\n')).toHaveLength(10 + 1)
    const { code, err } = copy.run('rerun', '0000000000000000')
    expect(err).toBe(
      'error: There is no run 0000000000000000: looked in results/again. Give the folder of its results with --results.\n',
    )
    expect(code).toBe(1)
  })
})

describe('parts of a study', () => {
  const at = (name: string): string => join(copy.folder, name)
  const sweep = (out: string, ...words: string[]) =>
    runHere('sweep', at('parts.yaml'), '--out', at(out), '--executor', 'serial', ...words)
  const merge = (...words: string[]) => runHere('merge', at('parts.yaml'), ...words)
  const runs = (out: string): string => readFileSync(join(at(out), 'runs.csv'), 'utf8')
  beforeAll(() => {
    const run = '{ warmUp: 1s, horizon: 5s, replications: 4 }'
    copy.write('parts.yaml', `model: queueing/mmc\ntitle: parts\nvary: { servers: [10, 20] }\nrun: ${run}\n`)
  })

  it('that were done apart are merged to the bytes of the whole, as soon as none is missing', async () => {
    await sweep('whole')
    expect((await sweep('parts', '--shard', '2/2')).out).toContain('shard 2 of 2 is done')
    const early = await merge('--out', at('parts'))
    expect(early.err).toMatch(/^4 of 8 runs are missing\./)
    expect(early).toMatchObject({ code: 2, out: '' })
    await sweep('parts', '--shard', '1/2')
    expect((await merge(at('parts'), '--out', at('all'))).code).toBe(0)
    expect(runs('all')).toBe(runs('whole'))
  })

  it('do not go with an executor that shares out the runs itself', async () => {
    const { code, err } = await runHere('sweep', at('parts.yaml'), '--shard', '1/3', '--executor', 'slurm')
    expect(err).toBe('error: --shard: --executor slurm distributes the runs itself; use only one of the two options.\n')
    expect(code).toBe(1)
  })
})

describe('why', () => {
  it('tells what is new in a study', () => {
    copy.write('again.yaml', study('10, 20, 30', 6))
    const { out } = copy.run('why', 'again.yaml')
    expect(out.split('\n')).toEqual([
      'results/again: 8 of 18 runs are saved and up to date, 10 to do.',
      '6  work=30 is new (saved: 10, 20)',
      '4  replications 4 to 5 are new',
      '',
    ])
  })

  it('ignores a comment, and names the file when the code has changed', () => {
    const text = readFileSync(model(), 'utf8')
    copy.write(model(), `// A remark.\n${text.replaceAll('  ', '    ')}`)
    expect(copy.run('why', 'again.yaml').out).toContain('8 of 18 runs are saved')
    copy.write(model(), text.replace('stream.uniform01() }', 'stream.uniform01() + 0 }'))
    expect(copy.run('why', 'again.yaml').out).toContain(
      '0 of 18 runs are saved and up to date, 18 to do.\n8  the code has changed: models/faulty/moody/model.js\n',
    )
    const { out } = copy.run('why', rows[1]!.slice(0, 16))
    expect(out).toMatch(/^A sweep would repeat the run: the code has changed: models\/faulty\/moody\/model\.js\.$/m)
    const again = copy.run('rerun', rows[1]!.slice(0, 16))
    expect(again.err).toMatch(
      /^Since run [0-9a-f]{16} was made, the code has changed: models\/faulty\/moody\/model\.js\.$/m,
    )
    expect([again.code, again.err]).toEqual([
      0,
      expect.stringMatching(/^Identical to the row in results\/again\/runs\.csv\.$/m) as string,
    ])
    copy.write(model(), text)
  })
})

describe('runs of other code', () => {
  const sweep = (...options: string[]) => copy.run('sweep', 'code.yaml', '--executor', 'serial', ...options)
  let text: string
  beforeAll(() => {
    text = readFileSync(model(), 'utf8')
    copy.write('code.yaml', study('10, 20', 4))
    sweep()
  }, 30_000)
  afterEach(() => copy.write(model(), text))

  it('are taken over where a sample gives the same results, and from then on count', () => {
    copy.write(model(), text.replace('stream.uniform01() }', 'stream.uniform01() + 0 }'))
    const taken = sweep('--same-code')
    expect(taken.err).toContain(
      '8 saved runs were reused from different code: a sample of 3 was repeated with identical results.\n',
    )
    expect(taken.out).toContain('8 runs (8 were there already)')
    expect(sweep()).toMatchObject({ code: 0, out: expect.stringContaining('(8 were there already)') as string })
  })

  it('are done again where the results differ, and otherwise unless one asks for them', () => {
    copy.write(model(), text.replace('stream.uniform01() }', '2 * stream.uniform01() }'))
    expect(sweep('--same-code').err).toMatch(
      /^8 saved runs were not reused and will be repeated: replication \d of point \w+ gives a different result, because the code has changed: models\/faulty\/moody\/model\.js\.$/m,
    )
    copy.write(model(), text.replace('stream.uniform01() }', '3 * stream.uniform01() }'))
    const { out, err } = sweep()
    expect(err).toContain('8 saved runs were produced by different code and will be repeated: the code has changed: ')
    expect(out).toContain('8 runs\n')
  })

  it('do not hide that a data file of the model has changed', () => {
    const data = join(dirname(model()), 'trace.csv')
    copy.write(data, '1,2,3')
    expect(sweep('--fresh').code).toBe(0)
    expect(sweep().out).toContain('(8 were there already)')
    copy.write(data, '1,2,4')
    expect(copy.run('why', 'code.yaml').out).toContain(
      '0 of 8 runs are saved and up to date, 8 to do.\n8  a data file of the model has changed\n',
    )
    rmSync(data)
  })
})

describe('a limit of time', () => {
  it('ends a run that takes longer, and no other', () => {
    copy.write(
      'long.yaml',
      'model: faulty/moody\ntitle: long\nvary: { work: [10, 1000000000, 20] }\nrun: { replications: 2 }\n',
    )
    const { code, err } = copy.run('sweep', 'long.yaml', '--time-limit', '300ms', '--jobs', '2')
    expect(err).toContain('warning: 2 of 6 runs failed; the others are saved.')
    expect(err).toContain('The run exceeded its time limit of 0.3 s (see --time-limit).')
    expect(
      table('long')
        .split('\n')
        .map((row) => row.split(',').at(-2)),
    ).toEqual(['stop', 'empty', 'empty', 'error', 'error', 'empty', 'empty', undefined])
    expect(code).toBe(2)
  })
})

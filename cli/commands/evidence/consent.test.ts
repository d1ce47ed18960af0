import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { unzipFiles } from '../../../analysis/pack/archive.ts'
import { distRoot } from '../../../models/framework/package-root.ts'
import { makeProgram } from '../../program.ts'
import { runHere, workInScratchFolder } from '../../testing/run-here.ts'

workInScratchFolder('consent')

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
}

/** Code that leaves a file behind when it is loaded. */
const marks = `if (process.env.MARK) process.getBuiltinModule('node:fs').writeFileSync(process.env.MARK, '')\n`

const model = `import { count, defineModel } from 'meanwhile/models'
${marks}
export default defineModel({
  name: 'my/marks', title: 'Marks', source: 'our own', parameters: { n: count(1, 'things', 'Things.') },
  metrics: { v: { unit: 's', doc: 'Value.' } }, run: { warmUp: 0, horizon: 10, replications: 3 },
  build: (sim, p) => (sim.schedule(1, () => {}), () => ({ v: p.n })),
})`

const refusal = 'None of it has run. If you trust its author, repeat the command with --trust'

describe('in an unpacked pack', () => {
  let mark: string
  let id: string

  beforeAll(async () => {
    mark = resolve('mark')
    write('models/my/marks/model.ts', model)
    write('marks.yaml', 'model: my/marks\nvary: { n: [1, 2] }\ncharts: []\n')
    await runHere('sweep', 'marks.yaml', '--jobs', '1')
    await runHere('pack', 'marks.yaml')
    for (const [path, bytes] of unzipFiles(readFileSync('marks-pack.zip'), 'pack')) write(path, bytes)
    process.chdir('marks-pack')
    // The reader has swept the study once, so the commands that take it find its results.
    await runHere('sweep', 'study.yaml', '--jobs', '1', '--trust')
    write('paper.yaml', 'studies: [study.yaml]\n')
    write('test.csv', 'rate,mean (ms)\n25,10\n45,12.5\n')
    // With a stale schema, every command loads the models of the project at its end.
    write('studies/study.schema.json', '{}')
    write('models/newer', '')
    id = /\n(\w+)/.exec(readFileSync('results/runs.csv', 'utf8'))![1]!
    vi.stubEnv('MARK', mark)
  }, 120_000)

  afterAll(() => {
    vi.unstubAllEnvs()
    process.chdir('..')
  })

  /** The words that a command needs besides its subject. */
  const further: Readonly<Record<string, (subject: string) => string[]>> = {
    extend: (subject) => [subject, '--by', '1', '--out', 'results'],
    merge: (subject) => [subject, '--out', 'results'],
    limit: (subject) => [subject, '--vary', 'n', '--until', 'v < 3s'],
    plan: (subject) => [subject, '--until', 'v < 3s'],
    calibrate: (subject) => [subject, '--measured', 'test.csv'],
    best: (subject) => [subject, '--metric', 'v', '--within', '1s'],
    rare: (subject) => [subject, '--level', 'v', '--to', '3'],
    sql: (subject) => ['select 1', subject],
    export: (subject) => [subject, '--observations'],
    compare: (subject) => [subject, 'results'],
    new: (subject) => ['study', 'other', '--from', subject],
  }

  /** The commands that load no code for any of the subjects. Every other command must ask for one of them. */
  const withoutCode = ['quickstart', 'worker', 'init', 'import', 'fit', 'completion', 'help']

  const names = makeProgram().commands.map((command) => command.name())

  it.each(names)('%s runs no code without consent', { timeout: 60_000 }, async (name) => {
    const subjects = ['study.yaml', 'paper.yaml', 'results', '.', 'my/marks', 'models/my/marks/model.ts', id]
    let hasAsked = false
    // `init` would make a project in the folder of each subject.
    for (const subject of name === 'init' ? ['other'] : subjects) {
      const { out, err } = await runHere(name, ...(further[name]?.(subject) ?? [subject]))
      expect([subject, existsSync(mark)]).toEqual([subject, false])
      hasAsked ||= `${out}${err}`.includes(refusal)
    }
    expect(hasAsked).toBe(!withoutCode.includes(name))
  })

  it('runs the code with --trust, and asks again in the next command', async () => {
    expect(await runHere('sweep', 'study.yaml', '--out', 'again', '--jobs', '1', '--trust')).toMatchObject({ code: 0 })
    expect(existsSync(mark)).toBe(true)
    rmSync(mark)
    expect((await runHere('reproduce', 'again')).err).toContain(refusal)
    expect(existsSync(mark)).toBe(false)
  })
})

const clients = 'clients: { part: open-clients, rate: 5/s, calls: api }'

it.each([
  ['a study in TypeScript', 'study.ts', `${marks}export default { model: 'queueing/mmc', title: 'T' }`],
  ['a study in JavaScript', 'study.mjs', `${marks}export default { model: 'queueing/mmc', title: 'T' }`],
  ['a part', 'study.yaml', `system: { ${clients}, api: { part: ./code.ts } }`],
  ['a policy', 'study.yaml', 'model: threads/thread-pool\nfix: { discipline: ./code.ts }'],
  ['a box', 'study.yaml', `system: { ${clients}, api: { code: ./code.ts } }`],
  ['code in a study', 'study.yaml', `system: { ${clients}, api: { code: "export default () => 1" } }`],
  ["a model that the user's own study names", '../own.yaml', 'model: ./kinds/code.ts'],
  ["a module that the user's own model imports", '../own.ts', "export { default } from './kinds/code.ts'"],
  ["a module that the user's own study imports", '../own.mjs', "export { default } from './kinds/study.mjs'"],
  ["a module that the user's own box imports", '../own.yaml', `system: { ${clients}, api: { code: ./box.ts } }`],
])('needs consent for %s', async (_, file, text) => {
  for (const name of ['pack.json', 'SHA256SUMS']) write(`kinds/${name}`, '')
  write('kinds/code.ts', 'throw new Error("it has run")\nexport default () => 1')
  write('kinds/study.mjs', 'throw new Error("it has run")\nexport default () => import("./absent.mjs")')
  write('box.ts', "export { default } from './kinds/code.ts'")
  write(join('kinds', file), text)
  expect(await runHere(file === '../own.ts' ? 'run' : 'sweep', `./${join('kinds', file)}`)).toMatchObject({
    code: 1,
    err: expect.stringContaining(refusal) as string,
  })
})

it('needs no consent for a study without code', async () => {
  for (const name of ['pack.json', 'SHA256SUMS']) write(`plain/${name}`, '')
  write('plain/study.yaml', `system: { ${clients}, api: { part: station, work: 1ms } }\nrun: { replications: 2 }`)
  expect(await runHere('run', 'plain/study.yaml', '--jobs', '1')).toMatchObject({ code: 0 })
})

it.each([
  ['y', 0],
  ['', 1],
])('takes the answer "%s" at a terminal', { tags: 'long' }, (answer, status) => {
  for (const name of ['pack.json', 'SHA256SUMS']) write(`asked/${name}`, '')
  write('asked/model.ts', model)
  const command = `'${process.execPath}' '${join(distRoot, 'cli/main.js')}' run ./asked/model.ts`
  const ended = spawnSync('script', ['-qec', command, '/dev/null'], { input: `${answer}\n`, encoding: 'utf8' })
  expect([ended.status, ended.stdout.split('Run it? [y/N]').length]).toEqual([status, 2])
})

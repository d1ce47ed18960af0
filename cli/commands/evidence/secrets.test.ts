import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { unzipFiles } from '../../../analysis/pack/archive.ts'
import { RandomStream } from '../../../engine/index.ts'
import { distRoot, packageRoot } from '../../../models/framework/package-root.ts'
import { type Started, started } from '../../testing/fleet.ts'
import { workInScratchFolder } from '../../testing/run-here.ts'
import { redisProblem, startRedis } from '../../testing/servers.ts'

workInScratchFolder('secrets')

const main = join(distRoot, 'cli/main.js')

function write(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
}

/** Has the packs of a folder take a tiny stand-in for Meanwhile, which takes seconds to compress. */
function installMeanwhile(folder: string, manifest: object = {}): void {
  const dependencies = { meanwhile: 'file:meanwhile.tgz' }
  write(folder, { 'package.json': JSON.stringify({ ...manifest, dependencies }), 'meanwhile.tgz': '' })
  mkdirSync(join(folder, 'node_modules'))
  symlinkSync(packageRoot, join(folder, 'node_modules/meanwhile'), 'junction')
}

beforeAll(() => installMeanwhile('.'))

/** Runs a command in a process of its own, which has read nothing before. */
function command(cwd: string, words: string, env: object = {}): { code: number | null; said: string } {
  const options = { cwd, env: { ...env }, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...words.split(' ')], options)
  return { code: status, said: stdout + stderr }
}

function works(cwd: string, words: string, env: object = {}): string {
  const { code, said } = command(cwd, words, env)
  if (code !== 0) throw new Error(said)
  return said
}

const start = (cwd: string, words: string, env: object): Started =>
  started(spawn(process.execPath, [main, ...words.split(' ')], { cwd, env: { ...env } }))

/** A text, and all that it has in base64. */
const decoded = (text: string): string =>
  text.replaceAll(/[A-Za-z\d+/]{8,}/g, (word) => `${word} ${Buffer.from(word, 'base64').toString('latin1')}`)

function textIn(folder: string): string {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  const ofUser = files.filter(({ name }) => !name.endsWith('.tgz'))
  return decoded(ofUser.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')).join('\n'))
}

/** Unpacks `p.zip` of a folder into `unpacked` there, and gives all its text. */
function unpack(folder: string): string {
  const files = [...unzipFiles(readFileSync(join(folder, 'p.zip')), 'p.zip')]
  rmSync(join(folder, 'unpacked'), { recursive: true, force: true })
  write(join(folder, 'unpacked'), Object.fromEntries(files.map(([path, bytes]) => [path.replace(/^[^/]+/, ''), bytes])))
  return textIn(join(folder, 'unpacked'))
}

const fingerprintsIn = (folder: string): string[] => readFileSync(`${folder}/runs.csv`, 'utf8').match(/\w+$/gm)!

const clients = { part: 'open-clients', rate: '10/s', calls: 'api' }
const run = { warmUp: '0s', horizon: '2s', replications: 2 }

/** A project with a secret in every place that is not shared, under random names. Its runs depend on those that they get. */
function plantedProject(seed: string) {
  const random = new RandomStream(seed, 'secrets')
  const pick = <T>(all: ArrayLike<T>): T => all[Math.floor(random.uniform01() * all.length)]!
  const word = (letters: string, length: number): string => Array.from({ length }, () => pick(letters)).join('')
  const lower = (length: number): string => word('abcdefghijklmnopqrstuvwxyz', length)
  const secrets: string[] = []
  const secret = (): string => {
    const forms = [() => lower(9), () => word('123456789', 9), () => `${lower(5)}-${lower(4)}:${word('XYZ789', 3)}`]
    secrets.push(pick(forms)())
    return secrets.at(-1)!
  }
  const variable = (): string => `${lower(3)}_${lower(4)}`.toUpperCase()
  const path = (): string =>
    `${pick(['./', './config/', './.hidden/'])}${lower(6)}${pick(['', '.json', '.txt', '.yaml', '.pem', '.html', '.sql'])}`
  const [constant, numeric, fixed, set, varied] = Array.from({ length: 5 }, variable) as [string, ...string[]]
  const env = { [constant]: secret(), [numeric!]: word('123456789', 9), [fixed!]: secret(), [set!]: secret() }
  secrets.push(env[numeric!]!)
  const listed = path()
  const named = path()
  const data = { [listed]: `a: ${secret()}\n`, [named]: `${secret()}\n` }
  const defaults = { [numeric!]: Number(env[numeric!]), [fixed!]: secret(), [set!]: secret(), [varied!]: secret() }
  const study = {
    system: {
      clients: { ...clients, rate: 'trace(log.csv time)', class: 'trace(log.csv route)' },
      api: { code: './api.ts', files: [listed], env: { ...env, ...defaults } },
    },
    fix: { [`api.env.${fixed}`]: env[fixed!] },
    design: 'design.csv',
    run,
    measure: ['clients.meanLatency'],
    charts: [],
  }
  const rows = Array.from({ length: 8 }, (_, i) => `${i / 5},GET /items?${lower(3)}=${secret()},${secret()}\n`)
  write(seed, {
    ...data,
    'api.ts': `import { readFileSync } from 'node:fs'
      const all = [${JSON.stringify([...Object.keys(env), varied])}.map((name) => process.env[name]),
        readFileSync('${named}'), readFileSync(${JSON.stringify([...listed])}.join(''))].join()
      const delay = Buffer.from(all).reduce((sum, byte) => (31 * sum + byte) % 997)
      export default () => new Promise((done) => setTimeout(done, delay))`,
    'log.csv': `time (s),route,${lower(5)}\n${rows.join('')}`,
    'design.csv': `# ${secret()}\napi.env.${varied}\nlow\nhigh\n`,
    [path()]: secret(),
    's.yaml': `# ${variable()}: ${secret()}\n${stringify(study)}`,
  })
  installMeanwhile(seed, { type: 'module', scripts: { [lower(5)]: `deploy ${secret()}` } })
  const sweep = `sweep s.yaml --set api.env.${set}=${env[set!]}`
  const leaksIn = (text: string): string[] => secrets.filter((one) => text.includes(one))
  return { env, data, sweep, leaksIn, constant, named, set: { [set!]: env[set!] } }
}

describe('secrets under random names and in random files', () => {
  it.for(['a', 'b', 'c'])('are not in the pack of project %s', { tags: 'long', timeout: 120_000 }, (seed) => {
    const { env, data, sweep, leaksIn, set } = plantedProject(seed)
    works(seed, `${sweep} --jobs 1`)
    expect(leaksIn(textIn(`${seed}/results`))).toEqual([])
    works(seed, 'pack s.yaml -o p.zip', set)
    expect(leaksIn(unpack(seed))).toEqual([])

    const reader = `${seed}/unpacked`
    const lacking = command(reader, 'reproduce . --trust')
    expect(lacking.code).toBe(1)
    for (const name of [...Object.keys(env), ...Object.keys(data)])
      expect(lacking.said).toContain(name.replace('./', ''))
    write(reader, data)
    expect(works(reader, 'reproduce . --trust --sample 100% --jobs 1', env)).toContain('REPRODUCED')
    works(reader, `${sweep.replace('s.yaml', 'study.yaml')} --out again --trust --jobs 1`, env)
    expect(fingerprintsIn(`${reader}/again`)).toEqual(fingerprintsIn(`${seed}/results/s`))
  })

  it('are in a pack only as far as they are named', { tags: 'long', timeout: 120_000 }, () => {
    const { env, data, sweep, leaksIn, set, constant, named } = plantedProject('named')
    works('named', `${sweep} --jobs 1`)
    works('named', `pack s.yaml -o p.zip --include ${constant} ${named}`, set)
    expect(leaksIn(unpack('named'))).toEqual([env[constant], data[named]!.trim()])
    works('named', `pack s.yaml -o p.zip --include ${[...Object.keys(env), ...Object.keys(data)].join(' ')}`, set)
    expect(works('.', 'reproduce named/p.zip --trust --sample 100% --jobs 1')).toContain('REPRODUCED')
  })

  it.skipIf(redisProblem !== undefined).for(['d', 'e'])(
    'are not in Redis for project %s',
    { tags: 'long', timeout: 120_000 },
    async (seed) => {
      const { env, data, sweep, leaksIn, constant } = plantedProject(seed)
      const stored = resolve(`${seed}-redis`)
      const machine = `${seed}-worker`
      for (const folder of [stored, machine]) mkdirSync(folder)
      const redis = await startRedis('--dir', stored, '--appendonly', 'yes', '--appendfsync', 'always')
      /** What the sweep says, with one worker that has some variables. */
      const swept = async (options: string, variables: object): Promise<string> => {
        const worker = start(machine, 'worker --jobs 1', { ...redis.env, ...variables })
        const sweeper = start(seed, `${sweep} --executor bullmq --fresh${options}`, redis.env)
        await sweeper.ended
        worker.child.kill('SIGTERM')
        await worker.ended
        return sweeper.said()
      }
      try {
        const other = { ...env, [constant]: 'another value' }
        expect(await swept('', other)).toMatch(
          new RegExp(`needs ${constant} in the environment, and .+ current folder`),
        )
        write(machine, data)
        expect(await swept('', env)).toContain('= 4 runs')
        works(seed, `${sweep} --out local --jobs 1`)
        expect(fingerprintsIn(`${seed}/results/s`)).toEqual(fingerprintsIn(`${seed}/local`))
        expect(leaksIn(textIn(stored))).toEqual([])
        expect(await swept(` --include ${constant}`, other)).toContain('= 4 runs')
        expect(leaksIn(textIn(stored))).toEqual([env[constant]])
      } finally {
        await redis.stop()
      }
    },
  )
})

const studyOf = (api: object, more: object = {}): string =>
  stringify({ system: { clients, api }, run, measure: ['clients.success'], charts: [], ...more })

const importing = (text: string): object => ({ 'a.json': '{ "n": 2 }', 'code.ts': `import a from './a.json'\n${text}` })
const box = { code: 'export default () => 1' }

it.for<[string, string, object]>([
  [
    'a.json is compiled into the model',
    'a.json',
    { ...importing('export default () => a.n'), 's.yaml': studyOf({ code: './code.ts' }) },
  ],
  [
    'a.json is compiled into the model',
    'a.json',
    {
      ...importing('export default (job) => a.n * job.work'),
      's.yaml': studyOf({ part: 'station', work: '1ms', discipline: './code.ts' }),
    },
  ],
  [
    'a.json is compiled into the model',
    'a.json',
    {
      ...importing(`export default { name: 'my/m', title: 'M', source: 's', parameters: {},
        metrics: { v: { unit: 'm', doc: 'V.' } }, run: { warmUp: 0, horizon: 1 }, build: () => () => ({ v: a.n }) }`),
      's.yaml': 'model: ./code.ts\nrun: { replications: 2 }',
    },
  ],
  [
    'the value of N is in every run',
    'N',
    { 's.yaml': studyOf({ ...box, env: { N: 2 } }, { derive: { 'api.room': 'api.env.N + 1' } }) },
  ],
  [
    'the value of URL is also in',
    'URL',
    { 's.yaml': studyOf({ code: "export default () => 'db://a:b@c'", env: { URL: 'db://a:b@c' } }) },
  ],
])('shares nothing if %s: case %#', { tags: 'long', timeout: 120_000 }, ([reason, name, files], { task }) => {
  const folder = task.id
  write(folder, files as Record<string, string>)
  works(folder, 'sweep s.yaml --jobs 1')
  const { code, said } = command(folder, 'pack s.yaml -o p.zip')
  expect([code, said, readdirSync(folder).includes('p.zip')]).toEqual([1, expect.stringContaining(reason), false])
  expect(said).toContain(`run: meanwhile pack s.yaml -o p.zip --include ${name}\n`)
  // The refusal comes before any connection, so no Redis listens there.
  const sweep = command(folder, 'sweep s.yaml --executor bullmq --redis redis://127.0.0.1:1 --out other')
  expect(sweep.said).toContain(`repeat the command with --include ${name}\n`)
  works(folder, `pack s.yaml -o p.zip --include ${name}`)
  expect(works(folder, 'reproduce p.zip --trust --jobs 1')).toContain('REPRODUCED')
})

it('packs a study in TypeScript only if it spells out no withheld value', { tags: 'long', timeout: 120_000 }, () => {
  const study = (value: string): string =>
    `export default { title: 'T', run: ${JSON.stringify(run)}, charts: [],
      system: { clients: ${JSON.stringify(clients)}, api: { code: './api.ts', env: { PIN: ${value} } } } }`
  write('module', { 's.ts': study("'owl'"), 'api.ts': box.code })
  works('module', 'sweep s.ts --jobs 1')
  expect(command('module', 'pack s.ts -o p.zip').said).toContain('the value of PIN is written in s.ts')
  write('module', { 's.ts': study('process.env.PIN') })
  works('module', 'pack s.ts -o p.zip', { PIN: 'owl' })
  expect(unpack('module')).not.toMatch(/\bowl\b/)
})

it('keeps a file that a model reads whole out of its pack', { tags: 'long', timeout: 120_000 }, () => {
  const tasks = { 'a/tasks.txt': 'PRIVATE 1\nb 2 PRIVATE\n', 'b/tasks.txt': 'PRIVATE 5\n' }
  write('whole', {
    ...tasks,
    'a/s.yaml': 'model: clusters/task-graph\nfix: { graph: file }\nvary: { list: [tasks.txt, ../b/tasks.txt] }\n',
  })
  works('whole', 'sweep a/s.yaml --replications 2 --jobs 1')
  works('whole', 'pack a/s.yaml -o p.zip')
  expect(unpack('whole')).not.toContain('PRIVATE')
  expect(command('whole/unpacked', 'reproduce .').said).toContain(
    'The runs need a/tasks.txt, b/tasks.txt in the current folder.',
  )
  write('whole/unpacked', tasks)
  expect(works('whole/unpacked', 'reproduce . --jobs 1')).toContain('REPRODUCED')
})

it('packs a range of levels without the default of its variable', { tags: 'long', timeout: 120_000 }, () => {
  write('range', { 's.yaml': studyOf({ ...box, env: { N: 987654321 } }, { vary: { 'api.env.N': '1..2' } }) })
  works('range', 'sweep s.yaml --jobs 1')
  works('range', 'pack s.yaml -o p.zip')
  expect(unpack('range')).not.toContain('987654321')
  works('range/unpacked', 'sweep study.yaml --out again --trust --jobs 1')
  const [again, first] = ['unpacked/again', 'results/s'].map((folder) =>
    readFileSync(`range/${folder}/runs.csv`, 'utf8'),
  )
  // The pack gives the study another name, which is in the first three columns.
  expect(again!.replaceAll(/^(.*?,){3}/gm, '')).toBe(first!.replaceAll(/^(.*?,){3}/gm, ''))
})

it('includes what is named in answer to the question at a terminal', { tags: 'long', timeout: 120_000 }, () => {
  write('asked', { 's.yaml': studyOf({ ...box, env: { A: 'first-value', B: 'second-value' } }) })
  works('asked', 'sweep s.yaml --jobs 1')
  const pack = `'${process.execPath}' '${main}' pack s.yaml -o p.zip`
  const { stdout } = spawnSync('script', ['-qec', pack, '/dev/null'], { cwd: 'asked', input: 'B\n', encoding: 'utf8' })
  expect(stdout).toContain('only if you name them')
  expect(unpack('asked').match(/\w+-value/g)).toEqual(['second-value', 'second-value'])
})

it('keeps the text of a file out of the message of a failed run', { tags: 'long', timeout: 120_000 }, () => {
  const code = `import { readFileSync } from 'node:fs'
    const { url } = JSON.parse(readFileSync('./db.json', 'utf8'))
    export default () => void setTimeout(() => { throw new Error('cannot connect to ' + url + ' with ' + new URL(url).password) })`
  write('failed', { 's.yaml': studyOf({ code }), 'db.json': '{ "url": "postgres://app:PRIVATE-WORD@db/shop" }' })
  expect(command('failed', 'sweep s.yaml --jobs 1').said).toContain('cannot connect to (text of ./db.json)')
  expect(textIn('failed/results')).not.toContain('PRIVATE')
})

it(
  'includes the value that the runs have, and not the default that it replaces',
  { tags: 'long', timeout: 120_000 },
  () => {
    write('replaced', { 's.yaml': studyOf({ ...box, env: { A: 'PRIVATE' } }, { fix: { 'api.env.A': 'dummy' } }) })
    works('replaced', 'sweep s.yaml --jobs 1')
    works('replaced', 'pack s.yaml -o p.zip --include A')
    expect(unpack('replaced')).not.toContain('PRIVATE')
    expect(works('replaced/unpacked', 'sweep study.yaml --out again --trust --jobs 1')).toContain('= 2 runs')
  },
)

it('gives one copy a variable of its own, and withholds that too', { tags: 'long', timeout: 120_000 }, () => {
  const code = 'export default () => new Promise((done) => setTimeout(done, process.env.A.length))'
  const api = { code, copies: 2, env: { A: 'x' }, only: { 1: { 'env.A': 'PRIVATE' } } }
  write('only', { 's.yaml': studyOf(api, { measure: ['clients.meanLatency'] }) })
  works('only', 'sweep s.yaml --jobs 2')
  // The copies take turns, and wait 7 ms and 1 ms.
  const { estimate } = readSummary('only/results/s/summary.csv')[0]!
  expect(estimate).toBeCloseTo(0.004, 3)
  expect(works('only', 'pack s.yaml -o p.zip')).toMatch(/a reader needs A_\w{4}, A_\w{4} in the environment/)
  expect(unpack('only')).not.toContain('PRIVATE')
})

it('hides the value that a copy gives to a varied variable', { tags: 'long', timeout: 120_000 }, () => {
  const code = 'export default () => new Promise((done) => setTimeout(done, process.env.A.length))'
  const api = { code, copies: 2, env: { A: 'x' }, only: { 1: { 'env.A': 'PRIVATE' } } }
  const more = { vary: { 'api.env.A': ['x', 'yyy'] }, measure: ['clients.meanLatency'] }
  write('varied', { 's.yaml': studyOf(api, more) })
  works('varied', 'sweep s.yaml --jobs 2')
  // The copies take turns: the first waits 7 ms, and the second 1 ms or 3 ms.
  const estimates = readSummary('varied/results/s/summary.csv').map(({ estimate }) => estimate)
  expect(estimates).toEqual([expect.closeTo(0.004, 3), expect.closeTo(0.005, 3)])
  expect(textIn('varied/results')).not.toContain('PRIVATE')
  expect(works('varied', 'reproduce results/s --jobs 1')).toContain('REPRODUCED')
  works('varied', 'pack s.yaml -o p.zip')
  expect(unpack('varied')).not.toContain('PRIVATE')
  expect(works('varied/unpacked', 'reproduce . --trust --jobs 1', { A: 'PRIVATE' })).toContain('REPRODUCED')
})

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { spawnSync } from 'node:child_process'
import { strFromU8 } from 'fflate'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { unzipFiles } from '../../../analysis/pack/archive.ts'
import { RandomStream } from '../../../engine/index.ts'
import { textInLink, wholeTexts } from '../../../experiments/study/study-link.ts'
import { distRoot } from '../../../models/framework/package-root.ts'
import { runHere, workInScratchFolder } from '../../testing/run-here.ts'
import { findShown } from '../../../extensions/explorer/commands/find-shown.ts'

workInScratchFolder('sharing')

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
}

/** Runs a command in a process of its own, which has read nothing before. */
function command(words: string, env: object = {}, cwd = '.'): { code: number | null; said: string } {
  const all = [join(distRoot, 'cli/main.js'), ...words.split(' ')]
  const { status, stdout, stderr } = spawnSync(process.execPath, all, { cwd, env: { ...env }, encoding: 'utf8' })
  return { code: status, said: stdout + stderr }
}

function works(words: string, env: object = {}, cwd = '.'): string {
  const { code, said } = command(words, env, cwd)
  if (code !== 0) throw new Error(said)
  return said
}

/** Unpacks a pack into the folder of its name, and gives all its text. */
function unpack(name: string): string {
  const files = [...unzipFiles(readFileSync(`${name}.zip`), name)]
  for (const [path, bytes] of files) write(path.replace(/^[^/]+/, name), bytes)
  return readable(files.map(([path, bytes]) => (path.endsWith('.tgz') ? '' : strFromU8(bytes))).join('\n'))
}

const readable = (text: string): string =>
  text.replaceAll(/"[\w+/]{16,}=*"/g, (one) => one + Buffer.from(one, 'base64'))

function textsIn(folder: string): string {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  return readable(files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('\n'))
}

const fingerprintsIn = (folder: string): string[] => readFileSync(`${folder}/runs.csv`, 'utf8').match(/\w+$/gm)!

const lines = (count: number, line: (i: number) => string): string =>
  `${Array.from({ length: count }, (_, i) => line(i)).join('\n')}\n`

/** What no study reads has the word PRIVATE, or the digits 7654321. */
const files = {
  'access.log': lines(
    60,
    (i) =>
      `192.0.2.1 - PRIVATE${i} [05/Jan/2026:09:00:0${Math.floor(i / 12)} +0000] "GET /?t=PRIVATE HTTP/1.1" 200 512`,
  ),
  'calls.csv': `account,at (s),work (ms),PRIVATE name\n${lines(40, (i) => `7654321${i},${i / 10},${1 + (i % 7)},PRIVATE`)}`,
  'rates.csv': `account,time,rate,PRIVATE\n${lines(4, (i) => `7654321${i},${i},${10 + i},PRIVATE`)}`,
  'links.csv': `from,to,latency (ms),owner\n${lines(3, (i) => `s${i},s${(i + 1) % 3},${5 + i},PRIVATE`)}`,
  '.env': 'TOKEN=PRIVATE-IN-A-FILE\n',
}

const credentials = { DB_PASSWORD: 'PRIVATE-PASSWORD', DATABASE_URL: 'postgres://app:PRIVATE@db/shop' }
const environment = { ...credentials, GREETING: 'CONSTANT' }

const code = `import { readFileSync } from 'node:fs'
// INLINE
const delay = JSON.stringify(process.env).length + readFileSync('.env').length
export default () => new Promise((done) => setTimeout(done, delay))
`

const window = { warmUp: '0s', horizon: '3s' }
const box = { code, files: ['.env'], env: { ...credentials, GREETING: 'CONSTANT', RETRIES: 3 } }
const clients = { part: 'open-clients', rate: '10/s', calls: 'api' }

const designs: Readonly<Record<string, object>> = {
  log: {
    model: 'servers/organisation',
    fix: { arrivalRate: 'trace(access.log time)' },
    vary: { cores: [1, 2] },
    run: window,
  },
  table: {
    system: {
      clients: { ...clients, rate: 'trace(calls.csv at)' },
      api: { part: 'station', work: 'trace(calls.csv work)' },
    },
    run: window,
  },
  rates: { model: 'threads/thread-pool', fix: { arrivalRate: 'profile(rates.csv rate, 1s)' }, run: window },
  sites: { model: 'p2p/chord', network: { topology: 'links.csv' }, fix: { nodes: 8, lookups: 20 } },
  chord: { model: 'p2p/chord', fix: { nodes: 8, lookups: 20 } },
  rpc: { model: 'rpc/retries', vary: { attempts: [1, 2] }, run: window },
  box: { system: { clients, api: box }, vary: { 'api.env.RETRIES': [1, 20] }, run: window },
}

/** Each design is in one of three mixes, in a random order. */
const random = new RandomStream('1', 'mixes')
const shuffled = Object.keys(designs)
  .map((name) => [random.uniform01(), name] as const)
  .toSorted(([a], [b]) => a - b)
  .map(([, name]) => name)
const mixes = [shuffled.slice(0, 2), shuffled.slice(2, 4), shuffled.slice(4)].map(
  (names) => [names.join('-'), names] as const,
)

it.each(mixes)(
  'a pack of %s has nothing private, reproduces, and sweeps to the same runs',
  { timeout: 120_000 },
  (name, names) => {
    for (const [path, text] of Object.entries(files)) write(path, text)
    const variants = Object.fromEntries(names.map((one) => [one, designs[one]]))
    write(`${name}.yaml`, stringify({ title: name, variants, run: { replications: 2 }, charts: [] }))
    works(`sweep ${name}.yaml --jobs 1`)
    expect(textsIn(`results/${name}`)).not.toMatch(/PRIVATE|\b7654321|CONSTANT/)
    works(`pack results/${name} -o ${name}.zip`)
    expect(unpack(name)).not.toMatch(/PRIVATE|\b7654321|CONSTANT/)
    const trust = names.includes('box') ? ' --trust' : ''
    expect(command(`reproduce ${name}.zip --sample 100% --jobs 1${trust}`, environment).said).toContain('REPRODUCED')
    write(`${name}/.env`, files['.env'])
    works(`sweep study.yaml --out again --jobs 1${trust}`, environment, name)
    expect(fingerprintsIn(`${name}/again`)).toEqual(fingerprintsIn(`results/${name}`))
  },
)

const studyOfBox = (env: object): string =>
  stringify({
    system: { clients, api: { ...box, env } },
    run: { ...window, replications: 2 },
    measure: ['clients.meanLatency'],
    charts: [],
  })

it(
  'the code of a pack needs consent and its credentials, and results find theirs in the study',
  { tags: 'long', timeout: 120_000 },
  async () => {
    write('.env', files['.env'])
    write('box.yaml', studyOfBox(box.env))
    works('sweep box.yaml --vary api.work=1ms,2ms --out varied --jobs 1')
    expect(textsIn('varied')).not.toMatch(/PRIVATE|CONSTANT/)
    expect(command('reproduce varied --jobs 1').said).toContain('REPRODUCED')
    expect(works('pack varied -o box.zip')).toContain('It leaves out DB_PASSWORD')
    expect(unpack('box')).not.toContain('PRIVATE')
    const [, id] = /\n(\w+)/.exec(readFileSync('varied/runs.csv', 'utf8'))!
    for (const words of [
      'reproduce box.zip',
      'reproduce box/results',
      `rerun ${id} --results box/results`,
      'pack box/results --study box/study.yaml',
    ])
      expect(await runHere(...words.split(' '))).toMatchObject({
        code: 1,
        err: expect.stringContaining('--trust') as string,
      })
    for (const words of ['check', 'chart'])
      expect((await runHere(words, 'box/study.yaml')).err).toContain('is part of a pack')
    rmSync('.env')
    const { said } = command('reproduce box.zip --trust', { DB_PASSWORD: credentials.DB_PASSWORD })
    expect(said).toContain(
      'The runs need DATABASE_URL, GREETING, RETRIES in the environment, and .env in the current folder.',
    )
  },
)

it('no run is reused after a value under env has changed', { tags: 'long', timeout: 120_000 }, () => {
  write('.env', files['.env'])
  for (const env of [box.env, { ...box.env, DB_PASSWORD: 'other' }, { ...box.env, RETRIES: 4 }]) {
    write('changed.yaml', studyOfBox(env))
    expect(works('sweep changed.yaml --jobs 1')).not.toContain('there already')
  }
  expect(works('sweep changed.yaml --jobs 1')).toContain('(2 were there already)')
})

it('a link of the explorer has neither code nor env', async () => {
  write('.env', files['.env'])
  write('linked.yaml', studyOfBox(box.env))
  const { place } = await findShown('linked.yaml')
  expect(textInLink(place)).toBe(studyOfBox(box.env))
  wholeTexts.clear()
  expect(textInLink(place)).toContain('open-clients')
  expect(textInLink(place)).not.toMatch(/PRIVATE|CONSTANT|INLINE/)
})

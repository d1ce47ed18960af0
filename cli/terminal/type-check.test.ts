import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { packageRoot } from '../../models/framework/package-root.ts'
import { runHere } from '../testing/run-here.ts'
import { exitCodes } from './terminal.ts'
import { typeFindings, withTypeCheck } from './type-check.ts'

let project: ReturnType<typeof scratchFolder>
const at = (name: string): string => join(project.path, name)

function write(name: string, text: string): string {
  mkdirSync(dirname(at(name)), { recursive: true })
  writeFileSync(at(name), text)
  return at(name)
}

/** Installs a `tsc` that counts its starts, and then does what `body` says. */
function install(
  body = `import(${JSON.stringify(import.meta.resolve('../../node_modules/typescript/lib/tsc.js'))})`,
  version = '7.0.0',
): void {
  write('node_modules/typescript/package.json', JSON.stringify({ version }))
  write(
    'node_modules/typescript/bin/tsc',
    `require('node:fs').appendFileSync(${JSON.stringify(write('starts', ''))}, '.')\n${body}`,
  )
}

const starts = (): number => readFileSync(at('starts'), 'utf8').length

/** The places and codes of the errors in a file and its imports. */
async function errorsIn(name: string): Promise<string[] | string> {
  const found = await typeFindings(at(name), new Set([at(name)]))
  if (typeof found === 'string') return found
  return found.map(({ file, line, text }) => `${relative(project.path, file)}:${line} ${/TS\d+/.exec(text)![0]}`)
}

const model = `import { defineModel } from 'meanwhile/models'
const half = (value: number) => value / 2
export default defineModel({
  name: 'my/half', title: 'A half', source: 'our own', parameters: {},
  metrics: { value: { unit: '1', doc: 'A half.' } },
  run: { horizon: 1, replications: 10 },
  build: () => () => ({ value: half('1') }),
})
`

beforeEach(() => {
  project = scratchFolder('project')
  write('package.json', '{ "type": "module" }')
  vi.stubEnv('MEANWHILE_TYPE_CHECK', '')
  vi.stubEnv('XDG_CACHE_HOME', at('cache'))
})

afterEach(() => {
  vi.unstubAllEnvs()
  project[Symbol.dispose]()
})

it('warns of a type error in run, sweep and lint, with one check and no other exit code', async () => {
  install()
  const file = write('half.ts', model)
  write('other.ts', "export const other: number = ''")
  const study = write('study.yaml', 'model: ./half.ts\ntitle: t\ncharts: []\n')
  const place = `${relative('.', file)}:7:37`
  const text = "Argument of type 'string' is not assignable to parameter of type 'number'. (TS2345)"
  for (const words of [
    ['run', file],
    ['run', study],
    ['sweep', study, '--out', at('out')],
  ]) {
    const { code, err } = await runHere(...words)
    expect([code, err.split('\n').filter((line) => line.includes('(TS'))]).toEqual([0, [`warning: ${place}: ${text}`]])
  }
  const { code, out } = await runHere('lint', study)
  expect(out).toContain(`${place}: warning: ${text} [type-error]`)
  expect(out).not.toContain('accept: { type-error')
  expect([code, starts()]).toEqual([0, 1])
})

it('shows the errors of the files that a study imports, not of those that give it types or lie in a folder that it reads', async () => {
  install()
  const wrong = "export const wrong: number = ''\n"
  write('tsconfig.json', '{ "compilerOptions": { "module": "nodenext", "allowImportingTsExtensions": true } }')
  write('globals.d.ts', "declare const app: typeof import('./app.ts')")
  write('app.ts', wrong)
  write('server.ts', `${wrong}export type Reply = number`)
  write('helper.ts', `${wrong}export const uploads = new URL('./uploads', import.meta.url)`)
  write('uploads/other.ts', wrong)
  write(
    'box.ts',
    "import { wrong } from './helper.ts'\nimport type { Reply } from './server.ts'\nexport default (): Reply => wrong",
  )
  const study = write(
    'study.yaml',
    `system:
  clients: { part: open-clients, rate: 1/s, calls: box }
  box: { code: ./box.ts }
run: { warmUp: 0s, horizon: 2s, replications: 2 }`,
  )
  const { err } = await runHere('sweep', study, '--out', at('out'), '--jobs', '1')
  expect(err.match(/\w+\.ts(?=:.*\(TS)/g)).toEqual(['helper.ts'])
})

it.each([
  ['a missing argument', "this.gather(peers, 1, 'copy')", 'TS2554'],
  ['an address that is compared with a node', 'peers.filter((one) => one !== this)', 'TS2367'],
  ['a field that is read from an address', 'peers[0].isLeader', 'TS2339'],
])('names %s', async (_, slip, code) => {
  install()
  write(
    'peer.ts',
    `import { type Address, Node } from 'meanwhile/protocols'
export class Peer extends Node {
  isLeader = false
  copy(value: number) { return value }
  put(peers: Address<Peer>[]) { return ${slip} }
}`,
  )
  expect(await errorsIn('peer.ts')).toEqual([`peer.ts:5 ${code}`])
})

it('checks again after a change to a file of which only types are imported', async () => {
  install()
  write('a.ts', "import type { Size } from './size.ts'\nimport text from './data.csv'\nexport const size: Size = text")
  write('size.ts', 'export type Size = number')
  expect(await errorsIn('a.ts')).toEqual(['a.ts:3 TS2322'])
  write('size.ts', 'export type Size = string')
  expect([await errorsIn('a.ts'), await errorsIn('a.ts'), starts()]).toEqual([[], [], 2])
})

describe('a tsconfig.json', () => {
  beforeEach(() => {
    install()
    write('a.ts', 'export const same = (value) => value')
  })

  it('gives the options, the declarations and the types of packages, also through a file that it extends', async () => {
    symlinkSync(packageRoot, at('node_modules/meanwhile'), 'junction')
    write(
      'tsconfig.json',
      '{ "extends": "./base", "compilerOptions": { "module": "nodenext", "types": ["meanwhile/analysis"] } }',
    )
    write('base.json', '{ "compilerOptions": { "strict": false, "composite": true } }')
    write('globals.d.ts', 'declare const limit: number')
    write('other.ts', "export const other: number = ''")
    write('a.ts', 'export const same = (value) => value + limit')
    expect(await errorsIn('a.ts')).toEqual([])
    write('base.json', '{ "compilerOptions": { "strict": true } }')
    expect(await errorsIn('a.ts')).toEqual(['a.ts:1 TS7006'])
  })

  it('does not apply to files that it leaves out', async () => {
    write('tsconfig.json', '{ "include": ["src"], "compilerOptions": { "strict": false } }')
    expect(await errorsIn('a.ts')).toEqual(['a.ts:1 TS7006'])
  })

  it('is reported if the compiler refuses it', async () => {
    write('tsconfig.json', '{ "compilerOptions": { "types": ["absent"] } }')
    expect(await errorsIn('a.ts')).toMatch(/^the types were not checked. TypeScript says: .*'absent'/)
  })
})

it('starts no compiler without TypeScript, or for a bundled model', async () => {
  write('a.ts', "export const size: number = ''")
  expect(await errorsIn('a.ts')).toEqual([])
  install()
  await runHere('lint', write('study.yaml', 'model: queueing/mmc\ntitle: t\n'))
  expect(starts()).toBe(0)
})

it('does not take a compiler that has failed for one that found nothing', async () => {
  install('process.exit(1)')
  write('a.ts', '')
  expect(await errorsIn('a.ts')).toMatch(/^the types were not checked. .*tsc has failed/)
  await errorsIn('a.ts')
  expect(starts()).toBe(2)
})

it('begins the runs at once, and does not wait for the compiler after they were interrupted', async () => {
  install('setInterval(() => {}, 1000)')
  const file = write('a.ts', '')
  const started = Date.now()
  await withTypeCheck(file, new Set([file]), async () => {
    await vi.waitUntil(() => starts() === 1, 10_000)
    process.exitCode = exitCodes.interrupted
  })
  process.exitCode = 0
  expect(Date.now() - started).toBeLessThan(20_000)
})

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import { runHere } from '../../../cli/testing/run-here.ts'

const scratch = scratchFolder('repeatable')
const folder = scratch.path
afterAll(() => scratch[Symbol.dispose]())
const study = join(folder, 'shop.yaml')
writeFileSync(
  study,
  `title: Shop
system:
  clients: { part: open-clients, rate: 20/s, calls: app }
  app: { code: ./app.ts, calls: db }
  db: { part: station, servers: 2, work: exponential(25ms) }
run: { warmUp: 0, horizon: 1s }
`,
)

/** Code that runs `first` on line 1, and on line 2 calls a path for each request. */
function write(first: string, path: string): void {
  writeFileSync(join(folder, 'app.ts'), `${first}\nexport default () => fetch('http://db/' + ${path})\n`)
}

describe('meanwhile repeatable', () => {
  it('passes code that uses the simulated clock and random numbers', async () => {
    write('console.log(new Error("a stack"), crypto.randomUUID())', 'Date.now() + globalThis.Math.random()')
    const { code, out, err } = await runHere('repeatable', study)
    expect([code, out, err]).toEqual([0, expect.stringMatching(/^Repeatable: 3 runs in 2 processes/), ''])
  })

  it.each<[what: string, first: string, path: string, where: string, cause: RegExp]>([
    [
      'the real globals',
      `const root = Function('return this')(), start = (0, eval)('Date.now()')`,
      'root.Math.random()',
      'Two runs in one process',
      /app \(app.ts:1\) calls the real Date.now\(\)[^]*app \(app.ts:2\) calls the real Math.random\(\).*through globalThis/,
    ],
    [
      'an order by generated keys, and a new context',
      `import c from 'node:crypto'; import vm from 'node:vm'; const ids = Array.from({ length: 20 }, (_, n) => [c.generateKeyPairSync('ed25519').publicKey.export({ format: 'jwk' }).x, n]).sort()`,
      `ids.map(([, n]) => n) + vm.runInNewContext('Math.random() < 2')`,
      'Two runs in one process',
      /\(app.ts:1\) calls crypto.generateKeyPairSync[^]*\(app.ts:2\) calls runInNewContext/,
    ],
    [
      'state on a prototype',
      'Array.prototype.starts = ([].starts ?? 0) + 1',
      '[].starts',
      'Two runs in one process',
      /The code changes Array.prototype.starts, which/,
    ],
    [
      'the time zone of the machine',
      '',
      `new (Function('return this')().Intl.DateTimeFormat)().resolvedOptions().timeZone`,
      'Runs in two processes',
      /The code depends on the time zone/,
    ],
  ])('finds %s', async (_, first, path, where, cause) => {
    write(first, path)
    const { code, out } = await runHere('repeatable', study)
    expect(out).toContain(`Not repeatable.\n${where} first differ at app.ts:2:`)
    expect(out).toMatch(cause)
    expect(code).toBe(3)
  })
})

it('meanwhile run --trace-code writes the log and the calls of the code, and leaves the run as it is', async () => {
  write('console.log("up")', '7')
  const trace = join(folder, 'code.log')
  const main = join(compiledRoot, 'cli', 'main.js')
  const words = ['run', study, '--csv', '--replications', '1']
  const { stdout, stderr } = spawnSync(process.execPath, [main, ...words, '--trace-code', trace], { encoding: 'utf8' })
  expect(readFileSync(trace, 'utf8')).toMatch(
    /^0 s {2}app {2}background {2}log up {2}\(app.ts:1\)\n.*\n.* request 0 {2}call #1 db: GET \/7 {2}\(app.ts:2\)\n/,
  )
  expect(stderr).toMatch(/The slowest request.*\n.*call db: GET \/7 -> ok after/)
  expect(stdout).toBe(spawnSync(process.execPath, [main, ...words, '--jobs', '1'], { encoding: 'utf8' }).stdout)
})

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { makeProgram } from './program.ts'
import { runHere } from './testing/run-here.ts'

const folder = scratchFolder('guards')
const before = process.cwd()
const study = `system:
  clients: { part: open-clients, rate: 5/s, calls: web }
  web: { part: station, servers: 1, work: exponential(10ms) }
run: { warmUp: 1s, horizon: 9s, replications: 2 }
`
const run = (line: string) => runHere(...line.split(' '))

beforeAll(() => {
  process.chdir(folder.path)
  writeFileSync('shop.yaml', study)
})
afterAll(() => {
  process.chdir(before)
  folder[Symbol.dispose]()
})

it('shows control characters of a file as text, in errors and in results', async () => {
  writeFileSync('bad.yaml', study.replace('calls: web', String.raw`calls: "a\e[2J\x9b\rb"`))
  writeFileSync('good.yaml', String.raw`title: "a\e[2J\x9b\rb"` + `\n${study}`)
  for (const { out, err } of [await run('lint bad.yaml'), await run('run bad.yaml'), await run('describe good.yaml')]) {
    expect(out + err).toContain(String.raw`a\u001b[2J\u009b\u000db`)
    expect(out + err).not.toMatch(/(?!\n)\p{Cc}/u)
  }
})

describe('an output that cannot be written', () => {
  const until = '--until clients.meanLatency<1s'
  const lines = [
    'sweep shop.yaml --out shop.yaml/a',
    'merge shop.yaml --out shop.yaml/a',
    'quickstart --out shop.yaml/a',
    `plan shop.yaml ${until} --out shop.yaml/a.yaml`,
    `plan shop.yaml ${until} --results shop.yaml/a`,
    `best shop.yaml ${until} --minimise web.servers --out shop.yaml/a`,
    'rare shop.yaml --level web.inside --to 9 --replications 2 --out shop.yaml/a',
    'run shop.yaml --trace shop.yaml/a.log',
    'calibrate --measured none.csv --out shop.yaml/a.yaml',
    'measure none.yaml --samples shop.yaml/a',
    'warm-up none.yaml --csv-file shop.yaml/a',
    'pack none -o .',
    'chart none --out shop.yaml',
    'report none --out .',
    'export none --long --out .',
    'sql select none --parquet .',
    'compare none none --csv-file .',
    'compare none none --out shop.yaml',
    'explore --export shop.yaml/a',
  ]

  it.each(lines)('is refused before the work: %s', async (line) => {
    expect(await run(line)).toEqual({ code: 1, out: '', err: expect.stringMatching(/^error: Cannot write .*\n$/) })
  })

  it('is told from one that can without leaving anything behind', async () => {
    const files = readdirSync('.')
    expect((await run('report none --out new/report.html')).err).not.toContain('Cannot write')
    expect(readdirSync('.')).toEqual(files)
  })
})

it.each([
  [['--set', 'a=1', 'shop.yaml'], 'shop.yaml', ['a=1']],
  [['--set', 'a=1', 'b=2', './n=3.yaml', 'c=3', '--json'], './n=3.yaml', ['a=1', 'b=2', 'c=3']],
  [['shop.yaml', '--set', 'a=1', 'b'], 'shop.yaml', ['a=1', 'b']],
])('tells the study from the values of --set in %j', (words, file, set) => {
  const command = makeProgram().commands.find((one) => one.name() === 'run')!
  expect([command.parseOptions(words).operands, command.opts()['set']]).toEqual([[file], set])
})

it('refuses a journal of a newer format', async () => {
  mkdirSync('newer')
  writeFileSync('newer/journal.ndjson', '{"journal":4}\n')
  expect((await run('sweep shop.yaml --out newer')).err).toContain('journal.ndjson has format 4, and this version')
})

it('points at the part whose file has the error', async () => {
  writeFileSync('first.js', "export default { name: 'first', make() {} }")
  writeFileSync('second.js', 'export default oh no')
  writeFileSync('own.yaml', 'system:\n  a: { part: ./first.js }\n  b: { part: ./second.js }\n')
  expect((await run('run own.yaml')).err).toMatch(/own\.yaml:3:\d+: second\.js:1/)
})

// Without the guards, each of these takes minutes.
it.each(['1', ' ', 'a'])('refuses a value with a million of "%s"', async (character) => {
  const long = `x(${character.repeat(1e6)}!`
  for (const words of [
    ['--set', `clients.rate=${long}`],
    ['--horizon', long],
  ])
    expect(await runHere('run', 'shop.yaml', ...words)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/expected/),
    })
  for (const key of [`design: "${long}"`, `vary: { web.room: "${long}" }`]) {
    writeFileSync('long.yaml', study + key)
    expect((await run('sweep long.yaml')).err).toMatch(/^.{0,200}at most 1000 characters in a word[^]{0,999}$/)
  }
})

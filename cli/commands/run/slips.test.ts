import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { runHere } from '../../testing/run-here.ts'

const folder = scratchFolder('slips')
afterAll(() => folder[Symbol.dispose]())

function write(name: string, text: string): string {
  writeFileSync(join(folder.path, name), text)
  return join(folder.path, name)
}

const study = (text: string) =>
  write('study.yaml', `title: A slip\n${text}\nrun: { warmUp: 0s, horizon: 5s, replications: 3 }\n`)
const system = (clients: string, server: string) =>
  `system:\n  clients: { part: open-clients, ${clients}, calls: server }\n  server: { ${server} }`

write('keys.csv', 'key\n1541815603606036480\n1541815603606036530\n')
write('ties.csv', 'time (ms),work (ms)\n0,700\n700,1000\n')
write(
  'desk.ts',
  `import { definePart } from 'meanwhile/parts'
export default definePart({
  name: 'desk', title: 'A desk', parameters: {}, metrics: {}, calls: 'nobody',
  make: (sim, { name }) => ({ name, seen: {}, inside: 0, *call() { yield* sim.delay(0.01); return undefined } }),
})
`,
)

it.each([
  [
    'model: queueing/mmc\nderive: { arrivalRte: 0.5 * servers }',
    /"arrivalRte" has no effect.*Did you mean "arrivalRate"/,
  ],
  [
    'model: queueing/mmc\nfix:\n  serviceRate: 1/s\n   servers: 3',
    /:5:4: this line is indented more than the one above/,
  ],
  ['model: queueing/mmc\nfix: { servers: 2 serviceRate: 1/s }', /put a comma between two entries/],
  ['model: queueing/mmc\nreplications: 3', /unknown key "replications" in a study. Move it under "run"/],
  ['model: queueing/mmc\nservers: [1, 2]', /A parameter belongs under "vary"/],
  ['model: queueing/mmc\nvary: { servers: [2 3] }', /has two numbers: put a comma/],
  ['model: queueing/mmc\nvary: { serviceRate: [2,5, 3] }', /YAML reads 2,5 as two items. For a decimal, write 2.5/],
  ['model: rpc/retries\nnetwork: { latency: 20 }', /network.latency needs a unit: write 20ms, or 20s/],
  [system('rate: 8/s', 'part: retry, timeout: 500, calls: db }\n  db: { part: station'), /server.timeout needs a unit/],
  [system('rate: 80/s', 'part: station, work: exponential(10)'), /server.work needs a unit: write 10ms/],
  [system('rate: 8/s', 'part: station, discipline: srpt, queueLimit: 0'), /server.preempts has no effect/],
  [system('rate: 8/s, keys: trace(keys.csv)', 'part: station'), /keys.csv:3: .* are too long to be told apart/],
])('says what is wrong with %s', async (text, message) => {
  expect((await runHere('run', study(text))).err).toMatch(message)
})

it.each([
  'model: queueing/mmc\nderive: { load: 0.5, arrivalRate: load * servers }',
  system('rate: 0.5/s', 'part: station, work: exponential(1)'),
])('finds no slip in %s', async (text) => {
  expect((await runHere('run', study(text))).err).not.toMatch(/no effect|needs a unit/)
})

it.each([
  ['steps(5/s, 40/s at 1s, 5/s at 2s)', false],
  ['40/s', true],
])('calls a system overloaded only if that lasts: %s', async (rate, lasts) => {
  const file = write('spike.yaml', system(`rate: '${rate}'`, 'part: station, work: 50ms'))
  const { out, err } = await runHere('run', file, '--horizon', '90s', '--replications', '3')
  expect([err.includes('system is overloaded'), out.includes('Where the time goes')]).toEqual([lasts, !lasts])
})

it('does not preempt a job whose work is done but for rounding', async () => {
  const server = 'part: station, work: trace(ties.csv work), discipline: least-attained, quantum: 100ms'
  const { out, err } = await runHere('run', study(system('rate: trace(ties.csv time)', server)))
  expect(out).toMatch(/^clients\.meanLatency +850 ms/m)
  expect(err).not.toContain('overloaded')
})

it.each([
  ['latency=20', true],
  ['latency=20s', false],
  ['latency=0.02', false],
])('refuses %s on the command line, if that is implausible', async (setting, isRefused) => {
  const { err } = await runHere('run', 'rpc/retries', setting, '--horizon', '21s', '--replications', '1')
  expect(err.includes('error: latency needs a unit')).toBe(isRefused)
})

it('refuses a column of times without a unit if they are implausible, and proposes one that is accepted', async () => {
  write('bare.csv', 'n,work\n1,9\n2,30\n')
  const run = (work: string) => runHere('run', study(system('rate: 5/s', `part: station, work: ${work}`)))
  const [, proposed = ''] = /needs a unit: write (.*?), or/.exec((await run('empirical(bare.csv work or 0)')).err) ?? []
  expect(proposed).toBe('empirical(bare.csv work (ms) or 0)')
  expect((await run(proposed)).err).not.toContain('unit')
})

it.each([
  ['empirical(long.csv work)', '0.8/s', true],
  ['empirical(long.csv work)', '0.04/s', false],
  ['empirical(long.csv work (s))', '0.8/s', false],
])(
  'refuses %s at %s in a model whose times are seconds, if the load is implausible',
  async (service, rate, isRefused) => {
    write('long.csv', 'n,work\n1,9\n2,30\n')
    const file = study(`model: queueing/mg1\nfix: { service: ${service}, arrivalRate: ${rate} }`)
    const { err } = await runHere('run', file, '--horizon', '300s', '--replications', '1')
    expect(err.includes('service needs a unit: write empirical(long.csv work (ms))')).toBe(isRefused)
  },
)

it.each([
  ['box.calls++', true],
  ['box.calls', false],
])('warns of two policies that import one file only if it has state: %s', { tags: 'long' }, async (use, warns) => {
  write('box.ts', 'export const box = { calls: 0 }\n')
  const head =
    "import { balancing, definePolicy, discipline } from 'meanwhile/policies'\nimport { box } from './box.ts'\n"
  write('reader.ts', `${head}export default definePolicy(balancing, (servers) => servers[box.calls % 2])`)
  write('writer.ts', `${head}export default definePolicy(discipline, () => ${use})`)
  const pick = '\n  pick: { part: balancer, policy: ./reader.ts, calls: last }\n  last: { part: station, copies: 2 }'
  const { err } = await runHere(
    'run',
    study(system('rate: 8/s', 'part: station, discipline: ./writer.ts, calls: pick') + pick),
  )
  expect(err.includes('box.ts:1: a model and each policy get their own copy of "box"')).toBe(warns)
})

it('names a constant that a part returns in place of an outcome', { tags: 'long' }, async () => {
  write('wrong.ts', readFileSync(join(folder.path, 'desk.ts'), 'utf8').replace('return undefined', 'return true'))
  const { err } = await runHere('run', study(system('rate: 8/s', 'part: ./wrong.ts')))
  expect(err).toContain('wrong.ts:4: a call of a part returns true')
})

it("does not take the time in a user's part for work", { tags: 'long' }, async () => {
  expect((await runHere('run', study(system('rate: 8/s', 'part: ./desk.ts')))).out).toMatch(
    /^server +1 +- +- +100\.0 %/m,
  )
})

it('describes the model of a study', async () => {
  expect((await runHere('describe', study('model: queueing/mmc'))).out).toMatch(/^queueing\/mmc: /)
})

it('says how it has read the limit of a claim that is far above every time', async () => {
  const claim = 'claims: [{ claim: Short., expect: clients.meanLatency < 500 }]'
  const { err } = await runHere(
    'sweep',
    study(`${system('rate: 8/s', 'part: station')}\n${claim}`),
    '--out',
    join(folder.path, 'out'),
  )
  expect(err).toContain('The limit of clients.meanLatency has no unit, so it is 500 s')
})

it.each([
  ['sim.now()', '', '"now" is a field, and no method'],
  ['sim.delay(sim.stream("a"))', '', /sim.delay, duration = .*\(slip.ts:5:/],
  ['return () => { time: 1 }', '', 'Put its object in parentheses: return () => ({ time })'],
  ['return { time: 1 }', '', 'build must end with a function'],
  ['new Resource()', ', Resource', "Import Resource from 'meanwhile'"],
  ['yield* sim.delay(1)', '', 'Only a function* can wait'],
  ['sim.delay(times("1s", "A.").resolve("exponential(1)"))', ', times', 'Draw one from it with .sample(stream)'],
  ['} }); rate(1, "A."); ({ a() {', '', /rate is not defined \(slip.ts:5:\d+\)\nImport rate from 'meanwhile\/models'/],
  ['sim.tally("a"', '', 'Look for a missing bracket'],
])('says what to do about %s in a model', { tags: 'long' }, async (body, imported, message) => {
  const text = `import { defineModel${imported} } from 'meanwhile/models'
export default defineModel({
  name: 'my/slip', title: 'A slip', source: 'This test', run: { horizon: 1, replications: 3 }, parameters: {},
  metrics: { time: { unit: 's', doc: 'Time.' } },
  build(sim) { ${body} },
})
`
  expect((await runHere('run', write('slip.ts', text))).err).toMatch(message)
})

it.each([
  ['admission: ./shed.ts', /server sheds load: it rejects 6\d % of 1\d\d\/s\. \(/],
  ['queueLimit: 10', /server is overloaded: 1\d\d\/s arrive/],
])('reports the measured rate at a part whose rejections prevent further calls: %s', async (limit, warning) => {
  const head = "import { admission, definePolicy } from 'meanwhile/policies'"
  write('shed.ts', `${head}\nexport default definePolicy(admission, (_job, server) => server.waiting < 10)`)
  // 300/s would arrive if every first call were admitted.
  const file = study(`system:
  clients: { part: open-clients, rate: 150/s, calls: web }
  web: { part: station, servers: unlimited, work: 0, calls: [{ to: server, times: 2 }] }
  server: { part: station, servers: 3, work: 44ms, ${limit} }
measure: [server.calls]`)
  const { err } = await runHere('sweep', file, '--jobs', '1', '--out', join(folder.path, limit.slice(0, 5)))
  expect(err).toMatch(warning)
  expect(err).not.toContain('300/s')
})

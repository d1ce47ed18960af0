import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { recordOf } from '../../run/executor/execute-run.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import { compilePolicy } from './policy-file.ts'
import { registerModel } from './register-model.ts'

const folder = scratchFolder('show-error')
afterAll(() => folder[Symbol.dispose]())

const model = `import { arrivals, Resource } from 'meanwhile'
import { count, defineModel, duration } from 'meanwhile/models'
export default defineModel({
  name: 'my/model', title: 'A model', source: 'This test', run: { horizon: 10, replications: 3 },
  parameters: { work: duration('1s', 'Work.') }, metrics: { time: { unit: 's', doc: 'Time.' } },
  build(sim, p) {
    const [server, time] = [new Resource(sim, { name: 'server', capacity: 1 }), sim.tally('time')]
    function* job() {
      yield* server.serve(p.work)
      time.record(1)
    }
    arrivals(sim, { times: [1, 2] }, () => sim.spawn(job()))
    return () => ({ time })
  },
})
`

/** The error or the remarks of the model after one replacement. */
async function messageOf(right: string, wrong: string): Promise<string> {
  writeFileSync(join(folder.path, 'model.ts'), model.replace(right, wrong))
  const known = await registerModel('./model.ts', folder.path).catch((error: Error) => error)
  if (known instanceof Error) return known.message
  const spec = { model: 'my/model', parameters: {}, seed: '1', replication: 0, warmUp: 0.5, horizon: 10 } as RunSpec
  const { error, remarks = [] } = await recordOf(async () => known.model, spec)
  return error ?? remarks.map(({ text }) => text).join('\n')
}

it('gives the cause and its place, the line, the form of the call, and last the run', async () => {
  expect((await messageOf('serve(p.work)', 'serve()')).split('\n')).toEqual([
    expect.stringMatching(/^SimulationError: Resource "server", work = undefined: .* \(model\.ts:9:21\)$/),
    '  9 |       yield* server.serve()',
    `${' '.repeat(26)}^`,
    'The form of the call: yield* server.serve(seconds)',
    'In the run of "my/model" (work=1s; seed "1", replication 0) at t=1 s.',
  ])
})

it.each([
  ['p.work', 'sim.stream("a").integer(2)', 'The form of the call: integer(low: number, high: number)'],
  ["duration('1s', 'Work.')", "count(1, 'a', 'A.', { maximum: 2 })", /\n {2}5 \| [^]*The form of the call: count\(/],
  ['p.work', "'1s'", 'Here write a plain number'],
  ['p.work', 'server.queue.length + 1', 'write its queueLength'],
  ['p.work', 'len([])', 'Write list.length.'],
  ['p.work', 'new Store()', "add import { Store } from 'meanwhile'"],
  ['p.work', 'server(1)', 'a list, server[i]'],
  ['server.serve', 'sim.timeout', '"timeout" is called "delay" here.'],
  ['server.serve', 'server.release', 'a server is released by its lease'],
  ['capacity: 1', 'servers: 1', 'Write capacity in place of servers.'],
  ['capacity: 1', 'capacity = 1', 'In an object, write key: value'],
  ['time.record(1)', '# one', 'A comment begins with //'],
  ['{ arrivals, Resource }', 'Resource, { arrivals }', 'import each name in braces'],
  ['parameters:', 'params:', /Write parameters: \{ servers[^]*"params" is called "parameters" here/],
  ["unit: 's'", "unit: 's', percentile: 0.9", '"percentile" is called "quantile" here.'],
  ['run: {', 'warmUp: 1, run: {', 'Put it under run.'],
  ["duration('1s', 'Work.')", '1', 'parameter "work": declare it with count'],
  ["unit: 's'", "units: 's'", 'metric "time" needs a unit and a doc'],
  ["'1s'", "'exponential(1s)'", 'For a distribution, declare it with times(...).'],
  ['build(', 'async build(', 'build cannot wait'],
  ['({ time })', '[time]', 'returned by name, not in a list'],
  ['({ time })', '({ time: time.mean.toFixed(1) })', 'is the text "1.0"'],
  ['arrivals(sim,', 'void (sim,', 'start its work in build'],
])('says what to do where %s has become %s', async (right, wrong, message) => {
  expect(await messageOf(right, wrong)).toMatch(message)
})

it('shows the line of a policy that does not load', async () => {
  writeFileSync(join(folder.path, 'own.ts'), "import { amount } from 'meanwhile'\nexport default amount(1)")
  const policy = await compilePolicy(join(folder.path, 'own.ts'))
  expect(() => policy.load({ number: 0, context: undefined })).toThrow(
    /'meanwhile\/policies'\.\n {2}2 \| export default/,
  )
})

it('reports a policy that does not load once, however often it is named', async () => {
  const text = `title: Twice
system:
  clients: { part: open-clients, calls: server }
  server: { part: station, discipline: ./none.ts }
vary: { server.discipline: [fifo, ./none.ts] }`
  const error = await parseStudy({ name: 'twice', file: 'twice.yaml' }, text).catch((problem: Error) => problem)
  expect((error as Error).message.match(/there is no policy file/g)).toHaveLength(1)
})

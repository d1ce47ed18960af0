import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { InvalidArgumentError } from 'commander'
import { afterAll, describe, expect, it } from 'vitest'
import { replicate, sweep, validate } from '../experiments/api/index.ts'
import { plan, rare } from '../extensions/api.ts'
import { caught } from '../models/framework/values/value-problem.ts'
import openClients from '../models/parts/open-clients/part.ts'
import { makeProgram } from './program.ts'
import { runHere } from './testing/run-here.ts'

const huge = 1_000_000_000
const folder = mkdtempSync(join(tmpdir(), 'meanwhile-limits-'))
afterAll(() => rmSync(folder, { recursive: true }))

describe('a count in a study file is refused with its limit', () => {
  const queue = 'model: queueing/mmc\n'
  const sampled = `${queue}vary: { arrivalRate: 1..2 }\ndesign:`
  const system = (clients: string, web = 'part: station'): string =>
    `system:\n  clients: { part: closed-clients, ${clients} }\n  web: { ${web} }`
  const classes = Array.from({ length: 250 }, (_, i) => `c${i} 0.4%`).join(', ')

  it.each([
    ['replications', `${queue}run: { replications: ${huge} }`, '<= 2000000'],
    ['replications.max', `${queue}run: { replications: { max: ${huge}, until: { meanWait: 1% } } }`, '<= 2000000'],
    ['series.intervals', `${queue}run: { series: { intervals: ${huge} } }`, '<= 100000'],
    ['series.replications', `${queue}run: { series: { intervals: 5, replications: ${huge} } }`, '<= 2000000'],
    ['all runs', `${queue}vary: { servers: [10, 11] }\nrun: { replications: 1500000 }`, 'at most 2000000'],
    [
      'all runs of a series',
      `${queue}vary: { servers: [10, 11] }\nrun: { series: { intervals: 5, replications: 1500000 } }`,
      'at most 2000000',
    ],
    [
      'runs of a grid',
      `${queue}vary: { servers: 1..1000, arrivalRate: 1..1999 step 1 }`,
      'are 19990000 runs; expected at most 2000000',
    ],
    ['runs of lhs', `${sampled} lhs(2000000)`, 'are 20000000 runs; expected at most 2000000'],
    ['runs of morris', `${sampled} morris(1000000)`, 'are 20000000 runs; expected at most 2000000'],
    [
      'runs that a condition keeps',
      `${queue}vary: { servers: [10, 11, 12] }\nwhere: servers > 10\nrun: { replications: 1500000 }`,
      'are 3000000 runs; expected at most 2000000',
    ],
    ['levels', `${queue}vary:\n  servers: 10..1000000 step 1`, 'at most 10000 levels'],
    ['points of lhs', `${sampled} lhs(${huge})`, '<= 2000000'],
    ['points of sobol', `${sampled} sobol(${huge})`, '<= 2000000'],
    ['trajectories', `${sampled} morris(${huge})`, '<= 2000000'],
    ['a parameter', `model: p2p/bittorrent\nfix: { leechers: ${huge} }`, '<= 1000000'],
    ['classes', `model: threads/thread-pool\nfix:\n  class: ${classes}`, 'at most 200 classes'],
    ['copies', system('calls: web', `part: station, copies: ${huge}`), '<= 10000000'],
    ['clients in steps', system(`calls: web, number: "steps(1, ${huge}, each 1s)"`), 'at most 10000000'],
    ['times of a call', system(`calls: [{ to: web, times: ${huge} }]`), '<= 1000000'],
  ])('%s', async (name, text, limit) => {
    const file = join(folder, `${name.replaceAll(/\W/g, '-')}.yaml`)
    writeFileSync(file, text)
    const { code, err } = await runHere('sweep', file, '--out', `${file}.results`)
    expect(err).toMatch(new RegExp(`${limit}\\b`))
    expect(code).not.toBe(0)
  })
})

it.each(['servers.inside', 'queue.length', 'servers.waiting + servers.busy'])(
  'refuses a huge target of the level %s',
  async (level) => {
    const { code, err } = await runHere(
      'rare',
      'queueing/mmc',
      '--level',
      level,
      '--to',
      '1e9',
      '--out',
      join(folder, 'rare'),
    )
    expect(err).toContain('--to 1e9: expected at most 10000000,')
    expect(code).toBe(1)
  },
)

it('takes a huge target of a level that scales a count', async () => {
  const words = 'rare queueing/mmc --level servers.waiting*1e7 --to 2e7 --effort 20 --replications 3 --jobs 1'
  const { code, err } = await runHere(...words.split(' '), '--out', join(folder, 'scaled'))
  expect(code === 1 ? err : '').toBe('')
})

it('lets the clients of a system have more classes than a metric has levels', () => {
  const mix = Array.from({ length: 250 }, (_, i) => `c${i} 0.4%`).join(', ')
  expect(openClients.parameters.class.parse(mix)).toBe(mix)
})

it('refuses a huge value of every option that is a count', () => {
  // These cost nothing, or their commands check them before any run.
  const others = [
    '--calls',
    '--effort',
    '--max-events',
    '--per-model',
    '--points',
    '--port',
    '--requests',
    '--servers',
    '--until-event',
  ]
  const ofCommands = ['rare --replications']
  const counts = makeProgram().commands.flatMap((command) =>
    command.options
      .filter(({ flags, long }) => flags.endsWith('<n>') && !others.includes(long!))
      .map((option) => ({ option, name: `${command.name()} ${option.long}` })),
  )
  expect(counts.length).toBeGreaterThan(20)
  const open = counts.filter(({ option }) => {
    const refusal = caught(InvalidArgumentError, () => option.parseArg!(String(huge), undefined))
    return !/Expected an integer >= 1 and <= \d+\.$/.test(String(refusal))
  })
  expect(open.map(({ name }) => name).filter((name) => !ofCommands.includes(name))).toEqual([])
})

it.each<[string, () => Promise<unknown>, number]>([
  ['replications of replicate', () => replicate('queueing/mmc', { replications: huge }), 2_000_000],
  ['jobs of sweep', () => sweep('queueing/mmc', { jobs: huge }), 1024],
  ['jobs of validate', () => validate(['queueing/mmc'], { jobs: huge }), 1024],
  ['jobs of rare', () => rare('queueing/mmc', { level: 'queue.length', to: 30, jobs: huge }), 1024],
  ['jobs of plan', () => plan('parts/station', { until: 'clients.success > 99%', jobs: huge }), 1024],
  [
    'replications of plan',
    () => plan('parts/station', { until: 'clients.success > 99%', replications: huge }),
    2_000_000,
  ],
])('the programming API refuses too many %s', async (_, call, limit) => {
  await expect(call()).rejects.toThrow(`an integer >= 1 and <= ${limit}`)
})

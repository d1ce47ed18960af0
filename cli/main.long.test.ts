import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installedCopy, type InstalledCopy } from './testing/installed-copy.ts'
import { runHere } from './testing/run-here.ts'

let copy: InstalledCopy

beforeAll(() => {
  copy = installedCopy()
})

afterAll(() => copy.remove())

describe('wrong use', () => {
  it.each<[words: string[], message: string | RegExp]>([
    [['lits'], "error: unknown command 'lits'\n(Did you mean list?)"],
    [['run', 'queueing/mcm'], 'error: There is no model "queueing/mcm". Did you mean "queueing/mmc"?'],
    [
      ['run', 'queueing/mmc', '--set', 'sever=2'],
      'error: Model "queueing/mmc" has no parameter "sever". Did you mean "servers"? It has: arrivalRate, serviceRate, servers.',
    ],
    [
      ['run', 'queueing/mmc', '--set', 'servers=2.5'],
      'parameter "servers" = "2.5": expected an integer >= 1 and <= 10000000 (unit servers).',
    ],
    [['run', 'queueing/mmc', '--set', 'arrivalRate=8/fortnight'], 'the unknown unit "/fortnight"'],
    [['run', 'queueing/mmc', '--set', 'servers'], 'error: --set servers: expected name=value, such as servers=12.'],
    [['run', 'queueing/mmc', '--replications', '0'], 'Expected an integer >= 1 and <= 2000000.'],
    [['run', 'queueing/mmc', '--horizon', '-5'], 'error: --horizon "-5": expected a duration >= 0 in s'],
    [['sweep', 'queueing/mcm'], 'error: There is no study "queueing/mcm". Did you mean "queueing/mmc"?'],
    [
      ['sweep', 'queueing/mmc', '--out', 'package.json/results'],
      /Cannot write the results folder "package.json\/results": a part of the path is a file/,
    ],
    [['chart', '.'], 'is . a folder of results?'],
    [['new', 'model', 'Foo'], 'error: The name "Foo" cannot be used: expected area/name'],
  ])('ends with code 1 and one clear message: %j', async (words, message) => {
    const { code, out, err } = await runHere(...words)
    expect(err).toMatch(message)
    expect(err).not.toMatch(/\n {4}at /)
    expect({ code, out }).toEqual({ code: 1, out: '' })
  })
})

it('ends with code 1 when a model refuses its parameters, or a study is bad', () => {
  const refused = copy.run('run', 'faulty/moody', '--set', 'mood=throws', 'work=13')
  expect(refused).toMatchObject({ code: 1, out: '' })
  expect(refused.err).toContain('Model "faulty/moody": thirteen is unlucky.')
  copy.write('bad.yaml', 'model: queueing/mmc\ntitle: t\nfix: { servers: 2.5 }\n')
  const bad = copy.run('sweep', 'bad.yaml')
  expect(bad).toMatchObject({ code: 1, out: '' })
  expect(bad.err).toBe(
    'error: bad.yaml:3:17: fix.servers is 2.5; expected an integer >= 1 and <= 10000000 (unit servers)\n  3 | fix: { servers: 2.5 }\n                      ^\n',
  )
})

it('shows no empty list as a default in the help', () => {
  const { out } = copy.run('run', '--help')
  expect(out).toContain('--set <name=value...>')
  expect(out).not.toContain('[])')
})

describe('run', () => {
  it('prints one JSON object whose shape other programs can rely on', async () => {
    const { code, out } = await runHere(
      'run',
      'queueing/mmc',
      '--set',
      'servers=12',
      '--replications',
      '2',
      '--horizon',
      '10min',
      '--seed',
      'x',
      '--json',
      '--jobs',
      '1',
    )
    const json = JSON.parse(out) as { responses: Record<string, { values: number[] }> }
    expect(code).toBe(0)
    expect(json).toMatchObject({
      model: 'queueing/mmc',
      parameters: { arrivalRate: 8, serviceRate: 1, servers: 12 },
      seed: 'x',
      replications: 2,
      warmUp: 500,
      horizon: 600,
      responses: { meanWait: { unit: 's', halfWidth: null, confidence: 0.95 } },
    })
    expect(json.responses['meanWait']!.values).toHaveLength(2)
  })

  it('prints estimates beside the theory, and the command that gives them again', async () => {
    const { out } = await runHere('run', 'queueing/mmc', '--replications', '3', '--horizon', '510', '--jobs', '1')
    expect(out).toMatch(/^Metric +Mean +Theory$/m)
    // The interval would reach below 0.
    expect(out).toMatch(/^meanWait +[\d.]+ ms \(0 to [\d.]+\) +204\.6 ms +rough: the runs are too short$/m)
    const again = /^Again: meanwhile (.+)$/m.exec(out)![1]!
    expect((await runHere(...again.split(' '))).out).toBe(out)
  })

  it('warns of a queue whose waits are not over at the end, beside data that other programs read', async () => {
    const overloaded = ['run', 'queueing/mmc', '--set', 'servers=7', '--horizon', '600', '--replications', '2']
    const { code, out, err } = await runHere(...overloaded, '--jobs', '1', '--json')
    expect(err).toMatch(/^warning: servers\.wait leaves out \d+ waits .+ \(Replication 0; seen in 2 of 2\.\)$/m)
    expect([code, Object.keys(JSON.parse(out) as object)]).toEqual([0, expect.arrayContaining(['model', 'responses'])])
    expect((await runHere('run', 'queueing/mmc', '--replications', '1', '--jobs', '1')).err).not.toContain('warning')
  })

  it('prints both ends of the interval of a probability, and no mean that is infinite', async () => {
    const { out } = await runHere('run', 'p2p/t-man', '--set', 'nodes=3', '--replications', '3', '--jobs', '1')
    expect(out).toMatch(/^complete +100 % \(44 to 100\)$/m)
    const wild = ['run', 'queueing/mg1', '--set', 'arrivalRate=0.5', 'service=pareto(1.5, 0.3s)', '--horizon', '500']
    expect((await runHere(...wild, '--jobs', '1')).out).toMatch(
      /^meanWait +- +Infinity +overloaded: its mean is infinite/m,
    )
  })

  it('prints the rows of runs.csv', () => {
    const { out } = copy.run('run', 'faulty/moody', '--csv', '--jobs', '1')
    expect(out.split('\n').map((row) => row.split(',').slice(1, 6).join())).toEqual([
      'study,model,point,replication,seed',
      ...[0, 1, 2].map((n) => expect.stringMatching(`^run,faulty/moody,[0-9a-f]{12},${n},1$`) as string),
      '',
    ])
  })

  it.each([
    ['negative', 'Cannot schedule -0.3 s ahead at t=0.5 s'],
    ['waits', '1 process waits: patient (signal "never")'],
    ['throws', "Cannot read properties of undefined (reading 'property') (dist/models/faulty/moody/model.js:"],
  ])('ends with code 2 and the reason when the model %s', (mood, reason) => {
    const { code, err } = copy.run('run', 'faulty/moody', '--set', `mood=${mood}`, '--replications', '1')
    expect(err).toContain(reason)
    expect(code).toBe(2)
  })
})

describe('sweep', () => {
  it('keeps all other runs when a model throws, hangs, exits or runs out of memory in some design points', () => {
    const study =
      'model: faulty/moody\ntitle: moods\nvary: { mood: [fine, throws, exits, hoards, waits, missing] }\nrun: { replications: 1 }\n'
    copy.write('moods.yaml', study)
    const { code, err } = copy.run('sweep', 'moods.yaml', '--memory', '32MiB')
    expect(err).toContain('warning: 4 of 6 runs failed; the others are saved. The same command retries them.')
    const rows = readFileSync(join(copy.folder, 'results/moods/runs.csv'), 'utf8').trim().split('\n').slice(1)
    expect(rows.map((row) => row.split(',')[6] + (row.includes(',error,') ? ' failed' : ''))).toEqual([
      'fine',
      'throws failed',
      'exits failed',
      'hoards failed',
      'waits failed',
      'missing',
    ])
    const manifest = readFileSync(join(copy.folder, 'results/moods/manifest.json'), 'utf8')
    expect(manifest).toContain('The worker ran out of memory (its limit is 32 MiB; see --memory).')
    expect(manifest).toContain('The worker exited during a run (exit code 7). Does the model call process.exit?')
    expect(code).toBe(2)
  })

  it('refuses the results folder of another study', () => {
    copy.write('one.yaml', 'model: faulty/moody\ntitle: one\nrun: { replications: 1 }\n')
    copy.write('two.yaml', 'model: faulty/moody\ntitle: two\nrun: { replications: 1 }\n')
    expect(copy.run('sweep', 'one.yaml', '--out', 'shared', '--executor', 'serial').code).toBe(0)
    const { code, err } = copy.run('sweep', 'two.yaml', '--out', 'shared', '--executor', 'serial')
    expect(err).toContain('The results folder "shared" holds study "one" (model "faulty/moody"); this is study "two"')
    expect(code).toBe(1)
    expect(copy.run('sweep', 'two.yaml', '--out', 'shared', '--executor', 'serial', '--fresh').code).toBe(0)
  })

  it('shows its plan without running anything', () => {
    copy.write(
      'planned.yaml',
      'model: faulty/moody\ntitle: p\nvary: { work: { log: 1..100, factor: 10 } }\nrun: { replications: 5 }\n',
    )
    const { code, out } = copy.run('sweep', 'planned.yaml', '--plan')
    expect(out).toContain('Runs: 3 design points x 5 replications = 15; 0 saved, 15 to do')
    expect(out).toMatch(/^work +3 +1, 10, 100$/m)
    expect(code).toBe(0)
  })
})

describe('validate', () => {
  it('ends with code 3 when a claim disagrees, and prints JSON on request', () => {
    const { code, out } = copy.run('validate', 'faulty/moody', '--json')
    expect(JSON.parse(out)).toMatchObject([
      {
        model: 'faulty/moody',
        claim: 'The value is never 5.',
        source: 'made up',
        metric: 'value',
        expected: 5,
        tolerance: 0.05,
        verdict: 'disagrees',
      },
      { expected: 0.5, verdict: 'undecided' },
    ])
    expect(code).toBe(3)
  })

  it('tells what no claim exercises, and ends with code 2 where there is no reason for it', () => {
    const { code, out } = copy.run('validate', 'faulty/moody', '--gaps', '--json')
    expect(JSON.parse(out)).toEqual([{ model: 'faulty/moody', kind: 'parameter', name: 'mood', reason: '' }])
    expect(code).toBe(2)
    const whole = copy.run('validate', 'queueing/mmc', '--gaps')
    expect(whole.out).toBe('1 model: every parameter, choice and metric has a claim.\n')
    expect(whole.code).toBe(0)
  })
})

describe('the command', () => {
  it('lists models and describes them', () => {
    expect(copy.run('list').out).toMatch(/^queueing\/mmc +- +M\/M\/c queue$/m)
    expect(copy.run('describe', 'queueing/mmc', '--all').out).toMatch(
      /^servers +10 +an integer >= 1 and <= +Number of identical servers, c\.\n +10000000 \(unit servers\)$/m,
    )
  })

  it('describes a part by its word, with what it takes and not what the model that shows it does', () => {
    const { out } = copy.run('describe', 'open-clients')
    expect(out).toMatch(/^keys +deterministic\(0\) /m)
    expect(out).toMatch(/^calls .*at least one/m)
    expect(out).not.toMatch(/^span /m)
    expect(copy.run('describe', 'statoin').err).toContain('Did you mean the part "station"?')
    expect(copy.run('describe', 'autoscaler', '--all').out).toMatch(/^scales +the name of a part +Names the station/m)
  })

  it('ends quietly when its reader has seen enough', async () => {
    const child = copy.start('list')
    child.stdout!.destroy()
    let err = ''
    child.stderr!.on('data', (data: Buffer) => (err += data.toString()))
    await new Promise((resolve) => child.on('close', resolve))
    expect(err).toBe('')
  })

  it.each([
    ['run'],
    ['sweep'],
    ['validate'],
    ['list'],
    ['describe'],
    ['chart'],
    ['report'],
    ['methods'],
    ['compare'],
    ['lint'],
    ['why'],
    ['quickstart'],
    ['new', 'model'],
  ])('explains itself with examples: %s', async (...words) => {
    const { makeProgram } = await import('./program.ts')
    let help = ''
    const program = makeProgram().configureOutput({ writeOut: (text) => (help += text) })
    for (const each of [...program.commands, ...program.commands.flatMap(({ commands }) => commands)]) {
      each.configureOutput({ writeOut: (text) => (help += text) })
    }
    await expect(program.parseAsync(['node', 'meanwhile', ...words, '--help'])).rejects.toMatchObject({ exitCode: 0 })
    expect(help).toContain(`Usage: meanwhile ${words.join(' ')}`)
    expect(help).toContain(`\nExamples:\n  $ meanwhile ${words.join(' ')}`)
  })
})

/** Questions with known answers, through the commands. Unless a test says otherwise, the answers are those of Erlang C. */
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { runHere, workInScratchFolder } from './testing/run-here.ts'

workInScratchFolder('verdicts')

function study(name: string, text: string): string {
  writeFileSync(`${name}.yaml`, text)
  return `${name}.yaml`
}

/** The JSON that a command prints, and its exit code. */
async function ask(...words: string[]) {
  const { out, err, code } = await runHere(...words, '--json', ...(words[0] === 'check' ? [] : ['--jobs', '1']))
  if (code === 1) throw new Error(err)
  return { ...JSON.parse(out), code }
}

/** The fewest servers by `limit`, `plan` and `best`. */
async function sizes(file: string, size: string, until: string, ...set: string[]): Promise<number[]> {
  const words = [file, '--until', until, ...set]
  const limit = await ask('limit', ...words, '--vary', size, '--smallest')
  const plan = await ask('plan', ...words)
  const best = await ask('best', ...words, '--minimise', size)
  expect([limit.code, plan.code, best.code, Object.keys(plan.enough[0].sizes)]).toEqual([0, 0, 0, [size]])
  return [limit.mean, plan.enough[0].sizes[size], best.results[0].cheapest.parameters[size]]
}

describe('the work under "fix" or "derive"', () => {
  const file = (key: string): string =>
    study(
      key,
      `system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 4, work: exponential(10ms) }
${key}: { web.work: exponential(100ms) }
run: { warmUp: 10s, horizon: 110s, replications: 12 }`,
    )
  const until = ['--until', 'clients.p99Latency <= 540ms']

  it.each(['fix', 'derive'])('is that of run and explain: %s', async (key) => {
    expect((await ask('run', file(key))).formulas.values['clients.meanLatency'].value).toBeCloseTo(0.1087, 4)
    expect((await runHere('explain', file(key), '--set', 'clients.rate=60/s')).out).toContain(
      '60/s arrive, and it handles 40/s',
    )
  })

  it('is that of limit, which resumes', async () => {
    const words = ['limit', file('fix'), '--vary', 'clients.rate', ...until]
    const found = await ask(...words)
    expect(found).toMatchObject({ verdict: 'found', code: 0 })
    expect(found.holdsAt).toBeLessThan(27.5)
    expect(found.failsAt).toBeGreaterThan(27.5)
    const journal = (): string => readFileSync('results/.searches/system/fix/journal.ndjson', 'utf8')
    const saved = journal()
    expect([await ask(...words), journal()]).toEqual([found, saved])
  })

  it('is that of plan, and of the study that it writes', async () => {
    const { enough } = await ask('plan', file('derive'), '--load', '3x', ...until, '--out', 'planned.yaml')
    expect(enough[0].sizes).toEqual({ 'web.servers': 8 })
    const { parameters } = await ask('run', 'planned.yaml', '--set', 'web.servers=8', '--replications', '1')
    expect(parameters).toMatchObject({ 'web.work': 'exponential(0.1)', 'clients.pace': 3 })
  })
})

describe('limit, plan and best', () => {
  it('leave a queue alone that the objective does not depend on', async () => {
    const file = study(
      'nightly',
      `system:
  clients: { part: open-clients, rate: 90/s, calls: db }
  db: { part: station, work: exponential(20ms) }
  batch: { part: open-clients, rate: 12/s, calls: worker }
  worker: { part: station, work: exponential(100ms) }
run: { warmUp: 10s, horizon: 40s, replications: 4 }`,
    )
    expect(await sizes(file, 'db.servers', 'clients.p99Latency <= 200ms')).toEqual([3, 3, 3])
  })

  it('run long enough for jobs of five minutes', async () => {
    const file = study(
      'slow',
      `system:
  clients: { part: open-clients, rate: 2/min, calls: workers }
  workers: { part: station, servers: 14, work: exponential(5min) }`,
    )
    expect(await sizes(file, 'workers.servers', 'workers.meanWait <= 30s', '--set', 'clients.rate=4/min')).toEqual([
      24, 24, 24,
    ])
    const short = ['--until', 'workers.meanWait <= 30s', '--warm-up', '0s', '--horizon', '10min', '--load', '2x']
    const { verdict, doubts, code } = await ask('plan', file, ...short)
    expect([verdict, code, doubts[0]]).toEqual([
      'undecided',
      2,
      expect.stringContaining('Longer runs would decide it: --warm-up'),
    ])
  })
})

it('finds a limit between the start and the end of a range that doubling overshoots', async () => {
  const file = study(
    'hits',
    `system:
  clients: { part: open-clients, rate: 20/s, calls: cache }
  cache: { part: cache, hitRatio: 0.6, calls: db }
  db: { part: station, servers: unlimited, work: 100ms }
run: { warmUp: 2s, horizon: 42s }`,
  )
  const found = await ask('limit', file, '--vary', 'cache.hitRatio', '--smallest', '--until', 'db.calls <= 4')
  expect([found.verdict, found.failsAt < 0.8, found.holdsAt > 0.8]).toEqual(['found', true, true])
})

describe('plan', () => {
  it('shows the figures of whole runs for sizes whose runs it has cut short', async () => {
    const file = study(
      'surge',
      `system:
  clients: { part: open-clients, rate: 100/s, calls: web }
  web: { part: station, servers: 1, work: exponential(10ms) }
run: { warmUp: 5s }`,
    )
    const { tooFew } = await ask(
      'plan',
      file,
      '--load',
      '2.6x',
      '--for',
      '200s',
      '--until',
      'clients.meanLatency <= 1s',
    )
    expect(readFileSync('results/.searches/system/surge/journal.ndjson', 'utf8')).toContain('"isCutShort":true')
    // A job that ends t after the load began has taken (1 - 200 / 260) t: 23 s on average.
    expect(tooFew).toMatchObject({
      sizes: { 'web.servers': 2 },
      metrics: { 'clients.meanLatency': { estimate: expect.closeTo(23, -1) } },
    })
  })

  it('does not move its runs behind a fault in order to let them settle', async () => {
    const file = study(
      'early',
      `system:
  clients: { part: open-clients, rate: 1/min, calls: web }
  web: { part: station, servers: 7, work: exponential(5min) }
faults: [{ kind: fail, part: web, share: 50%, at: 1min, for: 10min }]`,
    )
    const { enough, code } = await ask('plan', file, '--until', 'clients.success >= 90%', '--at-most', '20')
    expect([enough, code]).toEqual([[], 2])
  })

  it('multiplies the number of closed-loop users, and says so', async () => {
    const file = study(
      'users',
      `system:
  users: { part: closed-clients, number: 100, think: exponential(2s), calls: app }
  app: { part: station, servers: 4, work: exponential(60ms) }
run: { warmUp: 20s, horizon: 60s }`,
    )
    // Mean value analysis: 143 ms with 6 servers, 83 ms with 7.
    const { enough, load } = await ask('plan', file, '--load', '2x', '--until', 'users.meanLatency <= 110ms')
    expect([enough[0].sizes, load.scaled]).toEqual([{ 'app.servers': 7 }, ['users.number is 200 in place of 100']])
  })

  it('takes a rate for the peak of a pattern, and names a fault that it leaves out', async () => {
    const file = study(
      'stages',
      `system:
  clients: { part: open-clients, rate: "steps(1/s, 2/s, 10/s, 1/s, each 20s)", calls: web }
  web: { part: station, servers: 40, work: exponential(100ms) }
faults: [{ kind: slow, part: web, by: 2, at: 70s, for: 5s }]
run: { warmUp: 0s, horizon: 80s }`,
    )
    const { load, doubts } = await ask(
      'plan',
      file,
      '--load',
      '20rps',
      '--for',
      '1min',
      '--until',
      'clients.meanLatency <= 1s',
    )
    expect(load.by).toBeCloseTo(2, 9)
    expect(doubts[0]).toContain('The slow fault of web at 70s is left out')
  })

  it('gives no verdict beyond the measurements of a calibrated study, nor do limit and best', async () => {
    const file = study(
      'measured',
      `system:
  clients: { part: open-clients, rate: 14/s, calls: web }
  web: { part: station, servers: 4, work: exponential(40ms) }
calibrated: { load: clients.rate, range: [3/s, 14/s], latency: [44ms, 47ms], fit: fits, showsCapacity: false }
run: { warmUp: 5s, horizon: 25s }`,
    )
    const until = ['--until', 'clients.meanLatency <= 100ms', '--jobs', '1']
    for (const words of [
      ['plan', file, '--load', '2x'],
      ['limit', file, '--vary', 'clients.rate'],
      ['best', file, '--minimise', 'web.servers', '--set', 'clients.rate=28/s'],
    ]) {
      const { out, code } = await runHere(...words, ...until)
      expect([code, out]).toEqual([
        2,
        expect.stringMatching(/^Undecided\. The load is above the range that was measured/),
      ])
    }
  })
})

describe('an event that no run has seen', () => {
  it('does not prove four nines from 300 requests', async () => {
    const file = study(
      'nines',
      `system:
  clients: { part: open-clients, rate: 1/s, calls: web }
  web: { part: station, work: exponential(10ms) }
faults: [{ kind: fail, part: web, share: 0.1% }]
run: { warmUp: 5s, horizon: 65s, replications: 5, seed: 2 }
charts: []
claims: [{ claim: Four nines, expect: clients.success >= 99.99% }, { claim: One nine, expect: clients.success >= 90% }]`,
    )
    await runHere('sweep', file, '--jobs', '1')
    const checked = await ask('check', file)
    expect([checked[0].verdict, checked[1].verdict, checked.code]).toEqual(['UNDECIDED', 'PASS', 2])
  })

  it('is bounded by the requests of its own class', async () => {
    const file = study(
      'payments',
      `system:
  clients: { part: open-clients, rate: 100/s, class: { browse: 99.9%, pay: 0.1% }, calls: retry }
  retry: { part: retry, attempts: 1, timeout: 400ms, calls: web }
  web: { part: station, servers: 50, work: 1ms, byClass: { pay: { work: exponential(100ms) } } }
run: { warmUp: 0s, horizon: 40s, replications: 10, seed: 1 }`,
    )
    // Some 40 payments allow 3 / 40 to fail; in truth 1.8 % do.
    const { flags } = (await ask('run', file)).responses['clients.pay.success']
    expect(flags).toContainEqual(expect.stringMatching(/^AT-LEAST=0\.9[0-4]/))
    const { cheapest, settled } = (
      await ask('best', file, '--minimise', 'web.servers', '--until', 'clients.pay.success >= 99.9%', '--at-most', '20')
    ).results[0]
    expect([cheapest, settled]).toEqual([null, false])
  })
})

describe('what the runs cannot have seen', () => {
  const web = 'web: { part: station, servers: 4, work: exponential(10ms) }'
  const plain = `system: { clients: { part: open-clients, rate: 20/s, calls: web }, ${web} }`

  it('fails a claim on success where requests never end', async () => {
    const rest = `run: { warmUp: 5s, horizon: 65s }\ncharts: []\nclaims: [{ claim: It does, expect: clients.success >= 99% }]`
    const file = study('hanging', `${plain}\nfaults: [{ kind: crash, part: web, silent: true, at: 30s }]\n${rest}`)
    expect((await runHere('sweep', file, '--jobs', '1')).err).toContain('Requests of clients hang')
    expect((await ask('check', file))[0]).toMatchObject({
      verdict: 'FAIL',
      places: [{ left: expect.closeTo(25 / 60, 1) }],
    })
  })

  it.each([
    [
      'a fault that comes every ten hours',
      `${plain}\nfaults: [{ kind: crash, part: web, every: exponential(10h), for: 1h }]`,
      'clients.success >= 99%',
      /too short/,
    ],
    [
      'a rare class of long jobs',
      `system:
  clients: { part: open-clients, rate: 10/s, class: { read: 99.999%, export: 0.001% }, calls: web }
  web: { part: station, work: exponential(10ms), byClass: { export: { work: 200s } } }`,
      'clients.meanLatency <= 50ms',
      /by an exact formula/,
    ],
  ])('leaves a claim undecided: %s', async (name, system, claimed, reason) => {
    const rest = `run: { warmUp: 5s, horizon: 65s }\ncharts: []\nclaims: [{ claim: It does, expect: ${claimed} }]`
    const file = study(name.replaceAll(' ', '-'), `${system}\n${rest}`)
    await runHere('sweep', file, '--jobs', '1')
    const checked = await ask('check', file)
    expect([checked[0].verdict, checked.code]).toEqual(['UNDECIDED', 2])
    expect(checked[0].places[0].reason).toMatch(reason)
  })
})

it('plans servers that get slower with their number', async () => {
  const file = study(
    'contention',
    `system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 3, work: exponential(100ms) }
derive: { web.work: exponential(80ms + 5ms * web.servers) }`,
  )
  // Five servers need 188 ms, six 137 ms, and a hundred 580 ms.
  const { enough } = await ask('plan', file, '--load', '2x', '--until', 'clients.meanLatency <= 160ms')
  expect(enough[0].sizes).toEqual({ 'web.servers': 6 })
})

describe('what a run does not reach', () => {
  const system = (rate: string, work: string): string => `system:
  clients: { part: open-clients, rate: "${rate}", calls: web }
  web: { part: station, servers: 1, queueLimit: 10, work: exponential(${work}) }
claims: [{ claim: Two nines., expect: clients.success >= 99% }]
`
  const until = ['--until', 'clients.success >= 99%', '--at-most', '20']
  const surge = `${system('0.5/s', '500ms')}faults: [{ kind: load, part: clients, by: 10, at: 1h, for: 10min }]`

  it.each([
    ['surge', surge],
    ['surge-after-warm-up', `${surge}\nrun: { warmUp: 30s }`],
    ['early', `${system('5/s', '50ms')}faults: [{ kind: crash, part: web, at: 10s, for: 40s }]`],
    ['edge', system('steps(5/s for 659s, 50/s for 10min, 5/s)', '50ms')],
    ['hourly', system('steps(1/s for 50min, 10/s for 10min, repeat)', '200ms')],
  ])('covers it, so that the claim fails: %s', async (name, text) => {
    const file = study(name, text)
    await runHere('sweep', file, '--jobs', '1')
    const { code, out } = await runHere('check', file)
    expect([code, out]).toEqual([3, expect.stringContaining('FAIL')])
  })

  it('leaves every verdict open if a stated run is too short for bursts', async () => {
    const name = 'bursts'
    const reason = 'too short'
    const text = `${system('bursts(10/s, 300/s, 6h, 5min)', '20ms')}run: { warmUp: 10s, horizon: 100s }`
    const file = study(name, text)
    await runHere('sweep', file, '--jobs', '1')
    const searches = [
      ['best', file, '--minimise', 'web.servers', ...until],
      ['limit', file, '--vary', 'web.servers', '--smallest', ...until],
      ['plan', file, ...until],
    ]
    for (const words of [['check', file], ...searches]) {
      const answer = await ask(...words)
      expect([words[0], answer.code, JSON.stringify(answer)]).toEqual([words[0], 2, expect.stringContaining(reason)])
    }
  })

  it('is planned for if it is a load', async () => {
    // At 2.5 erlangs with 10 places in the queue, three servers lose 2.2 %, and four 0.08 %.
    expect((await ask('plan', study('surge', surge), ...until)).enough[0].sizes).toEqual({ 'web.servers': 4 })
  })

  it('is planned for if it is a load that never ends', async () => {
    const file = study('step', surge.replace(', for: 10min', ''))
    expect(await ask('plan', file, ...until)).toMatchObject({
      load: { from: 3600 },
      enough: [{ sizes: { 'web.servers': 4 } }],
    })
  })

  it('is searched and planned for if it is a late fault, also by the study that plan writes', async () => {
    const file = study('late', `${system('5/s', '50ms')}faults: [{ kind: slow, part: web, by: 10, at: 1h }]`)
    // A seventh of the requests meet 2.5 erlangs, of which two servers lose 21 %, and three 2.2 %.
    expect(await sizes(file, 'web.servers', until[1]!)).toEqual([3, 3, 3])
    await ask('plan', file, ...until, '--out', 'late-plan.yaml')
    expect((await ask('run', 'late-plan.yaml')).horizon).toBeGreaterThan(3600)
  })

  it('leaves a plan open whose load does not come at the peak of the usual one', async () => {
    const file = study('later', system('steps(5/s, 100/s at 1h)', '50ms'))
    const { code, doubts, limits } = await ask('plan', file, '--load', '2x', '--for', '1min', ...until)
    expect([code, doubts[0]]).toEqual([2, expect.stringContaining('--set clients.rate=100')])
    for (const { comes } of limits) expect(comes).toBeCloseTo(5, 9)
  })

  it('counts for an objective on a server too', async () => {
    const file = study('waits', `${system('bursts(5/s, 100/s, 2h, 5min)', '50ms')}run: { warmUp: 10s, horizon: 70s }`)
    expect((await ask('plan', file, '--until', 'web.meanWait <= 100ms', '--at-most', '20')).verdict).toBe('undecided')
  })

  it.each([
    ['bursts(3/s, 20/s, 30d, 1min)', 20],
    ['bursts(3/s, 20/s, 2h, 1min)', 20],
    ['steps(3/s for 9min, 12/s for 1min, repeat)', 12],
  ])('is refused by rare if it is a short peak: %s', async (rate, peak) => {
    const file = study('peaks', system(rate, '100ms'))
    const { code, err } = await runHere('rare', file, '--level', 'web.inside', '--to', '11', '--jobs', '1')
    expect([code, err]).toEqual([1, expect.stringContaining(`--set clients.rate=${peak}/s`)])
  })
})

describe('two servers of 50 ms', () => {
  const system = (rate: string, more = ''): string => `system:
  clients: { part: open-clients, rate: ${rate}, calls: web }${more}
  web: { part: station, servers: 2, work: exponential(50ms) }
`

  it.each(['{ kind: slow, part: web, by: 1.1, at: 2min, for: 1s }', '{ kind: fail, part: web, share: 0.1% }'])(
    'are too few for 41/s, with the fault %s too',
    async (fault) => {
      const file = study('over', `${system('41/s')}faults: [${fault}]`)
      const { enough } = await ask('plan', file, '--until', 'clients.success >= 99%', '--fresh')
      expect(enough[0].sizes).toEqual({ 'web.servers': 3 })
    },
  )

  it('are planned for the load of the clients that a fault names', async () => {
    const admin = '\n  admin: { part: open-clients, rate: 1/s, calls: web }'
    const file = study(
      'admin',
      `${system('20/s', admin)}faults: [{ kind: load, part: admin, by: 5, at: 1min, for: 1min }]`,
    )
    const { out } = await runHere('plan', file, '--until', 'clients.meanLatency <= 65ms', '--jobs', '1')
    expect(out).toContain('Enough: web.servers=3')
    expect(out).toMatch(/holds up to [\d.]+x the usual load of admin/)
    expect(out).not.toMatch(/105\/s|rate of clients/)
  })

  it('are planned for as long as the intensity makes a load last', async () => {
    const file = study(
      'intense',
      `${system('10/s')}faults: [{ kind: load, part: clients, by: 4.5, at: 1min, for: 5s }]`,
    )
    const { load, retries } = await ask('plan', file, '--set', 'intensity=20', '--until', 'clients.meanLatency <= 1s')
    expect([load.from, load.until]).toEqual([60, 160])
    // A backlog of 5/s * 100 s goes down by 30/s.
    expect(retries[0].recovers).toBeGreaterThan(8)
    expect(retries[0].recovers).toBeLessThan(35)
  })

  it('are undecided in JSON too when the budget of the study is used up', async () => {
    const file = study('hasty', `${system('10/s')}run: { budget: 1ms }`)
    const found = await ask('limit', file, '--vary', 'clients.rate', '--until', 'clients.meanLatency <= 200ms')
    expect(found).toEqual({ verdict: 'undecided', doubts: [expect.stringContaining('budget')], code: 2 })
  })
})

it.each(['run: { warmUp: 10s, horizon: 200s }', ''])(
  'does not pass a claim on runs that miss the jobs of a rare class: %s',
  async (run) => {
    const file = study(
      'exports',
      `system:
  clients: { part: open-clients, rate: 20/s, class: { small: 99.9998%, export: 0.0002% }, calls: web }
  web: { part: station, servers: 2, work: exponential(10ms), byClass: { export: { work: 1h } } }
${run}
claims: [{ claim: It is fast., expect: clients.meanLatency <= 50ms }]`,
    )
    await runHere('sweep', file, '--jobs', '1', '--fresh')
    expect((await ask('check', file))[0].verdict).toBe('UNDECIDED')
  },
)

it('names what plan does not derive again', async () => {
  const file = study(
    'slower',
    `system:
  clients: { part: open-clients, rate: 5/s, calls: web }
  web: { part: station, servers: 2 }
derive: { web.work: "exponential(0.02 * clients.rate)" }
run: { warmUp: 20s, horizon: 100s }`,
  )
  const { doubts } = await ask(
    'plan',
    file,
    '--load',
    '2x',
    '--until',
    'clients.meanLatency <= 400ms',
    '--at-most',
    '20',
  )
  expect(doubts).toContainEqual(expect.stringContaining('web.work is derived from the usual rate'))
})

describe('a calibration of M/M/1 with 10 ms of work', () => {
  const text = `system:
  clients: { part: open-clients, rate: 40/s, calls: web }
  web: { part: station, work: exponential(8ms) }
`
  const calibrate = (rows: string, more = '', ...words: string[]) => {
    writeFileSync('measured.csv', `rate,throughput,meanLatency,success\n${rows.replaceAll(' ', '\n')}\n`)
    const options = '--measured measured.csv --unknown web.work --requests 4000 --no-chart --jobs 1'.split(' ')
    return runHere('calibrate', study('mm1', text + more), ...options, ...words)
  }
  const light = '20,20,12.5ms,1 40,40,16.7ms,1'

  it.each([
    ['fits its own values', `${light} 60,60,25ms,0.9995`, 0, 'The model fits'],
    ['misses a collapse', `${light} 60,52,9s,1`, 2, 'and the overload'],
    ['misses failures', `${light} 60,59.5,25ms,0.992`, 2, 'Add what makes requests fail'],
    ['misses eight failures', `${light} 60,59.9,25ms,0.998`, 2, 'Add what makes requests fail'],
    ['is undecided on noise', `${light} 60,60,60ms,1 60,60,400ms,1`, 2, 'too noisy'],
  ])('%s', async (_, rows, expected, said) => {
    const { code, out, err } = await calibrate(rows)
    expect([code, out + err]).toEqual([expected, expect.stringContaining(said)])
  })

  it('warns if the study that it writes varies its unknown', async () => {
    const { err } = await calibrate(light, 'vary: { web.work: [2ms, 3ms] }', '--out', 'varied.yaml')
    expect(err).toContain('warning: varied.yaml will lack the calibrated value of web.work')
  })

  it('leaves check, best and rare undecided beyond its measurements', async () => {
    const file = study(
      'beyond',
      `${text}vary: { web.servers: [1, 2] }
run: { warmUp: 5s, horizon: 50s }
claims: [{ claim: It is fast., expect: clients.meanLatency <= 1s }]
calibrated: { load: clients.rate, range: [10/s, 20/s], fit: fits, showsCapacity: true }`,
    )
    const best = await runHere('best', file, '--metric', 'clients.meanLatency', '--within', '5%', '--jobs', '1')
    expect([best.code, best.err]).toEqual([2, expect.stringContaining('above the range')])
    expect((await ask('check', file))[0]).toMatchObject({ verdict: 'UNDECIDED' })
    const rare = await ask(
      'rare',
      file,
      '--set',
      'web.servers=1',
      '--level',
      'web.inside',
      '--to',
      '8',
      '--effort',
      '20',
    )
    expect([rare.code, rare.answers[0].warnings[0]]).toEqual([2, expect.stringContaining('above the range')])
  })
})

it('saved results keep the terms of a ratio, and the design points of a doubt', async () => {
  const file = study(
    'saved',
    `system:
  clients: { part: open-clients, calls: web }
  web: { part: station, room: 1, work: 100ms }
vary: { clients.rate: [10, "steps(10/s, 60/s at 1s, 10/s at 2s)"] }
metrics: { each: 1 / web.failed }
charts: []
claims: [{ claim: Half are rejected., expect: each == 2, within: 10%, at: clients.rate == 10 }]`,
  )
  await runHere('sweep', file, '--jobs', '1')
  expect((await ask('check', file))[0]).toMatchObject({ verdict: 'PASS' })
  expect((await runHere('reproduce', 'results/saved', '--jobs', '1')).code).toBe(0)
})

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { parse } from 'csv-parse/sync'
import { describe, expect, it } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { mainModels } from '../../../experiments/study/main-metrics.ts'
import { runHere, workInScratchFolder } from '../../testing/run-here.ts'

workInScratchFolder('vary')

const short = ['--warm-up', '1s', '--horizon', '4s', '--replications', '2']
const text = (path: string) => readFileSync(path, 'utf8')
const parsed = (csv: string) => parse<Record<string, string>>(csv, { columns: true })
const rowsOf = (path: string) => parsed(text(path))
const tables = (folder: string) => ['runs.csv', 'summary.csv', 'estimates.csv'].map((name) => text(`${folder}/${name}`))
const studyIn = (folder: string) => parseYaml(text(`${folder}/study.yaml`))

async function works(...words: string[]) {
  const { code, out, err } = await runHere(...words)
  expect(code, `It printed: ${err}`).toBe(0)
  return out
}

async function refusal(...words: string[]) {
  const { code, err } = await runHere(...words)
  expect(code).toBe(1)
  return err
}

const sweepPool = (...words: string[]) =>
  works('sweep', 'threads/thread-pool', ...words, ...short, '--metric', 'meanLatency')

const shop = `title: Shop
system:
  clients: { part: open-clients, rate: 50/s, calls: web }
  web: { part: station, work: exponential(10ms) }
vary: { web.servers: [1, 2], clients.rate: [20/s, 40/s] }
run: { warmUp: 1s, horizon: 4s, replications: 2 }
`
const shopChart = 'charts: [{ id: own, kind: line, x: clients.rate, y: clients.meanLatency, by: web.servers }]\n'

describe('sweep --vary', () => {
  it('starts from the defaults of a model, so that a design point equals the same run', async () => {
    const out = await sweepPool('--vary', 'threads=1,2', '--out', 'defaults')
    expect(out).toMatch(/^threads +meanLatency/m)
    const alone = parsed(await works('run', 'threads/thread-pool', 'threads=2', ...short, '--csv'))
    const swept = rowsOf('defaults/runs.csv').filter(({ threads }) => threads === '2')
    expect(swept.map(({ fingerprint }) => fingerprint)).toEqual(alone.map(({ fingerprint }) => fingerprint))
    expect(readdirSync('defaults/charts')).toEqual(['meanLatency.svg', 'meanLatency.txt'])
  })

  it('draws no metric that is constant, unless it is named', async () => {
    const sweep = ['sweep', 'threads/thread-pool', '--vary', 'threads=1,2', ...short]
    expect(await works(...sweep, '--out', 'varying')).not.toContain('charts/rejection')
    await works('chart', 'varying', '--format', 'csv')
    const ids = ['coreUtilisation', 'meanLatency', 'p99Latency', 'throughput']
    expect(readdirSync('varying/charts')).toEqual(ids.flatMap((id) => [`${id}.csv`, `${id}.svg`, `${id}.txt`]))
    await works(...sweep, '--metric', 'rejection', '--out', 'constant')
    expect(existsSync('constant/charts/rejection.svg')).toBe(true)
  })

  it('renews the formats that chart has added', async () => {
    await sweepPool('--vary', 'threads=1,2', '--out', 'renewed')
    await works('chart', 'renewed', '--format', 'csv')
    const drawn = text('renewed/charts/meanLatency.csv')
    await sweepPool('--vary', 'threads=1,2,3', '--out', 'renewed')
    expect(text('renewed/charts/meanLatency.csv')).not.toBe(drawn)
    await sweepPool('--vary', 'threads=1,2', '--out', 'renewed')
    expect(text('renewed/charts/meanLatency.csv')).toBe(drawn)
  })

  it('saves a study that gives the same bytes in place, and the same runs as a copy', async () => {
    writeFileSync('mine.ts', 'export default (job) => job.work')
    const factors = ['cpu=exponential(2ms),erlang(4, 2ms)', 'discipline=fifo,./mine.ts']
    await sweepPool('--vary', ...factors, '--set', 'threads=2', '--out', 'first')
    await works('sweep', 'first/study.yaml', '--out', 'again')
    expect(tables('again')).toEqual(tables('first'))
    expect(text('again/charts/meanLatency.svg')).toBe(text('first/charts/meanLatency.svg'))
    expect(await works('sweep', 'first/study.yaml')).toContain('(8 were there already)')
    copyFileSync('first/study.yaml', 'copy.yaml')
    await works('sweep', 'copy.yaml')
    const withoutName = (folder: string) => rowsOf(`${folder}/runs.csv`).map(({ study: _, ...row }) => row)
    expect(withoutName('results/copy')).toEqual(withoutName('first'))
  })

  it('resumes the same sweep, and gives another its own folder', async () => {
    await sweepPool('--vary', 'cores=1,2')
    const before = tables('results/threads/thread-pool-by-cores')
    expect(await sweepPool('--vary', 'cores=1,2')).toContain('(4 were there already)')
    expect(await sweepPool('--vary', 'cores=[1, 2]')).toContain('results/threads/thread-pool-by-cores/')
    expect(await sweepPool('--vary', 'cores=1,3')).toMatch(/\(2 were there already\)[^]*thread-pool-by-cores-2\//)
    const other = ['sweep', 'threads/thread-pool', '--vary', 'threads=4,5', ...short, '--out']
    expect(await refusal(...other, 'results/threads/thread-pool-by-cores')).toContain('holds another study')
    expect(tables('results/threads/thread-pool-by-cores')).toEqual(before)
    mkdirSync('own')
    writeFileSync('own/study.yaml', shop)
    expect(await refusal(...other, 'own', '--fresh')).toContain('own/study.yaml, which Meanwhile has not written')
  })

  it.each([
    ['threads=1..3', 3],
    ['threads=1..100 log 3', 3],
    ['threads=log 1..8 factor 2', 4],
    ['threads={ log: 1..8, factor: 2 }', 4],
    ['threads=[1, 2]', 2],
    ['quantum=1ms..3ms step 1ms', 3],
    ['like=none,java', 2],
  ])('takes the levels %s', async (factor, points) => {
    expect(await sweepPool('--vary', factor, '--plan', '--no-pilot')).toContain(`${points} design points`)
  })

  it('replaces the levels of a factor of a study, and keeps the charts that still fit', async () => {
    mkdirSync('studies')
    writeFileSync('studies/shop.yaml', shop + shopChart)
    await works('sweep', 'studies/shop.yaml', '--vary', 'web.servers=2,4', '--out', 'replaced')
    expect(studyIn('replaced').vary).toEqual({ 'web.servers': [2, 4], 'clients.rate': ['20/s', '40/s'] })
    expect(studyIn('replaced').charts).toMatchObject([{ id: 'own' }])
    writeFileSync('last.ts', 'export default (job) => -job.arrived')
    await works('sweep', 'studies/shop.yaml', '--vary', 'web.discipline=fifo,./last.ts', '--out', 'added')
    expect(studyIn('added').vary['web.discipline']).toEqual(['fifo', '../last.ts'])
    expect(studyIn('added').charts).toMatchObject([{ y: 'clients.meanLatency', facet: 'web.discipline' }])
    expect(await works('extend', 'added/study.yaml', '--by', '1')).toContain('(16 were there already)')
  })

  it('applies to every variant, and gives no panel to a factor that a variant lacks', async () => {
    const variants =
      'variants: { small: { system: { web: { servers: 1 } } }, big: { vary: { web.servers: [3, 4] } } }\n'
    writeFileSync('both.yaml', shop.replace(/^vary.*\n/m, variants))
    const metric = ['--metric', 'clients.success,clients.meanLatency']
    await works('sweep', 'both.yaml', '--vary', 'web.servers=5,6', ...metric, '--out', 'all')
    expect(new Set(rowsOf('all/runs.csv').map((row) => row['web.servers']))).toEqual(new Set(['5', '6']))
    await works('sweep', 'both.yaml', '--vary', 'clients.rate=10,20', ...metric, '--out', 'some')
    expect(studyIn('some').charts[0]).toMatchObject({ x: 'clients.rate', by: ['variant', 'web.servers'] })
  })

  it('takes a single variant or choice whose name has a space', async () => {
    const plan = ['--plan', '--no-pilot']
    const variants = 'variants: { one fast: {}, four slow: { system: { web: { servers: 4 } } } }\n'
    writeFileSync('spaced.yaml', shop.replace(/^vary.*\n/m, variants))
    expect(await works('sweep', 'spaced.yaml', '--vary', 'variant=four slow', ...plan)).not.toContain('one fast')
    expect(
      await works('sweep', 'p2p/chord', '--set', 'failedFraction=0.1', '--vary', 'atDead=give up', ...plan),
    ).toContain('1 design point')
  })

  it('takes constant times for numbers: in a range, on the axis of a line and in the tables', async () => {
    const sweepRpc = (levels: string, out: string) =>
      works(
        'sweep',
        'rpc/retries',
        '--vary',
        `executionTime=${levels}`,
        ...short,
        '--metric',
        'meanLatency',
        '--out',
        out,
      )
    await sweepRpc('1ms,5ms,40ms,10ms', 'listed')
    expect(studyIn('listed').charts).toMatchObject([{ kind: 'line', x: 'executionTime' }])
    for (const table of tables('listed'))
      expect(new Set(parsed(table).map((row) => row['executionTime']))).toEqual(
        new Set(['0.001', '0.005', '0.04', '0.01']),
      )
    await works('reproduce', 'listed', '--sample', '100%')
    const query = 'SELECT max(executionTime * 1000) AS ms FROM runs'
    expect(await works('sql', query, 'listed')).toContain('40')
    await sweepRpc('1ms..3ms step 1ms', 'range')
    expect(rowsOf('range/estimates.csv').map((row) => row['executionTime'])).toEqual(['0.001', '0.002', '0.003'])
  })

  it('keeps factors paired, and draws those that repeat a level', async () => {
    const plan = ['--plan', '--no-pilot']
    writeFileSync('paired.yaml', `${shop}together: [[web.servers, clients.rate]]\n`)
    expect(await works('sweep', 'paired.yaml', '--vary', 'web.servers=3,4', ...plan)).toContain('2 design points')
    expect(await works('sweep', 'papers/raft', '--metric', 'meanDowntime', ...plan)).toContain('Charts: meanDowntime')
  })

  it('takes mixes of classes as levels', async () => {
    writeFileSync('mixed.yaml', shop.replace('calls: web', 'class: { a: 50%, b: 50% }, calls: web'))
    const mixes = 'clients.class={ a: 90%, b: 10% },{ a: 10%, b: 90% }'
    expect(await works('sweep', 'mixed.yaml', '--vary', mixes, '--plan', '--no-pilot')).toContain('8 design points')
  })

  it('does not read a decimal comma in a study as two levels', async () => {
    writeFileSync('comma.yaml', 'model: threads/thread-pool\nvary:\n  think: 1,5\n')
    expect(await refusal('sweep', 'comma.yaml')).toContain('expected a list')
  })

  it('names the nearest factor or metric', async () => {
    expect(await refusal('sweep', 'rpc/retries', '--vary', 'timout=1s,2s')).toMatch(/--vary timout.*mean "timeout"/)
    expect(await refusal('sweep', 'rpc/retries', '--vary', 'attempts=1,2', '--metric', 'sucess')).toMatch(
      /--metric sucess.*mean "success"/,
    )
    expect(await refusal('run', 'rpc/retries', 'retries=3')).toContain('Did you mean "attempts"?')
    expect(await refusal('run', 'p2p/bittorrent', 'peers=50')).toContain('is called "leechers"')
  })

  it.each(['run', 'sweep'])('is where %s points for a list under --set', async (command) => {
    expect(await refusal(command, 'threads/thread-pool', '--set', 'threads=1,2,4')).toContain(
      'meanwhile sweep threads/thread-pool --vary threads=1,2,4',
    )
  })
})

describe('new study', () => {
  it.each([...mainModels.keys(), 'queueing/mmc', 'protocols/raft'])(
    'writes a study of %s with charts',
    async (model) => {
      const name = model.replace('/', '-')
      await works('new', 'study', name, '--from', model)
      expect(parseYaml(text(`${name}.yaml`)).charts.length).toBeGreaterThan(0)
      await works('sweep', `${name}.yaml`, '--plan', '--no-pilot')
    },
  )

  it('copies a bundled study, and replaces no file', async () => {
    await works('new', 'study', 'rpc/retries')
    expect(text('retries.yaml')).toMatch(/^model: rpc\/retries\n[^]*claims:/)
    expect(await refusal('new', 'study', 'rpc/retries')).toContain('already exists')
  })
})

describe('chart with options', () => {
  it('draws what the printed line draws in the study, and leaves the results as they are', async () => {
    const study = 'model: threads/thread-pool\nvary: { threads: [1, 2, 8], cores: [1, 2] }\n'
    writeFileSync('plain.yaml', study)
    const proposed = /To draw it: meanwhile (.*)/.exec(await works('sweep', 'plain.yaml', ...short))![1]!
    expect(proposed).toBe('chart results/plain --x threads --y throughput --by cores')
    const manifest = text('results/plain/manifest.json')
    for (const options of [proposed.split(' ').slice(2), ['--kind', 'cdf', '--x', 'latency']]) {
      const out = await works('chart', 'plain.yaml', ...options, '--format', 'svg', '--out', 'asked')
      expect(text('results/plain/manifest.json')).toBe(manifest)
      const line = out.trimEnd().split('\n').at(-1)!
      writeFileSync('plain.yaml', `${study}charts:\n${line}\n`)
      await works('chart', 'plain.yaml', '--format', 'svg', '--out', 'kept')
      const file = `charts/${parseYaml(line)[0].id}.svg`
      expect(text(`asked/${file}`)).toBe(text(`kept/${file}`))
    }
    expect(await refusal('chart', 'results/plain', '--y', 'througput')).toContain('Did you mean "throughput"?')
    expect(await refusal('chart', 'results/plain', '--by', 'clients')).toContain('a parameter that was not varied')
  })
})

describe('files of rows', () => {
  it('are the same from run and from export, which puts the factors in front', async () => {
    const files = ['--requests', 'requests.csv', '--observations', 'observations.csv']
    await works('run', 'rpc/retries', 'attempts=2', ...short, ...files)
    await works('sweep', 'rpc/retries', '--vary', 'attempts=1,2', '--metric', 'success', ...short, '--out', 'rpc')
    await works('export', 'rpc', '--requests', '--observations')
    expect(text('rpc/requests.csv')).toMatch(
      /^factor\.attempts,replication,request,start,end,latency,outcome,measured,source,attempts,work,size\n/,
    )
    expect(text('observations.csv')).toMatch(/^replication,statistic,time,value,kind,measured\n/)
    expect(new Set(text('observations.csv').match(/[A-Z]+$/gm))).toEqual(new Set(['FALSE', 'TRUE']))
    expect(text('requests.csv')).toContain(',ok,TRUE,')
    for (const name of ['requests.csv', 'observations.csv']) {
      const exported = text(`rpc/${name}`).match(/(?<=^2,).*/gm)
      expect(exported).toEqual(text(name).trimEnd().split('\n').slice(1))
    }
  })

  it("keep a user's text as text", async () => {
    writeFileSync(
      'named.ts',
      `import { defineModel } from 'meanwhile/models'
export default defineModel({
  name: 'my/named', title: 'Named', source: 'a test', parameters: {}, metrics: { m: { unit: 's', doc: 'A mean.' } },
  run: { horizon: 2, replications: 1 },
  build(sim) {
    const tally = sim.tally('=SUM(1,"2")')
    sim.schedule(1, () => tally.record(3))
    return () => ({ m: tally.mean })
  },
})`,
    )
    await works('run', 'named.ts', '--observations', 'named.csv')
    expect(text('named.csv').split('\n')[1]).toBe(`0,"'=SUM(1,""2"")",1,3,sample,TRUE`)
    expect(await refusal('run', 'named.ts', '--requests', 'none.csv')).toMatch(/no account of requests.*--observations/)
    expect(readdirSync('.').filter((name) => name.includes('none.csv'))).toEqual([])
  })

  it('replace neither a link nor a table of the results', async () => {
    writeFileSync('target.csv', '')
    symlinkSync('target.csv', 'link.csv')
    await works('run', 'rpc/retries', 'timeout=1us', 'attempts=1', ...short, '--requests', 'link.csv')
    expect(rowsOf('target.csv')[0]).toMatchObject({ outcome: 'timed-out' })
    expect(await refusal('export', 'rpc', '--requests', '--out', 'rpc/runs.csv')).toContain('belongs to the results')
    expect(await refusal('run', 'rpc/retries', '--requests', 'attempts=2')).toContain('ends in .csv')
  })

  it.runIf(existsSync('/dev/full'))('report a full disk', async () => {
    expect(await refusal('run', 'rpc/retries', ...short, '--requests', '/dev/full')).toContain('the disk is full')
  })
})

it('says in a caption that percentiles are missing for lack of observations', async () => {
  await works(
    'sweep',
    'threads/thread-pool',
    '--vary',
    'threads=1,2',
    '--metric',
    'p99.99Latency',
    ...short,
    '--out',
    'tail',
  )
  const caption = readdirSync('tail/charts').find((name) => name.endsWith('.txt'))!
  expect(text(`tail/charts/${caption}`)).toContain('2 of 2 values are missing, for lack of observations in the tail.')
})

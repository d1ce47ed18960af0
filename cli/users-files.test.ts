import {
  appendFileSync,
  statSync,
  symlinkSync,
  utimesSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import seedrandom from 'seedrandom'
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { listName } from '../analysis/own-files.ts'
import { exportNames, tableNames } from '../analysis/write-guard.ts'
import { makeProgram } from './program.ts'
import { runHere, workInScratchFolder } from './testing/run-here.ts'

workInScratchFolder('users-files')
let root: string
let folders = 0
beforeAll(() => void (root = process.cwd()))
beforeEach(() => {
  const folder = join(root, `case-${++folders}`)
  mkdirSync(folder)
  process.chdir(folder)
})

const run = (line: string) => runHere(...line.split(' '))
const read = (path: string): string => readFileSync(path, 'latin1')

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}

function snapshot(folder = '.'): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path))
  return Object.fromEntries(paths.filter((path) => statSync(path).isFile()).map((path) => [path, read(path)]))
}

async function succeed(line: string): Promise<string> {
  const { code, out, err } = await run(line)
  expect(code === 1 ? `${line}: ${err}` : '').toBe('')
  return out
}

const shop = `system:
  clients: { part: open-clients, rate: 50/s, calls: web }
  web: { part: station, servers: 1, work: exponential(10ms) }
run: { warmUp: 1s, horizon: 8s, replications: 3 }
measure: [clients.meanLatency]
`
const sizes = `${shop}vary: { web.servers: [1, 2] }
charts: [{ id: latency, kind: line, x: web.servers, y: clients.meanLatency }]
`
const variants = `${sizes.replace('x: web', 'by: variant, x: web')}variants: { slow: {}, fast: { fix: { web.work: 5ms } } }\n`

describe("in a folder full of a user's files that bear our names", () => {
  const ofCharts = ['latency', 'calibration', 'clients.meanLatency', 'print/latency', 'drawing'].flatMap((id) =>
    ['svg', 'pdf', 'png', 'vl.json', 'csv', 'txt', 'tex'].map((format) => `charts/${id}.${format}`),
  )
  const names = [
    ...tableNames.flatMap((name) => [name, `previous-tables/${name}`]),
    ...exportNames,
    ...'paper.json methods.tex parameters.tex studies/sizes/runs.csv'.split(' '),
    ...ofCharts,
    ...'journal.ndjson journal.notes.ndjson journal.lock study.yaml origin.json allocation.json cost.json'.split(' '),
    ...'measured.csv designs.csv network.json index.html inputs/log.csv slurm/job slurm/submit.sh slurm/log/47_1.out'.split(
      ' ',
    ),
    ...'variants/notes.txt rare/rare.csv rare/journal.jsonl .search/journal.ndjson .notes.1.part'.split(' '),
    ...'plan.yaml plan.svg imported.yaml imported-errors.svg sizes-pack.zip studies/study.schema.json'.split(' '),
    ...'csv json log svg pdf yaml parquet html zip'.split(' ').map((extension) => `mine.${extension}`),
  ]
  const given = (name: string): string => join('..', 'given', name)
  const results = given('results')
  const until = '--until clients.meanLatency<=15ms --jobs 1'
  const calibrate = `calibrate ${given('shop.yaml')} --measured ${given('test.csv')} --unknown web.work --requests 2000 --jobs 1`
  const commit = 'run protocols/two-phase-commit --replications 1 --warm-up 0s --horizon 1s'

  beforeAll(async () => {
    write('given/shop.yaml', shop)
    write('given/sizes.yaml', sizes)
    write('given/variants.yaml', variants)
    write(
      'given/paper.yaml',
      'studies: [sizes.yaml]\nfigures: [{ id: drawing, charts: [sizes/latency, sizes/latency] }]',
    )
    write('given/code.yaml', shop.replace(/web: \{.*/, 'web: { code: ./web.js }').replace('8s', '2s'))
    write('given/web.js', `export default () => new Response('hello')`)
    write('given/test.csv', 'rate,mean (ms)\n25,10\n45,12.5\n75,20\n')
    write('given/times.csv', `time (ms)\n${Array.from({ length: 200 }, (_, i) => 1 + ((i * 37) % 101)).join('\n')}\n`)
    await succeed('sweep given/sizes.yaml --out given/results --jobs 1')
    await succeed(
      'sweep threads/thread-pool --vary threads=1,2 --warm-up 0s --horizon 1s --metric throughput --out given/pool',
    )
    await succeed('run given/shop.yaml --otlp given/spans.jsonl')
  })

  const quick = [
    `sweep ${given('sizes.yaml')} --jobs 1 --out .`,
    `sweep ${given('sizes.yaml')} --jobs 1 --fresh --out .`,
    `sweep ${given('variants.yaml')} --jobs 1 --fresh --out .`,
    `sweep ${given('shop.yaml')} --vary web.servers=1,2 --jobs 1 --fresh --out .`,
    `sweep ${given('sizes.yaml')} --shard 1/2 --jobs 1 --out .`,
    `sweep ${given('paper.yaml')} --jobs 1 --out .`,
    `merge ${given('sizes.yaml')} ${results} --out .`,
    `best ${given('sizes.yaml')} --metric clients.meanLatency --within 50% --jobs 1 --fresh --out .`,
    `limit ${given('shop.yaml')} --vary web.servers --smallest ${until} --fresh --results .`,
    `plan ${given('shop.yaml')} ${until} --results . --out .`,
    `chart ${results} --out .`,
    `chart ${results} --theme print --format svg --out .`,
    `export ${results} --long --out mine.csv`,
    `export ${results} --dat --out runs.dat`,
    `export ${results} --parquet --out mine.parquet`,
    `export ${given('pool')} --requests --out requests.csv`,
    `export ${results} --observations --out observations.csv`,
    `report ${results} --out report.html`,
    `sql from\truns ${results} --parquet runs.parquet`,
    `compare ${results} ${results} --csv-file mine.csv`,
    `run ${given('shop.yaml')} --requests requests.csv --observations observations.csv`,
    `run ${given('shop.yaml')} --trace mine.json`,
    `run ${given('shop.yaml')} --otlp mine.json`,
    `${commit} --messages mine.csv`,
    `${commit} --messages mine.svg`,
    `rerun ID --results ${results} --trace mine.log`,
    `fit ${given('times.csv')} --chart mine.svg`,
    `import ${given('spans.jsonl')}`,
    `import ${given('spans.jsonl')} --out mine.yaml`,
  ]
  const long = [
    `best ${given('sizes.yaml')} --minimise web.servers ${until} --fresh --out .`,
    `explain ${given('shop.yaml')} ${until} --results .`,
    `rare ${given('shop.yaml')} --level web.inside --to 5 --effort 20 --replications 3 --jobs 1 --fresh --out .`,
    `${calibrate} --out mine.yaml --results .`,
    `run ${given('code.yaml')} --trace-code mine.log`,
    `measure ${given('code.yaml')} --calls 20 --samples mine.csv`,
    'warm-up queueing/mmc --replications 3 --csv-file mine.csv',
    `pack ${results} --study ${given('sizes.yaml')}`,
    `pack ${results} --study ${given('sizes.yaml')} --out mine.zip`,
    'quickstart --main --out .',
    'explore --export .',
    'init .',
  ]

  /**
   * Each refusal names files and changes none of the user's. The user then moves these away, until the command works,
   * twice. A table is refused before anything is written; charts and named outputs when their content is known.
   */
  async function leavesThemUnchanged(command: string): Promise<void> {
    const random = seedrandom(command)
    const line = command.replace('ID', read(join(results, 'runs.csv')).split('\n')[1]!.slice(0, 16))
    for (const name of names) if (line.includes(name) || random() < 0.8) write(name, `The user's ${name}`)
    const mine = snapshot()
    // A project is made only once.
    const times = line.startsWith('init') ? 1 : 2
    for (let successes = 0; successes < times;) {
      const before = snapshot()
      const { code, err } = await run(line)
      expect(snapshot()).toMatchObject(mine)
      if (code !== 1) successes++
      else {
        const named = Object.keys(mine).filter((name) => err.split(/,? /).some((word) => word.endsWith(name)))
        expect(successes === 0 && named.length > 0 ? '' : err).toBe('')
        if (named.some((name) => tableNames.includes(name)))
          expect(Object.keys(snapshot())).toEqual(Object.keys(before))
        for (const name of named) rmSync(name)
        for (const name of named) delete mine[name]
      }
    }
    expect(Object.keys(mine).length).toBeGreaterThan(10)
  }

  it.each(quick)('meanwhile %s leaves them unchanged', leavesThemUnchanged)
  it.each(long)('meanwhile %s leaves them unchanged', { tags: 'long', timeout: 300_000 }, leavesThemUnchanged)

  const ofOutput = (line: string): string[] => line.match(/\b(mine|requests|observations|runs|report)\.\w+/g) ?? []
  const naming = (lines: string[]): string[] => lines.filter((line) => ofOutput(line).length > 0)

  async function replacesOnlyNamed(command: string): Promise<void> {
    const line = command.replace('ID', read(join(results, 'runs.csv')).split('\n')[1]!.slice(0, 16))
    for (const name of [...ofOutput(line), 'other.csv']) write(name, 'Mine')
    expect((await run(line)).err).toContain('or add --force')
    await succeed(`${line} --force`)
    expect([...ofOutput(line), 'other.csv'].filter((name) => read(name) === 'Mine')).toEqual(['other.csv'])
  }

  it.each(naming(quick))('meanwhile %s --force replaces what it names', replacesOnlyNamed)
  it.each(naming(long))(
    'meanwhile %s --force replaces what it names',
    { tags: 'long', timeout: 300_000 },
    replacesOnlyNamed,
  )

  it.each([...naming(quick), `chart ${results} --out .`, `plan ${given('shop.yaml')} ${until} --out .`])(
    'meanwhile %s takes files with equal bytes for its own',
    async (command) => {
      const line = command.replace('ID', read(join(results, 'runs.csv')).split('\n')[1]!.slice(0, 16))
      await succeed(line)
      rmSync(listName, { force: true })
      vi.stubEnv('XDG_CACHE_HOME', resolve('empty-cache'))
      onTestFinished(() => void vi.unstubAllEnvs())
      await succeed(line)
    },
  )

  it.each([
    `run ${given('shop.yaml')} --trace ${given('shop.yaml')}`,
    `run ${given('code.yaml')} --trace ${given('web.js')}`,
    `compare ${results} ${results} --csv-file ${join(results, 'summary.csv')}`,
    `report ${results} --out ${join(results, 'charts', 'latency.svg')}`,
    `export ${results} --long --out ${given(join('pool', 'study.yaml'))}`,
  ])('meanwhile %s --force replaces no input and no results', async (line) => {
    const before = snapshot(given('.'))
    expect(await run(`${line} --force`)).toMatchObject({ code: 1, err: expect.stringContaining('Choose another name') })
    expect(snapshot(given('.'))).toEqual(before)
  })

  it('has a case of every option that names a file or a folder to write', () => {
    const onlyRead =
      /^(\S+ --(reuse|measured|cpu|manifests|claims|allocation|order|study)|(check|lint|rerun|why) --results)$/
    // These write only by sweeping, into a folder that has results or a name of its own.
    const throughSweep = ['extend --out', 'compare --out']
    const options = makeProgram().commands.flatMap((command) =>
      command.options.flatMap(({ flags, long: flag, hidden }) =>
        /<(file|folder)/.test(flags) && (!hidden || flag === '--otlp') ? `${command.name()} ${flag}` : [],
      ),
    )
    const isTried = (option: string): boolean =>
      [...quick, ...long].some((line) => new RegExp(`^${option.replace(' ', ' (.* )?')} `).test(line))
    expect(options.filter((one) => !onlyRead.test(one) && !isTried(one)).sort()).toEqual(throughSweep.sort())
  })
})

describe('a results folder', () => {
  const sweep = 'sweep sizes.yaml --jobs 1 --out out'
  beforeEach(async () => {
    write('sizes.yaml', sizes)
    await succeed(sweep)
  })

  it('keeps a chart or a table that the user has edited, even with --fresh', async () => {
    for (const name of ['out/charts/latency.svg', 'out/estimates.csv']) appendFileSync(name, 'A note')
    const before = snapshot()
    expect((await run(`${sweep} --fresh`)).err).toContain(
      'out/estimates.csv and out/charts/latency.svg, which have been edited',
    )
    expect((await run('chart out')).err).toContain('out/charts/latency.svg, which has been edited')
    expect(snapshot()).toEqual(before)
  })

  it('keeps an edited chart with --force too, which replaces one in a named folder', async () => {
    await succeed('chart out --format svg --out figures')
    for (const folder of ['out', 'figures']) write(`${folder}/charts/latency.svg`, 'Mine')
    for (const line of ['chart out --out out', 'report out --out out/charts/latency.svg'])
      expect((await run(`${line} --force`)).code).toBe(1)
    expect((await run('chart out --force')).err).toContain('--force replaces no input and no file of results')
    expect(read('out/charts/latency.svg')).toBe('Mine')
    expect((await run('chart out --format svg --out figures')).err).toContain('or add --force')
    await succeed('chart out --format svg --out figures --force')
    expect(read('figures/charts/latency.svg')).toContain('<svg')
  })

  it.each(['out', 'link', 'out/charts', 'out/charts/print'])(
    'takes no chart of other results by --out %s',
    async (out) => {
      await succeed('sweep sizes.yaml --jobs 1 --set web.work=1ms --out other')
      symlinkSync('out', 'link', 'junction')
      const before = snapshot('out')
      expect((await run(`chart other --force --out ${out}`)).err).toContain('belongs to other results')
      expect(snapshot('out')).toEqual(before)
    },
  )

  it.each(['report other --out out/report.html', 'export other --long --out out/long.csv'])(
    'takes no export of other results: %s',
    async (line) => {
      await succeed('sweep sizes.yaml --jobs 1 --set web.work=1ms --out other')
      const before = snapshot('out')
      expect((await run(`${line} --force`)).err).toContain('belongs to other results')
      expect(snapshot('out')).toEqual(before)
      await succeed(line.replace('other', 'out'))
    },
  )

  it.each([
    'report out --out',
    'export out --long --out',
    'sql from\truns out --parquet',
    'compare out out --csv-file',
    'run sizes.yaml --trace',
  ])('keeps its study from %s sizes.yaml --force', async (line) => {
    // The manifest takes its command from the process.
    const argv = vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'meanwhile', ...sweep.split(' ')])
    await succeed(sweep).finally(() => argv.mockRestore())
    expect((await run(`${line} sizes.yaml --force`)).err).toMatch(/^error: sizes.yaml is an input/)
    expect(read('sizes.yaml')).toBe(sizes)
  })

  it('keeps a report that the user has edited, wherever it is', async () => {
    await succeed('report out --out first.html')
    writeFileSync('edited.html', readFileSync('first.html', 'utf8').replace('Estimates', 'My estimates'))
    expect((await run('report out --out edited.html')).code).toBe(1)
  })

  it('lets no table of other results remain beside new ones', async () => {
    mkdirSync('copy')
    cpSync('out/summary.csv', 'copy/series.csv')
    expect((await run('sweep sizes.yaml --jobs 1 --out copy')).err).toContain('copy/series.csv')
    expect(existsSync('copy/manifest.json')).toBe(false)
  })

  it('writes no table if one of other results is in the way', async () => {
    write('copy/runs.csv', read('out/runs.csv'))
    expect((await run('sweep sizes.yaml --jobs 1 --set web.work=1ms --out copy')).err).toContain('copy/runs.csv')
    expect(readdirSync('copy').filter((name) => tableNames.includes(name))).toEqual(['runs.csv'])
  })

  it('knows its files after it was moved, and given Windows line ends', async () => {
    renameSync('out', 'moved')
    for (const name of [listName, 'runs.csv', 'charts/latency.txt'].map((one) => join('moved', one)))
      writeFileSync(name, read(name).replaceAll('\n', '\r\n'), 'latin1')
    expect(await succeed('sweep sizes.yaml --jobs 1 --out moved')).toContain('(6 were there already)')
  })

  it('is recognised without its list, but for the files that the user has added', async () => {
    await succeed('chart out --theme print --format svg')
    await succeed('export out --long')
    await succeed('report out')
    rmSync(join('out', listName))
    const added = ['charts/drawing.svg', 'charts/kept/latency.svg', 'inputs/log.csv', 'requests.csv']
    for (const name of added) cpSync('out/charts/latency.svg', join('out', name))
    write('shop.yaml', shop)
    await succeed('sweep shop.yaml --jobs 1 --out out --fresh')
    const fresh = [
      listName,
      'estimates.csv',
      'formulas.csv',
      'journal.ndjson',
      'manifest.json',
      'runs.csv',
      'summary.csv',
    ]
    const left = Object.keys(snapshot('out')).filter((path) => !path.includes('shop.model'))
    expect(left.sort()).toEqual([...added, ...fresh].map((name) => join('out', name)).sort())
  })

  it.each(['journal.ndjson', 'manifest.json', 'series.csv', 'charts/latency.csv', listName])(
    'refuses an export to its %s, also through a link',
    async (name) => {
      symlinkSync('out', 'link', 'junction')
      expect((await run(`export out --long --out link/${name}`)).err).toContain('belongs to the results in out')
    },
  )

  it('keeps, with --fresh, a file that the user has named and an export that the study reads', async () => {
    await succeed('export out --long --out out/named.csv')
    await succeed('export out --long')
    write('replay.yaml', shop.replace('exponential(10ms)', 'empirical(out/long.csv value)').replace('8s', '2s'))
    await succeed('sweep replay.yaml --jobs 1 --out out --fresh')
    expect(['out/named.csv', 'out/long.csv', 'out/charts'].map(existsSync)).toEqual([true, true, false])
  })

  it('replaces its own charts behind a symbolic link', async () => {
    rmSync('out/charts', { recursive: true })
    mkdirSync('figures')
    symlinkSync('../figures', 'out/charts', 'junction')
    for (const _ of [1, 2]) await succeed(sweep)
    expect(readdirSync('figures')).toContain('latency.svg')
  })

  it('is exported although the cache cannot be written', async () => {
    vi.stubEnv('XDG_CACHE_HOME', resolve('sizes.yaml', 'cache'))
    onTestFinished(() => void vi.unstubAllEnvs())
    await succeed('export out --long --out long.csv')
    expect(read('long.csv')).toContain('clients.meanLatency')
  })

  it('keeps the replications of extend in later sweeps, and gives them to new levels', async () => {
    await succeed('extend sizes.yaml --by 2 --jobs 1 --out out')
    const extended = read('out/summary.csv')
    for (const _ of [1, 2]) expect(await succeed(sweep)).toContain('5 replications = 10 runs (10 were there already)')
    expect(read('out/summary.csv')).toBe(extended)
    write('sizes.yaml', sizes.replace('[1, 2]', '[1, 2, 3]'))
    expect(await succeed(sweep)).toContain('5 replications = 15 runs (10 were there already)')
    expect(await succeed(`${sweep} --fresh`)).toContain('3 replications = 9 runs\n')
  })

  it('merges the replications that its shards have asked for, though its tables had more', async () => {
    await succeed(`${sweep} --replications 8`)
    write('sizes.yaml', sizes.replace('8s', '6s'))
    for (const shard of ['1/2', '2/2']) await succeed(`${sweep} --replications 4 --shard ${shard}`)
    expect((await run('merge sizes.yaml --out out')).code).toBe(0)
    expect(read('out/runs.csv').trim().split('\n')).toHaveLength(1 + 2 * 4)
  })

  it('merges the replications of shards from other folders, though its tables had fewer', async () => {
    for (const shard of [1, 2])
      await succeed(`sweep sizes.yaml --jobs 1 --replications 6 --shard ${shard}/2 --out node${shard}`)
    expect((await run('merge sizes.yaml --out out node1 node2')).code).toBe(0)
    expect(read('out/runs.csv').trim().split('\n')).toHaveLength(1 + 2 * 6)
  })

  it('keeps its runs when an option asks for more replications', async () => {
    expect(await succeed(`${sweep} --replications 5`)).toContain('10 runs (6 were there already)')
    expect(await succeed('extend sizes.yaml --by 1 --jobs 1 --out out')).toContain('12 runs (10 were there already)')
  })
})

it.each(['p2p/chord\nfix: { nodes: 8, lookups: 20 }', 'servers/organisation\nrun: { warmUp: 0s, horizon: 1s }'])(
  'takes the results of a model for current, although its tables lack the parameters of a network: %j',
  async (model) => {
    write('plain.yaml', `model: ${model}\n`)
    await succeed('sweep plain.yaml --jobs 1')
    await succeed('methods plain.yaml')
  },
)

it('never writes over an earlier output that the command reads', async () => {
  write('shop.yaml', shop)
  await succeed('run shop.yaml --replications 1 --requests requests.csv')
  const log = read('requests.csv')
  write('replay.yaml', shop.replace('exponential(10ms)', 'empirical(requests.csv start)'))
  expect((await run('run replay.yaml --requests ./requests.csv')).err).toContain('it is also an output of this command')
  expect(read('requests.csv')).toBe(log)
})

it('warns before the work of a file of the user that has the name of an output', async () => {
  write('shop.yaml', shop)
  write('shop.csv', 'Mine')
  const line = 'run shop.yaml --observations shop.csv'
  expect((await run(line)).err).toMatch(/^warning: shop.csv, which Meanwhile has not written, will be kept/)
  expect((await run(`${line} --force`)).err).not.toContain('will be kept')
})

it('removes the temporary file of a process that was killed while it wrote the same output', async () => {
  write('shop.yaml', shop)
  // No process has a number above 2 ** 22 on Linux.
  write('.requests.csv.9999999.part', 'half')
  await succeed('run shop.yaml --replications 1 --requests requests.csv')
  expect(readdirSync('.').sort()).toEqual(['requests.csv', 'shop.yaml'])
})

describe('a sweep in one line', () => {
  const options = '--horizon 5s --jobs 1 --out out'
  beforeEach(async () => {
    write('shop.yaml', shop)
    await succeed(`sweep shop.yaml --vary web.servers=1,2 ${options}`)
  })

  it.each([
    ['shop.yaml --vary web.servers=1,2,3', '9 runs (6 were there already)'],
    ['shop.yaml --vary web.servers=1,2 --replications 4', '8 runs (6 were there already)'],
    ['out/study.yaml', '6 runs (6 were there already)'],
    ['out/study.yaml --vary web.servers=1,2,3', '9 runs (6 were there already)'],
    ['out/study.yaml --replications 4', '8 runs (6 were there already)'],
  ])('goes on with sweep %s', async (words, runs) => {
    expect(await succeed(`sweep ${words} ${options}`)).toContain(runs)
    expect(await succeed('sweep out/study.yaml --jobs 1')).toMatch(/= (\d) runs \(\1 were there already\)/)
  })

  it('finds the files of its study by an absolute path, as it is saved across Windows drives', async () => {
    write('data/times.csv', 'time (ms)\n5\n7\n')
    write('data/shop.yaml', shop.replace('exponential(10ms)', 'empirical(times.csv time)'))
    await succeed('sweep data/shop.yaml --vary web.servers=1,2 --jobs 1 --out far')
    write('far/origin.json', JSON.stringify({ ...JSON.parse(read('far/origin.json')), folder: resolve('data') }))
    expect(await succeed('sweep far/study.yaml --jobs 1')).toContain('(6 were there already)')
  })

  it.each([0, 2e9])('knows an edit of its study without the list of files, also at the date %d', async (date) => {
    const more = (levels: string): string => `sweep shop.yaml --vary web.servers=${levels} ${options}`
    const forget = (): void => {
      rmSync(join('out', listName))
      utimesSync('out/study.yaml', date, date)
    }
    forget()
    await succeed(more('1,2,3'))
    appendFileSync('out/study.yaml', 'names: { clients.meanLatency: Mine }\n')
    forget()
    await succeed('chart out --format svg')
    expect((await run(more('1,2,3'))).err).toContain('out/study.yaml, which has been edited')
  })

  it('refuses other settings, and keeps an edited study', async () => {
    const more = `sweep shop.yaml --vary web.servers=1,2,3 ${options}`
    expect((await run(`${more} --set web.work=1ms`)).err).toContain('holds another study')
    appendFileSync('out/study.yaml', 'lesson: Mine.\n')
    expect((await run(`${more} --fresh`)).err).toContain('out/study.yaml, which has been edited')
    rmSync('out/study.yaml')
    expect(await succeed(more)).toContain('(6 were there already)')
  })
})

it.each([
  ['exponential(10ms)', 'exponential(5ms)'],
  ['[1, 2] }', '[1, 2, 3] }'],
  ['where: web.servers > 1\n', ''],
  ['replications: 3', 'replications: 3, confidence: 99%'],
  ['replications: 3', 'replications: 4'],
  ['replications: 3', 'replications: 2'],
  ['system:', 'sistem:'],
])('shows no old numbers for a study in which %j has become %j', async (before, after) => {
  const study = `${sizes}where: web.servers > 1\nclaims: [{ claim: Quick., expect: clients.meanLatency < 1s }]\n`
  write('sizes.yaml', study)
  await succeed('sweep sizes.yaml --jobs 1')
  write('sizes.yaml', study.replace(before, after))
  for (const command of ['check', 'chart', 'report', 'methods', 'export --long']) {
    const { code, out, err } = await run(`${command} sizes.yaml`)
    expect([code, out, err]).toEqual([1, '', expect.stringContaining('sizes.yaml')])
  }
})

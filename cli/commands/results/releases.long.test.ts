/** Results that each release has written, from `analysis/upgrade/releases/`. Only the studies beside them are upgraded. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readRecords, readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { distRoot, packageRoot } from '../../../models/framework/package-root.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { runHere } from '../../testing/run-here.ts'

const before = process.cwd()
let scratch: ReturnType<typeof scratchFolder>
beforeEach(() => process.chdir((scratch = scratchFolder('releases')).path))
afterEach(() => {
  process.chdir(before)
  scratch[Symbol.dispose]()
})

function unpack(release: string): void {
  const files = unzipSync(readFileSync(join(packageRoot, `analysis/upgrade/releases/${release}.zip`)))
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(name), { recursive: true })
    if (!name.endsWith('/')) writeFileSync(name, bytes)
  }
}

/** A model of the user imports the built package, so its commands need a process of their own. */
async function ended(line: string): Promise<{ code: number | null; out: string; err: string }> {
  if (!/quorum|own-model/.test(line)) return await runHere(...line.split(' '))
  const words = [join(distRoot, 'cli/main.js'), ...line.split(' ')]
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
  return { code: status, out: stdout, err: stderr }
}

/** What a command prints, which has to end with this exit code. */
async function run(line: string, expected = 0): Promise<string> {
  const { code, out, err } = await ended(line)
  expect(code, `${line}\n${out}${err}`).toBe(expected)
  return out + err
}

const stored = [
  // These runs have other events now.
  { release: '0.1.0', folder: 'queue', isCorrected: true },
  { release: '1.0.0', folder: 'designs' },
  // These are the changelog's steps to keep the earlier window and queue.
  // The utilisation of its links has been corrected since.
  {
    release: '1.1.0',
    folder: 'quorum',
    isCorrected: true,
    isRepeated: true,
    kept: 'run: { warmUp: 0, horizon: 5.2 }\nfix: { network.queue: 100 }\n',
  },
  // Runs over TCP have been corrected since.
  { release: '1.2.0', folder: 'kept', isCorrected: true },
  { release: '1.3.0', folder: 'calls', fixed: 'backoffCap: 1s' },
  { release: '1.3.0', folder: 'servers' },
  { release: '1.3.0', folder: 'both', fixed: 'backoffCap: 1s' },
  { release: '1.3.0', folder: 'system' },
  { release: '1.3.0', folder: 'line', study: 'line/study.yaml' },
  // Its runs have new ids, for a default that has no effect on them.
  { release: '1.3.0', folder: 'chord', study: 'chord/study.yaml', isRepeated: true },
]

describe.each(stored)(
  '$folder of $release',
  ({ release, folder, study = `${folder}.yaml`, isCorrected = false, isRepeated = false, kept = '', fixed }) => {
    it('opens with its numbers, is drawn and packed, and reproduces', async () => {
      unpack(release)
      const text = readFileSync(`${folder}/summary.csv`, 'utf8')
      const { study: description, design } = readManifest(folder)
      for (const { estimate } of readSummary(`${folder}/summary.csv`, { study: description }))
        if (!Number.isNaN(estimate)) expect(text).toContain(`,${estimate},`)
      const runs = readRecords(`${folder}/runs.csv`, description)
      expect(runs).toHaveLength(design.runs)
      const [reproduced] = JSON.parse((await ended(`reproduce ${folder} --sample 100% --json`)).out) as unknown[]
      expect(reproduced).toMatchObject({ summary: { different: [] }, ...(!isCorrected && { equal: design.runs }) })
      if (!isCorrected && description.variants === undefined)
        expect(await run(`rerun ${runs[0]!.id} --results ${folder}`)).toContain('Identical to the row')
      if (description.charts.length > 0) await run(`chart ${folder} --format svg`)
      for (const { svg } of readManifest(folder).charts) expect(svg === '' || existsSync(join(folder, svg))).toBe(true)
      await run(`pack ${folder} --study ${study} --out pack.zip`)
      expect(readRecords(`${folder}/runs.csv`, readManifest(folder).study)).toEqual(runs)
    })

    if (isRepeated)
      it('repeats its runs, and gets the same estimates but for the utilisation of links', async () => {
        unpack(release)
        const estimates = (): number[] =>
          readSummary(`${folder}/summary.csv`, { study: readManifest(folder).study })
            .filter(({ metric }) => /Latency|success|messages/.test(metric))
            .map(({ estimate }) => estimate)
        const stored = estimates()
        appendFileSync(study, kept)
        await run(`sweep ${study} --out ${folder} --same-code --executor serial`)
        expect(stored.length).toBeGreaterThan(0)
        expect(estimates()).toEqual(stored)
      })

    // Their runs are repeated, since a later release has corrected them.
    if (isCorrected || isRepeated) return

    it('resumes with its saved runs, which are identical to new ones', async () => {
      unpack(release)
      cpSync(folder, 'before', { recursive: true })
      appendFileSync(study, kept)
      if (fixed) writeFileSync(study, readFileSync(study, 'utf8').replace('fix: {', `fix: { ${fixed},`))
      const resumed = await run(`sweep ${study} --out ${folder} --same-code --executor serial`)
      expect(resumed).toContain('reused from different code')
      expect(resumed).not.toContain('will be repeated')
      expect(await run(`compare before ${folder}`)).toMatch(/IDENTICAL/)
      const { runs } = readManifest('before').design
      expect(readManifest(folder).design.runs).toBe(runs)
      // The journal now has runs in two formats.
      expect(await run(`sweep ${study} --out ${folder} --executor serial`)).not.toContain('will be repeated')
      await run(`sweep ${study} --out new --replications ${readManifest(folder).study.replications} --executor serial`)
      expect(await run('compare before new')).toMatch(/IDENTICAL/)
    })
  },
)

it('resumes a sweep of 1.0.0 that was killed, and has no manifest', async () => {
  unpack('1.0.0')
  // The changelog's steps to keep the earlier queue and back-off.
  const study = readFileSync('half.yaml', 'utf8').replace('network: {', 'network: { queue: 100,')
  writeFileSync('half.yaml', study.replace('fix: {', 'fix: { backoffCap: 1s,'))
  const resumed = await run('sweep half.yaml --out half --same-code --executor serial')
  // It finds the saved runs of both variants, and sees that the utilisation of their links has been corrected since.
  expect(resumed.match(/saved runs? w\w+ not reused .* gives a different result/g)).toHaveLength(2)
})

it('does not take results for those of a study to which a changed default gives other numbers', async () => {
  unpack('1.1.0')
  cpSync('quorum', 'results/quorum', { recursive: true })
  expect(await run('export quorum.yaml --long', 1)).toContain('horizon')
  appendFileSync('quorum.yaml', 'run: { warmUp: 0, horizon: 5.2 }\n')
  expect(await run('export quorum.yaml --long', 1)).toContain('with other network.queue.')
  appendFileSync('quorum.yaml', 'fix: { network.queue: 100 }\n')
  await run('export quorum.yaml --long')
})

it('repeats the runs of a box of 2.0.0, with a value under fix and a hidden file, and packs them after a sweep', () => {
  unpack('2.0.0')
  const command = (line: string): string => {
    const words = [join(distRoot, 'cli/main.js'), ...line.split(' ')]
    const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
    return stdout + stderr
  }
  expect(command('reproduce box --jobs 1')).toMatch(/2 equal .* REPRODUCED/)
  expect(command('pack box --study box.yaml')).toContain('error:')
  command('sweep box.yaml --out box --jobs 1')
  expect(command('pack box --study box.yaml')).toContain('It leaves out N, M, DB_PASSWORD and .env.')
})

it('repeats the runs of a model of 2.0.0 whose declaration has keys that are refused now', async () => {
  unpack('2.0.0')
  expect(await run('reproduce own-model --jobs 1')).toMatch(/2 equal .* REPRODUCED/)
  expect(await run('run own-model.ts', 1)).toMatch(/has no "controls"[^]*has no "outage"[^]*has no "defaultEnd"/)
})

it('packs a saved study with the present names', async () => {
  unpack('1.3.0')
  await run('chart chord --format svg')
  await run('pack chord/study.yaml --out pack.zip')
  const [, text] = Object.entries(unzipSync(readFileSync('pack.zip'))).find(([name]) => name.endsWith('/study.yaml'))!
  expect(strFromU8(text)).toContain('arrivalRate: [1, 2]')
})

it('opens a study and its runs, as the explorer has saved them', async () => {
  unpack('1.3.0')
  for (const name of ['study.yaml', 'runs.csv', 'summary.csv']) cpSync(`chord/${name}`, `saved/${name}`)
  await run('reproduce saved')
  expect(await run('compare saved chord')).toMatch(/IDENTICAL/)
})

it('reads stored names and values as the present ones', () => {
  unpack('1.3.0')
  const names = (all: readonly { name: string }[]): string[] => all.map(({ name }) => name)
  const calls = readManifest('calls')
  expect(calls.design.fixed).toMatchObject({ attempts: 'unlimited', linkQueue: 'unlimited', breakerFailures: 0 })
  expect(calls.study.charts).toEqual([{ id: 'latency', kind: 'line', x: 'arrivalRate', y: 'meanLatency' }])
  expect(names(readManifest('line').study.metrics).slice(0, 4)).toEqual([
    'throughput',
    'meanLatency',
    'p99Latency',
    'meanThreadWait',
  ])
  const both = readManifest('both').study
  expect(names(both.metrics)).toEqual(['throughput', 'goodput'])
  expect(both.factors).toMatchObject([{}, { levels: [1, 'unlimited'] }, { name: 'ownReplicas' }])
  expect(Object.values(readManifest('servers').design.derived!)).toEqual([{ load: 'open' }, { load: 'closed' }])
})

it.each([
  ['run rpc/retries --set callRate=50', '"callRate" is called "arrivalRate"'],
  ['sweep p2p/chord --vary lookupRate=1,2', '"lookupRate" is called "arrivalRate"'],
  ['sweep threads/thread-pool --vary threads=1,2 --metric p95Response', '"p95Response" is called "p95Latency"'],
  ['chart line --y meanResponse', '"meanResponse" is called "meanLatency"'],
])('names the present name in the error of %s', async (line, hint) => {
  unpack('1.3.0')
  expect(await run(line, 1)).toContain(hint)
})

import { spawn, spawnSync } from 'node:child_process'
import { on, once } from 'node:events'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { installedCopy, type InstalledCopy } from '../../testing/installed-copy.ts'

const study = 'model: faulty/moody\ntitle: slow\nvary: { work: [10000, 10001] }\nrun: { replications: 60 }\n'
const total = 120
/** Milliseconds in which a command ends at ^C: a second, and what a busy machine takes to give it its turn. */
const patience = 5000

let copy: InstalledCopy

beforeAll(() => {
  copy = installedCopy()
  copy.write('slow.yaml', study)
})

afterAll(() => copy.remove())

const file = (...path: string[]): string => join(copy.folder, ...path)
const tables = (out: string): string[] =>
  ['runs.csv', 'summary.csv'].map((name) => readFileSync(file(out, name), 'utf8'))

/** Starts the sweep, sends the signal when some runs are saved, and waits for the end. */
async function interrupted(
  out: string,
  signal: NodeJS.Signals,
  studyFile = 'slow.yaml',
): Promise<{ code: number | null; err: string; saved: number }> {
  let err = ''
  const code = await copy.whileSlow(async () => {
    const child = copy.start('sweep', studyFile, '--out', out, '--jobs', '2')
    child.stderr!.on('data', (data: Buffer) => (err += data.toString()))
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve))
    while (savedRuns(out) < 5 && child.exitCode === null) await setTimeout(5)
    child.kill(signal)
    return ended
  })
  expect(existsSync(file(out, 'runs.csv')), 'the sweep was over before the signal').toBe(false)
  return { code, err, saved: savedRuns(out) }
}

function savedRuns(out: string): number {
  const journal = file(out, 'journal.ndjson')
  return existsSync(journal) ? readFileSync(journal, 'utf8').split('\n{"id":').length - 1 : 0
}

describe('a sweep that is interrupted', () => {
  it('by kill -9 goes on where it was, and ends with the bytes of an uninterrupted one', async () => {
    expect(copy.run('sweep', 'slow.yaml', '--out', 'whole', '--jobs', '1', '--event-list', 'heap').code).toBe(0)
    const { saved } = await interrupted('killed', 'SIGKILL')
    expect(saved).toBeGreaterThanOrEqual(5)
    const { code, out } = copy.run('sweep', 'slow.yaml', '--out', 'killed', '--jobs', '2')
    expect(out).toContain(`= ${total} runs (${saved} were there already)`)
    expect(tables('killed')).toEqual(tables('whole'))
    expect(code).toBe(0)
  })

  it('by ^C saves what is finished, says so, and ends with code 130', async () => {
    const { code, err, saved } = await interrupted('stopped', 'SIGINT')
    expect(err).toContain(`${saved} of ${total} runs saved in stopped; run the same command to resume.`)
    expect(code).toBe(130)
    expect(copy.run('sweep', 'slow.yaml', '--out', 'stopped').code).toBe(0)
    expect(tables('stopped')).toEqual(tables('whole'))
  })
})

describe.skipIf(process.platform !== 'linux')('a long run on a terminal', () => {
  it('tells how far it is, and ^C ends it within a second with what it has found out', async () => {
    const main = join(copy.folder, '..', 'dist', 'cli', 'main.js')
    const command = `${process.execPath} ${main} run queueing/mmc --horizon 5000000 --replications 1`
    const child = spawn('script', ['-qec', command, '/dev/null'], { cwd: copy.folder })
    let seen = ''
    child.stdout.on('data', (data: Buffer) => (seen += data.toString()))
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve))
    // Below 2 %, a slow run may still move to a worker and begin again.
    while (!/([3-9]|\d\d) % · 0\/1 runs/.test(seen) && child.exitCode === null) await setTimeout(20)
    const pressed = Date.now()
    child.stdin.write('\x03')
    expect(await ended).toBe(130)
    expect(Date.now() - pressed).toBeLessThan(patience)
    expect(seen).toMatch(/Metric +0: to [\d.]+ \S+\r?\n/)
    expect(seen).toContain('Stopped: 0 of 1 replications finished.')
  })
})

describe('a current folder that is deleted', () => {
  const shell = (script: string, ...words: string[]): [string, string[], { cwd: string; encoding: 'utf8' }] => {
    const main = join(copy.folder, '..', 'dist', 'cli', 'main.js')
    return [
      'sh',
      ['-c', `${script}; exec "$0" "$@"`, process.execPath, main, ...words],
      { cwd: copy.folder, encoding: 'utf8' },
    ]
  }

  it('is told of at once', () => {
    const { status, stderr } = spawnSync(...shell('mkdir gone; cd gone; rmdir ../gone', 'sweep', 'slow.yaml'))
    expect(stderr).toContain('error: The current folder was deleted')
    expect(status).toBe(1)
  })

  it('costs no tables when that happens in the middle of a sweep', async () => {
    const child = spawn(...shell('mkdir lost; cd lost', 'sweep', '../slow.yaml', '--out', 'out', '--jobs', '2'))
    const ended = new Promise((resolve) => child.on('close', resolve))
    await copy.whileSlow(async () => {
      while (savedRuns('lost/out') < 5 && child.exitCode === null) await setTimeout(5)
      rmSync(file('lost'), { recursive: true })
    })
    await ended
    expect(readFileSync(file('lost', 'out', 'runs.csv'), 'utf8').split('\n')).toHaveLength(total + 2)
  })
})

describe('a model that goes wrong at its last design point, after the main thread has done the others', () => {
  function write(statement: string): void {
    copy.write(
      'last.ts',
      `import { count, defineModel } from 'meanwhile/models'
      export default defineModel({
        name: 'my/last', title: 'A model', source: 'our own', parameters: { step: count(1, 'steps', 'A step.') },
        metrics: { value: { unit: 's', doc: 'A value.' } },
        run: { warmUp: 0, horizon: 1e9, replications: 1 },
        build(sim, p) {
          const kept = []
          const event = () => { if (p.step === 6) { ${statement} } }
          sim.schedule(1, event)
          return () => ({ value: kept.length })
        },
      })`,
    )
    copy.write('last.yaml', 'model: ./last.ts\nvary: { step: 1..6 }\ncharts: []\n')
  }

  it('loops for ever, and ^C saves the finished runs', async () => {
    write('for (;;);')
    const { code, err } = await interrupted('loop', 'SIGINT', 'last.yaml')
    expect(err).toContain('5 of 6 runs saved in loop; run the same command to resume.')
    expect(code).toBe(130)
  })

  it.each([
    ['within one event', 'for (;;) kept.push(new Array(1e4).fill(0.5))'],
    ['event by event', 'kept.push(new Array(100).fill(0.5)); sim.schedule(1, event)'],
  ])('exhausts the memory %s, and only that run fails', (name, statement) => {
    write(statement)
    const out = name.replaceAll(' ', '-')
    // A small heap, which applies to the main thread and to the workers.
    const words = ['--max-old-space-size=400', join(copy.folder, '..', 'dist', 'cli', 'main.js'), 'sweep', 'last.yaml']
    const { status, stderr } = spawnSync(process.execPath, [...words, '--out', out], { cwd: copy.folder })
    expect(String(stderr)).toMatch(/1 of 6 runs failed[^]*ran out of memory .* Does the model leak memory\?/)
    expect(savedRuns(out)).toBe(6)
    expect(status).toBe(2)
  })
})

describe('^C while charts are drawn', () => {
  const sweep = ['sweep', 'threads/thread-pool', '--vary', 'threads=1..300', '--warm-up', '1s', '--horizon', '2s']

  it.each([
    ['sweep', [...sweep, '--replications', '3', '--out', 'drawn'], 'svg'],
    ['chart', ['chart', 'drawn'], 'pdf'],
  ])('ends %s with code 130 before the last chart', async (_, words, format) => {
    const child = copy.start(...words)
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve))
    while (!existsSync(file('drawn', 'charts', `throughput.${format}`)) && child.exitCode === null) await setTimeout(5)
    child.kill('SIGINT')
    expect(await ended).toBe(130)
    expect(existsSync(file('drawn', 'summary.csv'))).toBe(true)
    expect(existsSync(file('drawn', 'charts', `coreUtilisation.${format}`))).toBe(false)
  })
})

describe.skipIf(process.platform === 'win32')("a second ^C while the user's code loops", () => {
  const loop = "(console.error('looping'), (() => { for (;;); })())"
  const model = (top: string, theory: string): string => `import { count, defineModel } from 'meanwhile/models'
    ${top}
    export default defineModel({
      name: 'my/loop', title: 'Loop', source: 'This test', run: { warmUp: 0, horizon: 10, replications: 3 },
      parameters: { size: count(1, 'things', 'Size.') }, metrics: { value: { unit: '1', doc: 'Value.' } },
      theory: { value: () => ${theory} },
      build(sim, p) { sim.schedule(1, () => {}); return () => ({ value: p.size }) },
    })`

  it.each([
    ['a closed form', model('', loop), []],
    ['the top level of a model that is watched', model(loop, '1'), ['--watch']],
  ])('ends the command: %s', async (_, source, options) => {
    copy.write('looping.ts', source)
    copy.write('looping.yaml', '# measured: none\nmodel: ./looping.ts\nvary: { size: [1, 2] }\n')
    const child = copy.start('sweep', 'looping.yaml', '--jobs', '1', ...options)
    onTestFinished(() => void child.kill('SIGKILL'))
    const ended = once(child, 'exit')
    for await (const [data] of on(child.stderr!, 'data')) if (String(data).includes('looping\n')) break
    for (let press = 0; press < 2; press++) {
      await setTimeout(1000)
      child.kill('SIGINT')
    }
    expect(await ended).toEqual([null, 'SIGINT'])
  })
})

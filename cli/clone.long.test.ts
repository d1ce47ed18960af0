import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { distRoot } from '../models/framework/package-root.ts'
import { scriptOf } from './testing/installed-copy.ts'

const scratch = scratchFolder('clone')
const root = scratch.path
afterAll(() => scratch[Symbol.dispose]())

/** Runs a shell command that must succeed, with an empty cache. */
function shell(folder: string, line: string): string {
  rmSync(join(root, 'cache'), { recursive: true, force: true })
  const env = {
    ...process.env,
    PATH: join(root, 'bin') + delimiter + process.env['PATH'],
    XDG_CACHE_HOME: join(root, 'cache'),
    GIT_CONFIG_GLOBAL: join(root, 'gitconfig'),
  }
  const { status, stdout, stderr } = spawnSync('sh', ['-c', line], { cwd: join(root, folder), env, encoding: 'utf8' })
  expect(status === 0 ? '' : `${line}: ${stdout}${stderr}`).toBe('')
  return stdout + stderr
}

const read = (...path: string[]): string => readFileSync(join(root, ...path), 'utf8').replaceAll('\r', '')

const project = {
  Makefile: `all: report.html figures/charts/latency.pdf long.csv
results/shop/summary.csv: shop.yaml
\tmeanwhile sweep shop.yaml --jobs 1
figures/charts/latency.pdf: results/shop/summary.csv
\tmeanwhile chart shop.yaml --format pdf,svg --out figures
report.html: results/shop/summary.csv
\tmeanwhile report shop.yaml --out report.html
long.csv: results/shop/summary.csv
\tmeanwhile export shop.yaml --long --out long.csv $(EXPORT)
`,
  '.gitattributes': 'Makefile -text\n',
  'work.csv': 'work (ms)\n5\n10\n15\n',
  'web.js': `export default () => new Response(\`hello\nworld\`)\n`,
  'shop.yaml': `system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { code: ./web.js, work: empirical(work.csv work) }
vary: { clients.rate: [20/s, 40/s] }
run: { warmUp: 1s, horizon: 3s, replications: 3 }
measure: [clients.meanLatency]
charts: [{ id: latency, kind: line, x: clients.rate, y: clients.meanLatency }]
`,
}

beforeAll(() => {
  for (const folder of ['bin', 'project']) mkdirSync(join(root, folder))
  writeFileSync(join(root, 'bin/meanwhile'), scriptOf(join(distRoot, 'cli/main.js')), { mode: 0o755 })
  writeFileSync(join(root, 'gitconfig'), '[user]\nname = A\nemail = a@example.org\n[init]\ndefaultBranch = main\n')
  for (const [name, text] of Object.entries(project)) writeFileSync(join(root, 'project', name), text)
  shell('project', 'make && git init && git add --all && git commit --message outputs')
}, 300_000)

describe('a Makefile with a sweep, a chart and a report', { timeout: 300_000 }, () => {
  it.each([false, true])('works twice in a clone, and after an edit, with autocrlf=%s', (autocrlf) => {
    const clone = `autocrlf-${autocrlf}`
    shell('.', `git clone --config core.autocrlf=${autocrlf} project ${clone}`)
    expect(readFileSync(join(root, clone, 'report.html'), 'utf8').includes('\r\n')).toBe(autocrlf)
    const id = read(clone, 'results/shop/runs.csv').split('\n')[1]!.slice(0, 16)
    shell(clone, `meanwhile rerun ${id} && meanwhile reproduce results/shop --jobs 1 && meanwhile methods shop.yaml`)
    for (const _ of [1, 2]) {
      const said = shell(clone, 'make --always-make')
      expect(said).toContain('(6 were there already)')
      expect(said).not.toMatch(/earlier (tables|results)/)
    }
    expect(shell(clone, 'make')).toContain('Nothing to be done')
    const figure = read('project/figures/charts/latency.svg')
    expect(read(clone, 'figures/charts/latency.svg')).toBe(figure)

    writeFileSync(join(root, clone, 'shop.yaml'), project['shop.yaml'].replace('40/s', '50/s'))
    shell(clone, 'make EXPORT=--force')
    expect(read(clone, 'figures/charts/latency.svg')).not.toBe(figure)
    expect(read(clone, 'report.html')).toContain('50/s')
  })

  it('works twice in a clone that has no journal, no manifest and no list of files', () => {
    shell('.', 'git clone project bare')
    shell('bare', 'rm figures/.meanwhile-files && cd results/shop && rm .meanwhile-files journal.ndjson manifest.json')
    for (const _ of [1, 2]) shell('bare', 'make --always-make')
  })

  it('works whatever the dates of the files are', () => {
    shell('.', 'git clone project dated')
    const paths = readdirSync(join(root, 'dated'), { recursive: true, encoding: 'utf8' })
    for (const [i, path] of paths.entries()) utimesSync(join(root, 'dated', path), 1e9, 1e9 + ((i * 7919) % 101) * 1e6)
    expect(shell('dated', 'make --always-make')).not.toContain('earlier')
  })
})

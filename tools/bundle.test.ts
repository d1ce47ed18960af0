import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { renderPdf } from '../analysis/chart/files/pdf.ts'
import { hatched } from '../analysis/chart/svg.ts'
import { fillColor, ink } from '../analysis/chart/theme.ts'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { Modules } from '../models/framework/catalogue/modules.ts'
import { buildRoot, distRoot, packageRoot } from '../models/framework/package-root.ts'

/** At the end of its process, lists the modules that V8 has compiled, other than those of Node. */
const counter = `
import { writeFileSync } from 'node:fs'
import { Session } from 'node:inspector'
process.on('exit', () => {
  const [session, urls] = [new Session(), []]
  session.connect()
  session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url))
  session.post('Debugger.enable')
  writeFileSync('loaded.txt', urls.filter((url) => url.startsWith('file:')).join('\\n'))
})`
const system = `
system:
  clients: { part: open-clients, rate: 1/s, calls: web }
  web: { part: station, work: 20ms }
`

/** The files of the scripts that a command loads. */
function loadedBy(command: string): string[] {
  using folder = scratchFolder('loaded')
  writeFileSync(join(folder.path, 'system.yaml'), system)
  writeFileSync(join(folder.path, 'counter.mjs'), counter)
  const words = ['--import', './counter.mjs', join(distRoot, 'cli', 'main.js'), ...command.split(' ')]
  execFileSync(process.execPath, words, { cwd: folder.path })
  return readFileSync(join(folder.path, 'loaded.txt'), 'utf8').split('\n')
}

it.each([
  ['--help', 10, /engine|studies/],
  ['run queueing/mmc --horizon 600', 36, /studies|systems|input-reader|vega|acorn/],
  ['run system.yaml --until-event 1', 40, /results|vega|acorn/],
  ['describe system.yaml', 70, /vega|acorn/],
])('loads few files, and no large one that it does not need: %s', (command, most, needless) => {
  const loaded = loadedBy(command)
  // If there are more, add the module that imports them to a group in bundle.ts.
  expect(loaded.length).toBeLessThanOrEqual(most)
  expect(loaded.filter((url) => needless.test(url.split('/').at(-1)!))).toEqual([])
})

// These limits only fall.
it.each([
  ['--help', 0.63e6],
  ['run threads/thread-pool --replications 2', 2.29e6],
])('%s loads at most %d bytes of scripts', (command, most) => {
  const files = loadedBy(command).filter((url) => !url.endsWith('/counter.mjs'))
  expect(files.reduce((sum, url) => sum + statSync(new URL(url)).size, 0)).toBeLessThanOrEqual(most)
})

it('keeps the names of the classes of the engine, which messages show', () => {
  const chunk = readdirSync(join(distRoot, 'chunks')).find((name) => name.startsWith('engine-'))
  expect(readFileSync(join(distRoot, 'chunks', chunk!), 'utf8')).not.toMatch(
    /^(var|class) [A-Z]\w*\$\d+ (= class )?extends/m,
  )
})

it('keeps the hatching of bars in a PDF', async () => {
  const chunk = readdirSync(join(distRoot, 'chunks')).find((name) => name.startsWith('pdf-'))
  const bundled = (await import(join(distRoot, 'chunks', chunk!))) as { renderPdf: typeof renderPdf }
  const bar = hatched(`<path d="M0,0h9v9h-9Z" fill="${fillColor(1, 'light')}" stroke="${ink}"/>`, 'light')
  const pdf = await bundled.renderPdf(`<svg width="9pt" height="9pt">${bar}</svg>`, '', '')
  expect(Buffer.from(pdf).includes('/PatternType 1')).toBe(true)
})

it('has the code hashes of the modules that it is made of', () => {
  const entries = ['models/queueing/mmc/model.js', 'models/framework/model/simulate.js']
  expect(new Modules(distRoot).closure(entries)).toEqual(new Modules(buildRoot).closure(entries))
})

it.each([
  'commander',
  'vega',
  'vega-embed',
  'vega-tooltip',
  'pdfkit',
  'bullmq',
  'zod',
  '@expo-google-fonts/tinos',
  '@stdlib/math-base-special-exp',
])('comes with the version and the licence of %s', (name) => {
  const read = (file: string): string => readFileSync(join(packageRoot, 'node_modules', name, file), 'utf8').trim()
  const { version, license } = JSON.parse(read('package.json')) as Record<string, string>
  const text = readFileSync(join(distRoot, 'LICENSES.txt'), 'utf8')
  expect(text.split('\n')).toContain(`${name} ${version} (${license})`)
  expect(text).toContain(read('LICENSE'))
})

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import { linkTo, readLink, textInLink } from '../../../experiments/study/study-link.ts'
import { runHere } from '../../../cli/testing/run-here.ts'
import { findShown } from './find-shown.ts'

const folder = mkdtempSync(join(tmpdir(), 'shown-'))
afterAll(() => rmSync(folder, { recursive: true }))

it('brings a system to the page as it was written', async () => {
  const text = `title: Shop # ours
system:
  clients: { part: open-clients, calls: web }
  # Until May
  web: { part: station }
`
  writeFileSync(join(folder, 'shop.yaml'), text)
  const { place } = await findShown(join(folder, 'shop.yaml'))
  expect(textInLink(place)).toBe(text)
  expect(await readLink(place)).toEqual({
    title: 'Shop',
    system: { clients: { part: 'open-clients', calls: 'web' }, web: { part: 'station' } },
  })
  expect(await readLink(place.slice(0, -9))).toBeUndefined()
})

it('opens a link that was copied from the page, of a study and of a drawing, and no part of one', async () => {
  const study = { title: 'Load', model: 'queueing/mmc' }
  for (const link of [linkTo(study), linkTo('title: Shop\n', 'drawing')])
    expect(await findShown(`http://127.0.0.1:8080/${link}`)).toEqual({ place: link })
  expect(await findShown('https://example.org/page/#queueing/mmc')).toEqual({ place: '#queueing/mmc' })
  await expect(findShown(`http://127.0.0.1:8080/${linkTo(study).slice(0, -9)}`)).rejects.toThrow('copy all of it')
})

it('runs no file that a link names', async () => {
  const file = join(folder, 'named.study.mjs')
  writeFileSync(file, "throw new Error('The file was run.')")
  const links = [
    `#${file}`,
    linkTo({ title: 'Model', model: file }),
    linkTo({ title: 'Policy', model: 'p2p/bittorrent', fix: { pieceSelection: file } }),
    linkTo({ title: 'Part', system: { clients: { part: file } } }),
  ]
  for (const link of links) expect(await findShown(`http://127.0.0.1:6326/${link}`)).toEqual({ place: link })
  await expect(findShown(file)).rejects.toThrow('The file was run.')
})

it('brings variants with what a sweep has set, which replaces their own values', async () => {
  const file = join(folder, 'two.yaml')
  const out = join(folder, 'two')
  const variants = { usual: null, large: { fix: { servers: 14, arrivalRate: 5 }, run: { horizon: '9s' } } }
  const run = { warmUp: '1s', horizon: '3s', replications: 2 }
  writeFileSync(file, JSON.stringify({ title: 'Two', model: 'queueing/mmc', run, variants }))
  const words = ['sweep', file, '--set', 'arrivalRate=2', '--horizon', '4s', '--seed', 'mine', '--out', out]
  execFileSync(process.execPath, [join(compiledRoot, 'cli', 'main.js'), ...words, '--jobs', '1'], { stdio: 'ignore' })
  const set = { fix: { arrivalRate: '2' }, run: { horizon: '4s' } }
  expect(await readLink((await findShown(out)).place)).toMatchObject({
    run: { seed: 'mine' },
    variants: { usual: set, large: { ...set, fix: { ...set.fix, servers: 14 } } },
  })
})

/** The metrics in a row of runs.csv, and what else tells the run: all that follows the design point. */
const fromReplication = (header: string, row: string): Record<string, string> =>
  Object.fromEntries(
    header
      .split(',')
      .map((name, i) => [name, row.split(',')[i]!] as const)
      .filter(([name]) => /^(replication|seed|events|fingerprint)$|[wW]ait|Latency/.test(name)),
  )

/** The same of the run that an address shows. */
async function shownBy(place: string): Promise<Record<string, string>> {
  const [link, replication = '0'] = place.split('?@replication=')
  const file = join(folder, 'shown.yaml')
  const out = mkdtempSync(join(folder, 'shown-'))
  writeFileSync(file, JSON.stringify(await readLink(link!)))
  await runHere('sweep', file, '--out', out, '--jobs', '1')
  const [header, ...rows] = readFileSync(join(out, 'runs.csv'), 'utf8').split('\n')
  return fromReplication(header!, rows[Number(replication)]!)
}

it('shows the run of `meanwhile run` with the same options, not the setting of the study of that name', async () => {
  const options = { set: ['servers=9'], seed: 'mine', replications: 1, warmUp: '5s', horizon: '1min' }
  const words = '--set servers=9 --seed mine --replications 1 --warm-up 5s --horizon 1min --csv --jobs 1'.split(' ')
  const [header, row] = (await runHere('run', 'queueing/mmc', ...words)).out.split('\n')
  expect(await shownBy((await findShown('queueing/mmc', options)).place)).toEqual(fromReplication(header!, row!))
})

it('shows the study of a results folder, or the design point and replication of one of its rows', async () => {
  const file = join(folder, 'swept.yaml')
  const out = join(folder, 'swept')
  const system = { clients: { part: 'open-clients', calls: 'web' }, web: { part: 'station' } }
  const run = { warmUp: '1s', horizon: '3s', replications: 3, seed: 'other' }
  writeFileSync(file, JSON.stringify({ title: 'Shop', system, vary: { 'clients.rate': ['20/s', '70/s'] }, run }))
  // A process of its own, because results keep its command line.
  const words = ['sweep', file, '--set', 'web.servers=2', '--out', out, '--jobs', '1']
  execFileSync(process.execPath, [join(compiledRoot, 'cli', 'main.js'), ...words], { stdio: 'ignore' })
  expect(await readLink((await findShown(out)).place)).toMatchObject({ fix: { 'web.servers': '2' }, run })
  const [header, ...rows] = readFileSync(join(out, 'runs.csv'), 'utf8').split('\n')
  const { place } = await findShown(out, { set: [], run: rows[5]!.slice(0, 8) })
  expect(place).toMatch(/\?@replication=2$/)
  expect(await shownBy(place)).toEqual(fromReplication(header!, rows[5]!))

  await expect(findShown(out, { set: [], seed: '3' })).rejects.toThrow('apply to a model or a system')
  rmSync(file)
  await expect(findShown(out)).rejects.toThrow('swept.yaml, which is not here')
})

it('refuses a study that derives a value by a function, which the page would leave at its default', async () => {
  const file = join(folder, 'load.study.ts')
  const derive = '{ arrivalRate: ({ servers }) => 0.8 * servers }'
  writeFileSync(
    file,
    `export default { title: 'Load', model: 'queueing/mmc', vary: { servers: [1, 2] }, derive: ${derive} }`,
  )
  await expect(findShown(file)).rejects.toThrow('derive.arrivalRate is a function')
})

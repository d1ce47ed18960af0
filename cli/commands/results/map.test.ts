import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { sweep as sweepInMemory } from '../../../experiments/api/index.ts'
import { adoptCharts } from '../../../experiments/run/sweep/adopt-charts.ts'
import { loadWholeStudy } from '../../../experiments/study/files/load-study.ts'
import { runHere as run } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-maps-'))
afterAll(() => rmSync(folder, { recursive: true }))

const at = (name: string): string => join(folder, name)
const text = (name: string): string => readFileSync(at(name), 'utf8')

async function sweep(name: string, study: string) {
  writeFileSync(at(`${name}.yaml`), study)
  return await run('sweep', at(`${name}.yaml`), '--out', at(name), '--jobs', '1')
}

const chord =
  'title: Maps\nmodel: p2p/chord\nfix: { nodes: 6, keys: 0, lookups: 20 }\nrun: { replications: 2 }\nmeasure: [meanHops]\n'
const ring = 'network: { topology: ring(4), linkLatency: 1ms, linkBandwidth: 1Mbps }\n'
const map = (keys = ''): string => `charts: [{ id: map, kind: map${keys} }]\n`

const gml = (longitude: number, label = 'Bern'): string => `graph [
  node [ id 0 label "${label}" Longitude ${longitude} Latitude 47 ] node [ id 1 label "Graz" Longitude 15 Latitude 47 ]
  node [ id 2 label "Kiel" Longitude 10 Latitude 54 ]
  edge [ source 0 target 1 latency "1ms" bandwidth "1Mbps" ] edge [ source 1 target 2 latency "1ms" ] ]`

describe('a map', () => {
  it('shows each direction of a link by its own utilisation, and the sites with hosts', async () => {
    writeFileSync(at('line.gml'), gml(7))
    const { err } = await sweep(
      'line',
      `system:
  clients: { part: open-clients, rate: 100/s, size: deterministic(460B), calls: web }
  web: { part: station, work: 1ms }
network: { topology: line.gml, linkBandwidth: unlimited, place: { clients: Bern, web: Graz }, replySize: deterministic(85B), level: packets }
run: { warmUp: 1s, horizon: 101s, replications: 2 }
${map()}`,
    )
    expect(err).not.toContain('error')
    const rows = text('line/charts/map.csv')
      .trim()
      .split('\n')
      .slice(1)
      .map((line) => line.split(','))
    // With headers, 100/s of 4000 bit one way and of 1000 bit the other, over 1 Mbit/s. 20000 arrivals vary by 0.7 %.
    expect(
      rows.map(([, , from, to, hosts, value]) => [from, to || hosts, value && Math.round(Number(value) / 5) * 5]),
    ).toEqual([
      ['Bern', 'all', ''],
      ['Graz', 'all', ''],
      ['Kiel', 'none', ''],
      ['Bern', 'Graz', 40],
      ['Graz', 'Bern', 10],
      ['Graz', 'Kiel', ''],
      ['Kiel', 'Graz', ''],
    ])
    // On a scale to 50 %, a line is 0.7 + 1.7 * 40 / 50 wide from Bern in the west, and 0.7 + 1.7 * 10 / 50 from Graz.
    const lines = [
      ...text('line/charts/map.svg').matchAll(
        /d="M([\d.]+),[^L]*L([\d.]+),[^"]*" fill="none" stroke="#(?!777)\w+" stroke-width="([\d.]+)"/g,
      ),
    ]
    expect(lines.map(([, from, to, width]) => [Number(from) < Number(to), Number(width)])).toEqual([
      [true, expect.closeTo(2.06, 1)],
      [false, expect.closeTo(1.04, 1)],
    ])
  })

  it('finds the sites at which the runs had their randomly placed hosts', async () => {
    const star = 'network: { topology: star(12), linkLatency: 1ms, linkBandwidth: 1Mbps }\n'
    await sweep('random', chord.replace('lookups: 20', 'lookups: 200') + star + map())
    // A site has sent something in exactly the runs in which it had a host.
    const [header = [], ...runs] = text('random/runs.csv')
      .trim()
      .split('\n')
      .map((line) => line.split(','))
    const expected = Array.from({ length: 12 }, (_, i) => {
      const column = header.findIndex((name) => name.includes(`[site${i + 1} to router1]`)) - header.length
      return ['none', 'some', 'all'][runs.filter((cells) => Number(cells.at(column)) > 0).length]
    })
    expect(expected).toContain('some')
    expect(JSON.parse(text('random/network.json'))[0].hosts).toEqual([...expected, 'none'])
  })

  it('follows new coordinates without a run, whose ids and results stay', async () => {
    const study = `${chord}network: { topology: moved.gml, linkBandwidth: unlimited }\n${map()}`
    writeFileSync(at('moved.gml'), gml(7))
    await sweep('moved', study)
    const before = text('moved/charts/map.svg')
    writeFileSync(at('moved.gml'), gml(-9))
    await sweep('anew', study)
    const columns = (name: string): string[] => text(`${name}/runs.csv`).replaceAll(`,${name},`, ',').split('\n')
    expect(columns('anew')).toEqual(columns('moved'))
    await adoptCharts(await loadWholeStudy(at('moved.yaml')), at('moved'))
    await run('chart', at('moved'))
    expect(text('moved/charts/map.svg')).not.toBe(before)
    expect(text('moved/charts/map.csv')).toBe(text('anew/charts/map.csv'))
  })

  it('has a panel for each variant, and is reproduced from its results alone', async () => {
    writeFileSync(at('gone.gml'), gml(7))
    const variants =
      'variants: { Ring: {}, Alps: { network: { topology: gone.gml, linkBandwidth: unlimited, linkLatency: null } } }\n'
    await sweep('variants', chord + ring + variants + map(', facet: variant'))
    expect(text('variants/charts/map.svg')).toMatch(/>Ring<.*>site1<.*>Alps<.*>Bern</s)
    for (const name of ['gone.gml', 'variants.yaml']) rmSync(at(name))
    expect((await run('reproduce', at('variants'))).out).toContain('1 of 1 equal')
    await run('report', at('variants'))
    expect(text('variants/report.html')).toContain('>Bern<')
    writeFileSync(at('variants/network.json'), '[{ "points": [] }]')
    expect((await run('chart', at('variants'))).err).toContain('network.json is damaged')
  })

  it('is the same in a program, where the study need not declare it', async () => {
    const { out } = await sweep('program', chord + ring + map())
    expect(out).toMatch(/^ *meanHops$/m)
    writeFileSync(at('plain.yaml'), chord.replace('[meanHops]', '[meanHops, network.utilisation]') + ring)
    const results = await sweepInMemory(at('plain.yaml'), { jobs: 1 })
    expect((await results.chart({ kind: 'map' })).svg).toBe(text('program/charts/map.svg'))
  })

  it('keeps names as text', async () => {
    writeFileSync(at('names.gml'), gml(7, '<i>$a_1$&amp;'))
    await sweep('names', `${chord}network: { topology: names.gml, linkBandwidth: unlimited }\n${map()}`)
    expect(text('names/charts/map.svg')).toContain('>&lt;i&gt;$a_1$&amp;</text>')
  })

  it('says so if there are too many links for their utilisations', async () => {
    const { err } = await sweep('many', chord + ring.replace('ring(4)', 'ring(101)') + map())
    for (const said of [err, text('many/charts/map.txt')]) expect(said).toContain('no estimate for 202 of the 202')
  })

  it.each([
    ['no network', map(), 'a map shows sites, and the study has none'],
    ['no sites', `network: { latency: 1ms }\n${map()}`, 'Give network.topology or network.matrix'],
    [
      'too many sites',
      ring.replace('ring(4)', 'ring(9000)') + map(),
      'has 9000 sites and 9000 links; a map can show 1000',
    ],
    ['two design points', `${ring}vary: { network.loss: [0, 1%] }\n${map()}`, 'Map it with facet, or keep one level'],
    ['two variants', `${ring}variants: { a: {}, b: {} }\n${map()}`, 'Map it with facet, or keep one level'],
    ['an axis', ring + map(', y: network.utilisation'), 'y has no effect here: it needs another kind than map'],
    ['a scale', ring + map(', zScale: log'), 'zScale has no effect here'],
    ['a panel for each link', ring + map(', facet: link'), 'link'],
    [
      'too many links together',
      `${ring}vary: { network.topology: [ring(60), star(60)] }\n${map(', facet: network.topology')}`,
      '240 directions of links together',
    ],
    [
      'a figure',
      `${ring}charts: [{ id: a, kind: map }, { id: b, kind: map }]\nfigures: [{ id: c, charts: [a, b] }]`,
      'give it panels with facet',
    ],
  ])('is refused before any run with %s', async (_, rest, message) => {
    expect((await sweep('refused', chord + rest)).err).toContain(message)
    expect(() => text('refused/manifest.json')).toThrow('ENOENT')
  })

  it('is the only chart without x', async () => {
    expect((await sweep('x', `${chord}charts: [{ id: a, kind: bar, y: meanHops }]`)).err).toContain(
      '"charts[0].x" is missing; expected the name of a factor or metric',
    )
  })
})

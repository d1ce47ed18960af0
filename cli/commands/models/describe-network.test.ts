import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { runHere } from '../../testing/run-here.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-describe-'))
afterAll(() => rmSync(folder, { recursive: true }))
const links = join(folder, 'links.csv')
writeFileSync(links, 'from,to,latency,bandwidth\na,b,10ms,1Gbps\nb,c,30ms,\nc,c,2ms,\n')

it('prints the sites, links and latencies of the network of a study', async () => {
  const file = join(folder, 'study.yaml')
  writeFileSync(
    file,
    'title: Three sites\nmodel: p2p/chord\nnetwork: { topology: ./links.csv }\nvary: { nodes: [8, 16] }\n',
  )
  const { out } = await runHere('describe', file)
  expect(out.slice(out.indexOf('network.'))).toMatchInlineSnapshot(`
    "network.topology: links.csv
      3 sites: "a", "b" and "c"
      2 links, 1 with a bandwidth
      Bandwidth of a link: least 1 Gbit/s, median 1 Gbit/s, largest 1 Gbit/s
      One-way latency between sites: least 10 ms, median 30 ms, largest 40 ms
      One-way latency within a site: least 0 s, median 0 s, largest 2 ms
    "
  `)
})

it('prints those of a network that is set for a model', async () => {
  const { out } = await runHere('describe', 'p2p/chord', '--set', `network.matrix=${links} fill-gaps`)
  expect(out).toContain('between sites: least 10 ms, median 30 ms, largest 40 ms')
})

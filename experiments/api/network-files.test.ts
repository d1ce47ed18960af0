import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { sweep } from './index.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-network-'))
afterAll(() => rmSync(folder, { recursive: true }))

function study(text: string, network: object = {}): Parameters<typeof sweep>[0] {
  const topology = join(folder, 'links.csv')
  writeFileSync(topology, text)
  const run = { warmUp: 1, horizon: 5, replications: 2 }
  return { model: 'rpc/retries', network: { topology, ...network }, fix: { executionTime: 0 }, run }
}

it('a program is warned once of the columns that are not read', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  await sweep(study('from,to,latency,loss\na,b,1ms,1%\n'))
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^Warning: .*and not "loss"/)]])
  warn.mockRestore()
})

it('a link without a bandwidth among links that have one needs linkBandwidth', async () => {
  const links = 'from,to,latency,bandwidth\na,b,1ms,10Mbps\nb,c,1ms,\n'
  await expect(sweep(study(links))).rejects.toThrow(
    '1 of its 2 links, such as the link between b and c: give network.linkBandwidth',
  )
  for (const linkBandwidth of ['unlimited', '1Gbps'])
    await expect(sweep(study(links, { linkBandwidth }))).resolves.toBeDefined()
})

it.each(['latency', 'flows', 'packets'])(
  'a loop delays only the messages within its site, at the level %s',
  async (level) => {
    const roundTrip = async (text: string, server: string): Promise<number | null> =>
      (await sweep(study(text, { level, place: { clients: 'a', server } }))).estimate('meanLatency').estimate
    expect(await roundTrip('a a 3ms\n', 'a')).toBeCloseTo(0.006, 9)
    expect(await roundTrip('a a 3ms\na b 20ms\n', 'a')).toBeCloseTo(0.006, 9)
    expect(await roundTrip('a a 3ms\na b 20ms\n', 'b')).toBeCloseTo(0.04, 9)
  },
)

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { plan } from '../api.ts'

const folder = mkdtempSync(join(tmpdir(), 'sizing-'))
afterAll(() => rmSync(folder, { recursive: true }))

function saved(system: object, run: object): string {
  writeFileSync(join(folder, 'study.yaml'), JSON.stringify({ system, run }))
  return join(folder, 'study.yaml')
}

it('adds no more copies to two services than the cheapest design has', { timeout: 240_000 }, async () => {
  const service = (name: string, work: string): object => ({
    [`${name}Balancer`]: { part: 'balancer', policy: 'best-of-2', calls: name },
    [name]: { part: 'station', copies: 3, work: `exponential(${work})` },
  })
  const system = {
    clients: { part: 'open-clients', rate: '100/s', calls: 'page' },
    page: { part: 'station', servers: 'unlimited', work: '0ms', calls: ['aBalancer', 'bBalancer'] },
    ...service('a', '16ms'),
    ...service('b', '10.5ms'),
  }
  const file = saved(system, { warmUp: '10s', horizon: '70s' })
  const { enough } = await plan(file, { load: '3x', until: 'clients.p99Latency <= 300ms' })
  // Four copies of b are the fewest that keep up; five of a are 96 % busy.
  expect(enough[0]).toMatchObject({ sizes: { 'a.copies': 6, 'b.copies': 4 }, cost: 4 })
})

it('sizes a chain of twelve overloaded stations', { timeout: 240_000 }, async () => {
  const stations = Array.from({ length: 12 }, (_, i) => [
    `s${i}`,
    { part: 'station', work: 'exponential(100ms)', holds: false, ...(i < 11 && { calls: `s${i + 1}` }) },
  ])
  const system = { clients: { part: 'open-clients', rate: '12/s', calls: 's0' }, ...Object.fromEntries(stations) }
  const { verdict, enough } = await plan(saved(system, { warmUp: '20s', horizon: '120s' }), {
    until: 's11.meanWait <= 1s and s0.meanWait <= 1s',
  })
  expect([verdict, enough[0]?.cost]).toEqual(['enough', 12])
})

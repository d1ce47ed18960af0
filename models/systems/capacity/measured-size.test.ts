import { expect, it } from 'vitest'
import { system } from '../../parts/index.ts'
import { simulate } from '../../simulate.ts'

it('advises for the load, not for its retries, where that alone fills a part', () => {
  const model = system({
    name: 'test/at-capacity',
    title: 'At capacity',
    parts: {
      clients: { part: 'open-clients', rate: 200, calls: 'retry' },
      retry: { part: 'retry', attempts: 3, timeout: 0.5, calls: 'web' },
      web: { part: 'station', servers: 6, work: 'exponential(30ms)' },
    },
  })
  const run = { seed: 'at capacity', replication: 0, warmUp: 0, horizon: 150 }
  // 200/s x 30 ms are 6 servers, 7 at a utilisation of 90 %; with three attempts each they would be 20.
  const { remarks = [] } = simulate(model, { ...run, parameters: {} })
  expect(remarks.map(({ text }) => text).join()).toContain('web.servers=7 would be enough')
  const { responses } = simulate(model, { ...run, parameters: { 'web.servers': 7 } })
  expect(responses['clients.success']).toBeGreaterThan(0.999)
})

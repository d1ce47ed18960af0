import { expect, it } from 'vitest'
import { parseStudy } from '../files/load-study.ts'

it.each([
  ['servers/organisation', 'latency', 'p99Latency'],
  ['threads/thread-pool', 'latency', 'p99Latency'],
  ['rpc/retries', 'latency', 'p99Latency'],
])('in %s, a CDF of "%s" shows the observations of %s', async (model, x, percentile) => {
  const study = await parseStudy({ name: 'a', file: 'a.yaml' }, `model: ${model}\ncharts: [{ kind: cdf, x: ${x} }]\n`)
  expect(study.description.charts).toMatchObject([{ x: percentile, of: 'observations' }])
})

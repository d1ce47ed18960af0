import { expect, it } from 'vitest'
import { replicate } from '../../../../experiments/api/on-page.ts'
import mmc from '../../../../models/queueing/mmc/model.ts'
import { findingOf } from './summary-rows.ts'

/** A metric of M/M/10 with a service rate of 1/s, beside that at an arrival rate of 9/s. */
async function findingAt(arrivalRate: number, name: string) {
  const [results, kept] = await Promise.all(
    [arrivalRate, 9].map((rate) =>
      replicate(mmc, {
        parameters: { arrivalRate: rate, serviceRate: 1, servers: 10 },
        warmUp: 100,
        horizon: 600,
        replications: 10,
      }),
    ),
  )
  return findingOf(
    mmc,
    results!.description.metrics.find((one) => one.name === name)!,
    results!,
    kept,
  )
}

it('has no difference where there is no steady state', async () => {
  expect(await findingAt(12, 'meanWait')).toMatchObject({ estimate: undefined, difference: undefined })
})

it('has the difference of the pooled percentiles that it shows', async () => {
  const { estimate, before, difference } = await findingAt(6, 'p99Wait')
  expect(difference!.value).toBeCloseTo(estimate!.value - before!.value, 6)
})

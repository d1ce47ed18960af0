import { expect, it } from 'vitest'
import { seriesOfWholeRun } from './timeline.ts'

/** A run of 100 intervals that ends by itself at a time. */
const endingAt = (end: number) => async (horizon: number) => ({
  series: { jobs: Array.from({ length: 100 }, (_, i) => ((horizon * (i + 1)) / 100 < end ? 1 : null)) },
  stop: end <= horizon ? ('stopped' as const) : ('horizon' as const),
})

it.each([0.5, 130, 20_000])('fits the intervals to a run that ends after %d s', async (end) => {
  const { horizon } = await seriesOfWholeRun(86_400, endingAt(end))
  expect(horizon).toBeGreaterThanOrEqual(end)
  expect(horizon).toBeLessThan(end / 0.88)
})

it('keeps the horizon of a run that reaches it', async () => {
  expect((await seriesOfWholeRun(600, endingAt(Infinity))).horizon).toBe(600)
})

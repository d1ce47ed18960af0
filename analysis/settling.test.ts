import { expect, it } from 'vitest'
import { laws, Simulation } from '../engine/index.ts'
import { driftOf } from './settling.ts'
import { sampleRun } from './testing/sample-study.ts'

/** The fraction of 600 design points in which a drift is found. */
function found(replications: number, quarter: (i: number) => number): number {
  const drifts = Array.from({ length: 600 }, () => {
    const runs = Array.from({ length: replications }, (_, r) => ({
      ...sampleRun(2, 0.5, r, { warmUp: 1, horizon: 5 }),
      isSteady: true as const,
      courses: { lost: [quarter(0), quarter(1), quarter(2), quarter(3), 0] as const },
    }))
    return driftOf('lost', runs, true)
  })
  return drifts.filter((drift) => drift !== undefined).length / drifts.length
}

const { exponential, poisson } = laws
const stream = new Simulation({ seed: 'settling' }).stream('quarters')

// The stated level is 1 %. More than 2 % of 600 has the probability 0.009 at that level.
it.each([
  ['a rare event', 3, poisson(0.35)],
  ['a rare event', 150, poisson(0.35)],
  ['a very rare event', 300, poisson(0.05)],
  ['a skewed share', 150, exponential(1)],
])('seldom finds a drift in %s that has none, in %i replications', (_, replications, law) => {
  expect(found(replications, () => law.sample(stream) / 1000)).toBeLessThanOrEqual(0.02)
})

it('finds a rare event that becomes four times as frequent', () => {
  const byQuarter = [1, 2, 3, 4].map((factor) => poisson(0.35 * factor))
  expect(found(60, (i) => byQuarter[i]!.sample(stream) / 1000)).toBeGreaterThan(0.95)
})

it('finds an event that begins in the last quarter of every run', () => {
  expect(found(10, (i) => (i === 3 ? stream.uniform(0.1, 0.3) : 0))).toBe(1)
})

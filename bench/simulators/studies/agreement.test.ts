import { expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import { comparisons, disagreements } from './agreement.ts'
import type { PointRuns } from './report.ts'

/** Five runs at each of 48 points, with a standard deviation of 2 %. `bias` is a factor on the mean of a point. */
function side(seed: string, bias = (_load: number): number => 1): PointRuns[] {
  const random = new RandomStream(seed, 'runs')
  const noise = (): number => 1 + 0.02 * Math.sqrt(6) * (random.uniform01() - random.uniform01())
  return Array.from({ length: 48 }, (_, i) => ({
    point: { load: i + 1 },
    runs: Array.from({ length: 5 }, () => ({ wait: (i + 1) * bias(i + 1) * noise(), servers: 4 })),
  }))
}

const found = (theirs: PointRuns[], ours = side('ours')): string[] =>
  disagreements(comparisons('plain', ours, theirs), 0.01).map((line) => line.split(':')[0]!)

it('seldom finds a difference between equal programs', () => {
  const alarms = Array.from({ length: 200 }, (_, i) => found(side(`a${i}`), side(`b${i}`))).filter((one) => one.length)
  // At a rate of 1 %, more than 6 of 200 have a probability of 0.4 %.
  expect(alarms.length).toBeLessThanOrEqual(6)
})

it('finds one design point that is wrong', () => {
  expect(found(side('theirs', (load) => (load === 7 ? 1.3 : 1)))).toContain('plain, wait at load = 7')
})

it('finds a small bias at all points by their average', () => {
  expect(found(side('theirs', () => 1.025))).toContain('plain, wait over all points')
})

it('finds constants that differ, and a metric that we lack', () => {
  const constant = (metrics: Record<string, number>): PointRuns[] => [{ point: { load: 1 }, runs: [metrics, metrics] }]
  expect(found(constant({ servers: 5 }), constant({ servers: 4 }))).toContain('plain, servers at load = 1')
  expect(found(constant({ cores: 4 }), constant({ servers: 4 }))).toContain('plain, cores at load = 1')
})

it('refuses programs that do different work', () => {
  const theirs = side('theirs')
  expect(() => found(theirs.slice(1))).toThrow('47 design points against 48')
  expect(() => found(theirs.map(({ point, runs }) => ({ point, runs: runs.slice(1) })))).toThrow('4 runs at load = 1')
})

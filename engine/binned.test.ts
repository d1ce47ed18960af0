import { expect, it } from 'vitest'
import { type Binning, Simulation } from './index.ts'

it('bins by the second value, with both ends of the range, and forgets the warm-up', () => {
  const sim = new Simulation({ seed: 'a' })
  const tally = sim.tallyBy('x', { low: 0.001, high: 1, bins: 3, scale: 'log' })
  tally.record(1000, 0.5)
  sim.endWarmUp()
  for (const [i, key] of [0.0009, 0.001, 0.0099, 0.01, 1, 1.1].entries()) tally.record(i, key)
  expect(Array.from(tally, ([level, { mean }]) => [level, mean])).toEqual([
    [0.00316, 1.5],
    [0.0316, 3],
    [0.316, 4],
  ])
  expect(() => tally.record(1, NaN)).toThrow('expected a finite second number')
})

it('gives narrow bins enough digits', () => {
  const bins = new Simulation({ seed: 'a' }).quantilesBy('x', { low: 1000, high: 1002, bins: 2 })
  expect(Array.from(bins, ([level]) => level)).toEqual([1000.5, 1001.5])
})

it.each<Partial<Binning>>([{ scale: 'log' }, { bins: 201 }, { bins: 1.5 }, { high: 0 }, { high: Infinity }])(
  'refuses %o',
  (wrong) => {
    expect(() => new Simulation({ seed: 'a' }).tallyBy('x', { low: 0, high: 1, bins: 2, ...wrong })).toThrow(RangeError)
  },
)

import { expect, it } from 'vitest'
import type { MeasuredCall } from './measure.ts'
import { scaledToLoad } from './under-load.ts'

const requests = (length: number, turns: number[], more = {}): MeasuredCall[] =>
  Array.from({ length }, () => ({
    work: turns.reduce((a, b) => a + b),
    turns,
    calls: turns.length - 1,
    class: '',
    failed: false,
    ...more,
  }))

function scaled(single: MeasuredCall[], calls: MeasuredCall[]) {
  const { all, doubts } = scaledToLoad({
    boxes: new Map([['api', single]]),
    loaded: new Map([['api', { calls, rate: 0.125 }]]),
  })
  return { first: all[0]![1][0]!, underLoad: all[0]![2], doubts: doubts.join() }
}

it('scales each turn by the change in the total time', () => {
  expect(scaled(requests(100, [4, 4]), requests(100, [5, 1]))).toMatchObject({
    first: { work: 6, turns: [3, 3] },
    underLoad: { rate: 0.125, utilisation: 0.75, factor: 0.75 },
    doubts: '',
  })
})

it('does not count calls that a cache has saved, since a simulated run saves them too', () => {
  expect(scaled(requests(100, [4, 2, 2]), requests(100, [4, 2])).underLoad?.factor).toBe(1)
})

it('does not take another mix of requests for an effect of load', () => {
  const mix = (heavy: number, kind: string) => [
    ...requests(100 - heavy, [1]),
    ...requests(heavy, [30], { class: kind }),
  ]
  expect(scaled(mix(12, 'heavy'), mix(6, 'heavy')).underLoad?.factor).toBe(1)
  expect(scaled(mix(12, ''), mix(6, ''))).toMatchObject({
    first: { work: 1 },
    doubts: expect.stringContaining('too few'),
  })
})

it('keeps the times of code that sheds load, but not of code that fails as often as before', () => {
  const failing = (count: number, work: number) => [
    ...requests(100 - count, [work]),
    ...requests(count, [work], { failed: true }),
  ]
  expect(scaled(failing(0, 4), failing(30, 3))).toMatchObject({
    first: { work: 4 },
    doubts: expect.stringContaining('30 % of its requests failed'),
  })
  expect(scaled(failing(25, 4), failing(30, 3)).first.work).toBe(3)
})

it('warns of a change that warm caches cannot explain', () => {
  expect(scaled(requests(100, [4]), requests(100, [1])).doubts).toContain('depend much on its load')
})

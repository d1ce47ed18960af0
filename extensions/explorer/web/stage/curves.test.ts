import { expect, it } from 'vitest'
import { runTask } from '../../workers/run-task.ts'
import { system } from '../../../../models/parts/index.ts'
import { perCent, timeText } from '../words/amounts.ts'
import { placeAlong, placeFor } from './place.ts'
import { problemInWords } from './run.ts'
import { stretchesOf, valueAxisOf } from './scales.ts'

it('a curve goes on across two intervals without a value, and breaks at three', () => {
  const stretches = stretchesOf([1, null, null, 2, null, null, null, 3], 8, { x: (time) => time, y: (value) => value })
  expect(stretches.map((points) => points.map(([x]) => x))).toEqual([
    [0, 0.5, 3.5, 4],
    [7, 7.5, 8],
  ])
})

it('an axis holds the peak, with round numbers and its unit', () => {
  const top = (unit: string, peak: number): string => valueAxisOf(unit, peak).label(valueAxisOf(unit, peak).top)
  expect([top('%', 0.3), top('s', 0.043), top('1/s', 71_000), top('copies', 29)]).toEqual([
    '100 %',
    '50 ms',
    '80k/s',
    '30',
  ])
  expect([top('s', 0.9), top('s', 0.000_95)]).toEqual(['1 s', '1 ms'])
})

it('a note moves off a curve', () => {
  const wall = {
    stretches: [
      [
        [100, 0],
        [101, 100],
      ] as const,
    ],
    weight: 1,
  }
  const plot = { left: 0, top: 0, width: 400, height: 100 }
  const { left, isFree } = placeFor({ left: 60, top: 40, width: 120, height: 20 }, plot, [wall])
  expect(isFree && left > 101 && left < 130).toBe(true)
})

it.each([
  [100, 70, 105],
  [100, 130, 75],
  [10, 30, 15],
])('the name of a curve at %i px stays off another curve at %i px', (own, other, top) => {
  const curve = (level: (x: number) => number) => [
    Array.from({ length: 41 }, (_, i) => [10 * i, level(10 * i)] as const),
  ]
  const plot = { left: 0, top: 0, width: 400, height: 200 }
  // The other curve is far away only in the left half.
  const place = placeAlong(
    { width: 100, height: 20 },
    plot,
    curve(() => own),
    curve((x) => (x < 200 ? 190 : other)),
  )
  expect(place).toMatchObject({ top, isFree: true })
  expect(place.left + place.width < 200).toBe(own === 10)
})

it('times and shares are rounded without becoming false', () => {
  expect([timeText(10.5, 150), timeText(310, 900), timeText(7500, 36_000)]).toEqual([
    '10.5 s',
    '5 min 10 s',
    '2 h 5 min',
  ])
  expect([0.99999, 0.996, 0.0004, 1].map(perCent)).toEqual(
    ['99.9', '99.6', '0.04', '100'].map((number) => `${number}\u00A0%`),
  )
})

it('a run that ends for too many waiting says where, and what to do', () => {
  const model = system({
    name: 'test/overloaded',
    title: 'Overloaded',
    parts: {
      clients: { part: 'open-clients', rate: '100000/s', calls: 'database' },
      database: { part: 'station', work: '1s' },
    },
  })
  const run = { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon: 100 }
  const { error, overflow } = runTask(model, { ...run, id: '', study: '', model: model.name, point: '' }, () => {})
  expect(problemInWords(error!, overflow)).toMatch(
    /^The run stopped at [\d.]+ s: more than 500,000 requests are waiting for Database\. Lower the load, or limit the queue\.$/,
  )
})

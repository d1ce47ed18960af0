import { expect, it } from 'vitest'
import type { History } from '../../workers/watch/history.ts'
import type { Statistic } from '../../workers/watch/samples.ts'
import feedback from '../../../../models/control/feedback/model.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import mmc from '../../../../models/queueing/mmc/model.ts'
import { runOfHistory, spanOf, stopsIn, tellingOf } from './model-run.ts'

const metric = (name: string, ...values: number[]): Statistic => ({ name, kind: 'metric', values })
const rising = Array.from({ length: 10 }, (_, i) => i)
const history: History = {
  end: 100,
  warmUp: 20,
  intervals: 12,
  done: 10,
  events: 100_000,
  isCumulative: false,
  statistics: [
    metric('meanWait', ...rising.map((i) => (i < 8 ? NaN : i))),
    metric('p99Wait', ...rising.map((i) => (i < 9 ? NaN : i))),
    metric('waitProbability', ...rising.map(() => 0.5)),
    metric('utilisation', ...rising),
    metric('throughput', ...rising),
    { name: 'servers.queue', kind: 'level', values: rising },
    { name: 'departures', kind: 'rate', values: rising },
  ],
}
const run = runOfHistory(mmc as Model, history)

it('begins with what the study asks about, unless that is constant or has few values', () => {
  expect(tellingOf(run, ['p99Wait', 'waitProbability', 'meanWait', 'throughput'])).toEqual([
    'throughput',
    'utilisation',
    'servers.queue length',
    'departures per second',
    'meanWait',
  ])
})

it.each([
  ['empty at first', [NaN, NaN, ...rising.slice(2)]],
  ['mostly empty', rising.map((i) => (i % 3 === 0 ? i : NaN))],
  ['0 until late', rising.map((i) => (i < 7 ? 0 : i))],
])('does not begin with a curve that is %s', (_, values) => {
  const statistics = [metric('meanWait', ...values), metric('throughput', ...rising)]
  expect(tellingOf(runOfHistory(mmc as Model, { ...history, statistics }), ['meanWait'])[0]).toBe('throughput')
})

it('begins with the state that a model is about', () => {
  const statistics = [metric('servers', ...rising), metric('growth', ...rising)]
  expect(tellingOf(runOfHistory(feedback as Model, { ...history, statistics }), ['growth'])).toEqual([
    'servers',
    'growth',
  ])
})

it('leaves out a mean over the run so far while many requests are in progress', () => {
  const statistics: Statistic[] = [
    metric('meanWait', 1, 2, 3, 3),
    { name: 'jobs in progress', kind: 'level', values: [5, 5, 2, 0] },
    { name: 'jobs.ended', kind: 'rate', values: [10, 10, 10, 2] },
  ]
  const waits = (isCumulative: boolean): unknown =>
    runOfHistory(mmc as Model, { ...history, end: 4, intervals: 4, statistics, isCumulative }).series['meanWait']
  expect(waits(true)).toEqual([null, null, 3, 3])
  expect(waits(false)).toEqual([1, 2, 3, 3])
})

it('has no values in the intervals that are still to come', () => {
  expect(run.series['throughput']).toEqual([...rising, null, null])
})

it('stops in the middle of the intervals with the extremes', () => {
  const times = stopsIn({ ...run, step: 10 }, 'meanWait', 20).map((stop) => stop.times)
  expect(times).toEqual([[20], [95], [85]])
})

it('shows a stretch of some hundred events, or all of a short run', () => {
  expect(spanOf(history, { rows: [] })).toBe(0.1)
  expect(spanOf({ ...history, events: 300 }, { rows: [] })).toBe(100)
})

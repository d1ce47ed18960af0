import { expect, it } from 'vitest'
import queue from '../../../../models/parts/queue/model.ts'
import { metricsOverTime } from './picture.ts'
import type { Run } from './run.ts'

it.each([
  ['the backlog if producers never wait', 1, undefined, 'queue.queueLength'],
  ['the success rate if every request fails', 0, undefined, 'clients.success'],
  ['the last bar of a lesson in which every request fails', 0, { bars: ['queue.done'] }, 'queue.done'],
])('the curve is %s', (_, success, picture, metric) => {
  const series = {
    'clients.success': [success],
    'clients.meanLatency': [0],
    'queue.queueLength': [3],
    'queue.done': [5],
  }
  expect(metricsOverTime(picture, [{ model: queue, series } as unknown as Run])).toEqual([metric])
})

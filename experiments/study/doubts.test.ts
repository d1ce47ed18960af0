import { expect, it } from 'vitest'
import { lintStudy } from '../checks/lint/lint.ts'
import { studyDoubts } from './doubts.ts'
import { parseStudy } from './files/load-study.ts'

const studyOf = (keys: object) =>
  parseStudy({ name: 'test', file: 'test.yaml' }, JSON.stringify({ model: 'rpc/retries', title: 'Test', ...keys }))

const crashAt = (at: string) => ({ latency: '1ms', faults: [{ kind: 'crash', role: 'server', at, for: '5s' }] })

it.each([
  [{ fix: { outageStart: '5s', outageLength: '5s' } }, 'hides the outage at 5s'],
  [{ fix: { outageStart: '1h', outageLength: '5s' } }, 'before the outage at 1h'],
  [{ fix: { outageLength: '5s' } }, 'in the study, of 0.'],
  [{ network: crashAt('5s') }, 'hides the crash fault of the network at 5s'],
])('doubts a default run of a main model that misses a fault: %j', async (keys, text) => {
  expect(studyDoubts(await studyOf(keys))).toEqual([expect.stringContaining(text)])
})

it.each([
  { fix: { outageStart: '30s', outageLength: '5s' } },
  { fix: { outageStart: '5s', outageLength: '5s' }, run: { warmUp: '20s', horizon: '60s' } },
  { network: crashAt('30s') },
])('does not doubt a fault that is measured, or that a stated warm-up leaves out: %j', async (keys) => {
  expect(studyDoubts(await studyOf(keys))).toEqual([])
})

it('warns if the horizon cuts off a fault whose length is varied', async () => {
  const found = async (keys: object) =>
    lintStudy(await studyOf({ run: { warmUp: '0s', horizon: '30s' }, ...keys }), 'no-results')
      .filter(({ code }) => code === 'load-length')
      .map(({ text }) => text)
  expect(await found({ vary: { outageLength: ['5s', '40s'] } })).toEqual([expect.stringContaining('lasts until 40s')])
  expect(await found({ vary: { outageLength: ['5s', '20s'] } })).toEqual([])
  expect(await found({ fix: { outageLength: '1h' }, vary: { attempts: [1, 2] } })).toEqual([])
  const faults = ['1s', '1min'].map((length) => ({ kind: 'crash', role: 'server', at: '5s', for: length }))
  expect(await found({ network: { latency: '1ms', faults } })).toEqual([])
})

import { expect, it } from 'vitest'
import model from '../../../models/queueing/mmc/model.ts'
import { takeFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import { studyOfRun } from '../../study/run-settings/single-run.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import { lintVariant } from './lint.ts'
import { loadLengthInRun } from './load-length.ts'

// Values of parameters as they are once a file has been read.
const counts = 'load.csv@0123456789abcdef'
const log = 'log.csv@0123456789abcdef'
takeFiles({ [counts]: '1\n2\n3', [log]: '0\n40\n90' })

const told = (arrivalRate: string, horizon: string): string[] =>
  loadLengthInRun(studyOfRun({ model }, { parameters: { arrivalRate }, warmUp: '0s', horizon }))

it('warns of a stated horizon far beyond the end of a log', () => {
  expect(told(`trace(${log})`, '10min')).toEqual([expect.stringContaining('The load ends at 135s')])
})

it('warns of a stated horizon before the first change of the load', () => {
  expect(told('steps(1/s, 2/s at 2min)', '1min')).toEqual([expect.stringContaining('before the load changes at 2min')])
})

it.each([
  ['8/s', '1min'],
  [`profile(${counts}, 1min)`, '4min'],
  ['steps(1/s, 2/s at 2min)', '1h'],
  [`trace(${log})`, '100s'],
])('%s suits a run of %s', (load, horizon) => {
  expect(told(load, horizon)).toEqual([])
})

it('warns if a stated horizon cuts off a fault whose length is varied', async () => {
  const found = async (keys: object) => {
    const content = { model: 'rpc/retries', title: 'Test', run: { warmUp: '0s', horizon: '30s' }, ...keys }
    return lintVariant(await parseStudy({ name: 'test', file: 'test.yaml' }, JSON.stringify(content)), 'no-results')
      .filter(({ code }) => code === 'load-length')
      .map(({ text }) => text)
  }
  expect(await found({ vary: { outageLength: ['5s', '40s'] } })).toEqual([expect.stringContaining('lasts until 40s')])
  expect(await found({ vary: { outageLength: ['5s', '20s'] } })).toEqual([])
  expect(await found({ fix: { outageLength: '1h' }, vary: { attempts: [1, 2] } })).toEqual([])
  const faults = ['1s', '1min'].map((length) => ({ kind: 'crash', role: 'server', at: '5s', for: length }))
  expect(await found({ network: { latency: '1ms', faults } })).toEqual([])
})

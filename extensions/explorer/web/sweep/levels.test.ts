import { expect, it } from 'vitest'
import { choice, integer, real } from '../../../../models/framework/model/definition.ts'
import { readAsked, writtenAsked } from './asked.ts'
import { writtenLevels } from '../../../../experiments/study/factors/written-levels.ts'
import { levelsText, readLevels, suggestedLevels } from './levels.ts'

const rate = real({ default: 8, unit: '1/s', above: 0, doc: '' })
const time = real({ default: 43_200, unit: 's', above: 0, doc: '' })
const servers = integer({ default: 2, unit: 'servers', min: 1, doc: '' })

it.each([
  ['40..60 step 10', rate, [40, 50, 60]],
  ['1..100 log 3', rate, [1, 10, 100]],
  ['log 1..8 factor 2', servers, [1, 2, 4, 8]],
  ['2..4', servers, [2, 3, 4]],
  ['[10ms, 2min]', time, [0.01, 120]],
])('reads the levels %s', (text, parameter, levels) => {
  expect(readLevels(parameter, 'Load', text)).toEqual(levels)
})

it('keeps the arguments of a distribution together', () => {
  expect(writtenLevels('erlang(4, 1s), uniform(1s, 2s)')).toEqual(['erlang(4, 1s)', 'uniform(1s, 2s)'])
})

it.each([
  [' ', 'Servers has no levels'],
  ['1, many', 'Level 2 is "many"'],
  ['1..8 step 0', 'The step is "0"'],
  ['1 to 8', 'write 1..8'],
  ['2, 2', 'Servers has the level 2 twice'],
])('says what is wrong with the levels "%s"', (text, message) => {
  expect(() => readLevels(servers, 'Servers', text)).toThrow(message)
})

it.each(['10, 1500000', '10, 5000000', 'log 5..5000000 factor 10'])("gives the page's limit for %s", (text) => {
  const clients = integer({ default: 2, unit: 'clients', min: 1, max: 2e6, doc: '' })
  expect(() => readLevels(clients, 'Clients', text)).toThrow('at most 1,000,000 clients')
})

it.each([
  ['a rate', rate, 9, '4/s, 6/s, 8/s, 9/s, 12/s, 15/s, 20/s'],
  ['hours', time, 43_200, '6h, 8h, 10h, 12h, 15h, 20h, 25h'],
  ['one server', servers, 1, '1, 2, 3, 4'],
  ['a share of 0', real({ default: 0, unit: '1', min: 0, max: 0.3, doc: '' }), 0, '0, 0.05, 0.1, 0.2'],
  ['a choice', choice(['in turn', 'any'], { default: 'any', doc: '' }), 'any', 'in turn, any'],
])('begins a sweep of %s at round levels and the present one', (_, parameter, value, levels) => {
  expect(levelsText(parameter, suggestedLevels(parameter, value, 7))).toBe(levels)
})

it('takes from an address only what has the shape of a chart', () => {
  const asked = { sweep: { x: { name: 'servers', levels: '1..4' }, metric: 'meanWait' }, logY: false }
  expect(writtenAsked(readAsked(asked))).toEqual(asked)
  for (const odd of [null, 'wait', [1], { chart: 1, logX: 'yes' }, { sweep: { x: { name: 'servers' }, metric: 'a' } }])
    expect(writtenAsked(readAsked(odd))).toBeUndefined()
})

it.each([
  ['16 32', [16, 32]],
  ['10ms 20ms unlimited', ['10ms', '20ms', 'unlimited']],
  ['fifo ./shortest.ts', ['fifo', './shortest.ts']],
  // PowerShell has rewritten 2kB, which is 2000 B.
  ['1kB 2048', ['1kB 2048']],
  ['10 ms', ['10 ms']],
  ['1 000', ['1 000']],
])('reads %s, which PowerShell makes of a list, as %j', (typed, levels) => {
  expect(writtenLevels(typed)).toEqual(levels)
})

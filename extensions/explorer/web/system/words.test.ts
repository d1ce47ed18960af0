import { describe, expect, it } from 'vitest'
import type { Recording } from '../../workers/recording/recording.ts'
import { partKinds } from '../../../../models/parts/index.ts'
import { settingOf } from '../setting/use-setting.ts'
import { boxesOf } from './boxes.ts'
import { badgeOf, flowAt } from './loads.ts'
import { lines, settingInWords } from './setting-in-words.ts'

describe('the line of a part', () => {
  it.each([...partKinds].filter(([kind]) => kind in lines))(
    'says something of the setting of %s',
    (kind, { parameters }) => {
      const words = settingInWords(kind, (name) => parameters[name]?.resolve(parameters[name].default))
      expect(words).not.toBe(settingInWords(kind, undefined))
      expect(words).not.toMatch(/undefined|NaN|Infinity|∞|object/)
    },
  )

  it('has the values and the copies of the setting, not those of the system as written', async () => {
    const fix = { 'web.copies': 3, 'balancer.policy': 'round-robin', 'clients.rate': '12/h' }
    const boxes = boxesOf(await settingOf({ title: 'Balancer', model: 'parts/balancer', fix }), undefined)
    expect(boxes.map(({ copies, words }) => `${copies}: ${words}`)).toEqual([
      '1: 12 requests/h',
      '1: round robin',
      '3: 1 server, 10\u00A0ms',
    ])
  })

  it('is its kind where there is no sound setting, and calls of unknown parts are left out', () => {
    const parts = [{ name: 'a', kind: 'rate-limiter', copies: 1, calls: ['nobody'], watches: [] }]
    expect(boxesOf(undefined, parts)).toMatchObject([{ words: 'rate limiter', calls: [] }])
  })
})

it('names the copies that a fault strikes, unless it strikes all', () => {
  const slow = (...copies: number[]) => ({ part: 'web', copies, kind: 'slow', size: 10, from: 0, until: 1 }) as const
  expect([[slow(3)], [slow(1), slow(3)], [slow(1, 2, 3)]].map((faults) => badgeOf(faults, 3))).toEqual([
    'copy 3: 10× slower',
    '2 copies: 10× slower',
    '10× slower',
  ])
})

it('evens out the rate of a wire while it is steady, and shows a change at once', () => {
  const calls = [110, 130, 120, 360]
  const none = [0, 0, 0, 0]
  const wire = { from: 'a', to: 'b', calls, repeated: none, answers: none, failures: none, late: none }
  const recording: Recording = {
    ends: [1, 2, 3, 4],
    warmUp: 2,
    parts: {},
    levels: {},
    tasks: {},
    wires: [wire],
    faults: [],
    limits: [],
  }
  const rates = ([1.5, 3, 'average'] as const).map((time) => flowAt(recording, wire, time).calls)
  expect(rates).toEqual([120, 360, 240])
})

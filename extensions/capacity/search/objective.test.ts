import { describe, expect, it } from 'vitest'
import type { RunRecord } from '../../../analysis/record.ts'
import { readTree } from '../../../experiments/study/expression/expression-tree.ts'
import { Objective } from './objective.ts'
import { rangeOf } from './ranges.ts'

const metrics = { time: { unit: 's', doc: 'A time.' }, success: { unit: '1', doc: 'A share.' } }

type Interval = readonly [low: number, estimate: number, high: number]

function holds(text: string, time: Interval, success: Interval = [1, 1, 1], within = '5%'): boolean | undefined {
  const intervals = { time: { low: time[0], high: time[2] }, success: { low: success[0], high: success[2] } }
  return new Objective(text, within, { metrics }).holds({ time: time[1], success: success[1] }, intervals)
}

describe('an objective', () => {
  it('holds when the estimate does and the interval stays within the tolerance, and fails likewise', () => {
    expect(holds('time <= 1', [0.8, 0.99, 1.04])).toBe(true)
    expect(holds('time <= 1', [0.8, 0.99, 1.06])).toBeUndefined()
    expect(holds('time <= 1', [0.96, 1.01, 1.04])).toBe(false)
    expect(holds('time <= 1', [0.94, 1.2, 1.5])).toBeUndefined()
    expect(holds('time <= 1', [0.94, 1.2, 1.5], undefined, '100ms')).toBe(false)
  })

  it('takes the tolerance of a high share from what it leaves to 100 %', () => {
    expect(holds('success >= 99%', [0, 0, 0], [0.9896, 0.992, 0.995])).toBe(true)
    expect(holds('success >= 99%', [0, 0, 0], [0.9894, 0.992, 0.995])).toBeUndefined()
    expect(holds('success >= 100%', [0, 0, 0], [0.9, 0.9999, 1])).toBe(false)
  })

  it('joins constraints that are decided with those that are not', () => {
    const open: Interval = [0.5, 1, 1.5]
    expect(holds('time <= 1 and success < 50%', open)).toBe(false)
    expect(holds('time <= 1 and success > 50%', open)).toBeUndefined()
    expect(holds('time <= 1 or success == 1', open)).toBe(true)
    expect(holds('not (time > 2 or success != 1)', open)).toBe(true)
    expect(holds('time < 1', [1, 1, 1])).toBe(false)
    expect(holds('success < 1 ? time < 1 : time < 2', open)).toBe(true)
  })
})

it('counts jobs that still wait against an objective, unless their part keeps up', () => {
  const remarks = [{ kind: 'censored', subject: 'pool', text: 'waits' }]
  const backlogWith = (utilisation: number, queueLength: number): string | undefined => {
    const responses = { success: 1, 'pool.utilisation': utilisation, 'pool.queueLength': queueLength }
    return new Objective('success > 99%', '5%', { metrics }).backlogOf({ remarks, responses } as unknown as RunRecord)
  }
  expect([backlogWith(0.05, 1), backlogWith(1, 1), backlogWith(0.05, 500)]).toEqual([undefined, 'waits', 'waits'])
})

it.each([
  ['success > 1 and tiem < 1s', 'character 17: there is no "tiem". Did you mean "time"?'],
  ['max(time, success)', 'character 1: it is a number'],
  ['2 < 3', 'it names no metric'],
])('%s is no objective', (text, message) => {
  expect(() => new Objective(text, '5%', { metrics })).toThrow(message)
})

describe('the range of an expression', () => {
  it.each([
    ['2 * x - y', -1, 5],
    ['x * y', -2, 6],
    ['abs(y) + ceil(x / 2)', 1, 4],
    ['y > 0 ? x : 10', 1, 10],
    ['x / y', -Infinity, Infinity],
  ])('of %s holds all its values', (text, low, high) => {
    const known = { x: { low: 1, high: 2 }, y: { low: -1, high: 3 } }
    const range = rangeOf(readTree(text, ['x', 'y']), (name) => known[name as 'x' | 'y'])
    expect(range).toEqual({ low, high })
  })
})

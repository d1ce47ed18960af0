import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import { durations } from '../../../models/framework/model/definition.ts'
import { requestWork, workLaw } from './measure-report.ts'

const work = durations('0s', 'Work.')

describe('the time of requests that call parts', () => {
  const requests = (turns: number[], calls: number) =>
    Array.from({ length: 20 }, () => ({ work: turns.reduce((a, b) => a + b), turns, calls }))

  it.each([
    ['one turn for each answer', [0.004, 0.003, 0.003], 2, '3ms'],
    ['several answers in a turn', [0.004, 0.006], 3, '2ms'],
    ['an answer in several turns', [0.004, 0.002, 0.002, 0.002], 1, '6ms'],
  ])('is divided with the same sum, for %s', (_, turns, calls, perCall) => {
    expect(requestWork(requests(turns, calls)).inTurns).toMatchObject({
      work: { law: '4ms' },
      workPerCall: { law: perCall },
      callsPerRequest: calls,
    })
  })

  it('is not divided without calls', () => expect(requestWork(requests([0.004, 0.001], 0)).inTurns).toBeUndefined())
})

describe('the law of measured work', () => {
  it('keeps the mean where rare pauses make half of it', () => {
    const stream = new RandomStream('1', 'work')
    const values = Float64Array.from({ length: 200 }, (_, i) => (i === 7 ? 0.2 : 0.0009 + stream.exponential(1) / 1e4))
    const { law, mean, verdict } = workLaw(values)
    expect(Math.abs(work.resolve(work.parse(law)).mean / mean - 1)).toBeLessThan(0.021)
    expect(verdict).toBe('none')
  })

  it('is the value itself where all are equal', () => {
    expect(workLaw(new Float64Array(10).fill(0.002)).law).toBe('2ms')
  })
})

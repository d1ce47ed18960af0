import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import { durations } from '../../../models/definition.ts'
import { workLaw } from './measure-report.ts'

const work = durations('0s', 'Work.')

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

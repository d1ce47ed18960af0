import { describe, expect, it } from 'vitest'
import { Line } from './line.ts'

describe('Line', () => {
  it('keeps the order of its items while it wraps around, grows and empties', () => {
    const line = new Line<number[]>()
    const expected: number[][] = []
    for (let step = 0; step < 400; step++) {
      if (step < 200 ? step % 3 !== 0 : step % 5 === 0) {
        line.push([step])
        expected.push([step])
      } else expect(line.shift()).toEqual(expected.shift())
      expect([line.length, line.head, ...line]).toEqual([expected.length, expected[0], ...expected])
    }
  })
})

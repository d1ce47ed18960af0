import { describe, expect, it } from 'vitest'
import { parseLaw, RandomStream } from '../../../engine/index.ts'
import { meanOverhead, overheadOf, type Step, timeOfStep } from './step-time.ts'

const free = {
  stepTime: 0,
  decodeTime: 0,
  prefillTime: 0,
  contextTime: 0,
  attentionTime: 0,
  expertTime: 0,
  expertShare: 1,
  overhead: parseLaw('deterministic(5)', Number),
  tokenizeTime: 0,
}
const empty: Step = { decoding: 0, context: 0, prefill: 0, prefillContext: 0 }

describe('the time of a step', () => {
  it('is the fixed time, plus each of its contents at its own price', () => {
    const p = { ...free, stepTime: 1, decodeTime: 10, contextTime: 100, prefillTime: 1000, attentionTime: 10_000 }
    expect(timeOfStep(p, { decoding: 2, context: 3, prefill: 4, prefillContext: 5 })).toBe(54_321)
  })

  // Two tokens choose the same of four experts with probability 1/4, so they use 1.75 on average.
  it.each([
    [{ decoding: 1 }, 1],
    [{ decoding: 1, prefill: 1 }, 1.75],
    [{ prefill: 2000 }, 4],
  ])('includes the reading of the experts that %j are expected to use', (step, experts) => {
    expect(timeOfStep({ ...free, expertTime: 4, expertShare: 0.25 }, { ...empty, ...step })).toBeCloseTo(experts, 12)
  })
})

describe('the overhead of a request', () => {
  it('grows with its prompt', () => {
    const p = { ...free, tokenizeTime: 2 }
    expect([overheadOf(p, 100, new RandomStream('1', 'overhead')), meanOverhead(p, 100)]).toEqual([205, 205])
  })
})

import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import mmc from '../../../models/queueing/mmc/model.ts'
import mmck from '../../../models/queueing/mmck/model.ts'
import { vocabularyOf } from '../levels/vocabulary.ts'
import { excursionsFrom, memoryOf } from './survey.ts'
import { frame, type Framed, sentenceOf } from './frame.ts'
import type { GivenQuestion } from './read-question.ts'

const usual = { seed: '1', confidence: 0.95, warmUp: 0, horizon: 100 }
const framed = (parameters: Record<string, PlainValue>, words: GivenQuestion, model: unknown = mmc): Framed =>
  frame(vocabularyOf(model as Model, parameters), words, usual)
const single = { servers: 1, arrivalRate: 0.5 }

describe('excursions', () => {
  it('count only if they begin and end within the run', () => {
    const values = [2, 0, 1, 3, 1, 0, 1, 0, 5]
    expect(excursionsFrom(0, { values, times: [...values.keys()] })).toEqual({ starts: [2, 6], peaks: [3, 1] })
  })

  it('have a memory only if their heights are correlated', () => {
    const random = new RandomStream('1', 'peaks')
    const starts = Array.from({ length: 4000 }, (_, i) => i)
    const peaks = starts.map(() => random.uniform01())
    expect(memoryOf({ starts, peaks })).toBe(0)
    // Each stretch of 50 has a height of its own.
    expect(memoryOf({ starts, peaks: starts.map((i) => peaks[Math.floor(i / 50)]!) })).toBeGreaterThanOrEqual(16)
  })
})

describe('the default question', () => {
  it('is about the busy periods of M/M/1, which begin at the rate lambda (1 - rho)', () => {
    const found = framed(single, { level: 'servers.inside', to: 30, within: '1y' })
    const { perSecond, relativeHalfWidth } = found.excursions!
    expect(found.framing.excursion).toEqual({ from: 0, skipped: 4 })
    // Twice the half-width of a 95 % interval.
    expect(Math.abs(perSecond / 0.25 - 1)).toBeLessThan(2 * relativeHalfWidth)
    expect(sentenceOf(found)).toContain('how likely is servers.inside to reach 30 at least once within 1 year?')
  })

  it('starts from a usual value in a system that is hardly ever empty', () => {
    const found = framed({ servers: 40, arrivalRate: 20 }, { level: 'servers.inside', to: 0 })
    expect(Math.abs(found.framing.excursion!.from - 20)).toBeLessThanOrEqual(2)
    expect(sentenceOf(found)).toMatch(/^Each time that servers.inside falls below \d+, how likely is it to fall to 0/)
  })

  it('is about one run if the load does not repeat', () => {
    const found = framed({ arrivalRate: 'steps(1/s, 5/s at 10s)' }, { level: 'queue.length', to: 30 })
    expect(found.framing).toEqual({ level: 'servers.waiting', target: 30, falls: false, warmUp: 0, within: 100 })
  })
})

describe('a question that has no answer', () => {
  const finite = { servers: 1, queueLimit: 5 }
  const overflow = "For an overflow, ask for --level 'servers.inside + servers.rejected' --to 7."

  it.each([
    [{ level: 'servers.inside', to: 8 }, `servers.inside cannot reach 8: servers has room for 6 jobs. ${overflow}`],
    [{ level: 'servers.rejected', to: 1 }, overflow],
    [{ level: 'meanWait', to: 1 }, 'take a current value as the level, such as wait.'],
    [{ level: 'inside', to: 0, within: 1, warmUp: 0 }, 'inside is 0 at the start already'],
  ])('is refused: %o', (words, advice) => expect(() => framed(finite, words, mmck)).toThrow(advice))

  it('is one about an overloaded queue', () => {
    expect(() => framed({ servers: 1, arrivalRate: 3 }, { level: 'queue.length', to: 30 })).toThrow('overloaded?')
  })
})

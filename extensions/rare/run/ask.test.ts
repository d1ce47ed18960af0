import { describe, expect, it } from 'vitest'
import type { Framed } from '../paths/frame.ts'
import type { RareEstimate } from '../splitting/estimate.ts'
import { answerOf } from './answer.ts'
import { ask } from './ask.ts'
import { requestOf } from './request.ts'
import { loadSubject } from './subject.ts'
import { perform, type Task } from './task.ts'
import type { Performer } from './workers.ts'

const study = await loadSubject('queueing/mmc', { servers: '1', arrivalRate: '0.5' })
const words = { level: 'servers.inside', to: 3, before: 'servers.inside == 0' }

/** Does tasks in this thread, and notes them. */
function here(onTask: (task: Task) => void = () => {}): Performer {
  return { perform: async (task) => (onTask(task), await perform(task)), close: async () => {} }
}

describe('a question', () => {
  const request = requestOf(study, { ...words, effort: 20, replications: 3, precision: 0.5 })

  it('is answered to its precision, and after an interrupt with the same result and no task done twice', async () => {
    const [whole] = await ask(study, request, { performer: here() })
    const { estimate, low, high } = whole!.probability!
    expect((high! - low!) / (2 * estimate)).toBeLessThanOrEqual(0.5)
    // The gambler's ruin; a factor of 2 is more than three standard errors.
    expect(Math.abs(Math.log(estimate * 7))).toBeLessThan(Math.log(2))

    const memory = new Map<string, unknown>()
    const controller = new AbortController()
    let tasks = 0
    const performer = here(() => ++tasks === 4 && controller.abort())
    const [stopped] = await ask(study, request, { performer, memory, signal: controller.signal })
    expect(stopped!.replications).toBe(2)
    expect(await ask(study, request, { performer, memory })).toEqual([whole])
    expect(tasks).toBe(2 + whole!.replications)
  })
})

describe('an answer', () => {
  const framed: Framed = {
    framing: { level: 'up', target: 0, falls: true, warmUp: 0, excursion: { from: 3, skipped: 4 } },
    subject: { doc: 'up' },
    excursions: { perSecond: 0.5, relativeHalfWidth: 0, count: 10_000, memory: 0, tail: [[-1, 1000]] },
    events: 0,
  }
  const estimate = (first: number): RareEstimate =>
    ({
      probability: 1e-4,
      interval: [0.5e-4, 4e-4],
      relativeError: 0.1,
      stages: [
        { level: -1, probability: first },
        { level: -0, probability: 1e-4 },
      ],
      warnings: [],
    }) as unknown as RareEstimate

  it('has the mean time between episodes, and the probability within a long time', () => {
    const { meanTimeBetween, probability, levels, warnings } = answerOf({ ...framed, period: 20_000 }, estimate(0.1))
    const near = (value: number, digits = 6): unknown => expect.closeTo(value, digits)
    expect(meanTimeBetween).toEqual({ estimate: near(20_000), low: near(5000), high: near(40_000) })
    expect(probability!.estimate).toBeCloseTo(1 - Math.exp(-1), 12)
    expect(levels).toMatchObject([{ level: 1 }, { level: 0, conditional: near(0.001, 12) }])
    expect(warnings).toEqual([])
  })

  it('warns if the plain run disagrees with the first stages', () => {
    expect(answerOf(framed, estimate(0.02)).warnings).toEqual([expect.stringContaining('a long plain run 0.1')])
  })
})

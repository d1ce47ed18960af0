import { describe, expect, it } from 'vitest'
import { machinesDown, reachesBeforeReturn, reachesWithin } from '../../../models/algorithms/formulas/first-passage.ts'
import { estimateOf, type RareEstimate } from './estimate.ts'
import { pilot } from './pilot.ts'
import { type RareQuestion, type Repetition, splittingDefaults, type SplittingPlan } from './question.ts'
import { repetition } from './repetition.ts'
import { split, type SplitOptions } from './split.ts'
import { machines, questionAbout } from './testing/questions.ts'

/** The 99.9 % interval holds the truth, and is narrow enough to exclude what the likely mistakes would give. */
function expectAgreement(question: RareQuestion, options: SplitOptions, truth: number): RareEstimate {
  const estimate = split(question, { effort: 20, repetitions: 20, confidence: 0.999, ...options })
  const [low, high] = estimate.interval!
  expect(truth).toBeGreaterThan(low)
  expect(truth).toBeLessThan(high)
  expect(estimate.relativeError).toBeLessThan(0.2)
  return estimate
}

/** Each second the level rises by 1 or by 3, each with probability 1/4, or the path ends. */
const jumps = (target: number): RareQuestion =>
  questionAbout(target, (sim) => {
    let level = 0
    const step = (): void => {
      const rise = sim.stream('steps').pick([0, 0, 1, 3])
      level += rise
      if (rise > 0) sim.schedule(1, step)
    }
    sim.schedule(1, step)
    return { level: () => level }
  })
const jumpsReach = (target: number): number => (target <= 0 ? 1 : (jumpsReach(target - 1) + jumpsReach(target - 3)) / 4)

describe('splitting', () => {
  it.each<SplitOptions>([{}, { levels: [1, 2, 3, 4, 5, 6, 7, 8] }, { method: 'adaptive' }])(
    'handles ties and jumps over levels with %o',
    (options) => void expectAgreement(jumps(9), options, jumpsReach(9)),
  )

  it.each<SplitOptions>([{}, { method: 'adaptive' }])('splits times to failure that are pending with %o', (options) => {
    expectAgreement(machines(5, 1), options, reachesBeforeReturn(5, machinesDown(5, 1, 1)))
  })

  it('biases steps that are rare in themselves, and counts each return to a level', () => {
    // Twelve failures come in that time: the first alone would give a twelfth of the probability.
    const { stages, events } = expectAgreement(
      machines(3, 1e5, 4e5),
      { effort: 60 },
      reachesWithin(3, 4e5, machinesDown(3, 1e5, 1)),
    )
    expect(stages.map(({ biases }) => biases !== undefined)).toEqual([false, true, true])
    expect(events).toBeLessThan(200_000)
  })

  it('gives each repetition from plain data, whatever ran before', () => {
    const question = machines(3, 100)
    const plan = pilot(question, { ...splittingDefaults, effort: 10 })
    const [first, second] = [0, 1].map((index) => repetition(question, plan, index))
    expect(repetition(question, JSON.parse(JSON.stringify(plan)) as SplittingPlan, 1)).toEqual(second)
    expect(first).not.toEqual(second)
  })

  it('says where the paths got stuck', () => {
    const question = questionAbout(5, () => ({ level: () => 2, stops: () => false }))
    expect(() => split(question)).toThrow('None of 20000 paths got beyond level 2')
  })

  it('refuses a path that does not end', () => {
    expect(() => split(machines(30, 10, Infinity), { maxEvents: 1000 })).toThrow('has not ended after 1000 events')
  })

  it.each<[SplitOptions, string]>([
    [{ effort: 1.5 }, 'The effort is 1.5'],
    [{ levels: [2, 1] }, 'The list of levels is 2, 1'],
    [{ levels: [4] }, 'up to the target, 3'],
    [{ seed: '' }, 'The seed is ""'],
  ])('refuses %o', (options, message) => expect(() => split(jumps(3), options)).toThrow(message))
})

describe('an estimate', () => {
  const stages = [1, 2].map((level) => ({ level, paths: 100 }))
  const plan = { settings: splittingDefaults, stages, barred: [], eventsPerRun: 5, events: 7 }
  const of = (estimates: number[], idealVariance = 0.25): RareEstimate => {
    const one = (p: number): Repetition => ({
      reached: [Math.max(p, 0.01), p],
      idealVariance,
      rejected: 0,
      events: 10,
      simulations: 1,
    })
    return estimateOf(plan, estimates.map(one), 0.95)
  }

  it('has the mean, its error and the cost of plain runs', () => {
    const { probability, relativeError, events, plainEvents, interval, warnings } = of([1e-4, 2e-4, 3e-4])
    expect([probability * 1e4, relativeError! ** 2, events]).toEqual([expect.closeTo(2), expect.closeTo(1 / 12), 37])
    expect(plainEvents).toBeCloseTo((5 * 0.9998 * 12) / 2e-4)
    // Student's quantile for two degrees of freedom is 4.3027.
    expect(Math.log(probability / interval![0])).toBeCloseTo(4.3027 / Math.sqrt(12), 3)
    expect(interval![1] / probability).toBeGreaterThan(probability / interval![0])
    expect(warnings).toEqual([])
  })

  it('has no interval if no path reached the target', () => {
    const { interval, warnings } = of([0, 0, 0])
    expect(interval).toBeUndefined()
    expect(warnings.join()).toMatch(/need not be 0.*level 1, about 1e-2/)
  })

  it('has an interval of some width if all paths reached the target', () => {
    expect(of([1, 1, 1], 0).interval).toEqual([expect.closeTo(0.9878, 4), 1])
  })

  it('blames the level for a variance far above the ideal one', () => {
    expect(of([1e-4, 2e-4, 3e-4], 0.01).warnings.join()).toContain('25 times that of an ideal level')
  })
})

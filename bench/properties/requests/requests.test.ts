import seedrandom from 'seedrandom'
import { describe, expect, it } from 'vitest'
import { ask } from './ask.ts'
import { findingsIn, missedLimits, score } from './scoring.ts'
import { simulatedTruth, truthOf } from './truth.ts'

const SEED = 'build-1'

it.each([
  ['an ample run without a waiting room', 0, ['organisation', 'pool', 'system']],
  ['a slight overload', 23, ['queueing', 'protocol', 'process']],
  ['highly variable work', 28, ['rpc']],
  ['a static ring after a warm-up', 12, ['lookups']],
  ['downloads that outlast the run', 124, ['downloads']],
])('gives no silent wrong answer and no false alarm for %s', async (_, number, routes) => {
  const { answers, errors } = await ask(SEED, number, routes)
  expect([...errors, ...findingsIn(answers)]).toEqual([])
  expect(new Set(answers.map(({ route }) => route))).toEqual(new Set(routes))
})

it.each([
  ['abandoned work at the processor of a node', 'january', 13, 'protocol'],
  ['a long queue before its first time-out', 'january', 45, 'process'],
  ['a queue at a load of 99 %', 'unseen-m', 48, 'protocol'],
])('flags a throughput that %s will bring down', async (_, seed, number, route) => {
  const { answers } = await ask(seed, number, [route])
  expect(answers.find(({ text }) => text.includes('throughput'))).toMatchObject({ isWrong: true, isFlagged: true })
})

it('flags a slow queue whose course turns back in all runs by chance', async () => {
  const { answers } = await ask('unseen-m', 20, ['protocol'])
  expect(answers.map(({ isFlagged }) => isFlagged)).toEqual([true, true, true, true])
})

describe('the reference simulation', () => {
  const link = { latency: 0, loss: 0, timeout: Infinity }
  const mm1 = { servers: 1, meanWork: 1, cv: 1, rate: 0.5, load: 0.5, clients: 0, think: 0, queueLimit: Infinity }

  it.each([
    ['Erlang C', { servers: 2, rate: 1 }, { mean: 4 / 3, throughput: 1 }],
    ['Pollaczek-Khinchine', { cv: 0.5 }, { mean: 1.625 }],
    // 0 to 3 requests are present with probabilities 8, 4, 2 and 1 in 15.
    ['M/M/1/K', { queueLimit: 2 }, { mean: 11 / 7, success: 14 / 15 }],
    ['a single client', { clients: 1, think: 2 }, { p99: Math.log(100), throughput: 1 / 3 }],
  ])('agrees with the formula for %s', (_, setting, values) => {
    const truths = simulatedTruth({ ...mm1, ...link, ...setting }, seedrandom.alea(SEED))
    // 1 % is at least three standard errors in a million requests.
    for (const [metric, value] of Object.entries(values))
      expect(Math.abs(truths[metric as keyof typeof truths]!.value / value - 1)).toBeLessThan(0.01)
  })

  it('gives way to a formula where there is one', () => {
    const { mean } = truthOf({ ...mm1, ...link, servers: 2, rate: 1 }, seedrandom.alea(SEED))
    expect(mean!.value).toBeCloseTo(4 / 3, 12)
  })
})

describe('the scoring', () => {
  /** Equal answers of 10 ± 1. */
  function answers(count: number, { truth = 10, flags = ['WIDE'], isAmple = true, route = 'pool' } = {}) {
    const row = { metric: 'mean', unit: 's', estimate: 10, low: 9, high: 11, flags }
    const scored = score(row, { value: truth, standardError: 0, tolerance: 0.05 * truth, isAmple })
    return Array.from({ length: count }, () => ({ ...scored, route }))
  }

  it('passes wrong answers that are flagged, and one in 200 that is not', () => {
    const flagged = answers(50, { truth: 13, flags: ['SHORT'] })
    expect(missedLimits([...answers(149), ...flagged, ...answers(1, { truth: 13 })])).toEqual([])
  })

  it.each([
    ['Wrong without a flag:', answers(2, { truth: 13 })],
    ['Wrong without a flag, by rpc:', answers(1, { truth: Infinity, route: 'rpc' })],
    ['False alarms:', answers(2, { flags: ['SHORT'] })],
    ['Right without a flag:', answers(150, { flags: ['SHORT'], isAmple: false })],
  ])('can fail with "%s"', (message, faulty) => {
    expect(missedLimits([...answers(200), ...faulty])).toEqual([expect.stringContaining(message)])
  })
})

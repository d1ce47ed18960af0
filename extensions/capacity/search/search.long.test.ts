import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../../engine/index.ts'
import { defineModel, integer, type Model } from '../../../models/framework/model/definition.ts'
import { recordOf } from '../../../experiments/run/executor/execute-run.ts'
import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { StudyError } from '../../../experiments/study/text/study-error.ts'
import { holding } from '../../../experiments/study/study-object.ts'
import { findCheapest } from './find-cheapest.ts'
import { type CheapestRequest, questionOf } from './read-question.ts'

type Levels = Readonly<Record<'a' | 'b' | 'c' | 'd' | 'e', number>>

interface Setup extends Partial<CheapestRequest> {
  /** The expectation of the metric `y`. */
  readonly mean: (p: Levels) => number
  /** Its standard deviation in a run. */
  readonly noise?: number
  readonly theory?: (p: Levels) => number
  readonly check?: (p: Levels) => string | undefined
  readonly load?: (p: Levels) => number
  readonly content?: object
}

const size = integer({ default: 1, min: 1, unit: 'units', doc: 'A size.' })

/** Searches a model whose metric is a known function plus normal noise. */
async function search({ mean, noise = 0.01, theory, check, load, content, ...words }: Setup) {
  const model = defineModel({
    name: 'test/function',
    title: 'A function with noise',
    source: 'None.',
    parameters: { a: size, b: size, c: size, d: size, e: size },
    metrics: { y: { unit: 's', doc: 'The function.' } },
    run: { horizon: 1, replications: 3 },
    ...(theory && { theory: { y: theory } }),
    ...(check && { check }),
    ...(load && { laws: { load } }),
    build: (sim, p) => () => ({ y: mean(p) + sim.stream('noise').normal(0, noise) }),
  }) as Model
  const source = {
    file: 'test',
    content: { model: model.name, title: 'Test', ...content },
    error: (_: unknown, message: string) => new StudyError(message, 'test'),
    place: () => undefined,
  }
  const question = await questionOf(
    { name: 'test', source, library: holding(model) },
    { minimise: '2 * a + b', until: 'y <= 1', ...words },
  )
  const executor: Executor = {
    async *execute(specs) {
      for (const spec of [...specs].reverse()) yield await recordOf(async () => model, spec)
    },
  }
  const { searches, total } = await findCheapest(question, { executor })
  const answers = searches.map(({ space, answer }) => answer && space.levelsOf(answer.design))
  return { found: searches[0]!, answer: answers[0], answers, total }
}

const vary = { a: '1..20', b: '1..20' }
/** At most 1 from a = 4 and b = 7 on, with a margin of 12 % or more on either side. */
const corner = ({ a, b }: Levels): number => Math.max(3.5 / a, 6 / b + (b < 7 ? 0.15 : 0))

describe('the search for the cheapest design', () => {
  it('finds the corner of the feasible designs with fewer runs than a quarter of their number', async () => {
    const { answer, total, found } = await search({ mean: corner, vary })
    expect(answer).toEqual({ a: 4, b: 7 })
    expect(total).toBeLessThan(100)
    expect(found.answer!.runs.length).toBeGreaterThanOrEqual(10)
  })

  it('agrees with an enumeration for monotone functions and costs that are not linear', async () => {
    const random = new RandomStream('functions', 'weights')
    const costs: [string, (p: Levels) => number][] = [
      ['a * (1 + b) + 3 * c', ({ a, b, c }) => a * (1 + b) + 3 * c],
      ['5 * ceil(a / 3) + sqrt(b) + c ** 2', ({ a, b, c }) => 5 * Math.ceil(a / 3) + Math.sqrt(b) + c * c],
      ['(a >= 5 ? a : 2 * a) + b + c', ({ a, b, c }) => (a >= 5 ? a : 2 * a) + b + c],
    ]
    const all = Array.from({ length: 512 }, (_, i) => ({
      a: 1 + (i % 8),
      b: 1 + ((i >> 3) % 8),
      c: 1 + (i >> 6),
      d: 1,
      e: 1,
    }))
    for (const [minimise, cost] of costs) {
      const [u, v, w] = [0, 1, 2].map(() => random.uniform(0.5, 2.5)) as [number, number, number]
      const mean = ({ a, b, c }: Levels): number => u / a + v / b + w / c
      const { found } = await search({ mean, noise: 0, minimise, vary: { a: '1..8', b: '1..8', c: '1..8' } })
      expect(found.answer!.cost).toBeCloseTo(Math.min(...all.filter((p) => mean(p) <= 1).map(cost)), 9)
    }
  })

  it('searches five factors of fifty levels without listing them', async () => {
    const mean = ({ a, b, c, d, e }: Levels): number => (a >= 9 && b >= 30 && c >= 2 && d >= 17 && e >= 44 ? 0.5 : 2)
    const levels = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [name, '1..50']))
    const { answer, total } = await search({ mean, noise: 0, minimise: 'a + b + c + d + e', vary: levels })
    expect(answer).toEqual({ a: 9, b: 30, c: 2, d: 17, e: 44 })
    expect(total).toBeLessThan(500)
  })

  it('notices that more is worse, and finds the good levels between the bad ones', async () => {
    const mean = (p: Levels): number => Math.max(corner(p), p.b / 9)
    const { answer, found } = await search({ mean, vary })
    expect(answer).toEqual({ a: 4, b: 7 })
    expect(found.space.isOrdered).toEqual([true, false])
  })

  it('finds an isolated good design only where it is exhaustive', async () => {
    const mean = (p: Levels): number => (p.a === 1 && p.b === 2 ? 0.5 : corner(p))
    expect((await search({ mean, vary })).answer).toEqual({ a: 4, b: 7 })
    expect((await search({ mean, vary, exhaustive: true })).answer).toEqual({ a: 1, b: 2 })
  })

  it('saves runs with a right formula, and is not misled by a wrong one', async () => {
    const plain = await search({ mean: corner, vary })
    const right = await search({ mean: corner, theory: corner, vary })
    expect(right.total).toBeLessThan(plain.total)
    for (const factor of [0.3, 3])
      expect((await search({ mean: corner, theory: (p) => factor * corner(p), vary })).answer).toEqual({ a: 4, b: 7 })
  })

  it('does not take a metric that never varies for proof against its formula', async () => {
    const { found, answer } = await search({
      mean: () => 0,
      noise: 0,
      theory: ({ a }) => 1.5 / a,
      minimise: 'a',
      atMost: 10,
    })
    expect([answer, found.trials[0]!.verdict]).toEqual([{ a: 2 }, 'undecided'])
  })

  it('runs no overloaded design', async () => {
    const { found, answer } = await search({ mean: corner, load: ({ a }) => 3.5 / a, vary })
    expect(answer).toEqual({ a: 4, b: 7 })
    expect(found.trials.filter(({ design, runs }) => design[0]! < 3 && runs.length > 0)).toEqual([])
  })

  it('leaves out designs that the model refuses, or "where" or "skip" exclude', async () => {
    const check = ({ a, b }: Levels): string | undefined => (b % a === 0 ? undefined : 'b is no multiple of a.')
    expect((await search({ mean: corner, check, vary })).answer).toEqual({ a: 4, b: 8 })
    const content = { where: 'a != 4', skip: [{ b: 7 }] }
    expect((await search({ mean: corner, content, vary })).answer).toEqual({ a: 5, b: 8 })
  })

  it('gives an answer for each level of a factor that is not in the cost', async () => {
    const { answers } = await search({
      mean: ({ a, c }) => c / (a + 0.5),
      minimise: 'a',
      content: { vary: { c: [3, 6] } },
    })
    expect(answers).toEqual([{ a: 3 }, { a: 6 }])
  })

  it('extends a default range beyond its edge, but not where that does not help', async () => {
    expect((await search({ mean: ({ a }) => 70.5 / a, noise: 0, minimise: 'a' })).answer).toEqual({ a: 71 })
    // A cheaper design lies beyond the edge although the first answer is not at it.
    const beyond = await search({ mean: ({ a, b }) => (a >= 5 || b >= 20 ? 0.5 : 2), minimise: '10 * a + b' })
    expect(beyond.answer).toEqual({ a: 1, b: 20 })
    const { answer, found } = await search({ mean: () => 2 })
    expect([answer, found.space.counts]).toEqual([undefined, [16, 16]])
  })

  it('takes the tie with most to spare', async () => {
    const mean = ({ a, b }: Levels): number => (a + b < 6 ? 2 : 0.5 + 0.1 * Math.abs(a - 3))
    expect((await search({ mean, minimise: 'a + b', vary })).answer).toEqual({ a: 3, b: 3 })
  })

  it('searches downwards where the cost falls, and through the variables of derive', async () => {
    const content = { derive: { profit: '3 * a' } }
    const { answer } = await search({ mean: ({ a }) => a / 7.5, minimise: '-profit', vary: { a: '1..20' }, content })
    expect(answer).toEqual({ a: 7 })
  })

  it('leaves a design undecided when its replications are used up', async () => {
    const { found, answer } = await search({
      mean: ({ a }) => (a === 1 ? 1 : 0),
      noise: 0.2,
      minimise: 'a',
      atMost: 12,
      within: '1%',
    })
    expect([answer, found.trials[0]!.verdict, found.trials[0]!.runs.length]).toEqual([{ a: 2 }, 'undecided', 12])
  })
})

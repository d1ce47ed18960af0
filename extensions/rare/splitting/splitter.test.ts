import { describe, expect, it } from 'vitest'
import { average } from '../../../analysis/statistics/moments.ts'
import { math, type RandomStream, type Simulation } from '../../../engine/index.ts'
import { onRunEnd } from '../../../models/framework/metrics/run-end.ts'
import { fixedEffort } from './repetition.ts'
import { pilot } from './pilot.ts'
import { type RareQuestion, splittingDefaults } from './question.ts'
import { Splitter } from './splitter.ts'
import { machines, questionAbout } from './testing/questions.ts'

/** As a pilot would find: the work is no multiple of the delay that is scheduled next. */
const barred = ['work: uniform, scaled']

const splitterOf = (question: RareQuestion, memory?: number): Splitter =>
  new Splitter(question, { settings: splittingDefaults, barred }, 'test', memory)

/** The last levels of clones of a path that has reached level 1. */
function endsOfClones(question: RareQuestion, count: number): number[] {
  const splitter = splitterOf(question)
  let state = splitter.advance(splitter.start(), 1)
  while (state.level !== 1) state = splitter.advance(splitter.start(), 1)
  return Array.from({ length: count }, () => splitter.advance(splitter.clone(state), Infinity).level)
}

/** The level is 1 from 2 s on, and the time of an event once that has come. */
const clock = (draw: (stream: RandomStream) => number): RareQuestion =>
  questionAbout(Infinity, (sim) => {
    let level = 0
    sim.schedule(draw(sim.stream('life')), () => {
      level = sim.now < 2 ? -1 : sim.now
      sim.stop()
    })
    sim.schedule(2, () => (level = 1))
    return { level: () => level }
  })

describe('a clone', () => {
  // The means of the times that exceed 2 s; 400 clones know them to about 2 %.
  it.each<[string, (stream: RandomStream) => number, number]>([
    ['exponential', (stream) => stream.exponential(1), 3],
    ['scaled', (stream) => stream.exponential(3) / 3, 3],
    ['uniform', (stream) => stream.uniform(1, 4), 3],
    ['Pareto', (stream) => stream.pareto(5, 1.5), 2.5],
    ['Erlang', (stream) => stream.erlang(2, 2), 10 / 3],
  ])('redraws a pending %s time, given that it has not come yet', (_, draw, mean) => {
    const ends = endsOfClones(clock(draw), 400)
    expect(new Set(ends).size).toBe(400)
    expect(ends.every((end) => end > 2)).toBe(true)
    expect(Math.abs(average(ends) / mean - 1)).toBeLessThan(0.06)
  })

  /** A number is drawn at the start, and is the level from 3 s on. */
  const drawnEarly = (isUsed: boolean): RareQuestion =>
    questionAbout(Infinity, (sim) => {
      const work = sim.stream('work').uniform(2, 3)
      let level = 0
      sim.schedule(0.5, () => sim.schedule(isUsed ? work / 10 + 0.1 : 0.5, () => (level = 1)))
      sim.schedule(3, () => (level = work))
      return { level: () => level }
    })

  it('redraws what was drawn in advance', () => {
    expect(new Set(endsOfClones(drawnEarly(false), 20)).size).toBe(20)
  })

  it('redraws queued work whose time is a multiple of it', () => {
    const question = questionAbout(Infinity, (sim) => {
      const sizes = Array.from({ length: 3 }, () => sim.stream('sizes').uniform(1000, 2000))
      let level = -1
      const serve = (): void => void sim.schedule(sizes.pop()! / 1000, done)
      const done = (): void => (++level < 2 ? serve() : void (level = sim.now))
      serve()
      return { level: () => level }
    })
    expect(new Set(endsOfClones(question, 20)).size).toBe(20)
  })

  it('keeps what its past depends on', () => {
    expect(new Set(endsOfClones(drawnEarly(true), 20)).size).toBe(1)
  })

  it('has new numbers in streams that are made later', () => {
    const question = questionAbout(Infinity, (sim) => {
      let level = 0
      sim.schedule(1, () => (level = 1))
      sim.schedule(2, () => (level = 2 + sim.stream('late').uniform01()))
      return { level: () => level }
    })
    expect(new Set(endsOfClones(question, 20)).size).toBe(20)
  })
})

describe('a path', () => {
  const steps = (levels: Record<number, number[]>, more: Partial<RareQuestion> = {}): number => {
    const question = questionAbout(Infinity, (sim) => {
      let level = 0
      for (const [time, values] of Object.entries(levels))
        for (const value of values) sim.schedule(Number(time), () => (level = value))
      return { level: () => level, stops: () => level === 0 }
    })
    const splitter = splitterOf({ ...question, ...more })
    return splitter.advance(splitter.start(), Infinity).level
  }

  it('ignores a level that lasts no time', () => expect(steps({ 1: [5, 1], 2: [2] })).toBe(2))
  it('ends when its stop condition comes true again', () => expect(steps({ 1: [0], 2: [1], 3: [0], 4: [7] })).toBe(1))
  it('ends before its time limit', () => expect(steps({ 1: [1], 2: [2] }, { horizon: 2 })).toBe(1))
  it('has no level during the warm-up', () => expect(steps({ 1: [9], 2: [1], 4: [3] }, { warmUp: 3 })).toBe(3))
})

describe('the simulations that are kept', () => {
  const stages = [2, 3, 4].map((level) => ({ level, paths: 30 }))

  it('save events and change no result', () => {
    const [kept, replayed] = [undefined, 0].map((memory) => {
      const splitter = splitterOf(machines(4, 1), memory)
      return { ...fixedEffort(splitter, stages), events: splitter.events }
    })
    expect(kept!.reached.at(-1)).toBeGreaterThan(0)
    expect(kept!.reached).toEqual(replayed!.reached)
    expect(kept!.events).toBeLessThan(replayed!.events)
  })

  it('are all closed in the end', () => {
    const open = new Set<Simulation>()
    const begins = (sim: Simulation): void => {
      open.add(sim)
      onRunEnd(sim, { close: () => open.delete(sim) })
    }
    const splitter = splitterOf({ ...machines(4, 1), begins })
    fixedEffort(splitter, stages)
    splitter.close()
    expect(open.size).toBe(0)
  })
})

describe('the pilot', () => {
  it('bars the variates that only seem hidden', () => {
    const question = questionAbout(6, (sim) => {
      let level = 0
      const step = (): void => {
        level += sim.stream('coin').bernoulli(0.5) ? 1 : -level
        sim.schedule(math.exp(sim.stream('size').normal(0, 1)), step)
      }
      sim.schedule(1, step)
      return { level: () => level, stops: () => level === 0 }
    })
    expect(pilot(question, splittingDefaults).barred).toEqual(
      expect.arrayContaining(['coin: uniform01, fresh', 'size: normal, scaled']),
    )
  })

  it('finds a model that keeps state between runs', () => {
    let runs = 0
    const question = questionAbout(1, (sim) => {
      sim.schedule(++runs, () => {})
      return { level: () => 0 }
    })
    expect(() => pilot(question, splittingDefaults)).toThrow(/ran differently when it was replayed/)
  })
})

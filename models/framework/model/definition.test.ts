import { describe, expect, expectTypeOf, it } from 'vitest'
import { metricNamed } from '../metrics/percentiles.ts'
import { type Model, type Resolved, boolean, choice, defineModel, integer, real } from './definition.ts'

const sound = {
  name: 'test/clock',
  title: 'Clock',
  source: 'none',
  parameters: {
    period: real({ default: '10ms', unit: 's', above: 0, doc: 'Time between ticks.' }),
    hands: integer({ default: 2, unit: 'hands', min: 1, doc: 'Number of hands.' }),
    style: choice(['analogue', 'digital'], { default: 'digital', doc: 'Looks.' }),
    loud: boolean({ default: false, doc: 'Whether it ticks aloud.' }),
  },
  metrics: { ticks: { unit: 'ticks', doc: 'Number of ticks.' } },
  run: { horizon: 10, replications: 2 },
  build: () => () => ({ ticks: 1 }),
} as const satisfies Model

/** The declaration with something replaced by what the type system would reject. */
const broken =
  (change: object): (() => unknown) =>
  () =>
    defineModel({ ...sound, ...change } as Model)

describe('defineModel', () => {
  it('returns a sound declaration as it is', () => {
    expect(defineModel(sound)).toBe(sound)
  })

  it('takes a run length with units, as a study does', () => {
    const run = { warmUp: '10ms', horizon: '2min', confidence: '99%', replications: 2 }
    expect(defineModel({ ...sound, run }).run).toEqual({
      warmUp: 0.01,
      horizon: 120,
      confidence: 0.99,
      replications: 2,
    })
    expect(broken({ run: { ...run, horizon: '2kB' } })).toThrow(/run: .*2kB/)
  })

  it.each(['p99.9Wait', 'web.waitP99.9'])('takes the metric %s, and reads other percentiles from it', (name) => {
    const metrics = { [name]: { unit: 's', doc: 'Tail.', quantile: 0.999 } }
    expect(broken({ metrics })).not.toThrow()
    expect(metricNamed(metrics, name.replace('99.9', '50'))).toMatchObject({ of: name, quantile: 0.5 })
  })

  it('takes names with dots, as the parts of a system have them, also beside the name of the part', () => {
    const parameters = {
      web: integer({ default: 2, unit: 'servers', min: 1, doc: 'Servers.' }),
      'web.copies': integer({ default: 2, unit: 'copies', min: 1, doc: 'Copies.' }),
    }
    expect(broken({ parameters, metrics: { 'web.seed': { unit: '1', doc: 'Seed.' } } })).not.toThrow()
  })

  it.each([
    [{ thoery: {} }, 'the model has no "thoery". Did you mean "theory"?'],
    [{ laws: { queue: () => [] } }, 'laws has no "queue". Did you mean "queues"?'],
    [{ run: { horizon: 10, replications: 2, warmup: 1 } }, 'run has no "warmup". Did you mean "warmUp"?'],
    [{ metrics: { ticks: { unit: 'ticks', doc: 'Ticks.', bets: 'largest' } } }, 'has no "bets". Did you mean "best"?'],
  ])('refuses keys that nobody reads: %o', (change, problem) => expect(broken(change)).toThrow(problem))

  it('refuses options of parameters that nobody reads', () => {
    const slip = { default: 2, unit: 'hands', doc: 'Hands.', mini: 1 }
    expect(() => integer(slip)).toThrow('integer has no option "mini". Did you mean "min"?')
    expect(() => real(slip)).toThrow('real has no option "mini".')
  })

  it.each(['web.', '.copies', 'web..copies', 'web.Copies', 'web.1', 'web.copy_1'])('refuses the name %s', (name) => {
    const parameters = { [name]: integer({ default: 2, unit: 'copies', min: 1, doc: 'Copies.' }) }
    expect(broken({ parameters })).toThrow(`parameter "${name}": expected a camelCase name of letters and digits, or`)
  })

  it('types the parameters that build receives by their declarations', () => {
    expectTypeOf<Resolved<typeof sound.parameters>>().toEqualTypeOf<{
      readonly period: number
      readonly hands: number
      readonly style: 'analogue' | 'digital'
      readonly loud: boolean
    }>()
  })

  it('types the responses by the metrics', () => {
    // @ts-expect-error the metric is called ticks
    expect(() => defineModel({ ...sound, build: () => () => ({ tocks: 1 }) })).not.toThrow()
  })

  it('gives a model that can be used wherever any model can', () => {
    expectTypeOf(defineModel(sound)).toExtend<Model>()
  })

  it.each<[problem: string, change: object, message: string]>([
    ['a name without area', { name: 'clock' }, 'name "clock": expected area/name in lower case'],
    ['an empty title', { title: ' ' }, 'title is empty'],
    ['an empty source', { source: '' }, 'source is empty'],
    [
      'a parameter that is not camelCase',
      { parameters: { tick_period: real({ default: 1, unit: 's', doc: 'Period.' }) } },
      'parameter "tick_period": expected a camelCase name',
    ],
    [
      'a parameter named like a column',
      { parameters: { seed: real({ default: 1, unit: 'seeds', doc: 'Seed.' }) } },
      'parameter "seed": the result files have a column of this name',
    ],
    [
      'a parameter without doc',
      { parameters: { period: real({ default: 1, unit: 's', doc: '' }) } },
      'parameter "period": doc is empty',
    ],
    [
      'a parameter in a unit that is not a base unit',
      { parameters: { period: real({ default: 1, unit: 'ms', doc: 'Period.' }) } },
      'parameter "period": unit "ms" is not a base unit; use "s"',
    ],
    [
      'a default outside its own range',
      { parameters: { hands: integer({ default: 0, unit: 'hands', min: 1, doc: 'Hands.' }) } },
      'parameter "hands": its default is not acceptable: 0: expected an integer >= 1 (unit hands).',
    ],
    ['a metric without unit', { metrics: { ticks: { unit: '', doc: 'Ticks.' } } }, 'metric "ticks": unit is empty'],
    [
      'a metric named like a parameter',
      { metrics: { period: { unit: 's', doc: 'Period.' } } },
      'metric "period": a parameter has this name too',
    ],
    ['no metric at all', { metrics: {} }, 'metrics are empty'],
    ['theory of an unknown metric', { theory: { tocks: () => 1 } }, 'theory "tocks": there is no metric of this name'],
    [
      'a horizon inside the warm-up',
      { run: { warmUp: 10, horizon: 5, replications: 2 } },
      'run: Horizon is 5 s with a warm-up',
    ],
  ])('rejects %s', (_, change, message) => {
    expect(broken(change)).toThrow(message)
  })

  it('lists all problems at once', () => {
    expect(broken({ title: '', source: '' })).toThrow(/title is empty.*\n.*source is empty/)
  })
})

import { describe, expect, it, vi } from 'vitest'
import { runsText } from '../../analysis/csv/runs-text.ts'
import { defineModel, integer } from '../../models/framework/model/definition.ts'
import { replicate, simulate, sweep, validate } from './index.ts'

const dice = defineModel({
  name: 'play/dice',
  title: 'Dice',
  source: 'Huygens',
  parameters: { sides: integer({ default: 6, unit: 'sides', min: 1, doc: 'Sides of a die.' }) },
  metrics: { mean: { unit: '1', doc: 'Mean of a hundred throws.' } },
  theory: { mean: (p) => (p.sides + 1) / 2 },
  run: { horizon: 1, replications: 5 },
  build(sim, { sides }) {
    const throws = sim.stream('throws')
    const tally = sim.tally('throws')
    if (sides === 13) throw new Error('unlucky')
    for (let i = 0; i < 100; i++) tally.record(throws.integer(1, sides))
    return () => ({ mean: tally.mean })
  },
})

describe('a program', () => {
  it('runs a model object with what the model says, or otherwise', () => {
    const one = simulate(dice)
    expect(one.responses.mean).toBe(simulate(dice, { seed: '1', replication: 0 }).responses.mean)
    expect(one.responses.mean).not.toBe(simulate(dice, { replication: 1 }).responses.mean)
    expect(simulate(dice, { parameters: { sides: 1 } }).responses).toEqual({ mean: 1 })
  })

  it('replicates a setting, and has an interval that holds the mean', async () => {
    const results = await replicate(dice, { parameters: { sides: 20 }, replications: 40, seed: 'many' })
    const { low, high, replications } = results.estimate('mean')
    expect([low < 10.5, high > 10.5, replications]).toEqual([true, true, 40])
  })

  it('sweeps a study that it makes, and hears of each run', async () => {
    const heard: number[] = []
    const study = {
      model: dice,
      vary: { sides: [2, 6] },
      charts: [{ id: 'dice', kind: 'line', x: 'sides', y: 'mean' }],
    }
    const results = await sweep(study as Parameters<typeof sweep>[0], { onRun: (_, done) => heard.push(done) })
    expect(heard).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
    expect(results.estimate('mean', { sides: 6 }).estimate).toBeGreaterThan(3)
    expect(results.csv('runs')).toBe(runsText(results.description, results.runs))
    const chart = await results.chart()
    expect(String(chart)).toMatch(/^<svg /)
    expect((chart as unknown as Record<symbol, () => object>)[Symbol.for('Jupyter.display')]!()).toMatchObject({
      'image/svg+xml': chart.svg,
    })
    expect(() => results.estimate('mean')).toThrow('There are 2 estimates of mean; expected the levels of one design')
    await expect(results.chart('no')).rejects.toThrow('There is no chart "no" in the study; it has: dice.')
  })

  it('sweeps a system that it describes', async () => {
    const results = await sweep({
      system: {
        clients: { part: 'open-clients', rate: '50/s', calls: 'web' },
        web: { part: 'station', work: 'exponential(10ms)' },
      },
      vary: { 'web.servers': [1, 2] },
      run: { warmUp: 1, horizon: 50, replications: 3 },
    })
    const latency = (servers: number): number =>
      results.estimate('clients.meanLatency', { 'web.servers': servers }).estimate
    expect(latency(1)).toBeGreaterThan(1.3 * latency(2))
  })

  it('draws metrics over time where the study asks for them', async () => {
    const tap = defineModel({
      name: 'play/tap',
      title: 'A tap that drips twice, then once a second',
      source: 'our own',
      parameters: {},
      metrics: { drops: { unit: '1/s', doc: 'Drops per second.' } },
      run: { horizon: 4, replications: 3 },
      build(sim) {
        const drops = sim.counter('drops')
        for (const time of [0.2, 0.7, 1.2, 1.7, 2.5, 3.5, 4.5]) sim.schedule(time, () => drops.increment())
        return () => ({ drops: drops.rate })
      },
    })
    const results = await sweep({
      model: tap,
      run: { horizon: 4, replications: 3, series: { intervals: 2, replications: 1 } },
      charts: [{ id: 'time', kind: 'timeseries', x: 'time', y: 'drops' }],
    })
    const rows = results.csv('series').trim().split('\n').slice(1)
    expect(rows.map((row) => row.split(',').slice(-2))).toEqual([
      ['2', '2'],
      ['4', '1'],
    ])
    expect(String(await results.chart())).toMatch(/^<svg /)
  })

  it('is told the name of an option that it misspells', async () => {
    const wrong = { replication: 3 } as object
    await expect(replicate(dice, wrong)).rejects.toThrow(
      'replicate has no option "replication". Did you mean "replications"? It takes jobs,',
    )
    await expect(sweep({ model: dice }, { onrun: () => {} } as object)).rejects.toThrow('Did you mean "onRun"?')
    await expect(validate([], { job: 2 } as object)).rejects.toThrow('Did you mean "jobs"?')
    expect(() => simulate(dice, { horizn: 3 } as object)).toThrow(
      'simulate has no option "horizn". Did you mean "horizon"?',
    )
    const results = await replicate(dice, { replications: 2 })
    expect(() => results.estimate('meen' as 'mean')).toThrow('no metric "meen". Did you mean "mean"? They have: mean.')
    expect(() => results.estimate('mean', { sides: 6 })).toThrow('no factor "sides". They have: none.')
    const chart = { kind: 'line', x: 'sides', y: 'mean', logScale: true } as const
    await expect(results.chart(chart)).rejects.toThrow('chart has no option "logScale".')
  })

  it('is told what is wrong, and may stop', async () => {
    // @ts-expect-error
    await expect(sweep({ model: dice, vary: { side: [1] } })).rejects.toThrow('Did you mean "sides"?')
    await expect(sweep({ model: dice }, { jobs: 2 })).rejects.toThrow('a model object runs in this thread')
    const signal = AbortSignal.abort(new Error('enough'))
    await expect(replicate(dice, { signal })).rejects.toThrow('enough')
    const { runs } = await replicate(dice, { parameters: { sides: 13 } })
    expect(runs.map(({ error }) => error?.includes('unlucky'))).toEqual([true, true, true, true, true])
  })
})

describe('two studies of one name', () => {
  it('that run at the same time each have their own system in their threads', async () => {
    const clients = { part: 'open-clients', rate: 1, calls: 'first' }
    const station = { part: 'station', servers: 100, work: '1s' }
    const run = { warmUp: 0, horizon: 20, replications: 2 }
    const latency = async (calls: object) => {
      const system = { clients, first: { ...station, ...calls }, second: station }
      const results = await sweep({ system, run } as never, { jobs: 2 })
      return results.estimate('clients.meanLatency').estimate
    }
    const [once, twice] = await Promise.all([{ calls: 'second' }, { calls: ['second', 'second'] }].map(latency))
    expect(once).toBeCloseTo(2, 9)
    expect(twice).toBeCloseTo(3, 9)
  })
})

it('a program is warned once if all levels of a factor give identical runs', async () => {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  // A single caller never needs a second CPU.
  const vary = { clientCpus: [1, 2], latency: ['1ms', '2ms'] }
  await sweep({ model: 'rpc/call', vary, run: { warmUp: 0, horizon: 1, replications: 2 } })
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^Warning: All levels of clientCpus give identical runs/)]])
})

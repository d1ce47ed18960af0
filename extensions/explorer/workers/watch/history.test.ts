import { describe, expect, it } from 'vitest'
import { average } from '../../../../analysis/statistics/moments.ts'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import firewall from '../../../../models/network/firewall/model.ts'
import tcp from '../../../../models/network/tcp-transfer/model.ts'
import epidemic from '../../../../models/p2p/epidemic/model.ts'
import mmc from '../../../../models/queueing/mmc/model.ts'
import { simulate } from '../../../../models/framework/model/simulate.ts'
import { type History, historyOf } from './history.ts'

const specOf = (model: Model, horizon: number, parameters: Readonly<Record<string, PlainValue>> = {}) => {
  const run = { parameters, seed: '7', replication: 2, warmUp: horizon < Infinity ? horizon / 4 : 0, horizon }
  return { ...run, id: '', study: '', model: model.name, point: '' }
}

const valuesOf = ({ statistics }: History, wanted: string): readonly number[] =>
  statistics.find(({ name }) => name === wanted)!.values

describe('the history of a run', () => {
  it('has intervals from time 0, and those after the warm-up average to the results of the run', () => {
    const spec = specOf(mmc as Model, 120)
    const history = historyOf(mmc as Model, spec)
    const { responses, events } = simulate(mmc as Model, spec)
    expect(history).toMatchObject({ end: 120, done: 120, events, isCumulative: false })
    const measured = (name: string): number => average(valuesOf(history, name).slice(30))
    expect(measured('utilisation')).toBeCloseTo(responses['utilisation']!, 12)
    expect(measured('servers.queue')).toBeCloseTo(responses['meanQueueLength']!, 12)
    expect(measured('departures')).toBeCloseTo(responses['throughput']!, 12)
  })

  it('is as long as a run that ends by itself, and ends with its results', () => {
    const spec = specOf(epidemic as Model, Infinity)
    const history = historyOf(epidemic as Model, spec)
    const { responses, events } = simulate(epidemic as Model, spec)
    // One cycle a second.
    expect(history).toMatchObject({ end: events, events, isCumulative: true })
    expect(valuesOf(history, 'residue')[0]).toBeGreaterThan(0.99)
    expect(valuesOf(history, 'residue').at(-1)).toBe(responses['residue'])
  })

  it('counts the messages of a model whose metrics are known at its end alone', () => {
    const history = historyOf(tcp as Model, specOf(tcp as Model, Infinity))
    expect(valuesOf(history, 'latency').filter((value) => !Number.isNaN(value))).toHaveLength(1)
    const rates = valuesOf(history, 'messages sent')
    // Slow start.
    expect(average(rates.slice(60))).toBeGreaterThan(2 * average(rates.slice(0, 60)))
  })

  it('does not add to the load of a firewall with each interval', () => {
    const history = historyOf(firewall as Model, specOf(firewall as Model, 0.12, { packets: '10000/s' }))
    expect(history.events).toBeLessThan(1500)
  })

  it('names the run and the time of a failure', () => {
    const build: Model['build'] = (sim, p) => {
      sim.schedule(3, () => JSON.parse('{'))
      return (mmc as Model).build(sim, p)
    }
    expect(() => historyOf({ ...(mmc as Model), build }, specOf(mmc as Model, 10))).toThrow(/replication 2\) at t=3 s/)
  })
})

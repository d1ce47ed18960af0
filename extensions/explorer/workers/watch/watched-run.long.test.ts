import { describe, expect, it } from 'vitest'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import chord from '../../../../models/p2p/chord/model.ts'
import mmc from '../../../../models/queueing/mmc/model.ts'
import retry from '../../../../models/parts/retry/model.ts'
import { simulate } from '../../../../models/framework/model/simulate.ts'
import { WatchedRun } from './watched-run.ts'

const specOf = (model: Model, horizon: number, parameters: Readonly<Record<string, PlainValue>> = {}) => {
  const run = { parameters, seed: '7', replication: 2, warmUp: horizon < Infinity ? horizon / 5 : 0, horizon }
  return { ...run, id: '', study: '', model: model.name, point: '' }
}

const end = { time: Infinity }
const nothing = { from: 0 }

describe('a run that is watched', () => {
  it.each<[Model, number, Readonly<Record<string, PlainValue>>]>([
    [mmc as Model, 60, {}],
    [retry as Model, 5, {}],
    // It ends itself, while others are still to come.
    [chord as Model, Infinity, { nodes: 64, lookups: 40, protocol: 'running', churn: true, lifetime: '10s' }],
  ])('finds the same as one that nobody looks at, however it is divided: %#', (model, horizon, parameters) => {
    const spec = specOf(model, horizon, parameters)
    const watched = new WatchedRun(model, spec)
    for (let event = 1; event < 100; event += 7) expect(watched.go({ event }, undefined, Infinity)).toBe(true)
    for (let i = 1; i < 9; i++) watched.go({ time: watched.time * 1.1 }, undefined, Infinity)
    watched.go(end, undefined, Infinity)
    expect(watched.frame(true, nothing).problem).toBeUndefined()
    expect(watched.frame(true, nothing).result).toEqual(simulate(model, spec).responses)
  })

  it('stands where it was sent: after all events up to a time, or after so many', () => {
    const watched = new WatchedRun(mmc as Model, specOf(mmc as Model, 60))
    watched.go({ event: 17 }, undefined, Infinity)
    expect(watched.frame(true, nothing).events).toBe(17)
    watched.go({ time: 30 }, undefined, Infinity)
    const { time, next } = watched.frame(true, nothing)
    expect(time).toBeLessThanOrEqual(30)
    expect(next).toBeGreaterThan(30)
  })

  it('stops in the event after which a condition holds', () => {
    const watched = new WatchedRun(mmc as Model, specOf(mmc as Model, 600))
    expect(watched.go(end, { monitor: 'servers.queue', is: '>', value: 3 }, Infinity)).toBe(true)
    const { isStopped, monitors } = watched.frame(true, nothing)
    expect(isStopped).toBe(true)
    expect(monitors.find(({ name }) => name === 'servers.queue')!.value).toBe(4)
  })

  it('stops for a percentile too', () => {
    const watched = new WatchedRun(mmc as Model, specOf(mmc as Model, 600))
    watched.go(end, { monitor: 'time in system, 99th percentile', is: '>', value: 5 }, Infinity)
    const { isStopped, time } = watched.frame(true, nothing)
    expect(isStopped).toBe(true)
    expect(time).toBeLessThan(600)
  })
})

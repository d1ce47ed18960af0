import { describe, expect, it } from 'vitest'
import type { System } from '../../../models/framework/model/description.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { system } from '../../../models/parts/index.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { disturbancesOf, faultEntries } from './disturbances.ts'

const horizon = 100

function runWith(faults: System['faults'] = 'none', parameters: object = {}) {
  const parts = { clients: { part: 'open-clients', rate: 50, calls: 'web' }, web: { part: 'station', work: 0.0001 } }
  const model = system({ name: 'test/disturbed', title: 'Disturbed', parts, faults })
  const { values } = resolveParameters(model, { ...parameters })
  const spec = { parameters: values, seed: 'disturbed', replication: 3, warmUp: 0, horizon }
  const disturbances = disturbancesOf(model, spec as RunSpec)
  const windows = disturbances.flatMap((one) => one.windows.map(({ from, until }) => [from, until] as const))
  const entries = faultEntries(model, values).map(({ text }) => text)
  return { disturbances, windows, entries, series: () => simulate(model, { ...spec, intervals: horizon }).series! }
}

/** Each second in which no window begins or ends, and whether it lies in a window. */
const wholeSeconds = (windows: readonly (readonly [number, number])[]): [number, boolean][] =>
  Array.from({ length: horizon }, (_, second) => second)
    .filter((second) => !windows.flat().some((time) => Math.floor(time) === second))
    .map((second) => [second, windows.some(([from, until]) => from < second && second < until)])

describe('the disturbances of a run', () => {
  it('last as long as their intensity says, and are none at intensity 0', () => {
    const faults = [{ kind: 'slow', part: 'web', by: 10, at: 10, for: 10 }] as const
    expect(runWith(faults, { intensity: 2 }).windows).toEqual([[10, 30]])
    expect(runWith(faults, { intensity: 0 }).windows).toEqual([])
  })

  it('have the random times at which the run has its faults', () => {
    const { windows, series } = runWith([
      { kind: 'fail', part: 'web', every: 'exponential(10)', for: 'exponential(5)' },
    ])
    const success = series()['clients.success']!
    const seconds = wholeSeconds(windows)
    expect(windows.length).toBeGreaterThan(3)
    expect(seconds.map(([second]) => [second, success[second] === 0])).toEqual(seconds)
  })

  it('have the random times at which the run has its bursts', () => {
    const { windows, series } = runWith('none', { 'clients.rate': 'bursts(2/s, 200/s, 10s, 5s)' })
    const calls = series()['web.calls']!
    const seconds = wholeSeconds(windows)
    expect(windows.length).toBeGreaterThan(3)
    expect(seconds.map(([second]) => [second, calls[second]! > 100])).toEqual(seconds)
  })

  it('include steps of load, with their peak', () => {
    const rate = 'steps(10/s, 30/s at 20s, 40/s at 30s, 10/s at 50s, 20/s at 90s, 99/s at 200s)'
    const { windows, disturbances } = runWith('none', { 'clients.rate': rate })
    expect(windows).toEqual([
      [20, 50],
      [90, Infinity],
    ])
    expect(disturbances[0]!.cause).toMatchObject({ kind: 'rise', to: 40 })
  })

  it('are one window where there are too many to list', () => {
    const { disturbances } = runWith([{ kind: 'crash', part: 'web', every: 0.001, for: 0.001 }])
    expect(disturbances).toMatchObject([{ windows: [{ from: 0.001, until: Infinity }], isIntermittent: true }])
  })
})

it('lists a fault with the duration that its intensity gives it, and none at an intensity of 0', () => {
  const entriesAt = (intensity: number) =>
    runWith([{ kind: 'crash', part: 'web', at: 10, for: 6 }], { intensity }).entries
  expect([entriesAt(0.5), entriesAt(0)]).toEqual([['fault: crash web, for 3 s'], []])
})

import { describe, expect, it } from 'vitest'
import { system } from '../../../parts/index.ts'
import { resolveParameters } from '../../model/resolve.ts'
import type { System } from '../../model/description.ts'

/** For a server that handles 100/s: when the load exceeds this rate, and how many servers it would need. */
function overloadBy(rate: string, faults: System['faults'] = 'none', horizon?: number): unknown {
  const parts = {
    clients: { part: 'open-clients', rate, calls: 'web' },
    web: { part: 'station', work: 'exponential(10ms)' },
  }
  const model = system({ name: 'test/load', title: 'Load', parts, faults })
  const found = model.overloads!(resolveParameters(model, {}).resolved, horizon)
  return found.map(({ needs, from, until, lasts }) => [Number(needs.toPrecision(3)), from, until, lasts])
}

describe('the highest load in a run', () => {
  it('comes with a fault of load, from its beginning to its end', () => {
    const triple = { kind: 'load', part: 'clients', by: 3, at: '2min', for: '10min' } as const
    expect(overloadBy('50/s', [triple])).toEqual([[1.5, 120, 720, undefined]])
    expect(overloadBy('50/s', [triple, { ...triple, by: 2, at: '10min', for: '1min' }])).toEqual([
      [3, 120, 720, undefined],
    ])
    expect(overloadBy('50/s', [triple], 100)).toEqual([])
    expect(overloadBy('50/s', [{ ...triple, for: '10ms' }])).toEqual([])
    expect(overloadBy('50/s', [{ kind: 'load', part: 'clients', by: 3, at: '2min' }])).toEqual([
      [1.5, 120, undefined, undefined],
    ])
  })

  it('comes again and again where a fault does', () => {
    const daily = { kind: 'load', part: 'clients', by: 3, at: '1h', every: '23h', for: '1h' } as const
    expect(overloadBy('50/s', [daily])).toEqual([[1.5, 24 * 3600, 25 * 3600, undefined]])
  })

  it('is the busiest hour of a day', () => {
    expect(overloadBy('hourly(20/s, 120/s, 150/s, 20/s)')).toEqual([[1.5, 3600, 3 * 3600, undefined]])
    expect(overloadBy('hourly(20/s, 120/s, 150/s, 20/s)', 'none', 3600)).toEqual([])
    // More than it can do in the mean: what is left over of one day is there on the next.
    expect(overloadBy('hourly(20/s, 120/s, 500/s, 20/s)')).toEqual([[5, undefined, undefined, undefined]])
  })

  it('is drawn where bursts are', () => {
    expect(overloadBy('bursts(20/s, 400/s, 1min, 5s)')).toEqual([[4, undefined, undefined, 5]])
    expect(overloadBy('bursts(20/s, 90/s, 1min, 5s)')).toEqual([])
  })

  it('is told of nobody who is always served', () => {
    expect(overloadBy('99/s')).toEqual([])
    expect(overloadBy('101/s')).toEqual([[1.01, undefined, undefined, undefined]])
  })

  it('is higher while work takes longer', () => {
    const slow = { kind: 'slow', part: 'web', by: 4, at: '10s', for: '30s' } as const
    expect(overloadBy('50/s', [slow])).toEqual([[2, 10, 40, undefined]])
    // One after the other, where a load of exactly 1 prolongs the overload, and at the same time.
    const double = { kind: 'load', part: 'clients', by: 2, at: '40s', for: '10s' } as const
    expect(overloadBy('50/s', [slow, double])).toEqual([[2, 10, 50, undefined]])
    expect(overloadBy('50/s', [slow, { ...double, at: '30s' }])).toEqual([[4, 10, 40, undefined]])
  })
})

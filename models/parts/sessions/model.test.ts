import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { partKinds, Sessions, Station } from '../index.ts'

describe('a session', () => {
  it('ends with the answer to its last request', () => {
    const sim = new Simulation({ seed: 'sessions' })
    const server = new Station(sim, { name: 'server', work: '1s', servers: 1000 })
    const { seen } = new Sessions(sim, { name: 'clients', rate: 1, requests: 3, think: '2s', calls: server })
    sim.run(1000)
    expect(seen.meanSession).toBeCloseTo(1 + 2 + 1 + 2 + 1, 9)
    expect(seen.meanLatency).toBeCloseTo(1, 9)
  })

  it('has one request at least', () => {
    const { flow, parameters } = partKinds.get('sessions')!
    const begins = (mean: number) =>
      flow!({ rate: parameters['rate']!.resolve(2), pace: 1, requests: { mean }, think: { mean: 1 } }).begins
    expect([begins(3), begins(0)]).toEqual([6, 2])
    const sim = new Simulation({ seed: 'sessions' })
    const server = new Station(sim, { name: 'server', work: '1s', servers: 1000 })
    const { seen } = new Sessions(sim, { name: 'clients', rate: 1, requests: 0, calls: server })
    sim.run(1000)
    expect(seen.meanSession).toBeCloseTo(1, 9)
    expect(seen.throughput).toBeGreaterThan(0.8)
  })
})

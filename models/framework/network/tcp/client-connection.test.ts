import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../../engine/index.ts'
import { ClientConnection, type Peer } from './client-connection.ts'

/** When a request that is sent at time 0 draws its reset, if the server is silent for 10 s and the path takes no time, s. */
function resetTime(isChannel: boolean, seed = '1'): number {
  const sim = new Simulation({ seed })
  const isUp = (): boolean => sim.now >= 10
  const peer: Peer = { latency: 0, brokenAfter: Infinity, isUp, answers: isUp, reset: (onArrival) => onArrival() }
  const connection = new ClientConnection(sim, peer, isChannel ? sim.stream('channel') : undefined, isChannel)
  let failedAt = NaN
  connection.begin({ send() {}, fail: () => (failedAt = sim.now) })
  sim.run()
  return failedAt
}

describe('the time-outs of 0.2, 0.2, 0.4, ... 6.4 s', () => {
  it('are exact on a plain connection', () => {
    expect(resetTime(false)).toBeCloseTo(12.8, 9)
  })

  it('of a gRPC channel end on the timer wheel, whose phase differs between runs', () => {
    const times = Array.from({ length: 20 }, (_, seed) => resetTime(true, String(seed)))
    // Each is late by at most one step of its level.
    const mostDelay = 2 * 0.004 + 3 * 0.032 + 2 * 0.256
    expect(times.filter((time) => !(time > 12.8 && time <= 12.8 + mostDelay))).toEqual([])
    expect(new Set(times).size).toBe(times.length)
  })
})

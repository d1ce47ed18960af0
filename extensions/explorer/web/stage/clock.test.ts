import { describe, expect, it } from 'vitest'
import { Clock, usualSpeed } from './clock.ts'

function playing(horizon: number, stops: number[] = []): Clock {
  const clock = Object.assign(new Clock(), { speed: usualSpeed(horizon), stops })
  clock.set({ horizon, isPlaying: true })
  return clock
}

describe('the clock of a stage', () => {
  it.each([1.2, 150, 36_000])('takes about 25 s for a run of %d s, stops at its end, and starts over', (horizon) => {
    const clock = playing(horizon)
    clock.advance(23)
    expect(clock.isPlaying).toBe(true)
    clock.advance(4)
    expect(clock).toMatchObject({ time: horizon, isPlaying: false })
    clock.toggle()
    expect(clock).toMatchObject({ time: 0, isPlaying: true })
  })

  it('stops exactly where a condition comes to hold, and goes on from there', () => {
    const clock = playing(150, [20, 10])
    clock.advance(5)
    expect(clock).toMatchObject({ time: 10, isPlaying: false })
    clock.toggle()
    clock.advance(1)
    expect(clock).toMatchObject({ time: 16, isPlaying: true })
  })

  it('steps from one boundary between intervals to the next', () => {
    const clock = playing(30)
    clock.set({ time: 0.5 })
    const times = [1, 1, -1, -1, -1, -1, -1].map((by) => (clock.step(by, 0.2), Number(clock.time.toFixed(9))))
    expect(times).toEqual([0.6, 0.8, 0.6, 0.4, 0.2, 0, 0])
  })
})

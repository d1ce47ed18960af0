import { describe, expect, it } from 'vitest'
import { recoveryOf } from './retries.ts'

/**
 * A load from 100 s to 200 s that leaves `growth` jobs more in the queue each second, and after it `drain` fewer, in runs of 400 s. Nobody
 * succeeds while any wait.
 */
function recovery(growth: number, drain: number, lasts = 100): ReturnType<typeof recoveryOf> {
  const times = Array.from({ length: 400 }, (_, i) => i + 1)
  const waiting = times.map((time) =>
    time <= 100 ? 0 : time <= 200 ? growth * (time - 100) : Math.max(0, growth * 100 - drain * (time - 200)),
  )
  const series = {
    'web.queueLength': waiting,
    'clients.success': waiting.map((jobs) => (jobs === 0 ? 1 : 0)),
    'clients.meanLatency': times.map(() => 0.1),
  }
  return recoveryOf(series, { from: 100, end: 200, horizon: 400, lasts, clients: ['clients'] })
}

describe('the time until a system has recovered', () => {
  it('is that until its queue is empty', () => {
    const { success, recovers, isWorkedOut } = recovery(10, 20)
    expect([success, isWorkedOut]).toEqual([0, false])
    expect(recovers).toBeCloseTo(50, -1)
  })

  it('is worked out for a longer load, and for a queue that goes down slowly', () => {
    // Ten times the load leaves ten times as many.
    expect(recovery(10, 20, 1000).recovers).toBeCloseTo(500, -2)
    expect(recovery(10, 2).recovers).toBeCloseTo(500, -2)
  })

  it('never comes where the queue stays, or grows', () => {
    expect(recovery(10, 0).recovers).toBe(Infinity)
    expect(recovery(10, -5).recovers).toBe(Infinity)
  })

  it('is nothing where the load was no trouble', () => expect(recovery(0, 0).recovers).toBe(0))
})

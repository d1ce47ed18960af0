import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { CircuitBreaker, copies, Job, Retry, type Service, Station } from '../index.ts'
import { callsAt, type Ended } from '../testing/calls-at.ts'

/** A breaker before a server that works for 10 s and has room for one job. */
function breaker(options: object) {
  return (sim: Simulation): CircuitBreaker =>
    new CircuitBreaker(sim, {
      name: 'breaker',
      failures: 2,
      opensFor: '5s',
      ...options,
      calls: new Station(sim, { name: 'server', work: '10s', room: 1 }),
    })
}

const reasons = (ends: readonly Ended[]): (string | undefined)[] => ends.map(([, reason]) => reason)

describe('a circuit breaker', () => {
  it('opens after failures in a row, and closes when a probe succeeds', () => {
    // Opens at 2 s; the probe at 8 s fails, that at 14 s succeeds at 24 s, and nobody else may call meanwhile.
    const ends = callsAt(breaker({}), [0, 1, 2, 3, 8, 9, 14, 15, 25])
    expect(reasons(ends)).toEqual([
      undefined,
      'refused',
      'refused',
      'open',
      'refused',
      'open',
      undefined,
      'open',
      undefined,
    ])
  })

  it('looks at the last calls together, once there are enough', () => {
    const ends = callsAt(breaker({ trips: 'rate', window: 4, failures: 2 }), [0, 1, 2, 11, 12, 13])
    expect(reasons(ends)).toEqual([undefined, 'refused', 'refused', undefined, 'refused', 'open'])
  })

  it('asks for as many successful probes as it is told', () => {
    const ends = callsAt(breaker({ failures: 1, probes: 2 }), [0, 1, 11, 12, 13, 30])
    // One of the two probes at 11 and 12 s fails.
    expect(reasons(ends)).toEqual([undefined, 'refused', undefined, 'refused', 'open', undefined])
    // The probe at 11 s succeeds; while that at 22 s lasts, no third one may pass.
    expect(reasons(callsAt(breaker({ failures: 1, probes: 2 }), [0, 1, 11, 22, 23])).at(-1)).toBe('open')
  })

  it('lets another call probe when a probe is taken back', () => {
    const hasty = (sim: Simulation): Service => {
      const calls = breaker({ failures: 1 })(sim)
      const retry = new Retry(sim, { name: 'retry', attempts: 1, timeout: '1s', cancels: 'all', calls })
      return { name: 'both', inside: 0, call: (job) => (job.number === 2 ? retry : calls).call(job) }
    }
    const ends = callsAt(hasty, [0, 1, 11, 13, 14])
    expect(reasons(ends)).toEqual([undefined, 'refused', 'timed-out', undefined, 'open'])
  })

  it('knows how many calls it takes to open, and for which share of the time all its copies are open', () => {
    const sim = new Simulation({ seed: '1' })
    const { members } = copies('breaker', 2, (name) => {
      const calls = new Station(sim, { name: `${name}.server`, work: '10s', room: 1 })
      return new CircuitBreaker(sim, { name, failures: 2, opensFor: '1h', calls })
    })
    const { seen } = members[0]!
    expect(seen.callsToOpen).toBeUndefined()
    // Two of three are refused at once: the first copy is open from 0 s on, and the other never.
    for (const number of [0, 1, 2]) sim.spawn(members[0]!.call(new Job(number, 0)))
    sim.run(5)
    expect(seen).toMatchObject({ callsToOpen: 2, open: 0.5 })
  })

  it('says when it could never open', () => {
    expect(reasons(callsAt(breaker({ trips: 'rate', window: 2, failures: 2 }), [0, 1, 2, 3])).at(-1)).toBe('open')
    expect(() => callsAt(breaker({ trips: 'rate', window: 4, failures: 5 }), [0])).toThrow(
      'breaker.failures is 5: expected at most its window, which is 4, or unlimited.',
    )
  })
})

import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../engine/index.ts'
import { answer } from '../../contract/parts/service.ts'
import { Batcher, type Job, Retry, Station } from '../index.ts'
import { callsAt } from '../testing/calls-at.ts'

const batcher =
  (options: object) =>
  (sim: Simulation): Batcher =>
    new Batcher(sim, {
      name: 'batcher',
      ...options,
      calls: new Station(sim, { name: 'database', work: '1s', room: 1 }),
    })

describe('a batcher', () => {
  it('sends a batch when it is full, or when its first job has waited long enough', () => {
    const ends = callsAt(batcher({ size: 3, wait: '5s' }), [0, 1, 2, 10, 11])
    expect(ends.map(([time]) => time)).toEqual([3, 3, 3, 16, 16])
  })

  it('tells all of them of a failure', () => {
    const ends = callsAt(batcher({ size: 2 }), [0, 0, 0.5, 0.5])
    expect(ends.map(([, reason]) => reason)).toEqual([undefined, undefined, 'refused', 'refused'])
  })

  it('sends as much as all of them have, and notes how long each has waited', () => {
    const sizes: number[] = []
    const database = {
      name: 'database',
      inside: 0,
      call: ({ size }: Job) => (sizes.push(size), answer(undefined)),
    }
    const frame = { waited: 1 }
    const make = (sim: Simulation): Batcher =>
      new Batcher(sim, { name: 'batcher', size: 2, wait: '9s', calls: database })
    callsAt(make, [
      [0, { size: 3, frame }],
      [2, { size: 4 }],
    ])
    expect([sizes, frame.waited]).toEqual([[7], 3])
  })

  it('goes on when who came first gives up', () => {
    const patient = (sim: Simulation): Retry =>
      new Retry(sim, {
        name: 'retry',
        attempts: 1,
        timeout: '1.4s',
        cancels: 'all',
        calls: batcher({ size: 2, wait: '9s' })(sim),
      })
    expect(callsAt(patient, [0, 0.5])).toEqual([
      [1.4, 'timed-out'],
      [1.5, undefined],
    ])
  })

  it('asks for one limit at least', () => {
    expect(() => callsAt(batcher({ size: 'unlimited', wait: 'unlimited' }), [])).toThrow(
      'batcher.size and batcher.wait are both unlimited: limit one, or no batch is ever sent.',
    )
  })
})

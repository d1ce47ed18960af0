import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../engine/index.ts'
import { simulate } from '../../framework/index.ts'
import { copies, Hedge, type Service, Station, system } from '../index.ts'
import { callsAt } from '../testing/calls-at.ts'
import { Scripted } from '../testing/scripted.ts'

/** Asks a second time after 1 s. */
function hedge(calls: (sim: Simulation) => readonly Service[], options: object = {}) {
  return (sim: Simulation): Hedge =>
    new Hedge(sim, { name: 'hedge', after: '1s', ...options, calls: calls(sim) as never })
}

describe('a hedge', () => {
  it('takes the answer that comes first', () => {
    const unequal = (sim: Simulation): Service[] =>
      ['2s', '5s'].map((work, i) => new Station(sim, { name: `web${i}`, work }))
    // Whichever is asked first: 2 s, or 1 s and 2 s.
    expect([2, 3]).toContain(callsAt(hedge(unequal), [0])[0]![0])
  })

  it('like Polly sends all its hedged requests, although there are fewer services', () => {
    const servers: Scripted[] = []
    const two = (sim: Simulation): Service[] => [0, 1].map((i) => (servers[i] = new Scripted(sim, [9])))
    callsAt(hedge(two, { like: 'polly', more: 3, picks: 'first' }), [0])
    expect(servers.flatMap(({ times }) => times)).toEqual([0, 2, 1, 3])
  })

  it('knows how many it has asked twice, also where there is one server, or never a second call', () => {
    const hedged = (after: string): number => {
      const made: Hedge[] = []
      const one = (sim: Simulation): Service[] => [new Station(sim, { name: 'web', servers: 9, work: '5s' })]
      callsAt((sim) => (made[0] = hedge(one, { after })(sim)), [0, 1])
      return made[0]!.seen.hedged
    }
    expect([hedged('1s'), hedged('9s'), hedged('unlimited')]).toEqual([1, 0, 0])
  })

  it('begins with either of two', () => {
    const two = (sim: Simulation): Service[] =>
      [1, 2].map((work) => new Station(sim, { name: `web${work}`, servers: 99, work }))
    const sent = Array.from({ length: 20 }, () => 0)
    const times = callsAt(hedge(two, { after: 'unlimited' }), sent).map(([time]) => time)
    expect(new Set(times)).toEqual(new Set([1, 2]))
  })

  it('waits for the other when one fails', () => {
    const full = (sim: Simulation): Service[] => [new Station(sim, { name: 'web', work: '5s', room: 1 })]
    expect(callsAt(hedge(full), [0])).toEqual([[5, undefined]])
    expect(callsAt(hedge(full), [0, 0])[1]).toEqual([0, 'refused'])
  })

  it('asks another copy the second time', () => {
    const ends = callsAt(
      (sim) =>
        new Hedge(sim, {
          name: 'hedge',
          after: '1s',
          calls: copies('web', 2, (name) => new Station(sim, { name, work: '5s' })),
        }),
      [0, 2],
    )
    // Both copies are at the first job until 5 s; the copy whose call is of no use any more goes on.
    expect(ends.map(([time]) => time)).toEqual([5, 10])
  })

  it('asks one after the other, and then begins with who answered last', () => {
    const third = (sim: Simulation): Service[] =>
      ['10s', '10s', '1s'].map((work, i) => new Station(sim, { name: `web${i}`, servers: 2, work }))
    const ends = (options: object): unknown[] => callsAt(hedge(third, options), [0, 5]).map(([time]) => time)
    expect(ends({ more: 2, picks: 'first' })).toEqual([3, 8])
    expect(ends({ more: 2, picks: 'last-good' })).toEqual([3, 6])
    expect(ends({ more: 1, picks: 'first' })).toEqual([10, 15])
  })
})

describe('a hedge whose calls fail', () => {
  /** @returns when the calls of the jobs were made, and how the jobs ended */
  function run(options: object, script: ConstructorParameters<typeof Scripted>[1], sent = [0]) {
    let server!: Scripted
    const ends = callsAt(
      hedge((sim) => [(server = new Scripted(sim, script))], options),
      sent,
    )
    return { calls: server.times, ends }
  }

  it('sends the next request at once, and counts the delay from then', () => {
    const { calls, ends } = run({ more: 2 }, [['failed', 0.25], 9, 1])
    expect([calls, ends]).toEqual([[0, 0.25, 1.25], [[2.25, undefined]]])
  })

  it('does so while another call is in flight, too', () => {
    expect(run({ more: 2 }, [9, ['down', 0.5], 1]).calls).toEqual([0, 1, 1.5])
  })

  it('ends the job at a failure that is not in retryOn', () => {
    expect(run({ like: 'grpc', after: '1s' }, [9, ['limited', 0.5]]).ends).toEqual([[1.5, 'limited']])
  })

  it('with an unlimited delay, sends another only if retryOn asks for it', () => {
    expect(run({ after: 'unlimited' }, [['failed', 3], 1]).ends).toEqual([[3, 'failed']])
    expect(run({ like: 'polly', after: 'unlimited' }, [['failed', 3], 1]).ends).toEqual([[4, undefined]])
  })

  it('does not call a single service for ever at one instant', () => {
    expect(run({ more: 'unlimited' }, [['failed', 0]]).ends).toEqual([[0, 'failed']])
  })

  it('stops hedging while at most half of its tokens are left', () => {
    // Five failures leave 5 of 10 tokens: four in the first job, and one in the second.
    expect(run({ like: 'grpc', maxTokens: 10 }, [['failed', 0]], [0, 1, 2]).calls).toEqual([0, 0, 0, 0, 1, 2])
  })

  it.each(['0s', '50ms', '500ms'])('serves every job though one of ten servers fails, with a delay of %s', (after) => {
    const model = system({
      name: 'test/hedge',
      title: 'One server fails',
      parts: {
        clients: { part: 'open-clients', rate: 100, calls: 'hedge' },
        hedge: { part: 'hedge', like: 'grpc', after, calls: 'web' },
        web: { part: 'station', copies: 10, servers: 8, work: 'exponential(10ms)' },
      },
      faults: [{ kind: 'fail', part: 'web.3', at: 0 }],
    })
    const { responses } = simulate(model, { warmUp: 0, horizon: 1 })
    expect(responses['web.failed']).toBeGreaterThan(0)
    expect(responses['clients.success']).toBe(1)
  })
})

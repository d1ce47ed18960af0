import { describe, expect, it } from 'vitest'
import type { Simulation } from '../../../engine/index.ts'
import { Cache, partKinds, Retry, Station } from '../index.ts'
import { callsAt, type Sent } from '../testing/calls-at.ts'
import { Contents } from './contents.ts'

/** A cache before a database that takes 1 s for a query. */
function cache(options: object, seen?: (cache: Cache, database: Station) => void) {
  return (sim: Simulation): Cache => {
    const database = new Station(sim, { name: 'database', work: '1s', servers: 100 })
    const made = new Cache(sim, { name: 'cache', size: 2, ...options, calls: database })
    if (seen !== undefined) sim.schedule(99, () => seen(made, database))
    return made
  }
}

/**
 * Asks for keys, one every ten seconds.
 * @returns which of them the cache had
 */
function hits(options: object, keys: readonly number[]): boolean[] {
  const sent = keys.map((key, i): Sent => [10 * i, { key }])
  return callsAt(cache(options), sent).map(([time], i) => time === 10 * i)
}

const miss = false
const hit = true

describe('a cache', () => {
  it('has whoever was asked for longest ago, came first or is asked for least make room', () => {
    // 3 comes when 1 was asked for again.
    expect(hits({ policy: 'lru' }, [1, 2, 1, 3, 1, 2])).toEqual([miss, miss, hit, miss, hit, miss])
    expect(hits({ policy: 'fifo' }, [1, 2, 1, 3, 2, 1])).toEqual([miss, miss, hit, miss, hit, miss])
    // 3 has to be asked for more often than 2 before it may stay.
    expect(hits({ policy: 'lfu' }, [1, 1, 2, 3, 2, 3, 3, 3, 1])).toEqual([
      miss,
      hit,
      miss,
      miss,
      hit,
      miss,
      miss,
      hit,
      hit,
    ])
  })

  it('forgets after the time to live, or when nobody asked for so long', () => {
    expect(hits({ timeToLive: '15s' }, [1, 1, 1, 1])).toEqual([miss, hit, miss, hit])
    expect(hits({ timeToLive: '15s', renews: true }, [1, 1, 1, 1])).toEqual([miss, hit, hit, hit])
    expect(hits({ timeToLive: '5s', size: 'unlimited' }, [1, 1, 2])).toEqual([miss, miss, miss])
    // Fetched at 1 s: at 10 s its time is over.
    expect(hits({ timeToLive: '9s' }, [1, 1])).toEqual([miss, miss])
  })

  it('begins with the first keys, if it is to', () => {
    expect(hits({ starts: 'full' }, [1, 2, 3, 2, 1])).toEqual([hit, hit, miss, hit, miss])
    expect(hits({ starts: 'full', policy: 'lfu' }, [3, 3, 3, 1, 2])).toEqual([miss, miss, miss, hit, hit])
    // The last of them has been asked for ten times, and the first more often: who comes eleven times takes the place of the last.
    const often = Array.from({ length: 11 }, () => 3)
    expect(hits({ starts: 'full', policy: 'lfu' }, [...often, 3, 1, 2]).slice(-3)).toEqual([hit, hit, miss])
    expect(() => hits({ starts: 'full', size: 'unlimited' }, [1])).toThrow(
      'cache.starts is full but size is unlimited: expected a finite size to fill.',
    )
  })

  it('forgets only what is too old, where it has room without a limit', () => {
    const contents = new Contents(Infinity, { choose: () => undefined })
    for (let key = 1; key <= 3000; key++) contents.put(key, key <= 2000 ? 5 : 50, key <= 2000 ? 0 : 10)
    expect(contents.count).toBeLessThan(2000)
    expect([1, 2001, 3000].map((key) => contents.has(key, 10))).toEqual([false, true, true])
  })

  it('says that all passes it without room, and of the rest nobody knows', () => {
    const flow = (size: number) => partKinds.get('cache')!.flow!({ size })
    expect([0, 5].map(flow)).toEqual([{ passes: 1 }, { passes: 0, isBestCase: true }])
  })

  it('keeps nothing without room', () => {
    for (const policy of ['lru', 'fifo', 'random', 'lfu'])
      expect(hits({ size: 0, policy, starts: 'full' }, [1, 1, 1])).toEqual([miss, miss, miss])
  })

  it('fetches a key once for all who miss it, though the first gives up', () => {
    let fetched = 0
    const patient = (sim: Simulation): Retry => {
      const calls = cache({ sharesFetch: true }, (_, { seen }) => (fetched = Math.round(seen.calls * 99)))(sim)
      return new Retry(sim, { name: 'patience', attempts: 1, timeout: '600ms', cancels: 'all', calls })
    }
    const [first, second] = callsAt(patient, [
      [0, { key: 1 }],
      [0.5, { key: 1 }],
    ])
    expect(first).toEqual([0.6, 'timed-out'])
    expect(second).toEqual([1, undefined])
    expect(fetched).toBe(1)
  })

  it('passes writes on at once, or when their key makes room', () => {
    const writes: Sent[] = [1, 1, 1, 2, 3].map((key, i) => [10 * i, { key, write: true }])
    const passed = (options: object): number => {
      let calls = 0
      callsAt(
        cache(options, (_, { seen }) => (calls = seen.calls * 99)),
        writes,
      )
      return Math.round(calls)
    }
    expect(passed({ writes: 'through' })).toBe(5)
    expect(passed({ writes: 'back' })).toBe(1)
    expect(passed({ writes: 'back', size: 0 })).toBe(5)
  })
})

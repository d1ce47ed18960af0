import type { Dependencies } from '../../framework/parameters/dependencies.ts'
import type { Resolved } from '../../framework/model/declaration.ts'
import { orWord } from '../../framework/parameters/parameter.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import {
  boolean,
  choice,
  count,
  duration,
  durations,
  type Parameter,
  policy,
  share,
} from '../../framework/model/definition.ts'
import type { Duration, Simulation } from '../../../engine/index.ts'
import { durationProblem } from '../../framework/values/durations.ts'
import { expecting, ValueProblem } from '../../framework/values/value-problem.ts'
import { eviction } from '../../framework/policies/eviction.ts'
import { presets } from './presets.ts'

const doc = 'Time to live (TTL) of a key after it is fetched or written: fixed, or drawn each time from a distribution.'
const fixed = duration('unlimited', doc, { above: 0 })
const drawn = durations('1s', doc)
const expects = `${fixed.expects}, or a distribution such as uniform(50s, 70s)`

const isLaw = (value: unknown): value is string => typeof value === 'string' && value.includes('(')

/** A duration that may also be a distribution. A fixed one is stored as a number, like any other duration. */
export const timeToLive: Parameter<Duration> = {
  ...fixed,
  expects,
  parse(input) {
    if (!isLaw(input)) return expecting(input, expects, () => fixed.parse(input))
    const value = drawn.parse(input)
    const law = drawn.resolve(value)
    if (law.mean > 0 && durationProblem({ law }) === undefined) return value
    throw new ValueProblem(input, 'a distribution of positive durations with a finite mean, such as uniform(50s, 70s)')
  },
  resolve: (value) => (isLaw(value) ? drawn : fixed).resolve(value),
  format: (value) => (isLaw(value) ? drawn : fixed).format(value),
}

/**
 * Draws times to live, s.
 * @param stream its name; a fixed time uses none
 */
export function samplerOf(time: Duration, sim: Simulation, stream: string): () => number {
  if (typeof time === 'number') return () => time
  const draws = sim.stream(stream)
  return () => Math.max(0, time.sample(draws))
}

const cacheKeys = {
  size: count(1000, 'keys', 'Capacity of the cache in keys; 0 disables caching.', { min: 0, unlimited: true }),
  policy: policy(
    eviction,
    'Eviction policy: LRU, FIFO, random, LFU, the key that expires first (ttl), or none: a full cache admits no key.',
  ),
  timeToLive,
  renews: boolean('Whether a cache hit resets the time to live of its key (sliding expiration).'),
  starts: choice(['empty', 'full'], 'Initial state of the cache: cold, or filled with the keys 1, 2, 3 and so on.'),
  sharesFetch: boolean('Whether concurrent misses for the same key share one fetch (request coalescing).'),
  hitRatio: orWord(
    'by keys',
    share('90%', 'A fixed hit ratio of reads, or "by keys" to simulate which keys the cache holds.'),
  ),
  writes: choice(
    ['through', 'back', 'invalidate', 'expire', 'around'],
    'Write policy: write-through, write-back on eviction, or forward the write and then delete the key (invalidate), mark it as expired (expire) or leave it as it is (around).',
  ),
  lfuCounters: choice(
    ['exact', 'logarithmic'],
    'How LFU counts: exactly for all keys, admitting only the more popular ones, or as Redis does, logarithmically for cached keys, admitting every key.',
  ),
  lfuDecay: {
    ...duration(
      'unlimited',
      'Period after which LFU halves its exact counts, or subtracts 1 from its logarithmic counters; 1min by default with policy lfu.',
      { above: 0 },
    ),
    defaultBy: [{ name: 'policy', values: { lfu: 60 } }],
  },
  timeToIdle: duration(
    'unlimited',
    'Time without a read after which a key is removed, whether or not it has expired.',
    {
      above: 0,
    },
  ),
  minUses: count(1, 'reads', 'Number of reads that a key needs before it is cached.'),
  staleWhileRevalidate: duration('0s', 'Time after its expiry in which a key is served while one fetch refreshes it.', {
    unlimited: true,
  }),
  backgroundUpdate: boolean({
    default: true,
    doc: 'Whether the read that starts the refresh of a stale key gets the stale value too, instead of waiting for the fetch.',
  }),
  staleIfError: duration('0s', 'Time after its expiry in which a key is served if its fetch fails.', {
    unlimited: true,
  }),
  leases: boolean(
    'Whether a miss needs a lease (a lock on its key) to fetch, while other misses wait; a write that invalidates the key revokes the lease.',
  ),
  lockAge: {
    ...duration(
      'unlimited',
      'Time after which the lock or lease on a key lapses, so that another miss may fetch it; 10s by default with leases.',
      { above: 0 },
    ),
    defaultBy: [{ name: 'leases', values: { true: 10 } }],
  },
  lockTimeout: duration(
    'unlimited',
    'Longest wait for a locked key, after which a miss fetches it without caching the result.',
  ),
  lockPoll: duration('0s', 'Interval at which a waiting miss checks a locked key; 0: it continues without delay.'),
  locksExpired: boolean({
    default: true,
    doc: 'Whether request coalescing and leases apply to expired keys too, or only to keys that are not in the cache.',
  }),
  deletesOnError: boolean('Whether a failed fetch deletes its key, even if another fetch has just cached it.'),
  whenDown: choice(
    ['fail', 'bypass'],
    'What calls do while the cache has crashed or returns errors: fail, or go to the next service (a look-aside cache).',
  ),
  persists: boolean('Whether the cache still has its keys after a crash.'),
}

export const parameters = withPresets(cacheKeys, presets)

export type Settings = Resolved<typeof parameters>

const byKeys = { hitRatio: 'by keys' }
const expiring = [{ timeToLive: { not: 'unlimited' } }, { ...byKeys, writes: 'expire' }]
const locking = [{ ...byKeys, sharesFetch: true }, { leases: true }]

export const dependsOn: Dependencies<typeof parameters> = {
  size: byKeys,
  policy: { size: { not: 'unlimited' } },
  timeToLive: byKeys,
  renews: { timeToLive: { not: 'unlimited' } },
  starts: byKeys,
  lfuCounters: { policy: 'lfu' },
  lfuDecay: { policy: 'lfu' },
  timeToIdle: byKeys,
  minUses: byKeys,
  staleWhileRevalidate: expiring,
  backgroundUpdate: { staleWhileRevalidate: { not: 0 } },
  staleIfError: expiring,
  leases: byKeys,
  lockAge: locking,
  lockTimeout: locking,
  lockPoll: locking,
  locksExpired: locking,
  deletesOnError: byKeys,
  persists: byKeys,
}

export const check = ({ starts, size }: Settings): string | undefined =>
  starts === 'full' && size === Infinity
    ? 'starts is full but size is unlimited: expected a finite size to fill.'
    : undefined

/** Whether misses take locks and read again after a wait, instead of sharing the outcome of one fetch. */
export const usesLocks = (p: Settings): boolean =>
  p.hitRatio === undefined &&
  (p.leases || (p.sharesFetch && (p.lockAge < Infinity || p.lockTimeout < Infinity || p.lockPoll > 0)))

import { meanTime } from '../../framework/values/durations.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { keptFor } from '../../framework/run-length/slow-times.ts'
import { Cache, metrics } from './cache.ts'
import { check, dependsOn, parameters } from './parameters.ts'
import { isFilling, role } from './long-run.ts'

export { Cache }

export default definePart({
  name: 'cache',
  title: 'Serves hits itself, and fetches misses from the next service',
  parameters,
  metrics,
  slow: ({ timeToLive }) => [keptFor('the time to live of the cache', meanTime(timeToLive))],
  dependsOn,
  looksAt: ({ writes, hitRatio, timeToLive }) => ({
    key:
      hitRatio !== undefined ||
      `${meanTime(timeToLive) < Infinity ? 'hits until that expires' : 'nearly always hits'}, unless its hitRatio is set`,
    write: writes === 'back' ? 'has nothing to write back' : true,
  }),
  always: ({ hitRatio, staleWhileRevalidate, staleIfError }) => ({
    ...((hitRatio === 0 || hitRatio === 1) && { hits: hitRatio }),
    ...(staleWhileRevalidate === 0 && staleIfError === 0 && { stale: 0 }),
  }),
  signs: { hits: { below: 0.02, says: 'the hit ratio is near zero' } },
  // A hit ratio by keys is known only in a run, so this assumes the best case: every read hits.
  flow: ({ size, hitRatio = size === 0 ? 0 : undefined }) =>
    hitRatio === undefined ? { passes: 0, isBestCase: true } : { passes: 1 - hitRatio },
  serverPresets: ['redis', 'memcached'],
  settling: { isUnderWay: isFilling, relieves: { hits: 'RISING', kept: 'RISING', fetches: 'FALLING' } },
  formulas: {
    covers: [
      'size',
      'policy',
      'timeToLive',
      'hitRatio',
      'writes',
      'staleIfError',
      'starts',
      'renews',
      'lfuCounters',
      'lfuDecay',
      'backgroundUpdate',
      'lockAge',
      'lockTimeout',
      'lockPoll',
      'locksExpired',
      'deletesOnError',
      'whenDown',
      'persists',
    ],
    role,
    metrics: { calls: 'calls', hits: 'hits', fetches: 'fetches', writesOn: 'writesOn' },
  },
  calls: 'required',
  check,
  make: (sim, options) => new Cache(sim, options),
})

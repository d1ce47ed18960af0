import type { Law } from '../../../engine/index.ts'
import { copiesOf } from '../../systems/parts/system-parts.ts'
import { zipfHits } from '../../shared/formulas/caching.ts'
import { memoized } from '../../shared/formulas/memoized.ts'
import { argumentsOf } from '../times/of-law.ts'
import type { Given, Role } from './role.ts'

const hitsOf = memoized((keys: number, exponent: number, size: number, isLru: number) =>
  zipfHits(keys, exponent, size, isLru === 1 ? 'lru' : 'fifo'),
)

/** A cache passes on its writes, and the reads that miss. */
export function cacheRole(given: Given): Role | string {
  const { size, hitRatio = size === 0 ? 0 : undefined, writes: policy, staleIfError } = given.own
  const writes = given.request.values['writes'] as number
  if (writes > 0 && policy === 'back') return 'it writes back'
  const guard = { onFailure: staleIfError > 0 }
  if (hitRatio !== undefined) return { passes: 1 - (1 - writes) * hitRatio, guard }
  const hits = hitsByKeys(given)
  if (hits === undefined)
    return 'its hit ratio is known only if hitRatio is set, or for reads of Zipf keys under lru, fifo or random without a time to live'
  return {
    passes: 1 - hits,
    passesError: (0.005 + 0.5 / size) * (1 - hits),
    size,
    startsCold: given.own['starts'] === 'empty',
    guard,
  }
}

/** Only where all requests draw their keys alike and independently: not behind another cache, which takes the popular keys out. */
function hitsByKeys({ part, own: { size, policy, timeToLive }, requests, p, callers }: Given): number | undefined {
  const keys = requests[0]!.values['keys'] as Law
  const isIndependent =
    requests.every(({ values }) => String(values['keys']) === String(keys) && values['writes'] === 0) &&
    callers.every(({ kind, calls }) => kind.name !== 'cache' && calls.length === 1 && (calls[0]!.times ?? 1) === 1)
  const isPlain = ['lru', 'fifo', 'random'].includes(policy) && timeToLive === Infinity && copiesOf(part.name, p) === 1
  if (keys.name !== 'zipf' || !isIndependent || !isPlain) return undefined
  const [count = 0, exponent = 0] = argumentsOf(keys).map(Number)
  return size >= count || size < 10 ? undefined : hitsOf(count, exponent, size, Number(policy === 'lru'))
}

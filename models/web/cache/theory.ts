import { math } from '../../../engine/index.ts'
import { filling, keptFor, type SlowTime } from '../../contract/slow-times.ts'
import type { OpenQueue } from '../../contract/open-queue.ts'
import { isExponential } from '../../contract/durations.ts'
import { cheHits, fifoHitsOfMany, turnover, zipfShares } from '../../shared/formulas/caching.ts'
import { closedForms } from '../../shared/formulas/closed-forms.ts'
import { erlangWait } from '../../contract/formulas/erlang.ts'
import type { Settings } from './parameters.ts'

/** Share of the requests that proxies answer themselves, h, and requests that the origin gets, (1 - h) lambda; undefined where not known. */
export const { hitRatio, originRate } = closedForms(['hitRatio', 'originRate'], (p: Settings) => {
  const hits = computeHits(p)
  return hits === undefined ? undefined : { hitRatio: hits, originRate: (1 - hits) * p.requestRate }
})

/**
 * Mean time of a request, T_p + (1 - h) (RTT + W), s. What proxies pass on is taken to be a Poisson process: M/M/c.
 * @source Kleinrock, Queueing Systems vol. 1 (1975), section 3.5, for the wait at the origin.
 */
export function meanResponse(p: Settings): number | undefined {
  const rate = originRate(p)
  if (rate === undefined) return undefined
  if (rate === 0) return p.proxyTime
  const fetch = fetchTime(p, rate)
  return fetch === undefined ? undefined : p.proxyTime + (rate / p.requestRate) * fetch
}

/** Mean time until a proxy has what it asks the origin for, s; undefined where the wait there is not known. */
function fetchTime(p: Settings, rate: number): number | undefined {
  const { mean } = p.originTime
  const wait = mean === 0 ? 0 : isExponential(p.originTime) ? erlangWait(rate, mean, p.originServers) : undefined
  return wait === undefined ? undefined : p.originRtt + wait + mean
}

function computeHits(p: Settings): number | undefined {
  const { catalogue, alpha, timeToLive, policy, group } = p
  // Proxies of a group that is hashed hold nothing twice: they are one of all their room.
  const room = group === 'hashed' ? p.capacity * p.proxies : p.capacity
  if (room === 0) return 0
  const shares = zipfShares(catalogue, alpha)
  if (timeToLive < Infinity) {
    if (room < catalogue) return undefined
    const rate = group === 'hashed' ? p.requestRate : p.requestRate / p.proxies
    const hitsWith = (fetch: number): number =>
      shares.reduce((sum, share) => sum + share * hitsOfKept(rate * share, timeToLive, fetch), 0)
    // How long a fetch takes depends on how many there are, a little.
    const alone = hitsWith(p.originRtt + p.originTime.mean)
    return hitsWith(fetchTime(p, (1 - alone) * p.requestRate) ?? p.originRtt + p.originTime.mean)
  }
  // An empty cache with room for all has more hits for as long as somebody asks for what nobody has wanted before.
  if (room >= catalogue) return p.starts === 'full' ? 1 : undefined
  if (policy === 'lru') return cheHits(shares, room)
  if (policy === 'lfu') return shares.slice(0, room).reduce((sum, share) => sum + share, 0)
  return fifoHitsOfMany(shares, room)
}

/**
 * Hit ratio of an object that is kept for a time after each fetch of it. Who asks during a fetch misses too and makes another one, so that it is
 * kept from the end of the last of these: a renewal process, each cycle from the first miss to the next.
 * @param rate of the requests for it, 1/s @param fetch how long one takes, s
 */
function hitsOfKept(rate: number, kept: number, fetch: number): number {
  const lastMiss = fetch - (1 - math.exp(-rate * fetch)) / rate
  const hits = rate * (kept + lastMiss)
  return hits / (1 + rate * fetch + hits)
}

/** What a run has to be long enough for: answers that are kept for a time, and room that has to be filled. */
export function slow(p: Settings): readonly SlowTime[] {
  const each = p.group === 'hashed' ? p.requestRate : p.requestRate / p.proxies
  return [keptFor('the time for which objects are kept', p.timeToLive), filling(turnoverOf(p).requests / each)]
}

/** The origin, as far as the room of the proxies decides what comes to it. */
export function queues(p: Settings): readonly OpenQueue[] {
  const rate = p.requestRate * turnoverOf(p).misses
  return rate === 0 ? [] : [{ rate, service: p.originTime, servers: p.originServers }]
}

function turnoverOf({ catalogue, alpha, capacity, group, proxies }: Settings): { requests: number; misses: number } {
  const room = group === 'hashed' ? capacity * proxies : capacity
  if (room === 0) return { requests: 0, misses: 1 }
  return room < catalogue ? turnover(catalogue, alpha, room) : { requests: 0, misses: 0 }
}

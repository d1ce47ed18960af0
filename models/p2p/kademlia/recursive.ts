import type { LookUp } from '../../shared/overlay/runs.ts'
import type { Latency } from '../../shared/overlay/underlay.ts'
import type { Tables } from './tables.ts'

/** Recursive lookups on static tables, computed in one step: each node forwards to its closest contact to the key. */
export function forwardedLookups(tables: Tables, dead: Uint8Array, between: Latency, timeout: number): LookUp {
  return (origin, key, done) => {
    let [end, hops, travel, timeouts] = [origin, 0, 0, 0]
    for (;;) {
      const known = tables.nearest(end, key, Infinity, true)
      let tried = 0
      while (tried < known && dead[tables.found[tried]!] !== 0) tried++
      timeouts += tried
      if (tried === known) break
      travel += between(end, tables.found[tried]!)
      hops++
      end = tables.found[tried]!
    }
    const latency = travel + (timeouts * timeout + between(end, origin))
    done({ end, hops, latency, messages: hops + timeouts + (end === origin ? 0 : 1), timeouts }, 0)
  }
}

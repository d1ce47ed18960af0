/**
 * What the models of caches share. This file joins concurrent misses of one key into one fetch. `cache-index.ts` tells
 * cooperating caches which of them has a key, and `copies.ts` counts how many have it. Eviction is in
 * `models/parts/cache`.
 * @module
 */
import type { Process, ProcessBody, Simulation } from '../../../engine/index.ts'

/** Request coalescing: at most one fetch per key at a time, which concurrent requests for that key share. */
export class SharedFetches<T> {
  private readonly sim: Simulation
  private readonly underWay = new Map<number, Process<T>>()

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** Whether a key is being fetched. */
  has(key: number): boolean {
    return this.underWay.has(key)
  }

  /** @param fetch starts a fetch if none is in flight; it continues even if the request that started it gives up */
  *get(key: number, fetch: () => ProcessBody<T>): ProcessBody<T> {
    let process = this.underWay.get(key)
    if (process === undefined) {
      process = this.sim.spawn(fetch())
      process.listener = { ended: () => this.underWay.delete(key) }
      this.underWay.set(key, process)
    }
    return yield* process
  }
}

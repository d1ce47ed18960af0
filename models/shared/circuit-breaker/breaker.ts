import type { Simulation } from '../../../engine/index.ts'

/** Effect of a call's outcome on a closed breaker (counted, opened) or an open one (reopened, probed, closed); stale outcomes are ignored. */
export type Step = 'ignored' | 'counted' | 'opened' | 'reopened' | 'probed' | 'closed'

/** Decides from the outcomes of calls when the breaker trips. */
export interface Trips {
  isOpenedBy(succeeded: boolean): boolean
  clear(): void
}

/**
 * A circuit breaker: after too many failures it rejects calls for a while, then admits probes, all of which must succeed.
 * @source Nygard, Release It! (2007), chapter 5.
 */
export class Breaker {
  private readonly sim: Simulation
  private readonly trips: Trips
  private readonly opensFor: number
  private readonly probes: number
  /** Incremented when the breaker opens or closes; outcomes of calls admitted earlier are ignored. */
  private era = 0
  /** When probes may pass, s; undefined while it is closed. */
  private probesFrom: number | undefined = undefined
  private probesLeft = 0
  private probesToSucceed = 0

  /** @param opensFor how long the breaker stays open, s */
  constructor(sim: Simulation, trips: Trips, opensFor: number, probes = 1) {
    this.sim = sim
    this.trips = trips
    this.opensFor = opensFor
    this.probes = probes
  }

  /** Admits or rejects a call. @returns a token to pass to `learn` or `forget`; undefined if the call is rejected */
  admit(): number | undefined {
    if (this.probesFrom === undefined) return this.era
    if (this.sim.now < this.probesFrom || this.probesLeft === 0) return undefined
    this.probesLeft--
    return this.era
  }

  /** An admitted call was cancelled without an outcome, so another may probe. */
  forget(pass: number): void {
    if (pass === this.era && this.probesFrom !== undefined) this.probesLeft++
  }

  /** Records the outcome of an admitted call. */
  learn(pass: number, succeeded: boolean): Step {
    if (pass !== this.era) return 'ignored'
    const isClosed = this.probesFrom === undefined
    if (isClosed && !this.trips.isOpenedBy(succeeded)) return 'counted'
    if (!isClosed && succeeded) {
      if (--this.probesToSucceed > 0) return 'probed'
      this.era++
      this.probesFrom = undefined
      this.trips.clear()
      return 'closed'
    }
    this.era++
    this.probesFrom = this.sim.expiry(this.opensFor)
    this.probesLeft = this.probes
    this.probesToSucceed = this.probes
    return isClosed ? 'opened' : 'reopened'
  }
}

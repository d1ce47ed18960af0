import type { ProcessBody } from '../../../engine/index.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import { Detector } from './ejection.ts'
import type { Server } from './server.ts'

/** Success rates are compared if so many servers have had so many calls since the last sweep: the defaults of Envoy. */
const enough = { servers: 5, calls: 100 }

interface History {
  consecutive: number
  /** Since the last sweep. */
  calls: number
  successes: number
  /** Of the ejection time. */
  multiplier: number
  /** The first sweep from this time on ends its ejection, s. */
  until: number
}

const clean = (): History => ({ consecutive: 0, calls: 0, successes: 0, multiplier: 0, until: 0 })

/**
 * Ejects a server after consecutive failures, or for a success rate far below that of the others. Each ejection raises a multiplier
 * of the ejection time by one, and each sweep that finds the server in rotation lowers it by one.
 * @source Envoy, outlier detection: outlier_detection_impl.cc
 */
export class Outliers extends Detector {
  private readonly histories = new Map<Server, History>()

  ended(server: Server, hasFailed: boolean): void {
    const history = getOrInsert(this.histories, server, clean)
    history.calls++
    if (!hasFailed) {
      history.successes++
      history.consecutive = 0
    } else if (++history.consecutive >= this.p.maxFails) {
      history.consecutive = 0
      this.punish(server, history)
    }
  }

  reset(): void {
    for (const server of this.histories.keys()) this.readmit(server)
    this.histories.clear()
  }

  *sweeps(): ProcessBody {
    for (;;) {
      yield* this.sim.delay(this.p.interval)
      const wereIn = [...this.histories].filter(([server]) => !server.isEjected)
      this.endEjections()
      if (this.p.deviations < Infinity) this.compare()
      for (const [server, history] of wereIn) if (!server.isEjected && history.multiplier > 0) history.multiplier--
      for (const history of this.histories.values()) history.calls = history.successes = 0
    }
  }

  private endEjections(): void {
    const present = new Set(this.rotation.servers)
    for (const [server, history] of this.histories) {
      if (!present.has(server)) this.histories.delete(server)
      else if (!server.isEjected || this.sim.now < history.until) continue
      history.consecutive = 0
      this.readmit(server)
    }
  }

  private compare(): void {
    const busy = [...this.histories].filter(([server, { calls }]) => !server.isEjected && calls >= enough.calls)
    if (busy.length < enough.servers) return
    const rates = busy.map(([, { successes, calls }]) => successes / calls)
    const mean = rates.reduce((sum, rate) => sum + rate, 0) / rates.length
    const variance = rates.reduce((sum, rate) => sum + (rate - mean) * (rate - mean), 0) / rates.length
    const threshold = mean - this.p.deviations * Math.sqrt(variance)
    for (const [i, [server, history]] of busy.entries()) if (rates[i]! < threshold) this.punish(server, history)
  }

  private punish(server: Server, history: History): void {
    if (server.isEjected || !this.eject(server)) return
    const { ejectionTime, maxEjectionTime } = this.p
    const longest = Math.max(ejectionTime, maxEjectionTime)
    if (history.multiplier * ejectionTime < longest + ejectionTime) history.multiplier++
    history.until = this.sim.now + Math.min(history.multiplier * ejectionTime, longest)
  }
}

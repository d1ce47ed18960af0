import type { Simulation } from '../../../engine/index.ts'
import type { Clients } from './clients.ts'
import type { Settings } from './parameters.ts'
import type { Server } from './server.ts'

/**
 * Crashes the server. With callbacks, clients learn of the restart at once, invalidate their copies and reopen their
 * files; a stateless server has nothing to recover.
 * @returns the longest and the mean time from the restart until a file is open again, s; NaN until all are
 */
export function crash(sim: Simulation, p: Settings, server: Server, clients: Clients) {
  const seen = { lastRecovered: NaN, meanRecovered: NaN }
  if (p.outage === 0) return seen
  const spread = sim.stream('recovery spread')
  const restart = p.crashAt + p.outage
  let opened = 0
  let sum = 0

  function reopened(): void {
    sum += sim.now - restart
    if (++opened < p.clients * p.handles) return
    seen.lastRecovered = sim.now - restart
    seen.meanRecovered = sum / opened
  }

  function reopenAll(): void {
    for (let file = 0; file < p.handles; file++) server.work(p.reopenTime, reopened)
  }

  sim.schedule(p.crashAt, () => server.crash())
  if (p.protocol !== 'callback') return seen
  sim.schedule(restart, () => {
    clients.dropAll()
    if (p.handles === 0) return
    for (let client = 0; client < p.clients; client++)
      sim.schedule(p.recoverySpread === 0 ? 0 : spread.uniform(0, p.recoverySpread), reopenAll)
  })
  return seen
}

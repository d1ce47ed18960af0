import { type Law, laws, type Simulation } from '../../../engine/index.ts'
import { copies, Faults, Station } from '../../parts/index.ts'

/**
 * Identical stations that crash and recover independently.
 * @param p their number, the service time, and the mean exponential up and down times, s; meanUp Infinity: no crashes
 * @param servers per replica; by default enough that requests never queue
 */
export function crashingReplicas(
  sim: Simulation,
  name: string,
  p: { readonly replicas: number; readonly serviceTime: Law; readonly meanUp: number; readonly meanDown: number },
  servers = Number.MAX_SAFE_INTEGER,
) {
  const replicas = copies(name, p.replicas, (each) => new Station(sim, { name: each, servers, work: p.serviceTime }))
  if (p.meanUp === Infinity) return replicas
  const [up, down] = [laws.exponential(p.meanUp), laws.exponential(p.meanDown)]
  new Faults(sim, [replicas]).install([{ kind: 'churn', parts: [name], up, down }])
  return replicas
}

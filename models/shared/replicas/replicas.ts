import { type Law, laws, type Simulation } from '../../../engine/index.ts'
import { copies, Faults, Station } from '../../parts/index.ts'

/**
 * Equal stations that crash and come back, each on its own.
 * @param p their number, the time of a request, and the means of the exponential times up and down, s; meanUp Infinity: none crashes
 * @param servers of each; by default so many that requests do not wait for one another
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

import type { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../contract/parts/job.ts'
import type { Service } from '../../contract/parts/service.ts'

/**
 * Services that say how busy they are every so many seconds, all at once: others know each with as many jobs inside as it last said.
 * @param period 0: whoever looks sees it @param onReport called each time, from the beginning on
 */
export function reported(
  sim: Simulation,
  services: readonly Service[],
  period: number,
  onReport?: () => void,
): readonly Service[] {
  if (period === 0) return services
  const known = services.map((service) => ({ name: service.name, inside: 0, call: (job: Job) => service.call(job) }))
  function report(): void {
    for (const [i, service] of services.entries()) known[i]!.inside = service.inside
    onReport?.()
    sim.schedule(period, report)
  }
  report()
  return known
}

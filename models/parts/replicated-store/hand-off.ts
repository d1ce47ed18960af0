import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { Job } from '../../systems/calls/job.ts'
import type { Service } from '../../systems/calls/service.ts'
import type { Versions } from './versions.ts'

/** The last write of a key that a node has missed. */
interface Hint {
  readonly job: Job
  readonly version: number
}

/** Keeps a write for a node that should have it. */
export type HandOff = (node: Service, job: Job, version: number) => void

/** Keeps writes for nodes that are down, and hands them over when these answer again. @param every time between two tries, s */
export function handOffs(sim: Simulation, every: number, versions: Versions): HandOff {
  const kept = new Map<Service, Map<number, Hint>>()

  function* handOver(node: Service, hints: Map<number, Hint>): ProcessBody {
    while (hints.size > 0) {
      yield* sim.delay(every)
      for (const [key, { job, version }] of hints) {
        const copy = new Job(job.number, sim.now)
        copy.describeAs(job)
        copy.isOver = true
        copy.served = () => versions.put(node, key, version)
        if ((yield* node.call(copy)) !== undefined) break
        versions.put(node, key, version)
        if (hints.get(key)!.version === version) hints.delete(key)
      }
    }
    kept.delete(node)
  }

  return (node, job, version) => {
    let hints = kept.get(node)
    if (hints === undefined) {
      kept.set(node, (hints = new Map()))
      sim.spawn(handOver(node, hints))
    }
    hints.set(job.key, { job, version })
  }
}

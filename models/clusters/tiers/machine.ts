import { ProcessorSharing, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import type { Layer, Settings } from './parameters.ts'

export type Machine = ReturnType<typeof machineOf>

/** A machine: cores under FIFO or processor sharing, and a pool of `most` threads. */
export function machineOf(sim: Simulation, name: string, cores: number, most: number, p: Settings) {
  const capacity = Math.min(most, Number.MAX_SAFE_INTEGER)
  const threads = new Resource(sim, { name: `${name} threads`, capacity })
  const processor = new ProcessorSharing(sim, { name, cores, limit: p.discipline === 'fifo' ? cores : Infinity })
  /** Number of calls that are running or waiting for a core here, over time. */
  const working = sim.timeWeighted(`${name}.working`)
  return {
    threads,
    /** Time-average fraction of busy cores. */
    utilisation: (): number => processor.busy.mean / cores,
    /** Time-average number of threads blocked on the next tier; clamped at 0 against rounding errors. */
    waiting: (): number => Math.max(0, threads.busy.mean - working.mean),
    /** Serves one call, with a time drawn from the named parameter. */
    *work(parameter: `${Layer | 'front'}.work`): ProcessBody {
      if (p[parameter].mean === 0) return
      working.add(1)
      yield* processor.serve(p[parameter].sample(sim.stream(parameter)))
      working.add(-1)
    },
  }
}

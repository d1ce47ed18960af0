import { ProcessorSharing, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import type { Layer, Settings } from './parameters.ts'

export type Machine = ReturnType<typeof machineOf>

/** Cores that calls use one after the other, or all at once, and the threads that they need to be inside: `most` of them. */
export function machineOf(sim: Simulation, name: string, cores: number, most: number, p: Settings) {
  const capacity = Math.min(most, Number.MAX_SAFE_INTEGER)
  const threads = new Resource(sim, { name: `${name} threads`, capacity })
  const processor = new ProcessorSharing(sim, { name, cores, limit: p.discipline === 'fifo' ? cores : Infinity })
  /** Calls that have work to do here, over time. */
  const working = sim.timeWeighted(`${name}.working`)
  return {
    threads,
    /** Time-average share of the cores that are busy. */
    utilisation: (): number => processor.busy.mean / cores,
    /** Time-average number of threads whose calls have no work to do here; equal means are a rounding error apart. */
    waiting: (): number => Math.max(0, threads.busy.mean - working.mean),
    /** Does the work of one call, by the law of a parameter. */
    *work(parameter: `${Layer | 'front'}.work`): ProcessBody {
      if (p[parameter].mean === 0) return
      working.add(1)
      yield* processor.serve(p[parameter].sample(sim.stream(parameter)))
      working.add(-1)
    },
  }
}

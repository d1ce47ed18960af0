import { Order, type ProcessBody, type Simulation, Store } from '../../../engine/index.ts'
import type { Task } from './graphs.ts'
import type { Settings } from './parameters.ts'

/** List scheduling: a free machine takes the first ready task of the list, and never idles while one is ready. */
export function* build(sim: Simulation, p: Settings, tasks: readonly Task[], list: readonly number[]): ProcessBody {
  const done = sim.once('build')
  /** Per task: position in the list, successors, and number of unmet dependencies (preparation by the master counts as one). */
  const places: number[] = []
  const followers: number[][] = tasks.map(() => [])
  const missing = tasks.map(({ needs }) => needs.length + 1)
  for (const [place, task] of list.entries()) {
    places[task] = place
    for (const need of tasks[task]!.needs) followers[need]!.push(task)
  }
  /** List positions of the ready tasks. */
  const ready = new Store<number>(sim, { name: 'ready tasks', order: (a, b) => a - b })
  let [free, left] = [p.machines, list.length]

  /** One dependency of a task is met. */
  function supply(task: number): void {
    if (--missing[task]! === 0) ready.offer(places[task]!)
  }

  function choose(): void {
    for (; free > 0 && ready.size > 0; free--) sim.begin(run(), undefined)
  }

  /** A machine does the first task that is ready. */
  function* run(): ProcessBody {
    const task = list[yield* ready.get()]!
    yield* sim.delay(tasks[task]!.time)
    free++
    for (const next of followers[task]!) supply(next)
    if (--left === 0) done.succeed()
    // Machines choose only after all completions of this instant.
    else sim.schedule(0, choose, Order.late)
  }

  // The master prepares one task after the other.
  const preparation = p.serialPart + (8 * p.transfer) / p.bandwidth
  for (const task of list) {
    if (preparation > 0) yield* sim.delay(preparation)
    supply(task)
    if (ready.size === 1) sim.schedule(0, choose, Order.late)
  }
  yield* done
}

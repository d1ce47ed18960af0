import { type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** Machines that probe one another at random for spare capacity. */
export function clusterOf(sim: Simulation, p: Settings) {
  const machines = Array.from({ length: p.nodes }, (_, i) => new Resource(sim, { name: `machine ${i}`, capacity: 1 }))
  const asked = sim.stream('probes')

  /** Processes at a machine. */
  function inside(machine: number): number {
    const { busy, queue } = machines[machine]!
    return busy.level + queue.level
  }

  /** The first probed machine with fewer than `fewerThan` processes, if any. */
  function find(from: number, fewerThan: number): number | undefined {
    for (let i = 0; i < p.probes && p.nodes > 1; i++) {
      const other = asked.integer(0, p.nodes - 2)
      const machine = other < from ? other : other + 1
      if (inside(machine) < fewerThan) return machine
    }
    return undefined
  }

  /** An idle machine, if the process is old enough: it will likely run as long again, which all waiting processes would save. */
  function better(at: number, age: number): number | undefined {
    const waiting = inside(at) - 1
    return waiting > 0 && age > p.transfer / waiting ? find(at, 1) : undefined
  }

  /**
   * Runs a process to completion, migrating it if it is old, others wait behind it, and another machine is idle.
   * @returns the number of migrations
   */
  function* run(machine: number, work: number): ProcessBody<number> {
    const stays = p.moves === 'none' || p.moves === 'new'
    let [at, done, moves, check] = [machine, 0, 0, stays ? Infinity : p.age]
    for (;;) {
      const lease = yield* machines[at]!.acquire()
      let next: number | undefined
      while (next === undefined && done < work) {
        const until = Math.min(work, check)
        yield* sim.delay(until - done)
        done = until
        if (done < work) next = better(at, done)
        check *= 2
      }
      lease.release()
      if (next === undefined) return moves
      moves++
      yield* sim.delay(p.transfer)
      at = next
    }
  }
  return { inside, find, run }
}

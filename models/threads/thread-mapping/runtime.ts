import type { Simulation } from '../../../engine/index.ts'
import { spectatorOf } from '../../framework/model/spectator.ts'
import { Cores, CoreThread } from '../../algorithms/cores/cores.ts'
import type { Mapping } from './parameters.ts'
import { carriersOf, hasActivations, userThreads } from './theory.ts'

/** What the threads do: consulted whenever a thread finishes its CPU burst. */
export interface Program {
  /** The thread has computed: how long it blocks in the kernel now, s, >= 0. */
  blocks(thread: number): number
  /** The thread is back from blocking: `runtime.wake` it now or later. */
  over(thread: number): void
}

const NOBODY = -1
/** In `mounted`: the kernel thread runs an upcall, which tells the user-level scheduler that a thread has blocked. */
const UPCALL = -2

/**
 * User threads, the kernel threads that carry them, and the cores that the kernel gives to those. A kernel thread takes
 * the user thread that has been ready longest, keeps it until it has done its step, and sleeps when none is ready. A
 * blocking call blocks the kernel thread as well, unless there are scheduler activations.
 */
export function makeRuntime(sim: Simulation, options: Mapping, program: Program) {
  const { cores, kernelSwitch, quantum } = options
  const threads = userThreads(options)
  const carriers = carriersOf(options)
  const costs = { contextSwitch: kernelSwitch, crowding: 0, tolerated: 0, interference: 0 }
  const onCores = Array.from({ length: carriers }, (_, number) => new CoreThread(number))
  const seen = {
    cores: new Cores(sim, { cores, quantum, ...costs }, ({ number }) => computed(number)),
    /** Idle cores that a ready user thread could use if only it had a kernel thread, over time. */
    wasted: sim.timeWeighted('wasted cores'),
  }
  /** User threads that wait for a kernel thread, longest first. */
  const ready: number[] = []
  /** Kernel threads that sleep. */
  const asleep = new Set(Array.from({ length: carriers }).keys())
  /** By kernel thread: the user thread on it. */
  const mounted = new Int32Array(carriers).fill(NOBODY)
  /** By kernel thread: the last user thread on it. */
  const carried = new Int32Array(carriers).fill(NOBODY)
  /** By user thread: the last kernel thread that carried it. */
  const homes = new Int32Array(threads).fill(NOBODY)
  /** By user thread: CPU time of its next step, s. */
  const needed = new Float64Array(threads)
  const doing = (carrier: number): string =>
    asleep.has(carrier) ? '' : (seen.cores.doing(onCores[carrier]!) ?? 'blocks')
  spectatorOf(sim)?.workers?.({ name: 'kernel threads', count: carriers, doing })

  /** Makes an inactive thread ready; its next step needs `work` seconds of CPU time. */
  function wake(thread: number, work: number): void {
    needed[thread] = work
    ready.push(thread)
    const carrier = sleeper(thread)
    if (carrier !== NOBODY) dispatch(carrier)
    observe()
  }

  /** A sleeping kernel thread for a user thread: its own, the one it was on last, or any. */
  function sleeper(thread: number): number {
    if (options.mapping === 'one-to-one') return thread
    const home = homes[thread]!
    if (asleep.has(home)) return home
    for (const carrier of asleep) return carrier
    return NOBODY
  }

  /** A kernel thread looks for a user thread to carry. */
  function dispatch(carrier: number): void {
    const thread = ready.shift()
    if (thread === undefined) {
      asleep.add(carrier)
      return
    }
    asleep.delete(carrier)
    const last = carried[carrier]!
    const cost = last === thread || last === NOBODY ? 0 : options.userSwitch
    mounted[carrier] = carried[carrier] = thread
    homes[thread] = carrier
    seen.cores.run(onCores[carrier]!, cost + needed[thread]!)
  }

  /** A kernel thread has used the CPU time of the step it was carrying, or of an upcall. */
  function computed(carrier: number): void {
    const thread = mounted[carrier]!
    if (thread === UPCALL) {
      dispatch(carrier)
      observe()
      return
    }
    const blocked = program.blocks(thread)
    if (blocked === 0) free(carrier, thread)
    else if (hasActivations(options)) notify(carrier, thread, blocked)
    else sim.schedule(blocked, () => free(carrier, thread))
    observe()
  }

  /** The kernel takes the blocked thread away and tells the user-level scheduler, which goes on with another one. */
  function notify(carrier: number, thread: number, blocked: number): void {
    sim.schedule(blocked, () => program.over(thread))
    mounted[carrier] = UPCALL
    if (options.upcall > 0) seen.cores.run(onCores[carrier]!, options.upcall)
    else dispatch(carrier)
  }

  /**
   * A thread's step has ended: its kernel thread takes the user thread that has been ready longest, possibly the same.
   */
  function free(carrier: number, thread: number): void {
    mounted[carrier] = NOBODY
    asleep.add(carrier)
    program.over(thread)
    if (ready.length > 0 && asleep.has(carrier)) dispatch(carrier)
    observe()
  }

  function observe(): void {
    const idle = options.cores - seen.cores.busy.level
    seen.wasted.set(Math.min(idle, ready.length))
  }

  return { ...seen, wake }
}

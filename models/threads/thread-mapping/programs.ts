import type { Law, RandomStream, Simulation } from '../../../engine/index.ts'
import type { Mapping } from './parameters.ts'
import { makeRuntime } from './runtime.ts'
import { costsOf } from './theory.ts'

/** Starts the workload's threads. Each draws from its own stream, so that all mappings see the same steps. */
export function startProgram(sim: Simulation, p: Mapping) {
  const { threads, cpu, blocking } = p
  const { sync, creation } = costsOf(p)
  const imbalance = p.workload === 'requests' ? 0 : p.imbalance
  /** Steps done by all threads, and their CPU time without any costs, s. */
  const steps = sim.counter('steps')
  const useful = sim.counter('useful')
  /** Time of a cycle, s: of one thread from step to step, or of all from barrier to barrier, or from fork to join. */
  const cycle = sim.tally('cycle')
  const streams = (what: string, law: Law): RandomStream[] =>
    Array.from({ length: law.variance === 0 ? 0 : threads }, (_, thread) => sim.stream(`${what} ${thread}`))
  const cpuStreams = streams('cpu', cpu)
  const blockingStreams = streams('blocking', blocking)
  /** By thread: CPU time of its step, and when its last request ended, s. */
  const drawn = new Float64Array(threads)
  const servedAt = new Float64Array(threads)
  /** Under fork-join one more thread creates the others. */
  const master = threads
  let created = 0
  /** Threads that have not done their step of the round, and when that began, s. */
  let missing = 0
  let since = 0

  /** CPU time of the next step of a thread. */
  function next(thread: number): number {
    const time = cpuStreams.length === 0 ? cpu.mean : cpu.sample(cpuStreams[thread]!)
    return (drawn[thread] = thread === 0 ? time * (1 + imbalance) : time)
  }

  function blocks(thread: number): number {
    if (thread === master) return 0
    return blockingStreams.length === 0 ? blocking.mean : blocking.sample(blockingStreams[thread]!)
  }

  /** All threads get a step to do: at once, or as the master creates them. */
  function beginRound(): void {
    since = sim.now
    missing = threads
    created = 0
    if (p.workload === 'fork-join') return runtime.wake(master, creation)
    const cost = p.workload === 'barrier' ? sync : 0
    for (let thread = 0; thread < threads; thread++) runtime.wake(thread, cost + next(thread))
  }

  /** The master yields to the thread it creates and to any other ready thread. */
  function fork(): void {
    runtime.wake(created, next(created))
    if (++created < threads) runtime.wake(master, creation)
  }

  /** A thread that serves requests takes the next one; any other waits for the end of the round. */
  function over(thread: number): void {
    if (thread === master) return fork()
    steps.increment()
    useful.increment(drawn[thread]!)
    if (p.workload === 'requests') {
      cycle.record(sim.now - servedAt[thread]!)
      servedAt[thread] = sim.now
      runtime.wake(thread, next(thread))
    } else if (--missing === 0) {
      cycle.record(sim.now - since)
      beginRound()
    }
  }

  const runtime = makeRuntime(sim, p, { blocks, over })
  beginRound()
  return { ...runtime, steps, useful, cycle }
}

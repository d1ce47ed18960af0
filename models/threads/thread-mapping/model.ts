import { defineModel } from '../../framework/model/definition.ts'
import type { Law, RandomStream, Simulation } from '../../../engine/index.ts'
import { dependsOn, type Mapping, parameters } from './parameters.ts'
import { costsOf, formulas } from './theory.ts'
import { makeRuntime } from './runtime.ts'

export default defineModel({
  name: 'threads/thread-mapping',
  title: 'Mapping user threads to kernel threads and cores',
  source: 'Anderson, Bershad, Lazowska, Levy, Scheduler activations, TOCS 10(1), 1992',
  labels: `mapping: Threading model; cpu: CPU time per step; meanCycle: Mean cycle time`,
  parameters,
  dependsOn,
  metrics: {
    throughput: {
      unit: '1/s',
      best: 'largest',
      doc: 'Steps (a CPU burst plus a blocking call) completed per second, X.',
    },
    meanCycle: {
      unit: 's',
      doc: 'Mean duration of one cycle of the workload: one request of a thread, the time between two barriers, or one fork-join round.',
    },
    efficiency: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of total core time spent on useful work, excluding overheads.',
    },
    coreUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Time-average fraction of busy cores, including overheads.',
    },
    wastedCores: {
      unit: 'cores',
      best: 'smallest',
      doc: 'Time-average number of idle cores that ready user threads could use if they had kernel threads.',
    },
    switchOverhead: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of total core time spent switching between kernel threads.',
    },
  },
  theory: formulas,
  laws: { trials: { switchOverhead: 'steps' } },
  run: { warmUp: 2, horizon: 42, replications: 10 },
  check: (p) => {
    const creates = p.workload === 'fork-join' && costsOf(p).creation > 0
    const takesTime = p.cpu.mean + p.blocking.mean > 0 || creates
    return takesTime ? undefined : 'cpu and blocking are both 0: a step must take some time.'
  },
  build(sim, p) {
    const { steps, useful, cycle, cores, wasted } = startProgram(sim, p)
    return () => ({
      throughput: steps,
      meanCycle: cycle,
      efficiency: useful.rate / p.cores,
      coreUtilisation: cores.busy.mean / p.cores,
      wastedCores: wasted,
      switchOverhead: cores.switching.rate / p.cores,
    })
  },
})

/** Starts the workload's threads. Each draws from its own stream, so that all mappings see the same steps. */
function startProgram(sim: Simulation, p: Mapping) {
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

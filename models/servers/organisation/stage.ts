import { Resource, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import type { Organisation } from './parameters.ts'

/** How long a stage keeps an idle thread, s: Welsh et al., SOSP 2001, section 4.2. */
const idleTime = 5

/** Queues a job, or begins it at once when a thread is idle. The job calls `done` when its thread is free again. */
export type Stage = (job: (done: () => void) => void) => void

/**
 * A queue and the threads that serve it. An event loop is a stage with a single thread.
 * @param fewest minimum and initial number of threads @param most maximum number @param alive tracks the thread count
 * @source Welsh, Culler, Brewer, "SEDA: an architecture for well-conditioned, scalable internet services", SOSP 2001,
 * section 4.2: the thread pool controller.
 */
export function makeStage(sim: Simulation, p: Organisation, fewest: number, most: number, alive: TimeWeighted): Stage {
  const threads = new Resource(sim, { name: 'stage', capacity: fewest, observe: false })
  /** When each idle thread became idle, s; the last one is used next. */
  const idle = Array.from({ length: fewest }, () => sim.now)

  function control(): void {
    if (threads.queueLength > p.stageThreshold && threads.capacity < most) change(1)
    while (threads.capacity > fewest && sim.now - (idle[0] ?? Infinity) >= idleTime) {
      idle.shift()
      change(-1)
    }
    sim.schedule(p.stageInterval, control)
  }

  function change(by: number): void {
    alive.add(by)
    threads.setCapacity(threads.capacity + by)
  }

  if (most > fewest) sim.schedule(p.stageInterval, control)
  return (job) => {
    idle.pop()
    threads.request((thread) =>
      job(() => {
        if (threads.queueLength === 0) idle.push(sim.now)
        thread.release()
      }),
    )
  }
}

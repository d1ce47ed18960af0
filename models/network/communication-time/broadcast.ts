import type { Simulation } from '../../../engine/index.ts'
import type { Communication } from './parameters.ts'

/**
 * A broadcast among processors that know L, o and g, message by message. Processor 0 knows at time 0; a processor
 * starts a message every max(g, o), and its receiver has it L + 2 o after that start.
 * @returns what reads when the last processor has come to know, s; NaN before
 */
export function startBroadcast(sim: Simulation, p: Communication): () => number {
  const { processors, tree } = p
  const way = p.logpLatency + 2 * p.overhead
  const pace = Math.max(p.gap, p.overhead)
  /** Processors that know or have been sent a message. */
  let promised = 1
  let known = 0
  let finishedAt = NaN

  /** A processor knows from now on, and tells those whom the tree gives it. */
  function learn(processor: number): void {
    if (++known === processors) finishedAt = sim.now
    if (tree === 'optimal') tellNext()
    if (tree === 'flat' && processor === 0) tellAll(1, (told) => told + 1)
    if (tree === 'chain' && processor + 1 < processors) tell(processor + 1)
    if (tree !== 'binomial') return
    // In the round of each bit above its own it tells the processor that has this bit as well.
    let bit = 1
    while (bit <= processor) bit *= 2
    tellAll(processor + bit, (told) => processor + 2 * (told - processor))
  }

  /** Optimal: whoever is free tells the next who has not been told. Ties go by order of events, and do not matter. */
  function tellNext(): void {
    if (promised === processors) return
    tell(promised++)
    sim.schedule(pace, tellNext)
  }

  /** Tells one processor after the other, as long as there are such. */
  function tellAll(first: number, next: (told: number) => number): void {
    if (first >= processors) return
    tell(first)
    sim.schedule(pace, () => tellAll(next(first), next))
  }

  function tell(processor: number): void {
    sim.schedule(way, () => learn(processor))
  }

  learn(0)
  return () => finishedAt
}

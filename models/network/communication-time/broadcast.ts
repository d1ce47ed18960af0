import type { Simulation } from '../../../engine/index.ts'
import type { Communication } from './parameters.ts'

/**
 * A LogP broadcast, simulated message by message. Processor 0 has the value at time 0; a processor starts a message every
 * max(g, o), and the receiver has it L + 2 o after that start.
 * @returns a function that gives the time at which the last processor received the value, s; NaN until then
 */
export function startBroadcast(sim: Simulation, p: Communication): () => number {
  const { processors, tree } = p
  const way = p.logpLatency + 2 * p.overhead
  const pace = Math.max(p.gap, p.overhead)
  /** Processors that have the value or have been sent it. */
  let promised = 1
  let known = 0
  let finishedAt = NaN

  /** A processor receives the value and forwards it to its children in the tree. */
  function learn(processor: number): void {
    if (++known === processors) finishedAt = sim.now
    if (tree === 'optimal') tellNext()
    if (tree === 'flat' && processor === 0) tellAll(1, (told) => told + 1)
    if (tree === 'chain' && processor + 1 < processors) tell(processor + 1)
    if (tree !== 'binomial') return
    // For each bit above its highest, it sends to the processor that has this bit set as well.
    let bit = 1
    while (bit <= processor) bit *= 2
    tellAll(processor + bit, (told) => processor + 2 * (told - processor))
  }

  /** Optimal: each free processor sends to the next one not yet covered. The order of ties does not matter. */
  function tellNext(): void {
    if (promised === processors) return
    tell(promised++)
    sim.schedule(pace, tellNext)
  }

  /** Sends to one processor after another, while any remain. */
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

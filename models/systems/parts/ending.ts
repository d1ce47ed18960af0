import type { Simulation } from '../../../engine/index.ts'
import { Copies } from '../calls/copies.ts'
import type { Values } from '../../contract/model/load.ts'
import type { PartInstance } from './part.ts'
import { ownValues, type SystemPart } from './system-parts.ts'

/** The parts at which jobs start: they call others, and nobody calls them. */
function sourcesOf(parts: readonly SystemPart[]): SystemPart[] {
  const called = new Set(parts.flatMap(({ calls }) => calls.map(({ to }) => to)))
  return parts.filter(({ name, calls }) => calls.length > 0 && !called.has(name))
}

/** Whether all clients of a system stop by themselves. @param p resolved values, at least those of parts that can stop */
export function endsByItself(parts: readonly SystemPart[], p: Values): boolean {
  const sources = sourcesOf(parts)
  return sources.length > 0 && sources.every((part) => part.kind.stops?.(ownValues(part, p)) === true)
}

/** Ends the run when the last clients have stopped, whatever timers the other parts have set. */
export function stopWhenDone(
  sim: Simulation,
  parts: readonly SystemPart[],
  made: ReadonlyMap<string, PartInstance | Copies>,
): void {
  const sources = sourcesOf(parts).flatMap(({ name }) => {
    const part = made.get(name)!
    return part instanceof Copies ? (part.members as unknown as PartInstance[]) : [part]
  })
  let left = sources.length
  for (const source of sources)
    source.onDone = () => {
      if (--left === 0) sim.stop()
    }
}

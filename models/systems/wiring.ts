import type { Simulation } from '../../engine/index.ts'
import { isAuditOn } from '../contract/model/audit.ts'
import { auditCalls } from './calls/call-audit.ts'
import type { Calls } from './calls/calls.ts'
import { Copies, copies, inTurn } from './calls/copies.ts'
import { type CallOf, isCodeKind } from '../contract/model/description.ts'
import type { Values } from '../contract/model/load.ts'
import type { PartInstance } from './parts/part.ts'
import { isPulled } from './parts/pulled-queues.ts'
import type { Service } from './calls/service.ts'
import { copiesOf, ownValues, type SystemPart, valuesByClass } from './parts/system-parts.ts'

/** Makes the parts of one run, each after those that it calls or refers to. @returns them by name, in that order */
export function wire(
  sim: Simulation,
  parts: readonly SystemPart[],
  p: Values,
): ReadonlyMap<string, PartInstance | Copies> {
  const described = new Map(parts.map((part) => [part.name, part]))
  const made = new Map<string, PartInstance | Copies>()
  const begun = new Set<string>()

  const pulled = parts.filter((part) => isPulled(part, p))
  const queuesOf = (name: string): SystemPart[] => pulled.filter(({ puller }) => puller!.part === name)

  /** The parts that have yet to be made before this one. */
  function* missingFor({ name, given, kind, calls }: SystemPart): Generator<string, void> {
    begun.add(name)
    for (const { to } of calls) if (!begun.has(to)) yield to
    const referred = Object.keys(kind.refersTo ?? {}).map((word) => String(given[word]))
    for (const other of [...referred, ...queuesOf(name).map((queue) => queue.name)]) if (!made.has(other)) yield other
  }

  /** Depth first, with a stack of its own: that of JavaScript is too small for a chain of some thousand parts. */
  function makeFrom(first: SystemPart): void {
    const stack = [{ part: first, missing: missingFor(first) }]
    while (stack.length > 0) {
      const { part, missing } = stack.at(-1)!
      const { done, value } = missing.next()
      if (done) {
        made.set(part.name, make(part))
        stack.pop()
      } else stack.push({ part: described.get(value)!, missing: missingFor(described.get(value)!) })
    }
  }

  function make(part: SystemPart): PartInstance | Copies {
    const { name, given, kind } = part
    const find = kind.calls === 'choice' ? reach : asOne
    const calls =
      typeof given.calls === 'string' ? find(given.calls) : given.calls && branches([given.calls].flat(), find)
    const others = Object.keys(kind.refersTo ?? {}).map((word) => [word, made.get(String(given[word]))!] as const)
    const queues = queuesOf(name)
    const options = Object.assign(ownValues(part, p), {
      name,
      calls,
      together: given.together,
      others: Object.fromEntries(others),
      ...(queues.length > 0 && { queues: queues.flatMap((queue) => instancesOf(made.get(queue.name)!)) }),
      ...(part.classes.length > 0 && { classes: part.classes, byClass: valuesByClass(part, p) }),
    })
    if (given.copies === undefined) return audited(kind.make(sim, options))
    return copies(name, copiesOf(name, p), (copy) => {
      const only = given.only?.[Number(copy.slice(name.length + 1))]
      return audited(kind.make(sim, { ...options, ...only, name: copy })) as PartInstance & Service
    })
  }

  function audited(part: PartInstance): PartInstance {
    if (isAuditOn()) auditCalls(sim, part)
    return part
  }

  /** The part of this name for a caller that does not choose: the copies of a box of code take its calls in turn. */
  function asOne(name: string): Service {
    const { kind, given } = described.get(name)!
    if (!isCodeKind(kind.name) || given.copies === undefined) return reach(name)
    return inTurn(name, () => made.get(name) as Copies)
  }

  /** The part of this name, or what stands for it while it is being made: calls may go in a circle. */
  function reach(name: string): Service {
    if (made.has(name)) return made.get(name) as PartInstance & Service
    let service: Service | undefined
    const later = (): Service => (service ??= made.get(name) as PartInstance & Service)
    return {
      name,
      get inside() {
        return later().inside
      },
      call: (job) => later().call(job),
    }
  }

  for (const part of parts) if (!made.has(part.name)) makeFrom(part)
  return made
}

const branches = (calls: readonly CallOf[], find: (name: string) => Service): Calls =>
  calls.map((call) => (typeof call === 'string' ? find(call) : { ...call, to: find(call.to) }))

/** The copies of a part, or the part itself. */
export const instancesOf = (part: PartInstance | Copies): readonly PartInstance[] =>
  part instanceof Copies ? (part.members as unknown as readonly PartInstance[]) : [part]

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
  const sources = sourcesOf(parts).flatMap(({ name }) => instancesOf(made.get(name)!))
  let left = sources.length
  for (const source of sources)
    source.onDone = () => {
      if (--left === 0) sim.stop()
    }
}

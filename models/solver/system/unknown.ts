import type { Reading } from '../parts/read-parts.ts'
import { isPassive } from '../parts/role.ts'

/** What cannot be known of the other parts because some have no formula. */
export interface Unknown {
  /** The parts whose arrival rate is not known, or that have no formula. */
  readonly load: ReadonlySet<string>
  /** The parts whose response time and failures are not known; includes the others. */
  readonly response: ReadonlySet<string>
}

/**
 * Follows the parts without a formula to their callers, and to the parts that they call.
 * @param passive parts without a formula that make their calls all the same
 */
export function unknownFrom({ graph, roles }: Reading, without: Iterable<string>, passive: Iterable<string>): Unknown {
  const load = new Set(without)
  const response = new Set(passive)
  for (let size = -1; size < load.size + response.size;) {
    size = load.size + response.size
    for (const { name, calls, kind } of graph.values()) {
      const [role] = roles.get(name)?.values() ?? []
      const first = calls.findIndex(({ to }) => response.has(to))
      // The rate of closed-loop clients, and what a full pool lets through, depend on the response times; a guard may act.
      const { source, pool, guard } = role ?? {}
      const reacts =
        source?.think !== undefined ||
        (pool?.holds === true && pool.servers < Infinity) ||
        (guard !== undefined &&
          !isPassive(guard) &&
          (guard.onFailure === true || (guard.timeout ?? Infinity) < Infinity))
      if (first >= 0 && reacts) load.add(name)
      if (first >= 0 || load.has(name)) response.add(name)
      // A call that fails ends the job, so later calls are not made.
      const from = load.has(name) ? 0 : first < 0 || kind.calls === 'choice' ? calls.length : first + 1
      for (const { to } of calls.slice(from)) load.add(to)
      if (first >= 0 && calls.length > 0 && (calls[first]!.times ?? 1) > 1) load.add(calls[first]!.to)
    }
  }
  return { load, response }
}

/**
 * Finds a deadlock in a wait-for graph: a set in which each node waits for at least one other, and none for anything
 * outside. A node that waits for several needs any one of them (the OR model), as a blocked customer needs one free
 * server of the next station; a node that waits for nothing is free.
 * @param waitsFor for each thing, what it waits for
 * @returns the members of a deadlock in the order given, empty when there is none
 * @source A deadlock is a knot of the state digraph: Holt, Some deadlock properties of computer systems, ACM Computing
 *   Surveys 4(3), 1972.
 */
export function findDeadlock<T>(waitsFor: ReadonlyMap<T, readonly T[]>): T[] {
  const reach = new Map<T, Set<T>>()
  for (const start of waitsFor.keys()) reach.set(start, reachable(start, waitsFor))
  for (const [start, reached] of reach) {
    // A knot: everything that can be reached from it reaches it back.
    const knot = reached.size > 0 && [...reached].every((thing) => reach.get(thing)?.has(start))
    if (knot) return [...waitsFor.keys()].filter((thing) => reached.has(thing))
  }
  return []
}

/**
 * Finds a cycle through `first` in a wait-for graph in which a node needs all that it waits for (the AND model), as a
 * writer needs all readers to leave.
 * @param waitsFor the nodes that a node waits for
 * @returns the cycle, starting at `first`; empty if there is none
 */
export function findCircle<T>(first: T, waitsFor: (one: T) => readonly T[]): T[] {
  const visited = new Set<T>()
  const path = [first]
  const open = [waitsFor(first).values()]
  while (open.length > 0) {
    const { done, value } = open.at(-1)!.next()
    if (value === first && !done) return path
    if (done) {
      open.pop()
      path.pop()
    } else if (!visited.has(value)) {
      visited.add(value)
      path.push(value)
      open.push(waitsFor(value).values())
    }
  }
  return []
}

function reachable<T>(start: T, waitsFor: ReadonlyMap<T, readonly T[]>): Set<T> {
  const reached = new Set<T>()
  const open = [...(waitsFor.get(start) ?? [])]
  for (let thing = open.pop(); thing !== undefined; thing = open.pop()) {
    if (reached.has(thing)) continue
    reached.add(thing)
    for (const other of waitsFor.get(thing) ?? []) open.push(other)
  }
  return reached
}

import { groupBy } from '../../analysis/group-by.ts'

/**
 * A circle in which each calls the next, and the last the first; undefined where there is none. The time grows with the number of
 * calls, however they branch and join.
 * @param calls whom each calls
 */
export function findCircle(calls: ReadonlyMap<string, readonly string[]>): string[] | undefined {
  const pairs = [...calls].flatMap(([from, others]) => others.map((to) => ({ from, to })))
  const callers = groupBy(pairs, ({ to }) => to)
  const left = new Map([...calls].map(([name, others]) => [name, others.length]))
  // A part whose callees all terminate is in no cycle; the list grows during the iteration.
  const ended = [...calls.keys()].filter((name) => left.get(name) === 0)
  for (const name of ended) {
    left.delete(name)
    for (const { from } of callers.get(name) ?? []) {
      const others = left.get(from)! - 1
      left.set(from, others)
      if (others === 0) ended.push(from)
    }
  }
  const way: string[] = []
  const places = new Map<string, number>()
  let [name] = left.keys()
  while (name !== undefined && !places.has(name)) {
    places.set(name, way.push(name) - 1)
    name = calls.get(name)!.find((to) => left.has(to))
  }
  return name === undefined ? undefined : way.slice(places.get(name))
}

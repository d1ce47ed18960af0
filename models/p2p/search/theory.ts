import { math } from '../../../engine/index.ts'
import { closedForms } from '../../shared/formulas/closed-forms.ts'
import { type Course, missed, randomGraphCourses, rings, torusCourse } from './flood-theory.ts'
import type { Search } from './parameters.ts'
import { copies, popularity, type Replication, totalCopies } from './replication.ts'

/** Long-run means of a search. */
interface Means {
  success: number
  messages: number
  visited: number
  /** Messages that reach a node that was reached before. */
  duplicates: number
  /** Hops to the first copy, times the success. */
  hops: number
}

/**
 * The closed forms of the metrics; undefined for walkers, grids, power-law graphs, origins in the largest component of a random
 * graph, and path replication.
 * @source see `randomGraphCourses`, `torusCourse` and `missed`; for probes the geometric distribution.
 */
export const formulas = closedForms(['success', 'messages', 'visited', 'duplicates', 'hops'], (p: Search) => {
  const cases = casesOf(p)
  if (cases === undefined) return undefined
  const mean = (key: keyof Means): number => cases.reduce((sum, [means, weight]) => sum + weight * means[key], 0)
  const [success, messages] = [mean('success'), mean('messages')]
  return {
    success,
    messages,
    visited: mean('visited'),
    duplicates: messages === 0 ? undefined : mean('duplicates') / messages,
    hops: success === 0 ? undefined : mean('hops') / success,
  }
})

/** What may become of a query, each with its probability. */
function casesOf(p: Search): (readonly [Means, weight: number])[] | undefined {
  if (p.allocation === 'path' || p.strategy === 'walkers') return undefined
  const asked = demand(p, p.allocation)
  if (p.strategy === 'probes') return asked.map(([copied, weight]) => [probing(p, copied), weight])
  const reaches = p.strategy === 'flooding' ? [p.ttl] : rings(p.firstRing, p.ringStep, p.ttl)
  return coursesOf(p)?.flatMap((course) =>
    asked.map(([copied, weight]) => [flooding(course, reaches, p.nodes - 1, copied), weight * course.weight] as const),
  )
}

/** Copies that an object may have, each number once, with the fraction of queries for such objects. */
function demand(p: Search, replication: Replication): [copied: number, weight: number][] {
  const q = popularity(p.objects, p.popularityExponent)
  const copied = copies(q, totalCopies(p), p.nodes, replication)
  const weights = new Map<number, number>()
  for (let i = 0; i < q.length; i++) weights.set(copied[i]!, (weights.get(copied[i]!) ?? 0) + q[i]!)
  return [...weights]
}

function coursesOf(p: Search): Course[] | undefined {
  if (p.graph === 'torus') {
    const course = torusCourse(p.nodes, p.ttl)
    return course && [course]
  }
  if (p.graph !== 'random' || p.origins !== 'any') return undefined
  return randomGraphCourses(p.nodes, p.meanDegree / (p.nodes - 1), p.ttl)
}

/** Floods in turn until one finds a copy; the last one's nodes are those visited. */
function flooding(course: Course, reaches: readonly number[], others: number, copied: number): Means {
  const miss = Array.from(course.visited, (reached) => missed(others, reached, copied))
  const total: Means = { success: 1 - miss.at(-1)!, messages: 0, visited: 0, duplicates: 0, hops: 0 }
  for (let hop = 1; hop < miss.length; hop++) total.hops += hop * (miss[hop - 1]! - miss[hop]!)
  let needed = 1
  for (const reach of reaches) {
    const last = reach === reaches.at(-1)
    total.messages += needed * course.messages[reach]!
    total.duplicates += needed * (course.messages[reach]! - course.visited[reach]!)
    total.visited += (last ? needed : needed - miss[reach]!) * course.visited[reach]!
    needed = miss[reach]!
  }
  return total
}

/** Random probes with replacement: each finds a copy with the same probability. */
function probing(p: Search, copied: number): Means {
  const others = p.nodes - 1
  const hit = copied / others
  const fail = math.exp(p.steps * math.log1p(-hit))
  const probes = (1 - fail) / hit
  // A node without a copy is new to a probe with the probability that no earlier one chose it: both have to be survived.
  const ratio = (others - copied - 1) / others
  const empty = others - copied
  const emptyVisited = empty === 0 ? 0 : ((empty / others) * (1 - math.exp(p.steps * math.ln(ratio)))) / (1 - ratio)
  const reached = emptyVisited + (1 - fail)
  return {
    success: 1 - fail,
    messages: probes,
    visited: reached,
    duplicates: probes - reached,
    hops: probes - p.steps * fail,
  }
}

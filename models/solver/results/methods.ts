import { behind, isParallel, type Queue, type Visit } from '../system/network.ts'
import { reorders } from '../system/waits.ts'
import type { Errors, Solved } from './errors.ts'

/** The name of the method that gives the wait in a queue. */
export function methodOfQueue(queue: Queue, { theorems }: Solved): string {
  const { spread = 1, copies, inflows, limit, room } = queue
  if (queue.isOverloaded) return 'capacity'
  const theorem = theorems.get(queue)
  if (theorem !== undefined) return queue.discipline === 'priority' && reorders(queue) ? "Cobham's formula" : theorem
  if (limit !== undefined || inflows.some((inflow) => inflow.limit?.queue !== undefined)) return 'layered queues'
  if (inflows.some((inflow) => inflow.limit !== undefined)) return "Marie's method"
  if (room < Infinity) return 'G/G/c/K approximation'
  if (copies === 1 || spread === 1 || spread === 'round-robin') return 'G/G/c approximation'
  return spread >= copies ? 'shortest-queue approximation' : 'mean-field approximation'
}

/** The name of the method that contributes most to the error of the time of some visits or, if that is exact, to their wait. */
export function methodOfTime(visits: readonly Visit[], solved: Solved, errors: ReadonlyMap<Visit, Errors>): string {
  const all = visits.flatMap((visit) => [...behind(visit)])
  const queued = all.filter(({ inflow }) => inflow !== undefined)
  if (queued.length === 0) return all.some(isParallel) ? 'order statistics' : 'sum of the service times'
  const weight = (visit: Visit): number => visit.rate * (errors.get(visit)!.wait + 1e-6 * visit.wait.mean)
  const { queue } = queued.reduce((most, visit) => (weight(visit) > weight(most) ? visit : most)).inflow!
  const method = methodOfQueue(queue, solved)
  if (method === 'M/M/c' && (queued.some(({ inflow }) => inflow!.queue !== queue) || solved.network.hasCycles))
    return 'Jackson network'
  return all.some(isParallel) ? 'fork-join approximation' : method
}

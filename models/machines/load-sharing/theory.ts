import type { OpenQueue } from '../../framework/run-length/open-queue.ts'
import { math } from '../../../engine/index.ts'
import { isExponential } from '../../framework/values/durations.ts'
import { bisect } from '../../framework/formulas/bisection.ts'
import type { Settings } from './parameters.ts'

/** Number of machines above which the mean-field limit is within 1 %; with 50, a process takes 2 % longer. */
const many = 200

/** Closed forms; those of times assume exponential work, instant moves and many machines. */
export const formulas = {
  residual,
  meanLatency: (p: Settings) => {
    const load = p.arrivalRate * p.work.mean
    if (!isExponential(p.work) || load >= 1 || (p.transfer > 0 && !isAlone(p))) return undefined
    if (isAlone(p)) return p.work.mean / (1 - load)
    return p.moves === 'new' && p.nodes >= many ? p.work.mean * sharedResponse(load, p.threshold, p.probes) : undefined
  },
}

/** Whether each machine keeps its processes. */
const isAlone = ({ moves, probes, nodes }: Settings): boolean => moves === 'none' || probes === 0 || nodes === 1

/**
 * Median residual lifetime at an age: constant if exponential, and proportional to the age if P(lifetime > T) = T^-shape.
 * @source Conditional probability: Feller, vol. 2 (1971), I.3 and II.4
 */
function residual({ work, age }: Settings): number | undefined {
  if (isExponential(work)) return work.mean * math.ln(2)
  const [shape = 0, shortest = Infinity] = /^pareto\((.+), (.+)\)$/.exec(work.toString())?.slice(1).map(Number) ?? []
  return shape > 0 && age >= shortest ? age * (math.pow(2, 1 / shape) - 1) : undefined
}

/**
 * Mean time in system in units of the mean work, if a process that finds T or more probes L machines for one with fewer.
 * @param load of each machine, in (0, 1)
 * @source Eager, Lazowska and Zahorjan, IEEE TSE 12(5), 1986: each machine is a birth and death process, with more arrivals below the
 * threshold and fewer above it; the fraction of machines at the threshold is a fixed point.
 */
export function sharedResponse(load: number, threshold: number, probes: number): number {
  const { low } = bisect(0, 1, (full) => machine(load, threshold, probes, full).full > full)
  return machine(load, threshold, probes, low).mean / load
}

/** Probability of T or more processes, and the mean number, given that a fraction `full` of the other machines has T or more. */
function machine(load: number, threshold: number, probes: number, full: number): { full: number; mean: number } {
  const nobody = math.pow(full, probes)
  const below = load * (1 + (full * (1 - nobody)) / (1 - full))
  const above = load * nobody
  let total = 0
  let sum = 0
  let weight = 1
  for (let n = 0; n < threshold; n++) {
    total += weight
    sum += n * weight
    weight *= below
  }
  // A geometric tail from the threshold up.
  const isFull = weight / (1 - above)
  total += isFull
  sum += isFull * (threshold + above / (1 - above))
  return { full: isFull / total, mean: sum / total }
}

/** With L probes, a process waits about as long as in one queue shared by L + 1 machines. */
export function queues(p: Settings): readonly OpenQueue[] {
  const together = isAlone(p) ? 1 : Math.min(p.nodes, 1 + p.probes)
  return [{ rate: together * p.arrivalRate, service: p.work, servers: together, copies: p.nodes / together }]
}

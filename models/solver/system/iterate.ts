import { TooLarge } from '../queues/aggregation.ts'
import { type Limit, type Network, NoFormula, type Queue, rateOf, total, visitsOf } from './network.ts'
import { setRates, setResponses } from './rates.ts'
import { Round } from './round.ts'
import { shareWaits } from './waits.ts'

const mostRounds = 40
/** Later rounds go half of the way, which ends oscillations. */
const undamped = 5
/** The terms that all rounds together may sum. */
const mostTerms = 3_000_000

/** The mean time from one request of a closed-loop client to its next, s. */
export const cycleOf = ({ think, visits }: Limit): number =>
  think + total(visits, ({ request, served }) => request.share * served.mean)

/**
 * Solves a network: sets its rates, waits and times.
 * @param exactOnes the queues that a theorem covers, asked once the rates are known
 * @returns the change of the last round
 * @throws NoFormula
 */
export function iterate(network: Network, exactOnes: () => ReadonlyMap<Queue, unknown>): number {
  const { queues } = network
  const clients = network.limits.filter(({ queue }) => queue === undefined)
  setResponses(network, true)
  for (const limit of clients) {
    if (cycleOf(limit) === 0) throw new NoFormula(limit.name, 'its requests take no time')
    limit.throughput = limit.population / cycleOf(limit)
  }
  setRates(network)
  for (const queue of queues) queue.offered = rateOf(visitsOf(queue))
  const exact = exactOnes()
  const isExact = queues.every((queue) => exact.has(queue))
  const hasOnlyExactLimits = network.limits.every(({ inflows }) => inflows.every(({ queue }) => exact.has(queue)))
  const tolerance = exact.size > 0 && hasOnlyExactLimits ? 1e-11 : 5e-4
  const effort = { left: mostTerms, unlikely: Math.min(1e-8, tolerance / 1e4) }
  let change = 0
  for (let count = 0; count < mostRounds && queues.length > 0; count++) {
    const before = stateOf(network)
    const round = new Round(effort, count >= undamped)
    const solutions = queues.map((queue) => withinEffort(queue.name, () => round.solve(queue)))
    const throughputs = clients.map((limit) => withinEffort(limit.name, () => round.throughputOf(limit)))
    for (const [i, limit] of clients.entries()) limit.throughput = throughputs[i]!
    for (const [i, queue] of queues.entries()) {
      const { inflows, load, isOverloaded, variability, fewest } = solutions[i]!
      Object.assign(queue, { load, isOverloaded, variability, fewest })
      for (const [k, inflow] of queue.inflows.entries()) Object.assign(inflow, inflows[k])
      shareWaits(queue)
    }
    setResponses(network)
    setRates(network)
    change = stateOf(network).reduce(
      (most, value, i) => Math.max(most, Math.abs(value - before[i]!) / (value + before[i]!) || 0),
      0,
    )
    if (isDirect(network, isExact)) return 0
    if (change <= tolerance) break
    // The rest of the effort would not pay for another round.
    if (count > 2 && effort.left < (2 * (mostTerms - effort.left)) / count) break
  }
  return change
}

/** Whether a second round would find the same: no queue depends on the solution of another, or on its own. */
function isDirect({ queues, limits, visits }: Network, isExact: boolean): boolean {
  if (queues.some(({ inflows, isOverloaded }) => inflows.length > 1 || isOverloaded)) return false
  if (isExact) return true
  return (
    queues.length === 1 && limits.length === 0 && visits.every(({ repeats, inflow }) => repeats === 0 && !inflow?.lost)
  )
}

const stateOf = ({ visits }: Network): number[] =>
  visits.flatMap(({ rate, wait, served, excess }) => [rate, wait.mean + served.mean, 1 + Math.abs(excess)])

function withinEffort<T>(part: string, solve: () => T): T {
  try {
    return solve()
  } catch (error) {
    throw error instanceof TooLarge ? new NoFormula(part, 'too many jobs queue in it for a quick solution') : error
  }
}

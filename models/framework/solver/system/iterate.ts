import {
  allButEach,
  combine,
  combineAll,
  type Effort,
  lazily,
  type Rates,
  repeated,
  TooLarge,
} from '../queues/aggregation.ts'
import { getOrInsert } from '../../values/maps.ts'
import type { Sender } from '../queues/shared-queue.ts'
import type { Time } from '../times/time.ts'
import {
  admittedOf,
  heldBy,
  type Inflow,
  type Limit,
  type Network,
  NoFormula,
  type Queue,
  rateOf,
  total,
  visitsOf,
} from './network.ts'
import { setRates, setResponses } from './rates.ts'
import { serviceOf, shareWaits } from './waits.ts'
import { groupsOf, slotsOf, type Solution, solveQueue } from './solve-queue.ts'

const mostRounds = 40
/** Rounds without damping. Later rounds go only half of the way, which ends oscillations. */
const undamped = 5
/** The terms that all rounds together may sum. */
const mostTerms = 3_000_000

/** The mean time from one request of a closed-loop client to its next, s. */
export const cycleOf = ({ think, visits }: Limit): number =>
  think + total(visits, ({ request, served }) => request.share * served.mean)

/**
 * Solves a layered queueing network by fixed-point iteration: sets its rates, waits and times. A limit caps the jobs in
 * a subnetwork: closed-loop clients, or servers that are held during calls.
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

const populationOf = ({ queue, population }: Limit): number => (queue === undefined ? population : slotsOf(queue))

/** The subnetwork within a limit. Its rates are in jobs of the limit. */
interface Subnetwork {
  /** The time that a job spends in no queue, as a station. */
  readonly delay: Rates
  /** For each inflow: the calls of a job to one group of copies, the groups on its critical path, one of these as a station, and all. */
  readonly inflows: readonly { calls: number; groups: number; one: Rates; all: Rates | undefined }[]
  readonly whole: Rates
}

/**
 * One round of the iteration. The subnetwork within each limit is a closed network, which stands for the servers above it as a
 * flow-equivalent server; each queue is solved for the arrivals that the rest of these networks sends it.
 * @source Avi-Itzhak and Heyman, Operations Research 21(6), 1973; Lazowska et al., Quantitative System Performance (1984), chapters 8 and 9;
 * Baynat and Dallery, Performance Evaluation 24(3), 1996, for several limits. The layers are those of Rolia and Sevcik, IEEE TSE 21(8), 1995.
 */
class Round {
  private readonly effort: Effort
  private readonly isDamped: boolean
  private readonly subnetworks = new Map<Limit, Subnetwork>()
  private readonly others = new Map<Limit, (Rates | undefined)[]>()
  private readonly solutions = new Map<Queue, Solution>()

  constructor(effort: Effort, isDamped: boolean) {
    this.effort = effort
    this.isDamped = isDamped
  }

  /** The throughput of closed-loop clients, 1/s. */
  throughputOf(limit: Limit): number {
    return this.subnetwork(limit).whole.at(limit.population)
  }

  /** Solves a queue once per round: the queues within its limit ask for its solution too. */
  solve(queue: Queue): Solution {
    return getOrInsert(this.solutions, queue, () =>
      solveQueue(queue, {
        departures: this.departures(queue),
        openness: this.opennessAt(queue),
        senders: (service) => queue.inflows.map((inflow) => this.sender(inflow, service)),
        effort: this.effort,
      }),
    )
  }

  /** The rate at which jobs would leave one group of copies if their service were exponential. */
  private departures(queue: Queue): Rates {
    const slots = slotsOf(queue)
    const { mean } = serviceOf(visitsOf(queue))
    const inner = queue.limit && this.subnetwork(queue.limit).whole
    const at = (n: number): number => inner?.at(Math.min(n, slots)) ?? Math.min(n, slots) / Math.max(mean, 1e-15)
    return { last: (queue.room * queue.copies) / groupsOf(queue), at }
  }

  private subnetwork(limit: Limit): Subnetwork {
    return getOrInsert(this.subnetworks, limit, () => {
      const jobs = total(limit.visits, admittedOf)
      const cycle = limit.think + total(limit.visits, (visit) => admittedOf(visit) * visit.served.mean) / jobs
      let free = cycle
      const inflows = limit.inflows.map(({ queue, visits, speed }) => {
        const rate = rateOf(visits)
        const calls = rate / jobs / groupsOf(queue)
        const serial = (groupsOf(queue) * total(visits, ({ serialRate }) => serialRate)) / rate
        // 0 groups: the calls are mostly off the critical path, so the queue is no station of this subnetwork.
        const groups = serial < 0.25 ? 0 : Math.max(1, Math.round(serial))
        free -=
          (groups * calls * total(visits, (visit) => admittedOf(visit) * (visit.wait.mean + heldBy(visit).mean))) / rate
        const { last, at } = this.departures(queue)
        const one = { last, at: lazily((n) => (at(n) * speed(n)) / calls) }
        return { calls, groups, one, all: repeated(one, groups, this.effort) }
      })
      const time = Math.max(free, 1e-13 * cycle, 1e-18)
      const delay = { last: Infinity, at: (n: number) => n / time }
      return { delay, inflows, whole: combineAll([...inflows.map(({ all }) => all), delay], this.effort)! }
    })
  }

  /** The arrivals at one group of copies from one inflow, with its service relative to that of all jobs. */
  private sender(inflow: Inflow, service: Time): Sender {
    const { queue, limit, visits, wait } = inflow
    const meanService = serviceOf(visits).mean
    // In order of arrival all jobs wait alike: a job's time in the queue, not its service, sets its part of the queue.
    const weight = Math.max(1e-6, (wait.mean + meanService) / (wait.mean + service.mean) || 1)
    const rate = rateOf(visits) / groupsOf(queue)
    if (limit === undefined) return { count: 1, last: Infinity, weight, arrivals: () => rate }
    const { effort } = this
    const speedBefore = this.isDamped ? inflow.speed : undefined
    const count = limit.queue === undefined ? 1 : groupsOf(limit.queue)
    const last = populationOf(limit)
    const { delay, inflows } = this.subnetwork(limit)
    const place = limit.inflows.indexOf(inflow)
    const { calls, groups, one } = inflows[place]!
    if (groups === 0) {
      const away = Math.max(last - (rate / count) * (wait.mean + meanService), 1e-3)
      return { count, last, weight, speedBefore, arrivals: (jobs) => ((rate / count) * (last - jobs)) / away }
    }
    const others = getOrInsert(this.others, limit, () => {
      const taken = limit.queue && this.solve(limit.queue).taken
      const base = taken === undefined ? delay : combine(taken, delay, effort)
      return allButEach(
        inflows.map(({ all }) => all),
        base,
        effort,
      )
    })
    const rest = combineAll([repeated(one, groups - 1, effort), others[place]], effort)!
    return { count, last, weight, speedBefore, arrivals: (jobs) => calls * rest.at(last - jobs) }
  }

  /** How far the jobs of a limit arrive regardless of the queues within it, from 0 to 1. */
  private opennessOf(limit: Limit | undefined): number {
    if (limit === undefined) return 1
    if (limit.queue === undefined) return 0
    return this.solve(limit.queue).hasFree * this.opennessAt(limit.queue)
  }

  private opennessAt(queue: Queue): number {
    return (
      total(queue.inflows, ({ limit, visits }) => rateOf(visits) * this.opennessOf(limit)) / rateOf(visitsOf(queue))
    )
  }
}

import { getOrInsert } from '../../contract/values/maps.ts'
import { allButEach, combine, combineAll, type Effort, lazily, type Rates, repeated } from '../queues/aggregation.ts'
import type { Sender } from '../queues/shared-queue.ts'
import type { Time } from '../times/time.ts'
import { admittedOf, heldBy, type Inflow, type Limit, type Queue, rateOf, total, visitsOf } from './network.ts'
import { groupsOf, slotsOf, type Solution, solveQueue } from './solve-queue.ts'
import { serviceOf } from './waits.ts'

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
export class Round {
  private readonly effort: Effort
  private readonly isDamped: boolean
  private readonly subnetworks = new Map<Limit, Subnetwork>()
  private readonly others = new Map<Limit, (Rates | undefined)[]>()
  private readonly solutions = new Map<Queue, Solution>()

  constructor(effort: Effort, isDamped: boolean) {
    this.effort = effort
    this.isDamped = isDamped
  }

  /** Of closed-loop clients, 1/s. */
  throughputOf(limit: Limit): number {
    return this.subnetwork(limit).whole.at(limit.population)
  }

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
    const [slots, { mean }] = [slotsOf(queue), serviceOf(visitsOf(queue))]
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
    const own = serviceOf(visits).mean
    // In order of arrival all jobs wait alike: a job's time in the queue, not its service, sets its part of the queue.
    const weight = Math.max(1e-6, (wait.mean + own) / (wait.mean + service.mean) || 1)
    const rate = rateOf(visits) / groupsOf(queue)
    if (limit === undefined) return { count: 1, last: Infinity, weight, arrivals: () => rate }
    const { effort } = this
    const speedBefore = this.isDamped ? inflow.speed : undefined
    const [count, last] = [limit.queue === undefined ? 1 : groupsOf(limit.queue), populationOf(limit)]
    const { delay, inflows } = this.subnetwork(limit)
    const place = limit.inflows.indexOf(inflow)
    const { calls, groups, one } = inflows[place]!
    if (groups === 0) {
      const away = Math.max(last - (rate / count) * (wait.mean + own), 1e-3)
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

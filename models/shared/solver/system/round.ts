import { math } from '../../../../engine/index.ts'
import { getOrInsert } from '../../../contract/maps.ts'
import { allButEach, combine, combineAll, type Effort, lazily, type Rates, repeated } from '../queues/aggregation.ts'
import { openWaiting, singleQueue } from '../queues/open-queue.ts'
import { leastScv } from '../queues/marie.ts'
import { type Sender, type SharedSolution, solveShared } from '../queues/shared-queue.ts'
import { gammaTime } from '../times/of-law.ts'
import { noTime, type Time } from '../times/time.ts'
import {
  admittedOf,
  heldBy,
  type Inflow,
  type Limit,
  NoFormula,
  type Queue,
  rateOf,
  total,
  visitsOf,
} from './network.ts'
import { asOpenQueue, isMemoryless, openWaits, serviceOf, waitOf } from './waits.ts'

/**
 * The copies of a queue count as groups that get their jobs at random, each with one queue for its servers: every copy is a group,
 * unless the balancer compares most of them.
 */
export const groupsOf = ({ copies, spread }: Queue): number =>
  typeof spread === 'number' && spread > 1 && 2 * spread >= copies ? 1 : copies

const slotsOf = (queue: Queue): number => (queue.servers * queue.copies) / groupsOf(queue)

const populationOf = ({ queue, population }: Limit): number => (queue === undefined ? population : slotsOf(queue))

/** The subnetwork within a limit. Its rates are in jobs of the limit. */
interface Subnetwork {
  /** The time that a job spends in no queue, as a station. */
  readonly delay: Rates
  /** For each inflow: the calls of a job to one group of copies, the groups on its critical path, one of these as a station, and all. */
  readonly inflows: readonly { calls: number; groups: number; one: Rates; all: Rates | undefined }[]
  readonly whole: Rates
}

/** What a round finds for a queue. */
type Solution = Pick<Queue, 'load' | 'lost' | 'isOverloaded' | 'waitProbability' | 'variability' | 'fewest'> & {
  readonly inflows: readonly Pick<Inflow, 'wait' | 'speed'>[]
  /** For its own limit: the rate at which a group's servers are taken, by the number that are free; undefined if at once. */
  readonly taken?: Rates | undefined
  /** The probability that not all servers of a group are busy. */
  readonly hasFree: number
}

/**
 * One round of the iteration. The subnetwork within each limit is a closed network, which stands for the servers above it as a
 * flow-equivalent server; each queue is solved for the arrivals that the rest of these networks sends it.
 * @source Avi-Itzhak and Heyman, Operations Research 21(6), 1973; Lazowska et al., Quantitative System Performance (1984), chapters 8 and 9;
 * Baynat and Dallery, Performance Evaluation 24(3), 1996, for several limits. The layers are those of Rolia and Sevcik, IEEE TSE 21(8), 1995.
 */
export class Round {
  private readonly effort: Effort
  private readonly subnetworks = new Map<Limit, Subnetwork>()
  private readonly others = new Map<Limit, (Rates | undefined)[]>()
  private readonly solutions = new Map<Queue, Solution>()

  constructor(effort: Effort) {
    this.effort = effort
  }

  /** Of closed-loop clients, 1/s. */
  throughputOf(limit: Limit): number {
    return this.subnetwork(limit).whole.at(limit.population)
  }

  solve(queue: Queue): Solution {
    return getOrInsert(this.solutions, queue, () => this.solveAnew(queue))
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
    const [count, last] = [limit.queue === undefined ? 1 : groupsOf(limit.queue), populationOf(limit)]
    const { delay, inflows } = this.subnetwork(limit)
    const place = limit.inflows.indexOf(inflow)
    const { calls, groups, one } = inflows[place]!
    if (groups === 0) {
      const away = Math.max(last - (rate / count) * (wait.mean + own), 1e-3)
      return { count, last, weight, arrivals: (jobs) => ((rate / count) * (last - jobs)) / away }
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
    return { count, last, weight, arrivals: (jobs) => calls * rest.at(last - jobs) }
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

  private solveAnew(queue: Queue): Solution {
    const visits = visitsOf(queue)
    const service = serviceOf(visits)
    const departures = this.departures(queue)
    const [groups, slots] = [groupsOf(queue), slotsOf(queue)]
    const ofSlots = (rateOf(visits) * service.mean) / (groups * slots)
    // Servers far beyond those in use are not worth the rates of a subnetwork that full.
    const isRoomy = queue.limit === undefined || slots > 1000
    const capacity = isRoomy ? slots / service.mean : departures.at(slots)
    const load = rateOf(visits) / groups / capacity
    const unlimited = total(queue.inflows, ({ limit, visits: own }) =>
      limit === undefined ? rateOf(own) * serviceOf(own).mean : 0,
    )
    const isOpen = queue.inflows.every(({ limit }) => limit === undefined)
    const same = (wait: Time): Solution['inflows'] => queue.inflows.map(() => ({ wait, speed: () => 1 }))
    const none = { load, lost: 0, isOverloaded: false, waitProbability: 0, variability: 1, fewest: 0, hasFree: 1 }
    if (service.mean === 0) return { ...none, load: 0, inflows: same(noTime) }
    if (queue.room === Infinity && unlimited / service.mean / groups / capacity > 1 - 1e-9) {
      if (!isOpen) throw new NoFormula(queue.name, 'its open arrivals alone overload it', load)
      return {
        ...none,
        lost: Math.max(0, 1 - 1 / load),
        isOverloaded: true,
        waitProbability: 1,
        hasFree: 0,
        inflows: same(noTime),
      }
    }
    const openness = this.opennessAt(queue)
    const open = asOpenQueue(
      queue,
      service,
      Math.min(ofSlots, isOpen && queue.room === Infinity ? 1 - 1e-9 : 0.995),
      openness,
    )
    const waiting = openWaiting(open)
    const ofMarkov = singleQueue(slots, 1, { ...open, serviceScv: 1, shape: () => 1 })
    const isPlain = isMemoryless(queue) && open.spread === 1 && Math.abs(open.arrivalScv - 1) < 1e-9
    let variability = isPlain || !(ofMarkov.mean > 1e-30) ? 1 : waiting.mean / ofMarkov.mean
    if (isOpen && queue.limit === undefined && queue.room === Infinity) {
      const [mean, { probability }] = [waiting.mean * service.mean, waiting]
      const wait = probability > 0 ? waitOf(mean, probability, openWaits(queue, service, mean / probability)) : noTime
      return { ...none, waitProbability: probability, variability, inflows: same(wait) }
    }
    if (!isRoomy && slots > 1) {
      // Where another server would add little throughput, a bottleneck within sets the pace.
      const gain = Math.min(1, Math.max(0, slots * (1 - departures.at(slots - 1) / capacity)))
      const inner = queue.limit!.inflows.map((inflow) => inflow.queue).reduce((a, b) => (b.load > a.load ? b : a))
      variability = gain * variability + (1 - gain) * inner.variability
    }
    const scv = Math.min(19, Math.max(leastScv, 2 * variability - 1))
    const senders = queue.inflows.map((inflow) => this.sender(inflow, service))
    const shared = solveShared({ servers: slots, departures, scv, fewest: queue.fewest }, senders, this.effort)
    // What the phases cannot express, such as smooth arrivals, corrects the wait afterwards, as far as it does not act on the arrivals.
    const rest = (2 * variability) / (1 + scv)
    const factor = rest === 1 || rest === 0 ? 1 : math.pow(rest, openness * Math.max(0, 1 - 100 * shared.lost))
    const inflows = shared.senders.map(({ wait, speed }) => {
      const mean = wait * factor
      const isLikeOpen = openness > 0.9 && queue.room === Infinity && shared.waitProbability > 0
      const shape = isLikeOpen ? openWaits(queue, service, mean / shared.waitProbability) : gammaTime(1, shared.waitScv)
      return { wait: waitOf(mean, shared.waitProbability, shape), speed }
    })
    return { ...none, ...pick(shared), variability, inflows }
  }
}

const pick = ({ lost, waitProbability, fewest, taken, hasFree }: SharedSolution) => ({
  lost,
  waitProbability,
  fewest,
  taken,
  hasFree,
})

import { getOrInsert } from '../../../contract/maps.ts'
import {
  allButEach,
  combineAll,
  type Effort,
  expected,
  lazily,
  probabilityOf,
  type Rates,
  repeated,
  type States,
  statesOf,
} from './aggregation.ts'
import { conditionalRates } from './marie.ts'

/** A queue whose rates depend on the number of jobs in it. */
export interface SharedQueue {
  readonly servers: number
  /** The departure rates if service were exponential, and the room. */
  readonly departures: Rates
  /** The squared coefficient of variation of the times between departures while all servers are busy. */
  readonly scv: number
  /** Fewer jobs than this are known to be too unlikely to matter. */
  readonly fewest: number
}

/** `count` equal and independent senders of jobs. */
export interface Sender {
  readonly count: number
  /** The most jobs that one of them can have in the queue. */
  readonly last: number
  /** Its arrival rate, by the number below `last` of its own jobs in the queue, 1/s. */
  readonly arrivals: (jobs: number) => number
  /** The mean time of its jobs in the queue, relative to that of all jobs. */
  readonly weight: number
}

export interface SharedSolution {
  /** The fraction of the arrivals that find no room, and of the others that wait. */
  readonly lost: number
  readonly waitProbability: number
  /** The squared coefficient of variation of the waits of those. */
  readonly waitScv: number
  readonly fewest: number
  /** The probability that a server is free. */
  readonly hasFree: number
  /** The rate at which servers are taken, by the number that are free. */
  readonly taken: Rates
  /** For each sender: its mean wait, s, and its departure rate over `departures`, by the number of its jobs. */
  readonly senders: readonly { readonly wait: number; readonly speed: (jobs: number) => number }[]
}

/**
 * The equilibrium of a queue that several senders share, which is exact for a station of a product-form network.
 * @source Baskett, Chandy, Muntz and Palacios, JACM 22(2), 1975; Bruell, Balbo and Afshari, Performance Evaluation 4(4), 1984.
 */
export function solveShared(queue: SharedQueue, senders: readonly Sender[], effort: Effort): SharedSolution {
  const { servers, departures, scv } = queue
  // In front of unlimited servers of rate 1 the senders are independent, and so combine as stations do.
  const ones = senders.map(
    ({ last, arrivals, weight }): Rates => ({ last, at: lazily((n) => n / (arrivals(n - 1) * weight)) }),
  )
  const alls = ones.map((one, i) => repeated(one, senders[i]!.count, effort)!)
  const all = combineAll(alls, effort)!
  const arrivals = (n: number): number => (n < all.last ? (n + 1) / all.at(n + 1) : 0)
  const last = Math.min(all.last, departures.last)
  const first = Math.max(servers, queue.fewest)
  const relative =
    Math.abs(scv - 1) < 1e-9
      ? () => 1
      : conditionalRates(first, (n) => (n < last ? arrivals(n) / departures.at(servers) : 0), scv)
  const leaves = lazily((n) => departures.at(n) * (n < first ? 1 : relative(n)))
  const jobs = statesOf(0, last, (n) => arrivals(n) / leaves(n + 1), effort)

  const offered = expected(jobs, arrivals)
  const admitted = expected(jobs, (n) => (n < last ? arrivals(n) : 0))
  /** Over the arrivals that wait, by the departures that they wait for. */
  const ofWaiting = (value: (ahead: number) => number): number =>
    expected(jobs, (n) => (n >= servers && n < last ? arrivals(n) * value(n - servers + 1) : 0))
  const [waiting, ahead, squares] = [ofWaiting(() => 1), ofWaiting((k) => k), ofWaiting((k) => k * k)]
  const full = expected(jobs, (n) => Number(n >= servers))
  const atServers = probabilityOf(jobs, servers)
  const refills = atServers > 0 ? ((full / atServers) * departures.at(servers)) / leaves(servers) : 1 + 1e12 * full
  const lost = last === departures.last ? (probabilityOf(jobs, last) * arrivals(last)) / offered : 0

  const others = allButEach(alls, undefined, effort)
  return {
    lost,
    waitProbability: Math.min(1, waiting / admitted),
    waitScv: waiting > 0 ? Math.max(0, (waiting * (squares + scv * ahead)) / (ahead * ahead) - 1) : 1,
    fewest: jobs.first,
    hasFree: 1 - full,
    taken: {
      last: servers,
      // Servers that no job can reach stay free.
      at: (free) => Math.max(arrivals(servers - free), 1e-30 * departures.at(1)) * (free === 1 ? refills : 1),
    },
    senders: senders.map((sender, i) => {
      const rest = combineAll([repeated(ones[i]!, sender.count - 1, effort), others[i]], effort)
      const view = viewOf(rest, { ...queue, departures: { last: departures.last, at: leaves } }, effort)
      const { weight } = sender
      const most = Math.min(sender.last, departures.last)
      const own =
        rest === undefined ? jobs : statesOf(0, most, (j) => (weight * sender.arrivals(j)) / view(j + 1).leaves, effort)
      const throughput = expected(own, (j) => (j > 0 ? view(j).leaves : 0))
      const accepted = rest === undefined || lost === 0 ? throughput : throughput * (1 - lost)
      return {
        wait: accepted > 0 ? expected(own, (j) => (j > 0 ? view(j).waiting : 0)) / accepted : 0,
        speed: frozen(own, (j) => view(j).leaves / weight / departures.at(j)),
      }
    }),
  }
}

/** For a sender with j >= 1 jobs in a queue: the rate at which they leave, and the mean number of them that wait. */
function viewOf(
  others: Rates | undefined,
  { servers, departures }: SharedQueue,
  effort: Effort,
): (j: number) => { leaves: number; waiting: number } {
  if (others === undefined) return (j) => ({ leaves: departures.at(j), waiting: Math.max(0, j - servers) })
  const known = new Map<number, { leaves: number; waiting: number }>()
  return (j) =>
    getOrInsert(known, j, () => {
      const last = Math.min(others.last, departures.last - j)
      const rest = statesOf(0, last, (m) => (j + m + 1) / (others.at(m + 1) * departures.at(j + m + 1)), effort)
      // Jobs that find the queue full leave at once.
      const rejected = last < others.last && last < Infinity ? (probabilityOf(rest, last) * j) / others.at(last + 1) : 0
      return {
        leaves: rejected + expected(rest, (m) => (departures.at(j + m) * j) / (j + m)),
        waiting: expected(rest, (m) => (Math.max(0, j + m - servers) * j) / (j + m)),
      }
    })
}

/** The values of a function at the likely states from 1 on, as a table that keeps its first and last value outside them. */
function frozen({ first, probabilities }: States, value: (state: number) => number): (state: number) => number {
  const from = Math.max(1, first)
  const values = Array.from({ length: Math.max(1, first + probabilities.length - from) }, (_, i) => value(from + i))
  return (state) => values[Math.min(values.length - 1, Math.max(0, state - from))]!
}

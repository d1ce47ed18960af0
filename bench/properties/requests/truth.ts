// The steady state of a queue, by formula or by a reference simulation. Neither uses any code of the simulator.
import { Heap } from 'heap-js'
import type { Random } from '../reference/draw.ts'
import { drawWork, exponential, type Queue } from './questions.ts'

export interface Truth {
  /** Infinite if there is no steady state. */
  readonly value: number
  readonly standardError: number
}

/** Latencies and throughput are those of successful requests. A metric without a truth is not asked for. */
export interface QueueTruth {
  readonly mean?: Truth
  readonly p99?: Truth
  readonly throughput: Truth
  readonly success?: Truth
}

const BATCHES = 10
const BATCH_SIZE = { relaxationTimes: 200, fewestRequests: 1e5, mostRequests: 1e6 }
const FEWEST_LATENCIES = 1000
/** Bins of the logarithm of a latency, each 0.4 % wide. */
const BINS = { count: 6000, ofMeanWork: 2000, perUnit: 250 }

const exact = (value: number): Truth => ({ value, standardError: 0 })
const sum = <T>(items: readonly T[], of: (item: T) => number) => items.reduce((total, item) => total + of(item), 0)
const isUnbounded = (queue: Queue) => queue.clients === 0 && queue.queueLimit === Infinity
const isOverloaded = (queue: Queue) => isUnbounded(queue) && queue.load >= 1

export function truthOf(queue: Queue, random: Random): QueueTruth {
  const { servers, meanWork, cv, timeout } = queue
  if (isOverloaded(queue)) {
    const latencies = { mean: exact(Infinity), p99: exact(Infinity) }
    if (timeout < Infinity) return { ...latencies, throughput: exact(0), success: exact(0) }
    return { ...latencies, throughput: exact(servers / meanWork) }
  }
  const simulated = simulatedTruth(queue, random)
  const isPoisson = queue.burstTime === undefined
  const hasFormula = isUnbounded(queue) && isPoisson && timeout === Infinity && (servers === 1 || cv === 1)
  return hasFormula ? { ...simulated, mean: exact(meanByFormula(queue)) } : simulated
}

/** Erlang C for M/M/c, and Pollaczek-Khinchine for M/G/1. */
function meanByFormula({ servers, meanWork, cv, rate, latency }: Queue): number {
  const erlangs = rate * meanWork
  let erlangB = 1
  for (let i = 1; i <= servers; i++) erlangB = (erlangs * erlangB) / (i + erlangs * erlangB)
  const erlangC = erlangB / (1 - (erlangs / servers) * (1 - erlangB))
  const wait = (erlangC * meanWork * (1 + cv * cv)) / 2 / (servers - erlangs)
  return 2 * latency + wait + meanWork
}

/** The slowest time scale of a queue, roughly. */
export function relaxationTime(queue: Queue): number {
  const { servers, meanWork, cv, load, queueLimit } = queue
  if (isOverloaded(queue)) return Infinity
  const ofOneRequest = Math.max(meanWork * (1 + cv * cv), 2 * queue.latency, queue.loss > 0 ? queue.timeout : 0)
  if (queue.clients > 0) return Math.max(ofOneRequest, queue.think * Math.max(1, load))
  // The spectral gap of M/M/1/K, in units of the service rate.
  const spectralGap = 1 + load - 2 * Math.sqrt(load) * Math.cos(Math.PI / (queueLimit + servers + 1))
  // The index of dispersion of the arrivals.
  const dispersion = 1 + ((queue.burstTime ?? 0) * queue.rate) / 4
  const ofBacklog = ((meanWork / servers) * Math.max(1, (dispersion + cv * cv) / 2)) / spectralGap
  const timeToFill = load > 1 ? (queueLimit * meanWork) / servers / (load - 1) : 0
  return Math.max(ofOneRequest, ofBacklog, timeToFill / 2, queue.burstTime ?? 0)
}

/** The requests that began in one period, whenever they ended. */
class Batch {
  requests = 0
  successes = 0
  totalLatency = 0
  readonly histogram = new Float64Array(BINS.count)
}

const successesIn = (batches: Batch[]) => sum(batches, (batch) => batch.successes)

export function simulatedTruth(queue: Queue, random: Random): QueueTruth {
  const wanted = BATCH_SIZE.relaxationTimes * relaxationTime(queue) * queue.rate
  const period = Math.min(BATCH_SIZE.mostRequests, Math.max(BATCH_SIZE.fewestRequests, wanted)) / queue.rate
  const batches = simulateBatches(queue, random, period)
  const canFail = queue.queueLimit < Infinity || queue.timeout < Infinity
  return {
    throughput: jackknife(batches, (some) => successesIn(some) / period / some.length),
    ...(canFail && { success: jackknife(batches, (some) => successesIn(some) / sum(some, (batch) => batch.requests)) }),
    ...(successesIn(batches) >= FEWEST_LATENCIES && {
      mean: jackknife(batches, (some) => sum(some, (batch) => batch.totalLatency) / successesIn(some)),
      p99: jackknife(batches, (some) => queue.meanWork * relativeP99(some)),
    }),
  }
}

/** One more batch comes first, as the warm-up. */
function simulateBatches(queue: Queue, random: Random, period: number): Batch[] {
  const { clients, think, timeout } = queue
  const batches = Array.from({ length: 1 + BATCHES }, () => new Batch())
  const serve = fifoStation(queue, random)
  const isLost = () => random() < queue.loss
  const nextRequests = new Heap<number>()
  for (let i = 0; i < clients; i++) nextRequests.push(exponential(random, think))
  const arrivalAfter = arrivalsOf(queue, random)
  let now = 0
  for (;;) {
    now = clients > 0 ? nextRequests.peek()! : arrivalAfter(now)
    const batch = batches[Math.floor(now / period)]
    if (batch === undefined) return batches.slice(1)
    const timeAtServer = isLost() ? Infinity : serve(now)
    const latency = isLost() ? Infinity : 2 * queue.latency + (timeAtServer ?? 0)
    if (clients > 0) nextRequests.replace(now + Math.min(latency, timeout) + exponential(random, think))
    batch.requests++
    if (timeAtServer === undefined || latency >= timeout) continue
    batch.successes++
    batch.totalLatency += latency
    const bin = Math.round(BINS.ofMeanWork + BINS.perUnit * Math.log(latency / queue.meanWork))
    batch.histogram[Math.max(0, bin)]!++
  }
}

/** Gives the time of the next open-loop arrival. Bursts are a Poisson process at the higher rate, thinned in calm times. */
function arrivalsOf({ rate, burstTime }: Queue, random: Random): (now: number) => number {
  if (burstTime === undefined) return (now) => now + exponential(random, 1 / rate)
  let isCalm = true
  let until = exponential(random, burstTime)
  return (now) => {
    for (;;) {
      now += exponential(random, 1 / (1.5 * rate))
      for (; until < now; isCalm = !isCalm) until += exponential(random, burstTime)
      if (!isCalm || random() < 1 / 3) return now
    }
  }
}

/** The Kiefer-Wolfowitz recursion. It gives each arrival its time at the station, or undefined for a rejection. */
function fifoStation(queue: Queue, random: Random): (now: number) => number | undefined {
  const isLimited = queue.queueLimit < Infinity
  const freeAt = new Heap<number>()
  for (let i = 0; i < queue.servers; i++) freeAt.push(0)
  const startsOfWaiting: number[] = []
  return (now) => {
    const start = Math.max(now, freeAt.peek()!)
    if (isLimited && start > now) {
      while (startsOfWaiting.length > 0 && startsOfWaiting[0]! <= now) startsOfWaiting.shift()
      if (startsOfWaiting.length === queue.queueLimit) return undefined
      startsOfWaiting.push(start)
    }
    const end = start + drawWork(random, queue)
    freeAt.replace(end)
    return end - now
  }
}

/** In units of the mean work. */
function relativeP99(batches: Batch[]): number {
  let bin = BINS.count
  let tail = successesIn(batches) / 100
  while (tail > 0) {
    bin--
    for (const { histogram } of batches) tail -= histogram[bin]!
  }
  return Math.exp((bin - BINS.ofMeanWork) / BINS.perUnit)
}

function jackknife(batches: Batch[], statistic: (some: Batch[]) => number): Truth {
  const withoutOne = batches.map((_, i) => statistic(batches.toSpliced(i, 1)))
  const mean = sum(withoutOne, (value) => value) / BATCHES
  const squares = sum(withoutOne, (value) => (value - mean) ** 2)
  return { value: statistic(batches), standardError: Math.sqrt((squares * (BATCHES - 1)) / BATCHES) }
}

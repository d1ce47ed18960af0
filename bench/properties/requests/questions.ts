// Random queues. All times are in seconds.
import { below, type Random } from '../reference/draw.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** The measured time of a run. */
export interface Window {
  readonly warmUp: number
  readonly horizon: number
}

/** A FIFO queue behind a link. A time-out does not cancel the work. */
export interface Queue {
  readonly servers: number
  readonly meanWork: number
  /** Coefficient of variation of the work: 0 is deterministic, 1 exponential, any other lognormal. */
  readonly cv: number
  /** Present if the work is that of the two `CLASSES`, whose coefficient of variation `cv` then is. */
  readonly hasClasses?: true
  /** Present if the arrivals alternate between half and one and a half times their rate: the mean time of each. */
  readonly burstTime?: number
  /** Requests per second; for closed-loop clients, if answers took no time. */
  readonly rate: number
  /** Offered load of a server at that rate. */
  readonly load: number
  /** Number of closed-loop clients; 0 for Poisson arrivals. */
  readonly clients: number
  readonly think: number
  readonly queueLimit: number
  /** Latency and loss apply in each direction. */
  readonly latency: number
  readonly loss: number
  readonly timeout: number
  /** Absent for the default run of each route. */
  readonly window?: Window
}

const LOADS = [0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.98, 0.99, 1.01, 1.02, 1.05, 1.3]
/** Closed-loop clients that offer more while all their requests time out may be metastable, and have no single truth. */
const METASTABLE_LOAD = 0.9

/** Two classes of exponential work: their shares, and their means as multiples of the mean of all. */
export const CLASSES = { short: { share: 0.9, mean: 0.5 }, long: { share: 0.1, mean: 5.5 } }
const CV_OF_CLASSES = Math.sqrt(
  2 * Object.values(CLASSES).reduce((sum, { share, mean }) => sum + share * mean ** 2, 0) - 1,
)

export const pick = <T>(random: Random, choices: readonly T[]): T => choices[below(choices.length, random)]!
export const rounded = (value: number): number => toDigits(value, 4)
export const scaled = ({ warmUp, horizon }: Window, unit: number) => ({
  warmUp: warmUp * unit,
  horizon: horizon * unit,
})
export const exponential = (random: Random, mean: number): number => -mean * Math.log(1 - random())

export function randomQueue(random: Random): Queue {
  const servers = pick(random, [1, 1, 1, 2, 3, 4, 6, 8])
  const cv = pick(random, [0, 1, 1, 1, 2, 4])
  const rate = pick(random, [2, 10, 20])
  const load = pick(random, LOADS)
  const clients = random() < 0.3 ? pick(random, [10, 10, 40, 200]) : 0
  const think = clients / rate
  const queueLimit = random() < 0.3 ? pick(random, [0, 5, 50, 500]) : Infinity
  const loss = random() < 0.15 ? pick(random, [0.01, 0.1]) : 0
  const meanWork = rounded((load * servers) / rate / (1 - loss))
  const latency = random() < 0.3 ? rounded(meanWork * pick(random, [0.1, 2])) : 0
  const hasTimeout = loss > 0 || random() < 0.15
  const timeout = hasTimeout ? rounded(2 * latency + meanWork * pick(random, [3.3, 20.3, 100.3])) : Infinity
  const loadOfTimeouts = (load * think) / (think + timeout)
  if (queueLimit === Infinity && loadOfTimeouts > METASTABLE_LOAD) return randomQueue(random)

  const queue = { servers, meanWork, cv, rate, load, clients, think, queueLimit, latency, loss, timeout }
  const requests = pick(random, [undefined, undefined, 200, 1000, 10_000, 10_000])
  if (requests === undefined) return queue
  const warmUp = requests / rate / 10
  return { ...queue, window: { warmUp, horizon: warmUp + requests / rate } }
}

/** Gives some queues classes, or arrivals in bursts. */
export function withWorkload(queue: Queue, random: Random): Queue {
  const classes = random() < 0.25 && { hasClasses: true as const, cv: CV_OF_CLASSES }
  const bursts = random() < 0.25 && queue.clients === 0 && { burstTime: pick(random, [5, 50]) / queue.rate }
  return classes || bursts ? { ...queue, ...classes, ...bursts } : queue
}

export function drawWork(random: Random, { meanWork, cv, hasClasses }: Queue): number {
  if (hasClasses) return exponential(random, meanWork * CLASSES[random() < CLASSES.long.share ? 'long' : 'short'].mean)
  if (cv === 0) return meanWork
  if (cv === 1) return exponential(random, meanWork)
  const logVariance = Math.log(1 + cv * cv)
  // The Box-Muller transform.
  const normal = Math.sqrt(exponential(random, 2)) * Math.cos(2 * Math.PI * random())
  return meanWork * Math.exp(Math.sqrt(logVariance) * normal - logVariance / 2)
}

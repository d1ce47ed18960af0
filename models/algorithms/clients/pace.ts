/** The load and the time scales of a model in which one kind of client sends requests to servers, from their demands. */
import type { Law } from '../../../engine/index.ts'
import type { Laws } from '../../framework/model/definition.ts'
import type { OpenQueue } from '../../framework/run-length/open-queue.ts'
import {
  boundedQueueing,
  cycling,
  fading,
  firstWave,
  goneAfter,
  lastingWave,
  longThinking,
  type SlowTime,
} from '../../framework/run-length/slow-times.ts'
import { largest } from '../../framework/values/extremes.ts'

/** What a request asks of one resource, at the least. */
export interface Demand extends Pick<OpenQueue, 'service' | 'servers'> {
  /** The resource, with an article: `the cores`. */
  readonly of: string
}

interface ClosedLoop {
  readonly number: number
  /** The mean think time, s, and its variance, s^2. */
  readonly think: number
  readonly variance: number
  /** Whether the think time is exponential, and a client holds nothing meanwhile. */
  readonly isMemoryless: boolean
}

/**
 * Closed-loop clients who begin by thinking.
 * @param holds whether a client holds a server while it thinks
 */
export const closedLoop = (number: number, think: Law, holds = false): ClosedLoop => ({
  number,
  think: think.mean,
  variance: think.variance,
  isMemoryless: think.name === 'exponential' && !holds,
})

/** The clients of a model, and what they ask for. */
export interface Workload {
  /** The rate of open-loop arrivals, 1/s, or closed-loop clients. */
  readonly clients: { readonly rate: number } | ClosedLoop
  readonly demands: readonly Demand[]
  /** The mean latency without queueing, s. */
  readonly latency: number
  /** The most requests that can wait; undefined if a policy decides. */
  readonly queueLimit: number | undefined
  /** Present if a controller sizes the threads: the time between its decisions, s, and the largest size. */
  readonly growth?: { readonly interval: number; readonly most: number }
}

/** The time for which a request occupies the busiest resource as a whole, s. */
const bottleneck = ({ demands }: Workload): number =>
  largest([0, ...demands.map(({ service, servers }) => service.mean / servers)])

/** A lower bound on the offered load; 0 where the clients slow down, or requests can be rejected. */
function leastLoad(workload: Workload): number {
  const { clients, queueLimit } = workload
  return 'rate' in clients && queueLimit === Infinity ? clients.rate * bottleneck(workload) : 0
}

/** The time in which each closed-loop client sends one request, s. Those that find the queue full do not wait. */
function cycleTime(workload: Workload, { number, think }: ClosedLoop): number {
  const { latency, queueLimit = 0 } = workload
  return Math.max(think + latency, Math.min(number, queueLimit) * bottleneck(workload))
}

function timeScales(workload: Workload): SlowTime[] {
  const { clients } = workload
  if ('rate' in clients) return ofOpenLoop(workload, clients.rate)
  const cycle = cycling('the cycle time of the clients', cycleTime(workload, clients), clients.number)
  const rate = clients.number / clients.think
  const tail = longThinking({ mean: clients.think, variance: clients.variance }, cycle.lasts)
  if (!(rate * bottleneck(workload) < 1)) return [cycle, ...tail]
  const variance = largest([0, ...workload.demands.map(({ service }) => service.variance)])
  const service = { latency: workload.latency, bottleneck: bottleneck(workload), variance }
  if (!clients.isMemoryless)
    return [
      cycle,
      ...tail,
      ...firstWave(clients, service),
      ...lastingWave(clients.think + workload.latency, clients.variance + variance),
    ]
  if (workload.queueLimit === undefined) return [cycle]
  // Memoryless clients are in their steady state from the start. Their queues settle no slower than at their highest rate.
  const open = [...ofOpenLoop(workload, rate), fading('the time between requests', 0, 1 / rate)]
  return open.every(({ settle, measure }) => settle <= cycle.settle && measure <= cycle.measure) ? open : [cycle]
}

function ofOpenLoop({ demands, latency, queueLimit = 0 }: Workload, rate: number): SlowTime[] {
  const queues = demands
    .filter(({ servers }) => servers < Infinity)
    .flatMap(({ of, service, servers }) =>
      boundedQueueing(`the queue at ${of}`, { rate, service, servers }, queueLimit),
    )
  return [...queues, { ...fading('the time of a request', latency), measure: 10 * latency }]
}

/** The requests that start per second, at most. */
function highestRate(workload: Workload): number {
  const { clients } = workload
  return 'rate' in clients ? clients.rate : clients.number / cycleTime(workload, clients)
}

/**
 * The time that a controller takes if it adds one thread with each decision. The backlog of that time makes it overshoot,
 * to twice the threads that the load keeps busy.
 */
function growing(workload: Workload): SlowTime[] {
  const { clients, growth, latency } = workload
  if (growth === undefined) return []
  const rate = Math.min(highestRate(workload), 1 / bottleneck(workload))
  const threads = Math.min(growth.most, 'rate' in clients ? Infinity : clients.number, 2 * rate * latency)
  return [goneAfter('the growth of the pool', Math.floor(threads) * growth.interval)]
}

/** The laws that follow from the workload of a model. */
export function paceOf<P>(
  workloadOf: (p: P) => Workload,
): Required<Pick<Laws<P, never>, 'load' | 'saturates' | 'jobTimes' | 'steadyRate'>> {
  return {
    load: (p) => leastLoad(workloadOf(p)),
    saturates: (p) => leastLoad({ ...workloadOf(p), queueLimit: Infinity }) > 1,
    jobTimes: (p) => [timeScales, growing].flatMap((timesOf) => timesOf(workloadOf(p))),
    steadyRate: (p) => highestRate(workloadOf(p)),
  }
}

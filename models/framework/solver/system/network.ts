import type { FlowNode } from '../../systems/capacity/flow.ts'
import type { Pool, Request, Role } from '../parts/role.ts'
import type { Spread } from '../queues/open-queue.ts'
import type { Time } from '../times/time.ts'

/** How a call ends. */
export interface Response {
  readonly success: number
  /** The time of a call that succeeds, and of one that fails. */
  readonly ok: Time
  readonly failed: Time
}

/** The jobs of one kind of request at one part, within one limit to their number. Rates are over all copies, 1/s. */
export interface Visit {
  readonly part: FlowNode
  readonly request: Request
  readonly role: Role
  readonly calls: Call[]
  /** Undefined where jobs never wait and are never rejected. */
  readonly inflow: Inflow | undefined
  rate: number
  /** The part of `rate` that is on the critical path of its jobs. */
  serialRate: number
  /** The squared coefficient of variation of the times between its arrivals, less 1; and the same when they come back from it. */
  excess: number
  excessAfter: number
  /** The mean number of other calls that the job of a call makes to this part shortly before or after it. */
  repeats: number
  /** The response of its calls alone, and the response of everything that the caller waits for. */
  called: Response
  response: Response
  /** From the start of service to the end of its calls. */
  served: Time
  wait: Time
  /** The time of a call that meets no queue. */
  idle: Time
  /** The same for a call that succeeds. */
  idleOk: Time
}

export interface Call {
  readonly to: Visit
  /** The fraction of jobs that make it, each `times` times in a row, to `copies` services at once. */
  readonly share: number
  readonly times: number
  readonly copies: number
  readonly optional: boolean
  /** Mean number of these calls for each admitted job, and of those among them that are on its critical path. */
  count: number
  serialCount: number
}

/** A part at which jobs can wait or be rejected. */
export interface Queue extends Pool {
  readonly name: string
  readonly copies: number
  /** How its callers choose among its copies; undefined for a single copy, which counts as a random choice. */
  spread: Spread | undefined
  /** Whether its balancer compares loads that count jobs which have left their server for another part. */
  isMisled: boolean
  readonly inflows: Inflow[]
  /** Present if its jobs hold their servers while they wait in other queues. */
  limit: Limit | undefined
  /** Arrival rate over capacity. */
  load: number
  isOverloaded: boolean
  /** Its arrival rate if no queue held back or rejected any job, 1/s. */
  offered: number
  /** The mean wait over that of M/M/c at the same load. */
  variability: number
  /** Measures of the service time that do not change with the load, by the number of servers: see `OpenQueue.shape`. */
  readonly shapes: Map<number, number>
  /** The least number of jobs that matters in one group of copies. */
  fewest: number
}

/** The jobs that come to a queue from within one limit. */
export interface Inflow {
  readonly queue: Queue
  /** Undefined where their number has no limit. */
  readonly limit: Limit | undefined
  readonly visits: Visit[]
  /** The fraction of its jobs that are rejected, or under overload never served. */
  lost: number
  /** The probability that an admitted job has to wait. */
  waitProbability: number
  wait: Time
  /** By the number of its jobs: how fast they leave, relative to exponential service without other jobs. */
  speed: (jobs: number) => number
}

/** A limit to the number of jobs in a subnetwork: closed-loop clients, or servers that are held during calls. */
export interface Limit {
  readonly name: string
  /** The queue for the servers; undefined for clients. */
  readonly queue: Queue | undefined
  /** The number of closed-loop clients, and their mean think time, s. Both are 0 for servers. */
  readonly population: number
  readonly think: number
  /** The visits of the part itself. */
  readonly visits: Visit[]
  readonly inflows: Inflow[]
  /** Requests per second of closed-loop clients, as the solution finds it; it stays 0 for servers. */
  throughput: number
}

/** A system as a layered queueing network. */
export interface Network {
  /** Callers first, but for cycles. */
  readonly visits: readonly Visit[]
  readonly queues: readonly Queue[]
  readonly limits: readonly Limit[]
  readonly hasCycles: boolean
  readonly copiesOf: (part: string) => number
}

/** Thrown where it turns out that a part has no formula. */
export class NoFormula extends Error {
  readonly part: string
  /** Its arrival rate over its capacity, if that is the reason. */
  readonly load: number | undefined

  constructor(part: string, reason: string, load?: number) {
    super(reason)
    this.part = part
    this.load = load
  }
}

export function total<T>(items: readonly T[], of: (item: T) => number): number {
  let sum = 0
  for (const item of items) sum += of(item)
  return sum
}

export const visitsOf = ({ inflows }: Queue): Visit[] => inflows.flatMap(({ visits }) => visits)

export const rateOf = (visits: readonly Visit[]): number => total(visits, ({ rate }) => rate)

/** The jobs per second that get a server. */
export const admittedOf = ({ rate, inflow }: Visit): number => rate * (1 - (inflow?.lost ?? 0))

/** The time for which a job keeps its server. */
export const heldBy = ({ role, served }: Visit): Time => (role.pool?.holds === false ? role.work! : served)

/** Whether a part makes its calls at the same time. */
export const isParallel = ({ part, role }: Visit): boolean =>
  role.fork !== undefined || (part.given.together === true && role.choice === undefined)

/** The visits behind one, itself included. */
export function behind(visit: Visit): Set<Visit> {
  const reached = new Set([visit])
  for (const { calls } of reached) for (const { to } of calls) reached.add(to)
  return reached
}

/** The load of a queue if no queue held back or rejected any job. */
export const offeredLoadOf = (queue: Queue): number => (queue.load * queue.offered) / rateOf(visitsOf(queue))

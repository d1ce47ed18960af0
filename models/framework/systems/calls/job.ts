import type { Gate, ProcessBody } from '../../../../engine/index.ts'
import type { Host } from '../../network/host.ts'
import type { Row } from '../../parameters/data/traced.ts'
import type { Exchange } from './exchange.ts'
import type { Tokens } from './tokens.ts'

/** An open call, as seen by an observer that measures where time goes. */
export interface Frame {
  /** Seconds that the job has waited for a server in it. */
  waited: number
  /** The part of `waited` in which a CPU limit throttled it. */
  throttled?: number
  /** The frame of the calls that it does not wait for; without one, they are not observed. */
  detached?(): Frame
  /** The job has waited until now for shared work, such as its batch, which has this frame: see `shared-work.ts`. */
  waitedFor?(shared: Frame): void
  /** Makes one of several parallel calls, which share their job. */
  branch?<T>(job: Job, call: (job: Job) => ProcessBody<T>): ProcessBody<T>
}

/** The servers to which the attempts of one call have gone, so that the next attempt can go to another. */
export interface Tried {
  /** Which of them the next attempt avoids, as long as there is another. */
  readonly avoids: 'last' | 'all'
  /** The first balancer that the call has reached. It alone uses the list: those further downstream know nothing of the retries. */
  balancer: object | undefined
  /** In the order of the attempts. */
  readonly services: object[]
  /** Set by that balancer with each choice: whether it has a server left, in rotation, that is not in the list. nginx stops retrying when it has none. */
  hasOthers?: boolean
}

/** @internal A host or, without a network, a part. */
export interface Pausable {
  readonly isPaused: boolean
  /** Performs an action at the end of the pause. */
  whenRunning(action: () => void): void
}

/** A request on its way through a system. It has no service time: each station draws its own. */
export class Job {
  // The fields that a time-out reads come first, so that they share a cache line.
  /** Whether it waits for a server. */
  waits = false
  /** Whether its caller has abandoned the job, so that no further work may start for it. */
  dropped = false
  /** Whether its caller has the answer, or has abandoned the job. */
  isOver = false
  /** Called when it succeeds at the far end of a network, before the answer travels back. */
  served: (() => void) | undefined = undefined
  /** The innermost open call, if an observer measures where time goes. */
  frame: Frame | undefined = undefined
  /** In the order in which its clients sent them, from 0. */
  readonly number: number
  /** When it entered the system, s. */
  readonly enteredAt: number
  /** What it asks for: caches, shards and hashes look at it. */
  key = 0
  /** Its class, as the `class` of its clients names it; empty without one. */
  kind = ''
  /** Bytes: links and queues look at it. */
  size = 0
  /** The smaller, the more urgent. */
  priority = 0
  /** Whether it is a write rather than a read: caches and retries treat the two differently. */
  write = false
  /** Which try of its caller this is, from 1. */
  attempt = 1
  /** Until when it is of use, s; undefined without an end. */
  deadline: number | undefined = undefined
  /** Set by a caller whose retries go to other servers, while its call lasts. */
  tried: Tried | undefined = undefined
  /** What the user's code has sent, for code at the other end; parts pass it on unread. */
  payload: object | undefined = undefined
  /** How many jobs it stands for: more than 1 for a batch. */
  declare items: number
  /** What it asks of a language model; undefined for other requests. */
  declare tokens: Tokens | undefined
  /** The endpoint that it asks of the next station; empty without one. It is set at most once. */
  declare endpoint: string
  /** Its work at the next station, s, if a balancer has drawn it ahead. The station takes it once, if it has this distribution. */
  declare ahead: { readonly law: string; work: number | undefined } | undefined
  /** @internal Set by a balancer whose policy reads the reply, until the server takes it. */
  declare exchange: Exchange | undefined
  /** @internal Where it is, if the system has a network. A part that calls nobody sees the host of its caller. */
  declare host: Host | undefined
  /** @internal Without a network: the gate of the part that has made the call, if that part can be paused. */
  declare callerGate: (Pausable & { readonly running: Gate }) | undefined
  /** @internal Whether it is a health check, whose reply has no body. */
  declare isProbe: boolean
  /** @internal Present if its clients replay a file. */
  declare row: Row | undefined

  static {
    // On the prototype, so that only the jobs that have them take memory for these.
    this.prototype.items = 1
    this.prototype.tokens = undefined
    this.prototype.endpoint = ''
    this.prototype.ahead = undefined
    this.prototype.exchange = undefined
    this.prototype.host = undefined
    this.prototype.callerGate = undefined
    this.prototype.isProbe = false
    this.prototype.row = undefined
  }

  constructor(number: number, enteredAt: number) {
    this.number = number
    this.enteredAt = enteredAt
  }

  /** @internal Whose pauses hold its time-outs and its retries. */
  get machine(): Pausable | undefined {
    return this.host ?? this.callerGate
  }

  /** Copies the fields that describe the request from another job. */
  describeAs(job: Job): void {
    this.key = job.key
    this.kind = job.kind
    this.size = job.size
    this.priority = job.priority
    this.write = job.write
    this.deadline = job.deadline
    this.tried = job.tried
    this.payload = job.payload
    this.served = job.served
    this.frame = job.frame
    if (job.items !== this.items) this.items = job.items
    if (job.tokens !== this.tokens) this.tokens = job.tokens
    if (job.endpoint !== this.endpoint) this.endpoint = job.endpoint
    if (job.ahead !== undefined) this.ahead = job.ahead
    if (job.exchange !== undefined) this.exchange = job.exchange
    if (job.host !== undefined) this.host = job.host
    if (job.callerGate !== undefined) this.callerGate = job.callerGate
    if (job.isProbe === true) this.isProbe = true
    if (job.row !== undefined) this.row = job.row
  }
}

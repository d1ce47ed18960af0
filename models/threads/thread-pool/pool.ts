import type { Counter, EventHandle, RandomStream, Simulation, TimeWeighted } from '../../../engine/index.ts'
import { spectatorOf } from '../../contract/model/spectator.ts'
import { Cores } from '../../shared/cores/cores.ts'
import type { QueuedJob } from '../../shared/policies/discipline.ts'
import { Line } from '../../shared/queue/line.ts'
import { RankedLine } from '../../shared/queue/ranked-line.ts'
import { largestSize, sizePool } from '../../shared/policies/sizing.ts'
import type { ThreadPool } from './parameters.ts'

/** A request on its way through the pool. A client reuses its own from one request to the next. */
export class Request {
  /** Its demands: CPU time and blocking time of each stage, alternating, s. */
  readonly parts: number[] = []
  /** When it was sent, s. */
  arrivedAt = 0
  /** What the discipline is shown of it; undefined under FIFO. */
  job: { -readonly [K in keyof QueuedJob]: QueuedJob[K] } | undefined = undefined
  /** Called when the request completes or is rejected. */
  readonly over: () => void

  constructor(over: () => void = () => {}) {
    this.over = over
  }
}

/** What is observed of a pool, over time or for each request; times in seconds. */
const monitorsOf = (sim: Simulation) => ({
  throughput: sim.counter('answered'),
  /** From arrival to completion. */
  meanResponse: sim.tally('response'),
  p99Response: sim.quantiles('response'),
  /** From arrival until a thread takes it, over accepted requests. */
  meanThreadWait: sim.tally('wait'),
  /** 1 for a request that had to wait for a thread, 0 for one that had not. */
  waitProbability: sim.tally('had to wait'),
  queueLength: sim.timeWeighted('queue'),
  busyThreads: sim.timeWeighted('busy threads'),
  liveThreads: sim.timeWeighted('live threads'),
})

/**
 * Worker threads that take requests in the order of a discipline. A thread works on one request at a time and holds a core
 * only during its CPU parts. Of several idle threads the one that became idle last is woken: its cache is the warmest. A
 * thread is created when a request finds none idle and there may be more.
 * A pool that queues first follows `execute` and `getTask` of Java's ThreadPoolExecutor. There idle threads wait at the
 * queue and are woken in turn, unless it has no room at all.
 */
export class Pool {
  readonly cores: Cores
  readonly seen: ReturnType<typeof monitorsOf>
  /** Threads in the blocking part of a stage, which hold no core. */
  readonly blockedThreads: TimeWeighted
  /** Threads created on demand. */
  readonly created: Counter
  readonly arrivals: Counter
  readonly refused: Counter
  private readonly sim: Simulation
  private readonly options: ThreadPool
  private readonly cpu: RandomStream
  private readonly blocking: RandomStream
  private readonly requests: (Request | undefined)[]
  /** By thread: index of the next part of its request. */
  private readonly part: Int32Array
  private readonly unblocked: (() => void)[] = []
  /** Idle threads, most recently idle last; each has a keep-alive timer in `ends`. */
  private readonly idle: number[] = []
  private readonly ends: (EventHandle | undefined)[]
  /** Stack of the numbers of threads that can still be created. */
  private readonly absent: number[]
  /** A plain line is a faster path for FIFO. */
  private readonly queue: Pick<Line<Request>, 'length' | 'push' | 'shift'>
  private readonly ranked: RankedLine<Request> | undefined
  /** The most threads that may be alive now. */
  private size: number
  /** Of a pool that queues first; else 0. */
  private readonly coreSize: number
  /** Threads from this number on are those of callers, and the stack of those that are free. */
  private readonly firstCaller: number
  private readonly callers: number[]
  /** Whether its threads never end, and are the only ones that serve. */
  private readonly isPlain: boolean
  /** Requests completed since the start of the run. */
  private completed = 0

  constructor(sim: Simulation, options: ThreadPool) {
    const own = options.sizing === 'fixed' ? options.threads : largestSize
    const threads = own + (options.whenFull === 'caller-runs' ? largestSize : 0)
    const queuesFirst = options.growth === 'queue-first'
    this.coreSize = queuesFirst ? Math.min(options.coreThreads, own) : 0
    this.firstCaller = own
    this.callers = Array.from({ length: threads - own }, (_, i) => threads - 1 - i)
    this.sim = sim
    this.options = options
    this.size = options.threads
    this.ranked = options.discipline === 'fifo' ? undefined : new RankedLine(sim, 'discipline', options.discipline)
    this.queue = this.ranked === undefined ? new Line() : inOrder(this.ranked)
    this.cores = new Cores(sim, { ...options, threads }, (thread) => this.block(thread))
    this.seen = monitorsOf(sim)
    this.blockedThreads = sim.timeWeighted('blocked threads')
    this.created = sim.counter('created')
    this.arrivals = sim.counter('arrivals')
    this.refused = sim.counter('refused')
    this.cpu = sim.stream('cpu')
    this.blocking = sim.stream('blocking')
    this.requests = Array.from<undefined>({ length: threads })
    this.part = new Int32Array(threads)
    this.ends = Array.from<undefined>({ length: threads })
    const all = Array.from({ length: own }, (_, i) => own - 1 - i)
    const permanent = options.keepAlive === Infinity && !queuesFirst ? options.threads : 0
    this.isPlain = permanent > 0 && options.sizing === 'fixed' && this.callers.length === 0
    this.absent = all.slice(0, own - permanent)
    for (const thread of all.slice(own - permanent)) this.idle.push(thread)
    this.seen.liveThreads.set(this.idle.length)
    const doing = (thread: number): string =>
      this.requests[thread] === undefined ? '' : (this.cores.doing(thread) ?? 'blocks')
    const span = 10 * (options.cpu.mean + options.blocking.mean)
    spectatorOf(sim)?.workers?.({ name: 'threads', count: options.threads, doing, span })
    sizePool(sim, options, {
      size: () => this.size,
      waiting: () => this.queue.length,
      totals: () => ({
        busy: this.seen.busyThreads.lifetimeIntegral,
        cores: this.cores.busy.lifetimeIntegral,
        left: this.completed,
      }),
      resize: (size) => this.resize(size),
    })
  }

  /** A request arrives and is served, queued or rejected. Its demands are drawn now, so that all pools see the same. */
  submit(request: Request): void {
    const { stages, cpu, blocking } = this.options
    for (let stage = 0; stage < stages; stage++) {
      request.parts[2 * stage] = cpu.sample(this.cpu)
      request.parts[2 * stage + 1] = blocking.sample(this.blocking)
    }
    request.arrivedAt = this.sim.now
    this.arrivals.increment()
    const thread = this.isPlain ? this.idle.pop() : this.threadFor(request)
    if (this.ranked !== undefined && (thread !== undefined || this.queue.length < this.options.queueLimit))
      this.show(request)
    if (thread !== undefined) {
      if (thread < this.firstCaller) this.seen.busyThreads.add(1)
      this.seen.waitProbability.record(0)
      this.begin(thread, request)
    } else if (this.queue.length < this.options.queueLimit) {
      this.queue.push(request)
      this.seen.queueLength.set(this.queue.length)
    } else this.refuse(request)
  }

  private refuse(request: Request): void {
    this.refused.increment()
    if (this.options.whenFull !== 'drop-oldest') return request.over()
    this.queue.push(request)
    this.queue.shift()!.over()
  }

  /** The thread that takes a new request at once, if any does. */
  private threadFor(request: Request): number | undefined {
    const { growth, queueLimit } = this.options
    const isFull = this.queue.length >= queueLimit
    const live = this.seen.liveThreads.level
    if (growth === 'on-demand')
      return this.idleThread() ?? this.newThread(request) ?? (isFull ? this.callers.pop() : undefined)
    if (live < this.coreSize || live === 0) return this.newThread(request)
    return this.idleThread(queueLimit > 0) ?? (isFull ? (this.newThread(request) ?? this.callers.pop()) : undefined)
  }

  /** Shows the discipline a request that has been admitted. */
  private show(request: Request): void {
    const work = request.parts.reduce((sum, part) => sum + part, 0)
    request.job = {
      work,
      remaining: work,
      arrived: request.arrivedAt,
      class: '',
      priority: 0,
      deadline: Infinity,
      key: 0,
    }
    this.ranked!.policy.arrived?.(request.job)
  }

  /** New threads take the waiting requests. Threads in excess end when they are idle. */
  private resize(size: number): void {
    const { liveThreads, busyThreads } = this.seen
    this.size = size
    while (liveThreads.level > size && this.idle.length > 0) this.end(this.idleThread()!)
    while (liveThreads.level < size && this.queue.length > 0) {
      const request = this.dequeue()
      busyThreads.add(1)
      this.begin(this.newThread(request)!, request)
    }
  }

  private dequeue(): Request {
    const request = this.queue.shift()!
    this.seen.waitProbability.record(1)
    this.seen.queueLength.set(this.queue.length)
    return request
  }

  private idleThread(inTurn = false): number | undefined {
    const thread = inTurn ? this.idle.shift() : this.idle.pop()
    if (thread !== undefined && this.ends[thread] !== undefined) {
      this.sim.cancel(this.ends[thread]!)
      this.ends[thread] = undefined
    }
    return thread
  }

  /** Creates a thread for a request if the limit allows; its cost precedes the first CPU burst. */
  private newThread(request: Request): number | undefined {
    if (this.seen.liveThreads.level >= this.size) return undefined
    const thread = this.absent.pop()!
    request.parts[0]! += this.options.creation
    this.created.increment()
    this.seen.liveThreads.add(1)
    return thread
  }

  /** An idle thread stays alive for `keepAlive`. */
  private rest(thread: number): void {
    const keepAlive = this.mayEnd() ? this.options.keepAlive : Infinity
    if (keepAlive === 0 || this.seen.liveThreads.level > this.size) this.end(thread)
    else {
      this.idle.push(thread)
      if (keepAlive < Infinity) this.ends[thread] = this.sim.schedule(keepAlive, () => this.expire(thread))
    }
  }

  /** An idle thread's keep-alive time has expired; it is the one that became idle first. */
  private expire(thread: number): void {
    this.ends[thread] = undefined
    this.idle.splice(this.idle.indexOf(thread), 1)
    if (this.mayEnd()) this.end(thread)
    else this.idle.push(thread)
  }

  private mayEnd(): boolean {
    return this.options.coreTimeOut || this.seen.liveThreads.level > this.coreSize
  }

  private end(thread: number): void {
    this.absent.push(thread)
    this.seen.liveThreads.add(-1)
  }

  private begin(thread: number, request: Request): void {
    this.seen.meanThreadWait.record(this.sim.now - request.arrivedAt)
    this.requests[thread] = request
    this.part[thread] = 0
    this.ranked?.policy.started?.(request.job!)
    this.advance(thread)
  }

  /** The thread begins the next stage of its request, or ends the request. */
  private advance(thread: number): void {
    const { parts } = this.requests[thread]!
    const part = this.part[thread]!
    if (part < parts.length) this.cores.run(thread, parts[part]!)
    else this.finish(thread)
  }

  /** The CPU part of a stage is over, its blocking part begins. */
  private block(thread: number): void {
    const { parts } = this.requests[thread]!
    const blocking = parts[this.part[thread]! + 1]!
    this.part[thread]! += 2
    if (blocking === 0) this.advance(thread)
    else {
      this.blockedThreads.add(1)
      this.sim.schedule(blocking, this.unblocked[thread] ?? this.onUnblock(thread))
    }
  }

  /** A method of its own, or each call of `block` would make room for the closure. */
  private onUnblock(thread: number): () => void {
    return (this.unblocked[thread] = () => this.unblock(thread))
  }

  private unblock(thread: number): void {
    this.blockedThreads.add(-1)
    this.advance(thread)
  }

  private finish(thread: number): void {
    const request = this.requests[thread]!
    const took = this.sim.now - request.arrivedAt
    this.seen.meanResponse.record(took)
    this.seen.p99Response.record(took)
    this.seen.throughput.increment()
    this.completed++
    if (this.ranked !== undefined) {
      request.job!.remaining = 0
      this.ranked.policy.ended?.(request.job!)
    }
    request.over()
    if (thread >= this.firstCaller) return void this.callers.push(thread)
    if (this.queue.length === 0 || (!this.isPlain && this.seen.liveThreads.level > this.size)) {
      this.requests[thread] = undefined
      this.seen.busyThreads.add(-1)
      if (this.isPlain) this.idle.push(thread)
      else this.rest(thread)
    } else this.begin(thread, this.dequeue())
  }
}

/** A ranked line with the methods of a plain one. */
function inOrder(line: RankedLine<Request>): Pool['queue'] {
  let turn = 0
  return {
    get length() {
      return line.length
    },
    push: (request) => void line.add(request, request.job!, turn++),
    shift() {
      const first = line.first()
      if (first !== undefined) line.remove(first)
      return first?.item
    },
  }
}

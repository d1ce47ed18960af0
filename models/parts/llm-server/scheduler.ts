import { SortedLine } from '../../framework/policies/sorted-line.ts'
import { KvCache } from './kv-cache.ts'
import { mostSequences, type Settings } from './parameters.ts'
import type { Sequence } from './sequence.ts'
import type { Step } from './step-time.ts'

/** Callbacks for the decisions of the scheduler. */
export interface Decisions {
  admitted(sequence: Sequence, cached: number): void
  preempted(sequence: Sequence): void
}

const byArrival = (a: Sequence, b: Sequence): number => a.number - b.number
const byPriority = (a: Sequence, b: Sequence): number => a.job.priority - b.job.priority || a.number - b.number

/**
 * Decides what each step contains. It knows nothing of time.
 * @source vLLM, `Scheduler.schedule` in vllm/v1/core/sched/scheduler.py; without chunked prefill, the default policy of its V0 engine.
 */
export class Scheduler {
  readonly cache: KvCache
  /** The current step. */
  readonly step: Step = { decoding: 0, context: 0, prefill: 0, prefillContext: 0 }
  /** The admitted sequences in order of admission, and those that have ended since the step began. */
  readonly batch: Sequence[] = []
  /** Numbers of admitted and of waiting sequences. `batch` and `queue` may be longer: they keep ended ones a while. */
  running = 0
  waiting = 0
  /** Whether a limit kept a waiting sequence out at the last attempt to admit it. */
  isFull = false
  private readonly p: Settings
  private readonly slots: number
  private readonly told: Decisions
  private readonly order: typeof byArrival
  /** Cancelled sequences stay in it until they reach its head. */
  private readonly queue: SortedLine<Sequence>
  /** The sequences that have arrived since the next step was planned. */
  private readonly late: Sequence[] = []
  private arrivals = 0

  constructor(p: Settings, told: Decisions) {
    this.p = p
    this.slots = mostSequences(p)
    this.told = told
    this.cache = new KvCache(p.cacheTokens, p.prefixCaching)
    this.order = p.discipline === 'priority' ? byPriority : byArrival
    this.queue = new SortedLine(this.order)
  }

  /** Whether the queue takes another request. One that only waits for the next step does not count against its limit. */
  get hasRoom(): boolean {
    return this.waiting < this.p.queueLimit + (this.isFull && this.waiting > 0 ? 0 : this.slots - this.running)
  }

  /** The fraction in use of the tightest limit: sequences, tokens of the step, or KV cache. */
  get load(): number {
    const { p, step } = this
    if (this.isFull) return 1
    const tokens = Math.min(1, (step.decoding + step.prefill) / p.maxBatchTokens)
    return Math.max(this.running / this.slots, tokens, this.cache.used / p.cacheTokens)
  }

  /** The waiting sequences, in no particular order. */
  get queued(): Sequence[] {
    return [...this.queue, ...this.late].filter(({ state }) => state === 'waiting')
  }

  /** Queues a new sequence. With asynchronous scheduling it misses the next step of a busy server. */
  add(sequence: Sequence): void {
    sequence.number = this.arrivals++
    this.waiting++
    if (this.p.asyncScheduling && !this.p.separatePrefill) this.late.push(sequence)
    else this.queue.push(sequence)
  }

  /** Takes out a sequence that has finished or is cancelled. */
  remove(sequence: Sequence): void {
    if (sequence.state === 'waiting') this.waiting--
    else this.release(sequence)
    sequence.state = 'over'
  }

  /**
   * Fills `step`, and sets the `chunk` of the sequences in it.
   * @returns whether there is anything to do
   */
  schedule(): boolean {
    const { p, step, batch } = this
    step.decoding = step.context = step.prefill = step.prefillContext = 0
    this.isFull = false
    if (batch.length > this.running) this.sweep()
    if (this.running === 0) this.noticeLate()
    if (p.chunkedPrefill || p.separatePrefill) {
      if (this.continueRunning() && this.waiting > 0) this.admit()
    } else {
      this.admit()
      if (step.decoding + step.prefill === 0) this.continueRunning()
    }
    this.noticeLate()
    return step.decoding + step.prefill > 0
  }

  /** Admits waiting sequences in order, until one does not fit. With separate prefill this need not wait for a step. */
  admit(): void {
    const { p, queue, cache } = this
    this.isFull = false
    for (let next = queue.head; next !== undefined; next = queue.head) {
      if (next.state === 'over') {
        queue.shift()
        continue
      }
      const isNew = next.cached === undefined && !next.isCopy
      const reusable = p.providerCaching && isNew ? next.job.tokens?.reusable : undefined
      const cached = this.running < this.slots ? cache.lookUp(next, reusable) : undefined
      const tokens = cached === undefined ? 0 : this.firstChunk(next.pending - cached)
      this.isFull = tokens === 0
      if (this.isFull) return
      queue.shift()
      this.waiting--
      this.running++
      this.batch.push(next)
      next.state = p.separatePrefill ? 'prefilling' : 'running'
      cache.admit(next, cached!)
      if (p.separatePrefill) cache.allocate(next, tokens)
      else this.include(next, tokens)
      this.told.admitted(next, cached!)
    }
  }

  /** How many of the uncached tokens of a waiting sequence can be processed now. */
  private firstChunk(tokens: number): number {
    const { p, budget } = this
    if (p.separatePrefill) return tokens
    if (p.chunkedPrefill) return Math.min(tokens, budget)
    // A whole prompt that is longer than a step gets one to itself.
    return tokens <= budget || budget === p.maxBatchTokens ? tokens : 0
  }

  /** Tokens that the step can still take. */
  private get budget(): number {
    return this.p.maxBatchTokens - this.step.decoding - this.step.prefill
  }

  /**
   * Gives the running sequences their next tokens.
   * @returns false if that took a preemption: then none is admitted
   */
  private continueRunning(): boolean {
    const { batch, cache } = this
    const before = this.running
    for (let i = this.decodeAll(); i < batch.length; i++) {
      const sequence = batch[i]!
      if (sequence.state !== 'running') continue
      const tokens = Math.min(sequence.pending, this.budget)
      while (tokens > cache.free && sequence.state === 'running') this.preempt(this.victim())
      if (sequence.state === 'running' && tokens > 0) this.include(sequence, tokens)
    }
    if (this.running === before) return true
    this.sweep()
    this.isFull = true
    return false
  }

  /**
   * The common case of `continueRunning`, in a tight loop.
   * @returns how many sequences at the start of the batch it has included
   */
  private decodeAll(): number {
    const { batch, cache, step } = this
    const most = Math.min(batch.length, cache.free)
    let decoding = 0
    let context = 0
    for (; decoding < most; decoding++) {
      const sequence = batch[decoding]!
      if (sequence.generated === 0 || sequence.pending !== 1) break
      sequence.chunk = 1
      context += ++sequence.computed
    }
    cache.grow(decoding)
    step.decoding = decoding
    step.context = context
    return decoding
  }

  private include(sequence: Sequence, tokens: number): void {
    sequence.chunk = tokens
    this.cache.allocate(sequence, tokens)
    this.count(sequence, 1)
  }

  /** Adds the chunk of a sequence to the step, or subtracts it. */
  private count({ chunk, computed, generated }: Sequence, sign: 1 | -1): void {
    const { step } = this
    if (chunk === 1 && generated > 0) {
      step.decoding += sign
      step.context += sign * computed
    } else {
      step.prefill += sign * chunk
      step.prefillContext += sign * chunk * (computed - (chunk + 1) / 2)
    }
  }

  /** The least urgent of the admitted sequences: without priorities, the newest. */
  private victim(): Sequence {
    let last: Sequence | undefined
    for (const one of this.batch)
      if (one.state !== 'waiting' && (last === undefined || this.order(one, last) > 0)) last = one
    return last!
  }

  /** Frees the memory of a sequence. It keeps its answer so far, and processes that again like a prompt. */
  private preempt(sequence: Sequence): void {
    if (sequence.chunk > 0) this.count(sequence, -1)
    this.release(sequence)
    sequence.state = 'waiting'
    this.waiting++
    this.queue.push(sequence)
    this.told.preempted(sequence)
  }

  private noticeLate(): void {
    while (this.late.length > 0) this.queue.push(this.late.pop()!)
  }

  private release(sequence: Sequence): void {
    this.running--
    sequence.chunk = 0
    this.cache.release(sequence)
  }

  /** Drops from the batch what no longer runs. */
  private sweep(): void {
    const { batch } = this
    let kept = 0
    for (const one of batch) if (one.state === 'running' || one.state === 'prefilling') batch[kept++] = one
    batch.length = kept
  }
}

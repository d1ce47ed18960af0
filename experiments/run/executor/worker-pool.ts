import { setFlagsFromString } from 'node:v8'
import { Worker, type ResourceLimits } from 'node:worker_threads'

/** Milliseconds after which a thread without work is ended. */
const patience = 60_000

/** Why there is no thread to ask: the system or the limits let none start. */
export class NoWorker extends Error {}

/** The message of a pool that may have no thread at all. */
export const noAddressSpace = 'the limit on address space (ulimit -v) leaves no room for one'

/** A pool of threads that each answer one message at a time; they start on demand and are replaced if they die. */
export class WorkerPool {
  readonly #file: string
  readonly #limits: ResourceLimits
  /** Threads that wait for work, each with what ends it when none comes. */
  readonly #idle = new Map<Worker, NodeJS.Timeout>()
  readonly #all = new Set<Worker>()
  /** Maximum number of threads. */
  #size: number
  /** Threads that end after their present answer. */
  #retiring = new Set<Worker>()
  #isOpen = true
  #waiting: (() => void)[] = []
  #failure: NoWorker | undefined

  /**
   * @param file a program that posts one message when it is ready, and then one answer to each message
   * @param size see `threadBudget`
   */
  constructor(file: string, size: number, limits: ResourceLimits) {
    this.#file = file
    this.#size = size
    this.#limits = limits
    if (size === 0) this.#failure = new NoWorker(noAddressSpace)
    // With loop unrolling, V8 14.6 cannot interrupt a loop around `new Array(1000).fill(0)`, so no limit of time or memory
    // would end its run. That justifies a flag for the whole process, also in a user's program.
    if (process.versions['bun'] === undefined) setFlagsFromString('--no-turboshaft-loop-unrolling')
  }

  /**
   * The answer of a thread.
   * @param signal when aborted, the thread is ended, and this throws
   * @throws {NoWorker} when none can be started; whatever the thread died of when it did not answer
   */
  async ask<Question, Answer>(question: Question, signal?: AbortSignal): Promise<Answer> {
    const worker = await this.#take()
    const end = (): void => void worker.terminate()
    signal?.addEventListener('abort', end)
    worker.ref()
    try {
      const answer = messageOf<Answer>(worker)
      worker.postMessage(question, [])
      const found = await answer
      if (this.#retiring.delete(worker)) await worker.terminate()
      else this.#idle.set(worker, setTimeout(end, patience).unref())
      return found
    } finally {
      signal?.removeEventListener('abort', end)
      // One that is idle does not keep the command from ending; one that is being ended does, for somebody waits for that.
      if (this.#failure === undefined) worker.unref()
      this.#wake()
    }
  }

  /** Keeps it to one thread until `open`. */
  holdBack(): void {
    this.#isOpen = false
  }

  /** Lets all threads start. */
  open(): void {
    this.#isOpen = true
    this.#wake()
  }

  /** Has each present thread replaced after its next answer. */
  renew(): void {
    this.#retiring = new Set(this.#all)
  }

  /** Ends all threads, busy or not. */
  async close(): Promise<void> {
    this.#fail(new NoWorker('The threads have been ended.'))
    await Promise.all([...this.#all].map((worker) => worker.terminate()))
  }

  async #take(): Promise<Worker> {
    for (;;) {
      const [idle] = this.#idle.keys()
      if (idle !== undefined) {
        this.#rouse(idle)
        return idle
      }
      if (this.#failure !== undefined) throw this.#failure
      if (this.#all.size < (this.#isOpen ? this.#size : 1)) {
        const worker = await this.#start()
        if (worker !== undefined) return worker
      } else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    }
  }

  /** @returns undefined if the thread cannot start. The pool then shrinks, and fails once its size is 0 */
  async #start(): Promise<Worker | undefined> {
    try {
      const worker = new Worker(this.#file, { resourceLimits: this.#limits, execArgv: [] })
      this.#all.add(worker)
      worker.on('exit', () => this.#forget(worker))
      // What goes wrong while nobody waits for an answer ends the thread, not the command.
      worker.on('error', () => {})
      await messageOf(worker)
      return worker
    } catch (cause) {
      this.#size = Math.min(this.#size - 1, this.#all.size)
      if (this.#size === 0) this.#fail(new NoWorker((cause as Error).message, { cause }))
      return undefined
    }
  }

  #forget(worker: Worker): void {
    this.#all.delete(worker)
    this.#rouse(worker)
    this.#wake()
  }

  #rouse(worker: Worker): void {
    clearTimeout(this.#idle.get(worker))
    this.#idle.delete(worker)
  }

  #fail(failure: NoWorker): void {
    this.#failure ??= failure
    this.#wake()
  }

  /** Wakes the callers that wait for a thread, so that they look again. */
  #wake(): void {
    const waiting = this.#waiting
    this.#waiting = []
    for (const look of waiting) look()
  }
}

/**
 * The next message of a thread.
 * @throws what it has died of instead, once it is gone
 */
function messageOf<T>(worker: Worker): Promise<T> {
  return new Promise((resolve, reject) => {
    let reason: Error | undefined
    const settle = (): void => void worker.off('message', answered).off('error', failed).off('exit', ended)
    const answered = (message: T): void => {
      settle()
      resolve(message)
    }
    const failed = (error: Error): void => void (reason = error)
    const ended = (code: number): void => {
      settle()
      reject(reason ?? new Error(`exited with code ${code}`))
    }
    worker.on('message', answered).on('error', failed).on('exit', ended)
  })
}

/**
 * Runs simulations off the main thread. All views share this pool of workers, which serves the most urgent purpose
 * first; `webWorkers` wraps it as an `Executor`. Aborting a task terminates its worker.
 * A task carries its study as JSON, and `worker.ts` reads that with the models of `library.ts`. A system with the
 * user's code cannot run in a browser: `node-worker.ts` posts its tasks to the server of `meanwhile explore`.
 * `use-explored.ts` and `explore.ts` run all replications of a study. They wait for `first-picture.ts`, so as not to
 * delay the first curve.
 * @module
 */
import type { RunRecord } from '../../../../analysis/record.ts'
import type { Executor } from '../../../../experiments/run/executor/executor.ts'
import type { Report, Task } from '../../workers/run-task.ts'
import { type AnyWorker, hasCoresForBoth, needsNode, newWorker } from './node-worker.ts'

/** How long a setting must stay unchanged before it is run, so that a moving slider starts no runs. */
export const debounceMs = 60

/** What a run is for, the most urgent first. */
const purposes = ['picture', 'estimates', 'limit', 'further curves', 'sweep', 'background'] as const
export type Purpose = (typeof purposes)[number]

/** The workers that all parts of a page share: more runs at once than there are cores would only delay the first result. */
export class Pool {
  /** Number of busy workers at which further tasks wait. Tasks for the picture start regardless. */
  readonly size: number
  private readonly make: () => AnyWorker
  /** Workers without a task, which have their code loaded. */
  private readonly idle: AnyWorker[] = []
  private readonly waiting = purposes.map(() => new Set<() => void>())
  private busy = 0
  private patience: number

  /** @param patience for which a picture waits for the very first task, ms: with few cores, a second worker would delay both */
  constructor(size: number, make: () => AnyWorker, patience = 0) {
    this.patience = patience
    this.size = size
    this.make = make
  }

  /**
   * Sends one message to a worker, as soon as it has its turn.
   * @param onReply is told each reply, and returns whether that was the last
   * @param signal cancels the wait, or terminates the worker: an abandoned run would delay the next ones
   * @throws when the worker fails
   */
  ask<Reply>(
    message: object,
    purpose: Purpose,
    onReply: (reply: Reply) => boolean,
    signal: AbortSignal,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal.aborted) return resolve()
      const queue = this.waiting[purposes.indexOf(purpose)]!
      const over = new AbortController()
      let worker: AnyWorker | undefined
      const end = (isFree: boolean, error?: Error): void => {
        over.abort()
        queue.delete(start)
        if (worker !== undefined) {
          this.busy--
          this.patience = 0
          if (isFree && this.idle.length <= this.size) this.idle.push(worker)
          else worker.terminate()
        }
        if (error === undefined) resolve()
        else reject(error)
        // Deferred, so that the caller can send its next task before a less urgent one takes the worker.
        setTimeout(() => this.next())
      }
      const start = (): void => {
        queue.delete(start)
        this.busy++
        worker = this.idle.pop() ?? this.make()
        const fail = (event: ErrorEvent): void =>
          end(false, (event.error as Error | null) ?? new Error(`A web worker has stopped: ${event.message}`))
        worker.addEventListener('message', ({ data }: MessageEvent<Reply>) => onReply(data) && end(true), {
          signal: over.signal,
        })
        worker.addEventListener('error', fail, { signal: over.signal })
        // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
        worker.postMessage(message)
      }
      signal.addEventListener('abort', () => end(false), { signal: over.signal })
      if (purpose === 'picture' && (this.busy === 0 || this.patience === 0)) return start()
      queue.add(start)
      if (purpose === 'picture') setTimeout(() => queue.has(start) && start(), this.patience)
      else this.next()
    })
  }

  private next(): void {
    for (const queue of this.waiting) for (const start of queue) if (this.busy < this.size) start()
  }
}

/** More workers than this take memory and gain little: the runs of a page are short. */
const most = 8
/** In Node each takes one of the six connections that a browser opens to a server, and the picture needs some too. */
const mostInNode = 2

const inBrowser = new Pool(
  Math.min(most, globalThis.navigator?.hardwareConcurrency || 2),
  () => newWorker('worker', false),
  hasCoresForBoth ? 0 : 500,
)
const inNode = new Pool(mostInNode, () => newWorker('worker', true))

export const poolOf = (isInNode: boolean): Pool => (isInNode ? inNode : inBrowser)

/**
 * Does the runs of a study in the page's Web Workers; those of a system with code in Node.
 * @param study its content, as text
 * @param onReport receives the fraction of simulated time that is done, and any overload warning
 */
export function webWorkers(study: string, purpose: Purpose, onReport?: (report: Report) => void): Executor {
  const pool = poolOf(needsNode(study))
  return {
    async *execute(specs, signal) {
      const waiting = [...specs]
      const total = waiting.length
      const reports = new Map<number, Report>()
      const records: RunRecord[] = []
      const over = new AbortController()
      let done = 0
      let broken: Error | undefined
      let wake = (): void => {}
      const take = (lane: number, reply: RunRecord | Report): boolean => {
        if ('share' in reply) {
          const all = [...reports.set(lane, reply).values()]
          const share = (done + all.reduce((sum, one) => sum + one.share, 0)) / total
          onReport?.({ share, notice: all.find(({ notice }) => notice !== '')?.notice ?? '' })
          return false
        }
        reports.delete(lane)
        done++
        records.push(reply)
        wake()
        return true
      }
      const work = async (lane: number): Promise<void> => {
        while (waiting.length > 0 && !over.signal.aborted) {
          const task: Task = { study, spec: waiting.shift()! }
          await pool.ask<RunRecord | Report>(task, purpose, (reply) => take(lane, reply), over.signal)
        }
      }
      const stop = (error?: Error): void => {
        broken ??= error
        over.abort()
        wake()
      }
      if (signal?.aborted === true) return
      signal?.addEventListener('abort', () => stop(), { signal: over.signal })
      for (let lane = 0; lane < pool.size; lane++) work(lane).catch(stop)
      try {
        for (;;) {
          if (records.length > 0) yield records.shift()!
          else if (broken !== undefined) throw broken
          else if (done === total || over.signal.aborted) return
          else await new Promise<void>((resolve) => (wake = resolve))
        }
      } finally {
        over.abort()
      }
    },
  }
}

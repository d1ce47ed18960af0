import { join } from 'node:path'
import type { RunRecord } from '../../analysis/record.ts'
import type { EventListKind } from '../../engine/index.ts'
import { compiledRoot } from '../package-root.ts'
import { allFiles } from '../../models/contract/input-texts.ts'
import type { RunSpec } from '../design/plan.ts'
import { failedRun } from './run-spec.ts'
import type { Limits } from './executor.ts'
import { shareOfMachine } from './machine.ts'
import { RunClock } from './run-clock.ts'
import { NoWorker, WorkerPool } from './worker-pool.ts'
import type { Batch, BatchResult } from './worker.ts'

/** What became of a batch. */
export interface Outcome {
  readonly records: readonly RunRecord[]
  /** Runs of the batch to be done again, by whichever worker. */
  readonly remaining: readonly RunSpec[]
  /** The worker died of one of these: do each alone. */
  readonly suspects: readonly RunSpec[]
  /** What the run had found out that was under way when the batch was stopped. */
  readonly unfinished?: RunRecord
  /** Milliseconds that the worker spent; absent where it died. */
  readonly elapsed?: number
}

/** MiB; beyond this a runaway model keeps a machine busy for minutes before it fails. A thread with less than the least hardly starts. */
const largestMemory = 4096
const leastMemory = 64
/** The limit of V8, beyond which a thread dies, is so many times that of its runs, which end with what they have found out. */
const slack = 1.25
/**
 * MiB for what a run has just made. Most of that lives for the seconds of a time-out: where there is room for it, the garbage collector copies a
 * fraction of it. A third of it can be added to the old at once: no more than the 16 MiB that Node allows a thread beyond its limit, or a model
 * that runs out of memory would end the whole process.
 */
const youngMemory = 48
/** After this many milliseconds a worker returns what it has, however wrong the estimate of the batch was. */
const budget = 250
/** Milliseconds that the first run of all is taken to last. */
const firstGuess = 40

/** The worker threads of an executor. A thread that dies is replaced. */
export class WorkerThreads {
  readonly jobs: number
  readonly #eventList: EventListKind | undefined
  /** MiB. */
  readonly #memory: number
  /** Milliseconds. */
  readonly #timeLimit: number | undefined
  readonly #pool: WorkerPool
  /** Of the batches under way. */
  readonly #clocks = new Set<RunClock>()
  /** Estimate in milliseconds. */
  timePerRun = firstGuess
  /** Milliseconds that the threads have spent on runs, added up over all of them. */
  busy = 0

  constructor({ jobs, eventList, memory, time }: Limits & { jobs: number; eventList?: EventListKind | undefined }) {
    this.jobs = jobs
    this.#eventList = eventList
    const share = Math.floor(((shareOfMachine().memory / 1_048_576) * 0.75) / jobs)
    this.#memory = memory ?? Math.min(largestMemory, Math.max(leastMemory, share))
    this.#timeLimit = time === undefined ? undefined : time * 1000
    const file = join(compiledRoot, 'experiments', 'executor', 'worker.js')
    this.#pool = new WorkerPool(file, jobs, {
      maxOldGenerationSizeMb: slack * this.#memory,
      maxYoungGenerationSizeMb: youngMemory,
    })
  }

  /** How many runs are done in the batches under way, those that are being made by their shares. */
  get underWay(): number {
    return [...this.#clocks].reduce((sum, { done }) => sum + done, 0)
  }

  /** What is to be told of the runs under way: the first sentence that there is. */
  get notice(): string | undefined {
    return [...this.#clocks].map(({ notice }) => notice).find((text) => text !== '')
  }

  /** Has the batches under way end at once, with what they have. */
  stop(): void {
    for (const clock of this.#clocks) clock.stop()
  }

  /**
   * Does a batch.
   * @param second the runs have killed a worker before; if they do so again they are recorded as failed
   * @throws when no worker can be started
   */
  async run(batch: readonly RunSpec[], second: boolean): Promise<Outcome> {
    const clock = new RunClock()
    this.#clocks.add(clock)
    const { signal, overran, forget } = this.#watch(clock)
    try {
      const message: Batch = {
        specs: batch.map(({ files: _, ...spec }) => spec),
        files: allFiles(batch.map(({ files }) => files)),
        budget,
        clock: clock.buffer,
        memory: this.#memory,
        eventList: this.#eventList,
      }
      const result = await this.#pool.ask<Batch, BatchResult>(message, signal)
      const { records, elapsed } = result
      this.busy += elapsed
      this.timePerRun = 0.7 * this.timePerRun + (0.3 * elapsed) / Math.max(1, records.length)
      return { ...result, remaining: batch.slice(records.length), suspects: [] }
    } catch (error) {
      if (error instanceof NoWorker) throw new Error(noWorkers(error.message, this.#memory), { cause: error })
      // The records of the batch died with the worker; only the run it was at is to blame.
      const blamed = overran() ?? clock.current ?? 0
      const remaining = batch.filter((_, index) => index !== blamed)
      const culprit = batch[blamed]!
      if (overran() !== undefined) return { records: [failedRun(culprit, this.#tooLong())], remaining, suspects: [] }
      if (!second) return { records: [], remaining, suspects: [culprit] }
      return { records: [failedRun(culprit, causeOfDeath(error, this.#memory))], remaining, suspects: [] }
    } finally {
      this.#clocks.delete(clock)
      forget()
    }
  }

  /** Ends the threads at once, busy or not. */
  async close(): Promise<void> {
    await this.#pool.close()
  }

  #watch(clock: RunClock): { signal?: AbortSignal; overran: () => number | undefined; forget: () => void } {
    const limit = this.#timeLimit
    if (limit === undefined) return { overran: () => undefined, forget: () => {} }
    const controller = new AbortController()
    let overran: number | undefined
    const timer = setInterval(
      () => {
        if (clock.elapsed <= limit || overran !== undefined) return
        overran = clock.current
        if (overran !== undefined) controller.abort()
      },
      Math.min(500, Math.max(5, limit / 10)),
    )
    return { signal: controller.signal, overran: () => overran, forget: () => clearInterval(timer) }
  }

  #tooLong(): string {
    return `The run took longer than its limit of ${this.#timeLimit! / 1000} s (see --time-limit). Is the horizon too far, or does the model loop?`
  }
}

function causeOfDeath(error: unknown, limit: number): string {
  const message = error instanceof Error ? error.message : String(error)
  if (/memory/i.test(message)) {
    return `The worker ran out of memory (its limit is ${limit} MiB; see --memory). Does the model keep everything it has seen?`
  }
  const code = /exited with code:? (\d+)/.exec(message)?.[1]
  if (code !== undefined) return `The worker ended in mid-run (exit code ${code}). Does the model call process.exit?`
  return `The worker died in mid-run: ${message}`
}

function noWorkers(message: string, limit: number): string {
  const advice = /memory/i.test(message)
    ? `its limit of ${limit} MiB is too low. Give it more, such as --memory 512MiB, or limits: { memory: 512MiB } in the study`
    : `${message}. Try fewer threads, such as --jobs 1`
  return `No worker thread can start: ${advice}. What is finished is saved.`
}

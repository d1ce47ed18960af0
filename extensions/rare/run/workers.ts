import { join } from 'node:path'
import { threadBudget } from '../../../experiments/run/executor/machine.ts'
import { noAddressSpace, WorkerPool } from '../../../experiments/run/executor/worker-pool.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import type { TaskResult, Task } from './task.ts'

/** Runs the tasks of a rare-event estimate. */
export interface Performer {
  /** Rejects once it has been closed. */
  perform(task: Task): Promise<TaskResult>
  /** Ends the tasks under way. */
  close(): Promise<void>
}

/** The compiled program of a worker. */
export const workerModule = 'extensions/rare/run/worker.js'

/** MiB of a thread's young generation. */
const youngMemory = 48

/** Runs tasks in `jobs` worker threads, which share three quarters of the available memory. */
export function workers(jobs: number): Performer {
  const { threads, memory: limit, ...codeRange } = threadBudget(jobs, 1)
  if (threads === 0) throw new Error(`No worker thread can start: ${noAddressSpace}. Raise that limit.`)
  const pool = new WorkerPool(join(compiledRoot, workerModule), threads, {
    ...codeRange,
    maxOldGenerationSizeMb: limit,
    maxYoungGenerationSizeMb: youngMemory,
  })
  let isClosed = false
  return {
    async perform(task) {
      try {
        return await pool.ask<Task, TaskResult>(task)
      } catch (error) {
        if (isClosed) throw error
        const { message } = error as Error
        const advice = `ran out of memory (${limit} MiB). Try a lower --effort, or fewer --jobs.`
        return { problem: `A worker ${/memory/i.test(message) ? advice : `failed: ${message}.`}` }
      }
    },
    async close() {
      isClosed = true
      await pool.close()
    },
  }
}

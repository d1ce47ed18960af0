import type { RunRecord } from '../../analysis/record.ts'
import type { Executor } from '../../experiments/run/executor/executor.ts'
import type { Report, Task } from '../../experiments/explorer/run-task.ts'
import { needsNode } from './node-worker.ts'
import { poolOf, type Purpose } from './pool.ts'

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

import type { RunRecord } from '../../../../analysis/record.ts'
import { experiment, stopped } from '../../../../experiments/api/experiment.ts'
import { Results } from '../../../../experiments/api/results.ts'
import { findingsOf } from '../../../../experiments/run/sweep/findings.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { webWorkers } from './pool.ts'
import type { Report } from '../../workers/run-task.ts'
import { asResolved } from '../../../../experiments/study/resolved.ts'

/** How far a study has come. */
export interface Progress {
  /** The results of the runs that have finished. */
  readonly results: Results
  readonly done: number
  readonly total: number
}

/** Milliseconds between two updates: estimating and drawing take time from the runs. */
const pace = 150
/** Milliseconds before the first report of runs under way: what is done sooner needs none. */
const patience = 700

/**
 * Runs a study, and reports the results so far at intervals.
 * @param onProgress its last call has all runs
 * @param onReport is told of the runs under way
 * @throws when the signal stopped it
 */
export async function explore(
  study: Study,
  signal: AbortSignal,
  onProgress: (progress: Progress) => void,
  onReport: (report: Report) => void,
): Promise<Results> {
  const runs: RunRecord[] = []
  let sentAt = -Infinity
  let reportedAt = performance.now() + patience - pace
  const report = (now: Report): void => {
    if (signal.aborted || performance.now() - reportedAt < pace) return
    onReport(now)
    reportedAt = performance.now()
  }
  const executor = webWorkers(JSON.stringify(study.content), 'estimates', report)
  const results = await experiment(asResolved(study), () => executor, {
    signal,
    keepsLength: true,
    onRun(run, done, total) {
      runs.push(run)
      if (done === total || signal.aborted || performance.now() - sentAt < pace) return
      onProgress({ results: new Results(findingsOf(study, runs)), done, total })
      sentAt = performance.now()
    },
  })
  if (signal.aborted) throw stopped(signal)
  onProgress({ results, done: results.runs.length, total: results.runs.length })
  return results
}

/**
 * Executors turn run specs into records: `serial.ts` in this process, `threads.ts` on worker threads, `bullmq/` through
 * Redis, and `slurm/` as a job array. All end in `execute-run.ts`, which loads the model and calls `run-spec.ts`.
 *
 * For threads, read on in `worker-threads.ts` (limits and crashes), `worker-pool.ts`, and the entry point `worker.ts`.
 * A command starts with `main-thread.ts`, and adds workers once enough work remains.
 *
 * Specs are plain data, and the result of a finished run does not depend on the executor. Records arrive in any order.
 * Choosing and storing runs is left to `../sweep/run-study.ts`.
 * @module
 */
import type { RunLimits, RunRecord } from '../../../analysis/record.ts'
import type { RunSpec } from '../../study/design/plan.ts'

/** Turns run specs into run records, here or elsewhere. */
export interface Executor {
  /**
   * Executes the runs, yielding one record per spec in order of completion. A failed run is a record with `stop:
   * 'error'`; it never stops the others.
   * @param signal when aborted, no new run starts, those in progress stop, and the iteration ends with the finished
   * ones
   * @param unfinished receives the partial results of the runs that the signal stopped
   * @throws when the runs cannot be executed at all; finished records have been yielded by then
   */
  execute(
    specs: Iterable<RunSpec>,
    signal?: AbortSignal,
    unfinished?: (record: RunRecord) => void,
  ): AsyncIterable<RunRecord>
  /** The progress of the runs under way; absent if the runs are made on other machines. */
  readonly underWay?: UnderWay
  /** Ends workers and connections; nothing is executed afterwards. */
  close?(): Promise<void>
}

/**
 * Executes some runs.
 * @returns their records in the order of the runs; without the runs that the signal has stopped
 */
export async function recordsOf(
  executor: Pick<Executor, 'execute'>,
  specs: readonly RunSpec[],
  signal?: AbortSignal,
): Promise<RunRecord[]> {
  const records = new Map<string, RunRecord>()
  for await (const record of executor.execute(specs, signal)) records.set(record.id, record)
  const finished = specs.filter(({ id }) => records.has(id))
  if (finished.every(({ percentiles, derived }) => (percentiles ?? derived) === undefined))
    return finished.map(({ id }) => records.get(id)!)
  // Imported on demand: it comes with the reader of studies, and every command loads this file.
  const { computedOf, withComputed } = await import('../../study/metrics/derived-metrics.ts')
  return finished.map((spec) => withComputed(records.get(spec.id)!, computedOf(spec)))
}

/** Maximum number of runs in a batch. */
const largestBatch = 500

/**
 * Takes runs for one batch.
 * @param wanted the size of the batch; rounded, and kept between 1 and `largestBatch`
 */
export function takeBatch(next: () => RunSpec | undefined, wanted: number): RunSpec[] {
  const batch: RunSpec[] = []
  const size = Math.min(largestBatch, Math.max(1, Math.round(wanted)))
  while (batch.length < size) {
    const spec = next()
    if (spec === undefined) break
    batch.push(spec)
  }
  return batch
}

/** The state of the runs in progress. */
export interface UnderWay {
  /** Progress of the runs that have not been yielded yet: each counts by the completed share of its simulated time. */
  readonly done: number
  /** A warning about an overloaded run in progress, if any. */
  readonly notice: string | undefined
}

/** Limits per run; a run that exceeds one is aborted and recorded as failed. */
export interface Limits {
  /** Wall-clock seconds, above 0. */
  readonly time?: number | undefined
  /** What a run may keep in memory, in MiB, an integer >= 1; default: its share of the machine. */
  readonly memory?: number | undefined
}

/** The limits of a run: the options take precedence over the study. */
export function limitsOf(
  options: { timeLimit?: number | undefined; memory?: number | undefined },
  study: RunLimits,
): Limits {
  const mebibytes = study.memory === undefined ? undefined : Math.max(1, Math.round(study.memory / 1_048_576))
  return { time: options.timeLimit ?? study.time, memory: options.memory ?? mebibytes }
}

/** What remarks on the user's code have in common if they differ only in numbers. */
export const codeRemarkKey = (text: string): string => text.replaceAll(/\d[\d.]*/g, '#')

/** The mistakes and warnings that some runs have found in the user's model, parts and policies. */
export function mistakesIn(records: readonly RunRecord[]): string[] {
  const remarks = records.flatMap((record) => record.remarks ?? [])
  const textsOf = (wanted: string): string[] => [
    ...new Set(remarks.flatMap(({ kind, text }) => (kind === wanted ? text : []))),
  ]
  return [...textsOf('mistake'), ...textsOf('suspect')]
}

/** The mistakes and leaked leases found in some runs, and the warnings of boxes of code; each once. */
export function codeWarnings(records: readonly RunRecord[]): string[] {
  const texts = records.flatMap(({ remarks = [] }) =>
    remarks.flatMap(({ kind, text }) => (kind === 'code' || kind === 'leak' ? text : [])),
  )
  return [...mistakesIn(records), ...Array.from(Map.groupBy(texts, codeRemarkKey).values(), ([first]) => first!)]
}

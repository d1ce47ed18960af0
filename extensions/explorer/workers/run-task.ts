import type { RunRecord } from '../../../analysis/record.ts'
import { moment } from '../../../models/framework/metrics/growing-queues.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { EndedEarly } from '../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { failedRun, runSpec } from '../../../experiments/run/executor/run-spec.ts'
import { watched } from '../../../experiments/run/executor/run-watch.ts'

/** What a worker is asked to do. */
export interface Task {
  /** The study that the run belongs to, as text: it tells the model. */
  readonly study: string
  readonly spec: RunSpec
}

/** How far the run of a task has come. */
export interface Report {
  /** Share of its simulated time that is done. */
  readonly share: number
  /** Which queue keeps growing, and since when; empty if none does. */
  readonly notice: string
}

/** So many wait in one queue at most: the workers of a page share some gigabytes, and who takes more ends the page. */
const mostWaiting = 500_000

/** Why a run may not go on in a page, if it may not. */
export const exceeds = (waiting: number): string | undefined =>
  waiting > mostWaiting ? `more than ${mostWaiting} are waiting, the limit in the explorer.` : undefined

/** A queue that has ended a run because more than `limit` jobs waited in it. */
export interface Overflow {
  readonly queue: string
  /** When, as in `93.1s`. */
  readonly time: string
  readonly limit: number
}

/** The overflow that an error of a run stands for, if any. Unlike an error, it can be sent to the page. */
export const overflowOf = (error: unknown): { readonly overflow?: Overflow } =>
  error instanceof EndedEarly && error.queue !== undefined
    ? { overflow: { queue: error.queue, time: moment(error.soFar!.time), limit: mostWaiting } }
    : {}

/** The record of a run of the explorer. */
export interface TaskRecord extends RunRecord {
  readonly overflow?: Overflow
}

/** Does one run for the explorer. A run that throws gives a record with `stop: 'error'`. */
export function runTask(model: Model, spec: RunSpec, onReport: (report: Report) => void): TaskRecord {
  const listener = { share: 0, notice: '', isStopped: false, exceeds }
  const report = (): void => onReport({ share: listener.share, notice: listener.notice })
  try {
    return runSpec(model, spec, undefined, watched(model, spec, listener, report))
  } catch (error) {
    if (error instanceof EndedEarly) return { ...failedRun(spec, error), ...overflowOf(error) }
    return failedRun(spec, error instanceof Error ? error.message : String(error))
  }
}

import type { RunRecord } from '../../../../analysis/record.ts'
import { fromJson, toJson } from '../../../../analysis/json.ts'
import type { RunSpec } from '../../../study/design/plan.ts'
import { shortHash } from '../../../../models/contract/values/hash.ts'
import type { Limits } from '../executor.ts'

/** The queue that all sweeps and all workers of one Redis share. */
export const queueName = 'meanwhile'

/** Seconds that Redis keeps a result nobody has asked for, and one that has been saved elsewhere. */
export const resultLife = { unclaimed: 86_400, claimed: 60 }

/** What a job asks for: a batch of runs. */
export interface JobData {
  /** As `encodeSpecs` writes them, without their files. */
  readonly specs: string
  /** Values that stand for the files that they need; see `SharedFiles`. */
  readonly files: readonly string[]
  /** Hash of the code of their model where the sweep was started. */
  readonly code: string
  /** Version of Meanwhile there. */
  readonly version: string
  readonly limits: Limits
}

/** What a finished job tells; the records lie under `resultKey`, each from the moment it is finished. */
export interface JobResult {
  /** Runs done, those found done already not counted. */
  readonly runs: number
  /** Milliseconds that they took. */
  readonly elapsed: number
  /** Threads that shared the work. */
  readonly jobs: number
}

/** How the reason of a job that another code would do wrong begins. */
export const refusal = 'Refused: '

/** Where the result of a run lies that this code has made. */
export const resultKey = (code: string, id: string): string => `meanwhile:result:${code}:${id}`

/** Equal batches for equal code are one job. BullMQ takes no id of digits alone. */
export function batchId(code: string, specs: readonly RunSpec[]): string {
  return `runs-${shortHash([code, ...specs.map(({ id }) => id)].join(), 24)}`
}

export const encodeRecord = (record: RunRecord): string => toJson(record, 0)
export const decodeRecord = (text: string): RunRecord => fromJson(text) as RunRecord

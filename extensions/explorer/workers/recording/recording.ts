import type { Task } from '../run-task.ts'

/** One value for each interval of a recording. */
export type Series = readonly number[]

/** One copy of a part, or the only one. Numbers of jobs are means over an interval. */
export interface CopyRecording {
  /** From 1, as in `web.3`. */
  readonly number: number
  readonly zone?: string
  /** Share of the interval in which it takes calls: 0 before an autoscaler adds it and after one has removed it. */
  readonly present: Series
  /** Servers, or other slots; 0 where it has none, or no limit. */
  readonly servers: Series
  readonly busy: Series
  /** Servers that are busy with a request whose caller has gone. */
  readonly wasted: Series
  /** Requests that an LLM server runs. If it has a limit, it counts as one server that is as busy as its tightest limit is used. */
  readonly batch: Series
  /** Jobs that wait: for a server, a connection, their turn or their next attempt. */
  readonly queue: Series
  /** Calls that arrive, 1/s. */
  readonly calls: Series
  /** Calls that end, 1/s; and those of them that fail. */
  readonly ended: Series
  readonly failed: Series
}

/** The tasks of some agents at the end of each interval. */
export interface TaskRecording {
  readonly working: Series
  /** Since the start of the run. */
  readonly finished: Series
  readonly failed: Series
}

/** What passes between two parts, each in 1/s. */
export interface WireRecording {
  readonly from: string
  readonly to: string
  readonly calls: Series
  /** Calls that are not the first attempt. */
  readonly repeated: Series
  /** Successful answers in time. */
  readonly answers: Series
  readonly failures: Series
  /** Answers that come after the caller has gone. */
  readonly late: Series
}

/** A fault while it lasts. */
export interface FaultRecording {
  readonly part: string
  /** Numbers of the copies that it strikes. */
  readonly copies: readonly number[]
  readonly kind: 'slow' | 'load' | 'loss' | 'crash' | 'churn' | 'partition' | 'pause' | 'delay' | 'fail' | 'rollout'
  /** The factor of `slow` and `load`, the share of `loss` and `fail`, the mean of `delay` in seconds. */
  readonly size: number
  /** s */
  readonly from: number
  readonly until: number
}

/** A rate limiter, a bulkhead, or the fullest connection pool of a service, after the warm-up. */
export interface LimitRecording {
  readonly part: string
  readonly poolTo?: string
  /** Share of the rate or the pool; 0 where there is no single rate, and for a bulkhead, whose slots are `servers`. */
  readonly used: number
  /** Share of the calls. */
  readonly rejected: number
}

/** What the parts of a system did in one run, from its start. Plain data: it can be written as JSON. */
export interface Recording {
  /** When each interval ends, s. One ends with the warm-up. */
  readonly ends: Series
  readonly warmUp: number
  /** Present if it ends before the horizon: the run is under way, or has broken off. */
  readonly isPartial?: true
  /** By the name of the part. */
  readonly parts: Readonly<Record<string, readonly CopyRecording[]>>
  /**
   * By the name of the part: open circuit breakers, servers that a balancer or a health check has taken out, copies that an
   * autoscaler has or is starting.
   */
  readonly levels: Readonly<Record<string, Series>>
  /** By the name of the agents. */
  readonly tasks: Readonly<Record<string, TaskRecording>>
  readonly wires: readonly WireRecording[]
  readonly faults: readonly FaultRecording[]
  readonly limits: readonly LimitRecording[]
  /** Shares of the latency of successful requests, largest first. Only with several services. */
  readonly criticalPath?: readonly { readonly part: string; readonly share: number }[]
}

/** Asks a worker for a recording. */
export interface RecordingTask extends Task {
  readonly records: true
}

/** Its replies: any number of partial recordings, then the last one; none if the study cannot be read. */
export interface RecordingReply {
  readonly recording?: Recording
  readonly isLast: boolean
}

/** A measured value, in the base unit of its metric. */
export interface MeasuredValue {
  readonly value: number
  /** Present where the file lets it be estimated: from batches of single requests, or from repeated rows. */
  readonly standardError?: number
}

/** What a real system did at one load. */
export interface MeasuredLoad {
  /** Requests that were offered per second (open loop), where that is known or can be counted. */
  readonly rate?: number
  /** Concurrent users or connections, where the load came from a closed loop. */
  readonly clients?: number
  /** How long this load was observed, s. */
  readonly duration?: number
  /** How many requests were observed. */
  readonly requests?: number
  /**
   * By the names that clients have for them: `throughput`, `success`, `meanLatency`, `p99Latency` and any other percentile. Further
   * numeric columns of a plain table keep their own names, such as `database.utilisation`.
   */
  readonly metrics: Readonly<Record<string, MeasuredValue>>
  /** Where it stands, for messages: `load-test.csv:4`, `access.log, 60 s to 120 s`. */
  readonly place: string
}

/** Single requests, in the order of their arrival. */
export interface MeasuredRequests {
  /** Seconds since the first arrival. */
  readonly arrivals: Float64Array
  /** Seconds; absent in a log without request times, and NaN for single requests without one. */
  readonly latencies?: Float64Array
  /** 1 for a request that succeeded. */
  readonly succeeded: Uint8Array
}

/** A file of a load tester, an access log, or a table of results. */
export interface Measurements {
  /** As people call it: `k6 CSV`, `nginx access log`. */
  readonly format: string
  /** In ascending order of load. */
  readonly loads: readonly MeasuredLoad[]
  /** Present where the file lists them. */
  readonly requests?: MeasuredRequests
  /** What was left out or assumed, a sentence each. */
  readonly notes: readonly string[]
}

/** A file of measurements cannot be read. The message says where, what was given, and what to do. */
export class MeasurementError extends RangeError {
  /** @param place a path, with its line where there is one: `load-test.csv:4` */
  constructor(place: string, problem: string) {
    super(visible(`${place}: ${problem}`))
    this.name = 'MeasurementError'
  }
}

/** Writes control characters as escapes, so that the text of a file cannot act on a terminal. */
export function visible(text: string): string {
  return text.replace(/(?!\n)[\p{Cc}\p{Bidi_C}]/gu, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** The beginning of a text from a file, in quotes, for messages. */
export function quotedExcerpt(text: string): string {
  const shown = visible(JSON.stringify(text.slice(0, 61))).slice(1, -1)
  return `"${shown.length > 60 ? `${shown.slice(0, 60)}...` : shown}"`
}

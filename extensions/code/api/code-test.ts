import type { PlainValue } from '../../../analysis/record.ts'
import type { CodeEvent } from '../node/trace.ts'

/** A line that the code has written to the console or to its standard output. */
export interface LogLine {
  /** Simulated time, s. */
  readonly time: number
  /** The copy of the box: `checkout.2`. */
  readonly copy: string
  /** Without its line end. */
  readonly text: string
}

/** The results of one seed. */
export interface CodeRun {
  /** An integer >= 0. */
  readonly seed: number
  /** The values of the parameters that the study varies; empty if it varies none. */
  readonly point: Readonly<Record<string, PlainValue>>
  /** By name, such as `clients.p99Latency`; times are in seconds. NaN where the run has no observation. */
  readonly metrics: Readonly<Record<string, number>>
  /** What the code has written, warm-up included. */
  readonly log: readonly LogLine[]
  /** Its requests, calls and timers; empty without the option `trace`. */
  readonly trace: readonly CodeEvent[]
  /** What the command line would warn of. */
  readonly warnings: readonly string[]
  /** Hash of the event trajectory. */
  readonly fingerprint: string
}

/** A condition on metrics, such as `clients.success > 99%`, or a function that throws, rejects or returns false for a run that fails. */
export type Expectation = string | ((run: CodeRun) => unknown)

/** A system with code, its faults, and what has to hold for every seed. */
export interface CodeTest {
  /** The parts, as under `system` in a study file; or the path of a study, of which every design point is run. */
  readonly system: string | Readonly<Record<string, Readonly<Record<string, unknown>>>>
  /** Where paths count from: a folder, or a file in it, such as `import.meta.url`. Default: the working directory. */
  readonly from?: string | URL
  /** As in a study file; they replace those of the study. */
  readonly faults?: string | readonly Readonly<Record<string, unknown>>[]
  /** Values of parameters, such as `{ 'clients.rate': '50/s' }`; they replace what the study fixes or varies. */
  readonly set?: Readonly<Record<string, PlainValue>>
  /** When each run ends: seconds, or text such as `2min`. Default: what the study says, or 10 s. */
  readonly horizon?: number | string
  /** Time at the start that is excluded from the metrics. Default: what the study says, or 0. */
  readonly warmUp?: number | string
  /** Further percentiles for `metrics`, such as `clients.p95Latency`. Those that a condition names need not be listed. */
  readonly measure?: readonly string[]
  /** How many seeds to run, from 1 up; an integer >= 1. Default: 1. */
  readonly seeds?: number
  /** Runs only this seed, whatever `seeds` says. Default: the environment variable `MEANWHILE_SEED`. */
  readonly seed?: number
  /** What has to hold for every run. Without it, only a run that the code ends fails. */
  readonly expect?: Expectation | readonly Expectation[]
  /** Whether each run has its `trace`, which makes it several times slower. */
  readonly trace?: boolean
  /** Stops before the next run, and rejects with the signal's reason. */
  readonly signal?: AbortSignal
}

/** The first seed that has failed. The message says why, how to replay it, and what waited for what; `cause` is what an expectation has thrown. */
export class SeedFailed extends Error {
  override readonly name = 'SeedFailed'
  /** For the option `seed`. */
  readonly seed: number

  constructor(seed: number, message: string, options?: ErrorOptions) {
    super(message, options)
    this.seed = seed
  }
}

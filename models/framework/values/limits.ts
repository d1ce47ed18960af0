/** Upper limits of counts that several modules read. docs/limits.md lists them for users. */
export const countLimits = {
  /** Runs of one study, and therefore its design points and replications. The records of more would not fit into memory. */
  runs: 2_000_000,
  /** Intervals of the time series of one run. */
  intervals: 100_000,
  /** Worker threads. */
  jobs: 1024,
  /** Copies of one part. */
  copies: 10_000_000,
  /** Closed-loop clients of one population. */
  clients: 10_000_000,
  /** Classes of requests in one mix. */
  classes: 10_000,
  /** How often a job makes one call. */
  calls: 1_000_000,
}

/** Whether a value is an integer from 1 to `most`. */
export const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && (value as number) >= 1 && (value as number) <= most

/** What `isCount` accepts, as a noun phrase. */
export const countUpTo = (most: number): string => `an integer >= 1 and <= ${most}`

/** @throws {RangeError} unless the option is absent, or an integer from 1 to `most` */
export function checkCount(option: string, value: number | undefined, most: number): void {
  if (value !== undefined && !isCount(value, most))
    throw new RangeError(`${option} = ${value}: expected ${countUpTo(most)}.`)
}

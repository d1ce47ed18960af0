/**
 * Three programs for SimPy (`*.py`) and their ports to Meanwhile (`*.ts`). Each prints one report as JSON, and
 * `../targets/` compares their speed.
 * @module
 */
/** What a port prints as JSON, and its SimPy original too. */
export interface Report {
  /** CPU time of the run, seconds. */
  readonly seconds: number
  readonly statistics: Readonly<Record<string, number>>
}

/** A port simulates so many times as long as its original. Its run then takes some seconds, of which the compiler's share is small. */
export const LONGER = 40

/** Times one run, with the compiler's and the garbage collector's threads, and prints its report. */
export function report(run: () => void, statistics: () => Report['statistics']): void {
  const before = process.cpuUsage()
  run()
  const seconds = process.cpuUsage(before).user / 1e6
  console.log(JSON.stringify({ seconds, statistics: statistics() } satisfies Report))
}

// The plain programs import this file, so it loads nothing of Meanwhile.

/** The levels of the factors of a study, in base units. */
export type DesignPoint = Readonly<Record<string, string | number>>

/** The metrics of one replication, by their names in Meanwhile. */
export type RunMetrics = Readonly<Record<string, number | null | undefined>>

export interface PointRuns {
  readonly point: DesignPoint
  readonly runs: readonly RunMetrics[]
}

/** What every program of this bench prints, as JSON. */
export interface Report {
  /** User and system time of the timed pass over the study, s. SimPy's programs leave it out. */
  readonly seconds: number
  readonly points: readonly PointRuns[]
}

/** The bundled study of servers may give each design point its own length. Here all sides simulate this window, s. */
export const serversRun = { warmUp: 15, horizon: 195, replications: 5 } as const

/**
 * Times a pass over a study and prints the report. With `--warm`, a pass that is not timed comes first.
 * @param pass gets the seed. The first pass has another, so that the second finds none of its results in a cache
 */
export function printReport(pass: (seed: number) => PointRuns[]): void {
  if (process.argv.includes('--warm')) pass(2)
  const start = process.cpuUsage()
  const points = pass(1)
  const { user, system } = process.cpuUsage(start)
  console.log(JSON.stringify({ seconds: (user + system) / 1e6, points } satisfies Report))
}

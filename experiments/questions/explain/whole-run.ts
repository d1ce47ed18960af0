import type { RunRecord } from '../../../analysis/record.ts'
import type { Observed } from './story.ts'

/** A run that fills this fraction of its intervals is not repeated with shorter ones. */
const filled = 0.9

/**
 * The time series of a run. One that ends by itself is repeated with a shorter horizon, until its intervals cover little more than it lasts.
 * @param runUntil makes the run with this horizon, s, as a series
 * @throws when the run fails
 */
export async function seriesOfWholeRun(
  horizon: number,
  runUntil: (horizon: number) => Promise<Pick<RunRecord, 'series' | 'stop' | 'error' | 'remarks'>>,
): Promise<Pick<Observed, 'series' | 'horizon' | 'remarks'>> {
  const { series, stop, error, remarks } = await runUntil(horizon)
  if (series === undefined) throw new Error(error)
  const all = Object.values(series)
  const intervals = all[0]!.length
  // The interval in which the run ends has no values.
  const used = 2 + all[0]!.findLastIndex((_, i) => all.some((values) => values[i] !== null))
  if (stop === 'horizon' || used >= filled * intervals || horizon < 0.001) return { series, horizon, remarks }
  return seriesOfWholeRun((horizon * used) / intervals, runUntil)
}

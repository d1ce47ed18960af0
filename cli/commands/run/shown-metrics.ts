/** Which metrics the table of `run` leaves out unless they are asked for. */
import { areSameFlags, hasFlag, isCutOff } from '../../../analysis/flags.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { declaredName } from '../../../analysis/levels.ts'

/** Metrics of a model or part that equal another one, unless the setting has what tells them apart. */
const refinements: ReadonlyMap<string, string> = new Map([
  ['working', 'utilisation'],
  ['busiest', 'utilisation'],
  ['typicalTime', 'meanDownload'],
  ['contributorTime', 'meanDownload'],
  ['meanStay', 'meanDownload'],
  ['lastDownload', 'makespan'],
])

/** Whether a metric is the utilisation of something that had no work. Its bound, which is made for rare events, says nothing. */
export const isIdle = (metric: string, flags: readonly string[]): boolean =>
  /(utilisation|busiest|working)$/i.test(metric) && flags.length === 1 && hasFlag(flags, 'AT-MOST')

/** Whether a metric counts the requests in flight at the end of healthy runs: they are few, or all others have succeeded. */
function isUsualBacklog({ metric, flags }: SummaryRow, all: readonly SummaryRow[]): boolean {
  if (!metric.endsWith('.unfinished')) return false
  const success = all.find((row) => row.metric === metric.replace(/unfinished$/, 'success'))
  const hasBacklog = all.some((row) => isCutOff(row.flags) || hasFlag(row.flags, 'UNSTABLE'))
  return !hasBacklog && (success?.estimate === 1 || hasFlag(flags, 'FEW-EVENTS'))
}

/**
 * Whether a metric says nothing of this setting: it is for a purpose that is not set up, it counts the usual requests in
 * flight, or it repeats another one.
 */
export function isRedundant({ model, values }: SingleRunStudy, row: SummaryRow, all: readonly SummaryRow[]): boolean {
  if (isUsualBacklog(row, all)) return true
  const uses = model.specialMetrics?.[row.metric]
  if (Array.isArray(uses)) return uses.every((name) => values[name] === model.parameters[name]!.default)
  // Other metrics with levels can have hundreds of rows.
  const { by } = model.metrics[declaredName(row.metric)] ?? {}
  if (by !== undefined) return by !== 'class'
  const original = row.metric.replace(/\w+$/, (name) => refinements.get(name) ?? '')
  const isSame = ({ estimate, flags }: SummaryRow): boolean =>
    Math.abs(estimate - row.estimate) <= 1e-9 * Math.abs(estimate) && areSameFlags(flags, row.flags)
  return all.some((other) => other.metric === original && isSame(other))
}

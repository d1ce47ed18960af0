import { smallest } from '../../../models/framework/values/extremes.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import type { Steps } from '../search/sequential-test.ts'
import { planSettings, pointsOf } from '../../../experiments/study/design/plan.ts'
import { pilotSpecs } from '../../../experiments/run/precision/pilot-runs.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { faultsValue, type Scenario } from './scenario.ts'
import { keyOf, type SettingsOf } from '../../../models/parts/setting-of.ts'

/** How the system recovers from the load under one set of retry settings. */
export interface RetryOutcome {
  /** The parameters that differ from the current settings. */
  readonly set: Readonly<Record<string, PlainValue>>
  /** Share of the requests that succeeded while the load lasted. */
  readonly success: number
  /** Time from the end of the load until requests succeed as before, s; Infinity: never or, unless worked out, not within the run. */
  readonly recovers: number
  /** Whether that time is extrapolated from the backlog, not observed in the run. */
  readonly isWorkedOut: boolean
}

/** The changes to compare, each applied to all retry parts and clients of services. One with `isCap` only lowers a value. */
const retryChanges: readonly { readonly set: SettingsOf<'retry'>; readonly isCap?: true }[] = [
  { set: { attempts: 1 }, isCap: true },
  { set: { attempts: 2 }, isCap: true },
  { set: { backoff: 'exponential', jitter: 'full', backoffBase: 1 } },
  { set: { budget: 0.1 }, isCap: true },
  { set: { cancels: 'queued' } },
]

/** The retry settings to compare: the current ones, then each change that would alter them. */
export function retrySettings({ study, setting: { values } }: Scenario): Readonly<Record<string, PlainValue>>[] {
  const givesUp = (client: string): boolean =>
    (values[keyOf(client, 'retry.attempts')] ?? 1) !== 1 ||
    (['retry.timeout', 'retry.deadline'] as const).some((key) => typeof values[keyOf(client, key)] === 'number')
  const retries = Object.entries(study.model.system!.parts).flatMap(([name, { part }]) =>
    part === 'retry' ? name : givesUp(`${name}.client`) ? `${name}.client` : [],
  )
  const others = retryChanges.flatMap(({ set, isCap = false }) => {
    const differs = retries.flatMap((name) =>
      Object.entries(set).flatMap(([key, value]) => {
        const now = values[`${name}.${key}`]!
        const isChange = isCap ? !(Number(now) <= Number(value)) : now !== value
        return isChange ? [[`${name}.${key}`, value] as const] : []
      }),
    )
    return differs.length === 0 ? [] : [Object.fromEntries(differs)]
  })
  return [{}, ...others]
}

/** Equal intervals in which the runs are observed. */
export const intervals = 60

/** Each metric of a run in those intervals. */
export type Series = NonNullable<RunRecord['series']>

/** A time-series run failed or was aborted. */
export class NoSeries extends Error {
  override readonly name = 'NoSeries'
}

/** One run with each of some changes, as a time series from 0 to `until`. */
export function* timeSeriesOf({ setting }: Scenario, changes: readonly Assignment[], until: number): Steps<Series[]> {
  const { windows: _, ...settings } = planSettings(setting)
  const points = changes.flatMap((change) => pointsOf(setting.at(change)))
  const records = yield pilotSpecs({ ...settings, warmUp: 0, horizon: until }, points, { replications: 1, intervals })
  const failed = records.find(({ stop }) => stop === 'error')
  if (failed !== undefined) throw new NoSeries(failed.error)
  return records.map(({ series }) => series!)
}

/**
 * Simulates the current sizes through the load and some time after it, once for each of the retry settings.
 * @param lasts how long the load lasts in these runs, s
 */
export function* compareRetries(scenario: Scenario, lasts: number): Steps<RetryOutcome[]> {
  const { usual, load, clients } = scenario
  const settings = retrySettings(scenario)
  const after = Math.max(lasts, 20)
  const faults = faultsValue(
    usual,
    load.faults.map((fault) => (fault.kind === 'load' ? { ...fault, for: Math.min(lasts, Number(fault.for)) } : fault)),
  )
  const end = load.at + lasts
  const runs = yield* timeSeriesOf(
    scenario,
    settings.map((set) => ({ ...set, faults })),
    end + after,
  )
  const observed = { from: load.at, end, horizon: end + after, lasts: load.until - load.at, clients }
  return settings.map((set, i) => ({ set, ...recoveryOf(runs[i]!, observed) }))
}

interface RecoveryRun {
  /** Start and end of the load in this run, and end of the run, s. */
  readonly from: number
  readonly end: number
  readonly horizon: number
  /** Duration of the planned load, s; the run may simulate less of it. */
  readonly lasts: number
  readonly clients: readonly string[]
}

/**
 * A recovered system has at most this much less success, and at most this multiple of the latency, as before the load.
 */
const recoveryTolerance = { success: 0.02, latency: 3 }

/** Estimates the recovery time from the time series of a run. */
export function recoveryOf(
  series: Series,
  { from, end, horizon, lasts, clients }: RecoveryRun,
): Omit<RetryOutcome, 'set'> {
  const count = Object.values(series)[0]!.length
  const length = horizon / count
  const first = Math.ceil(from / length)
  const last = Math.floor(end / length)
  const meanOver = (name: string, begin: number, until: number): number =>
    average(series[name]!.slice(begin, until).filter((value) => value !== null))
  const usual = clients.map((name) => ({
    name,
    success: meanOver(`${name}.success`, Math.floor(first / 2), first),
    latency: meanOver(`${name}.meanLatency`, Math.floor(first / 2), first),
  }))
  const queues = Object.keys(series).filter((name) => name.endsWith('.queueLength'))
  const backlogAt = (i: number): number => queues.reduce((sum, name) => sum + (series[name]![i] ?? 0), 0)
  const usualBacklog = queues.reduce((sum, name) => sum + meanOver(name, Math.floor(first / 2), first), 0)
  // Jobs that share a CPU are in no queue, so their backlog is unknown.
  const isCpuFull = (i: number): boolean =>
    Object.keys(series).some((name) => name.endsWith('.cpuUsage') && series[name]![i]! > 0.9)
  const isRecovered = (i: number): boolean =>
    usual.every(({ name, success, latency }) => {
      const now = series[`${name}.success`]![i] ?? null
      // No request has ended: none was sent, or they are stuck.
      if (now === null) return !isCpuFull(i) && backlogAt(i) <= recoveryTolerance.latency * Math.max(1, usualBacklog)
      return (
        now >= success - recoveryTolerance.success &&
        (series[`${name}.meanLatency`]![i] ?? 0) <= recoveryTolerance.latency * latency
      )
    })
  const success = smallest(clients.map((name) => meanOver(`${name}.success`, first, last)))
  // If the backlog still grows when the simulated load ends, extrapolate it to the end of the planned load.
  const half = Math.floor((first + last) / 2)
  const growth = Math.max(0, backlogAt(last - 1) - backlogAt(half)) / (last - 1 - half)
  const peakBacklog = backlogAt(last - 1) + (growth * (lasts - (end - from))) / length
  const backlogRatio = backlogAt(last - 1) > 0 ? peakBacklog / backlogAt(last - 1) : 1
  let recoveredFrom = count
  while (recoveredFrom > last && isRecovered(recoveredFrom - 1)) recoveredFrom--
  if (recoveredFrom < count)
    return {
      success,
      recovers: backlogRatio * Math.max(0, recoveredFrom * length - end),
      isWorkedOut: backlogRatio > 1,
    }
  if (Object.keys(series).some((name) => name.endsWith('.cpuUsage')))
    return { success, recovers: Infinity, isWorkedOut: false }
  const middle = Math.floor((last + count) / 2)
  const drainRate = (backlogAt(middle) - backlogAt(count - 1)) / ((count - 1 - middle) * length)
  // A backlog that falls by less than 1 % in the second half of the time after the load counts as permanent.
  const isDrained = drainRate * (count - middle) * length > 0.01 * backlogAt(middle)
  return { success, recovers: isDrained ? peakBacklog / drainRate : Infinity, isWorkedOut: true }
}

import { useEffect, useState } from 'preact/hooks'
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import type { Frame, HistoryOrder, HistoryReply } from '../../workers/protocol.ts'
import type { History } from '../../workers/watch/history.ts'
import { changes, type Statistic } from '../../workers/watch/samples.ts'
import type { Metric } from '../../../../models/framework/metrics/metric.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { debounceMs } from '../runs/pool.ts'
import type { Stop } from '../stage/moments.ts'
import { observed, type Run } from '../stage/run.ts'
import { newWorker } from '../runs/node-worker.ts'
import type { Setting } from '../setting/setting.ts'
import { declaredName } from '../../../../analysis/levels.ts'
import { directionOf } from '../../../../analysis/metric-kind.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Complete histories that are kept. */
const most = 20

const kept = new Map<string, HistoryReply>()

/**
 * Simulates one run of a setting in a worker, and returns its history so far: the time series of its metrics and of the
 * engine's monitors. Or else why it has failed. Never the history of another setting.
 */
export function useHistory(setting: Setting | undefined): HistoryReply | undefined {
  const [latest, setLatest] = useState<{ readonly key: string; readonly reply: HistoryReply } | undefined>()
  const key = setting?.key
  useEffect(() => {
    if (key === undefined || kept.has(key)) return
    let worker: ReturnType<typeof newWorker> | undefined
    const take = (reply: HistoryReply): void => {
      setLatest({ key, reply })
      if ('problem' in reply || reply.done === reply.intervals) worker!.terminate()
      if ('problem' in reply || reply.done < reply.intervals) return
      kept.set(key, reply)
      if (kept.size > most) kept.delete(kept.keys().next().value!)
    }
    const timer = setTimeout(() => {
      const { study, replication = 0 } = setting!
      worker = newWorker('watch', false)
      worker.addEventListener('message', ({ data }: MessageEvent<HistoryReply>) => take(data))
      worker.addEventListener('error', () => take({ problem: 'A web worker has stopped.' }))
      const order: HistoryOrder = { study: JSON.stringify(study.content), replication, wantsHistory: true }
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
      worker.postMessage(order)
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      worker?.terminate()
    }
  }, [key])
  return key === undefined ? undefined : (kept.get(key) ?? (latest?.key === key ? latest.reply : undefined))
}

/** Share of the intervals in which a statistic needs a value to make a curve. */
const dense = 0.5
/** Share of a run within which the first curve has to begin. */
const early = 0.03

/** The levels that resources and stores keep, by the end of their names. */
const levelWords: Readonly<Record<string, string>> = { queue: 'queue length', busy: 'busy servers', level: 'stored' }

/** The name under which a monitor stands among the metrics: `servers.queue length`, `departures per second`. */
function nameOf({ name, kind }: Statistic): string {
  if (kind === 'rate') return name.replace(/(\[.*\])?$/, ' per second$1')
  return kind === 'metric' ? name : name.replace(/(?<=\.)\w+$/, (own) => levelWords[own] ?? own)
}

/** Requests in progress, as a share of those that have ended, above which the ended ones are no fair sample. */
const mostInProgress = 0.1

/**
 * The intervals in which a mean over the run so far would show a false trend: short requests end first, so it is too low
 * while many are in progress.
 */
function biasedIntervals({ end, intervals, isCumulative, statistics }: History): boolean[] {
  const inProgress = statistics.find(({ name }) => name.endsWith(' in progress'))
  const completions = statistics.find(({ name }) => name === inProgress?.name.replace(' in progress', '.ended'))
  if (!isCumulative || inProgress === undefined || completions === undefined) return []
  let ended = 0
  return inProgress.values.map((open, i) => {
    ended += (completions.values[i]! * end) / intervals || 0
    return open > mostInProgress * ended
  })
}

/** The run of a model as a stage draws it. Its monitors count as further metrics. */
export function runOfHistory(model: Model, history: History): Run {
  const { end, intervals, statistics } = history
  const isBiased = biasedIntervals(history)
  const metrics: Record<string, Metric> = {}
  const series: Record<string, (number | null)[]> = {}
  for (const statistic of statistics) {
    const { kind } = statistic
    const name = nameOf(statistic)
    const metric =
      kind === 'metric' ? model.metrics[declaredName(name)] : { unit: kind === 'rate' ? '1/s' : '', doc: '' }
    const isCost = directionOf(metric ?? {}) === 'smallest'
    const values = statistic.values.map((value, i) => (isCost && isBiased[i] ? NaN : value))
    const known = values.filter((value) => !Number.isNaN(value))
    // Axes begin at 0, and a single value is no curve.
    if (metric === undefined || known.length < 2 || known.some((value) => value < 0)) continue
    if (kind !== 'metric' && name in model.metrics) continue
    // Here each level of a key is a metric of its own.
    const { by: _, ...plain }: Model['metrics'][string] = metric
    metrics[name] = plain
    series[name] = Array.from({ length: intervals }, (_, i) => (Number.isNaN(values[i] ?? NaN) ? null : values[i]!))
  }
  const drawn = { ...model, metrics, signs: {} }
  return { model: drawn, horizon: end, step: end / intervals, series, disturbances: [], symptoms: [] }
}

/**
 * The statistics that change in a run, the most telling first: those that the study asks about, then the
 * requests in progress, the other metrics, and the other monitors.
 * Those that begin late, are 0 for the first half, or have few values come last.
 * A first metric that has no direction and is no rate is the state that its model is about, so it leads.
 */
export function tellingOf({ model, series }: Run, asked: readonly string[]): string[] {
  const state = Object.keys(model.metrics)
    .slice(0, 1)
    .filter((name) => model.metrics[name]!.best === 'none' && model.metrics[name]!.unit !== '1/s')
  const counts = Object.values(series).map((values) => observed(values).length)
  const isSparse = (name: string): number => Number(observed(series[name]!).length < dense * largest(counts))
  const start = (name: string, isValue: (value: number | null) => boolean): number =>
    series[name]!.findIndex(isValue) / series[name]!.length
  const isLate = (name: string): number =>
    Number(start(name, (value) => value !== null) > early || start(name, Boolean) > 0.5)
  const inProgress = Object.keys(series).filter((name) => name.endsWith(' in progress'))
  return [...new Set([...state, ...asked, ...inProgress, ...Object.keys(series)])]
    .filter((name) => name in series && changes({ values: observed(series[name]!) }))
    .toSorted((a, b) => isSparse(a) - isSparse(b) || isLate(a) - isLate(b))
}

/**
 * Where playing may stop in a run.
 * @param metric that of the curve
 */
export function stopsIn({ series, step }: Run, metric: string, warmUp: number): Stop[] {
  const values = series[metric] ?? []
  const known = observed(values)
  const at = (value: number): number[] => [(values.indexOf(value) + 0.5) * step]
  const extremes = [
    { name: 'the curve is highest', times: at(largest(known)) },
    { name: 'the curve is lowest', times: at(smallest(known)) },
  ]
  return [...(warmUp > 0 ? [{ name: 'the warm-up ends', times: [warmUp] }] : []), ...(known.length > 0 ? extremes : [])]
}

/**
 * The length of time that the view of servers and messages shows, s: about 20 events for each row, from 160 to 480 in
 * all, or less if the model says so. If that is a quarter of the run or more, the whole run.
 */
export function spanOf({ end, intervals, done, events }: History, { rows }: Pick<Frame, 'rows'>): number {
  const count = rows.reduce((sum, group) => sum + group.rows.length, 0)
  const usual = (((end * done) / intervals) * Math.max(160, 20 * Math.min(24, count))) / events
  const span = smallest([usual, ...rows.map((group) => group.span || Infinity)])
  return span < end / 4 ? toDigits(span, 1) : end
}
